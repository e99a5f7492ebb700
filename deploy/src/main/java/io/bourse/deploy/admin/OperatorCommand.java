package io.bourse.deploy.admin;

import io.bourse.client.ClusterOperator;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.local.OperatorAccount;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.RunFile;
import io.bourse.gateway.business.users.AuditLog;
import io.bourse.gateway.business.users.MasterKeyRotation;
import io.bourse.gateway.business.users.Operators;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Manages the operators of an exchange. Each is a user with a role, a password and an API key. */
@Command(name = "operator", mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND",
    description = "Logins and API keys of operators; on a host that runs a gateway.")
public final class OperatorCommand implements Runnable {
    /** Longest wait for an exchange that is starting. */
    private static final long START_TIMEOUT_MS = 60_000;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: add, list, remove or rotate-master-key");
    }

    @Command(name = "add", mixinStandardHelpOptions = true,
        description = "Creates an operator with a password for the operator's page and an API key. The exchange must " +
            "run.")
    int add(@Mixin final TargetOption target,
        @Parameters(paramLabel = "NAME", description = "Login name, also shown in the audit log.") final String name,
        @Option(names = "--out", required = true, paramLabel = "FILE",
            description = "Output file for the password and key, readable by its owner only; pass it to ./bourse api " +
                "--key.") final Path out,
        @Option(names = "--role", defaultValue = "operator", paramLabel = "operator|custodian|viewer",
            description = "A viewer only reads; a custodian also credits deposits and finishes withdrawals. "
                + "Default: ${DEFAULT-VALUE}") final Users.Role role,
        @Option(names = "--custodian", description = "For a wallet service: no login, and a key that only credits deposits "
            + "and finishes withdrawals.") final boolean isWalletService,
        @Option(names = "--verifier", description = "For a provider of identity checks: no login, and a key that only sets "
            + "verification levels.") final boolean isVerifier,
        @Option(names = "--feeder", description = "For a feeder of index prices: no login, and a key that only reports them.")
        final boolean isFeeder) {
        if (Collections.frequency(List.of(isWalletService, isVerifier, isFeeder), true) > 1) {
            throw new StartupException("give only one of --custodian, --verifier and --feeder");
        }
        final boolean isService = isWalletService || isVerifier || isFeeder;
        final Users.Scope scope = isFeeder ? Users.Scope.INDEX : isVerifier ? Users.Scope.VERIFY : Users.Scope.CUSTODY;
        final String service = isFeeder ? "feeder" : isVerifier ? "verifier" : "wallet-service";
        if (Files.exists(out)) {
            throw new StartupException(out + " is there already, and may hold the only copy of a key: choose another name");
        }
        audited(target, "add --role " + (isService ? service : role), name, users -> {
            final ObjectNode text = isService
                ? addService(users, name, scope) : addPerson(users, name, role);
            try {
                DataFolder.writeAtomically(out.toAbsolutePath(), text.toPrettyString() + "\n", "rw-------");
            } catch (final IOException e) {
                end(users, isService ? text.path("api_key").asString() : name);
                throw new StartupException("no key was made, since " + out + " cannot be written: " + e, e);
            }
        });
        System.out.println("wrote " + out + " with the secrets of " + name + "; nobody else has them");
        return 0;
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Shows the operators and their keys without secrets.")
    int list(@Mixin final TargetOption target) {
        withUsers(target, (users, _) -> users.operators().list().forEach(operator -> {
            if (operator.hasPassword()) {
                System.out.println(operator.username().substring(Operators.PREFIX.length()) + "  logs in as " + operator.role());
            }
            users.apiKeys().keys(operator.userId()).forEach(key -> System.out.println(
                key.apiKey() + "  " + key.created() + "  " + key.terms().name() + " " + key.terms().scopes()));
        }));
        return 0;
    }

    @Command(name = "remove", mixinStandardHelpOptions = true, preprocessor = KeyArgument.class,
        description = "Revokes a key, or the login, sessions and keys of an operator, at every gateway.")
    int remove(@Mixin final TargetOption target,
        @Parameters(paramLabel = "NAME|KEY", description = "Operator name or key, as shown by ./bourse operator " +
            "list.") final String nameOrKey) {
        audited(target, "remove", nameOrKey, users -> end(users, nameOrKey));
        System.out.println(nameOrKey + " has no access any more");
        return 0;
    }

    @Command(name = "rotate-master-key", mixinStandardHelpOptions = true,
        description = "Replaces the key that encrypts API secrets and second factors, in two steps. The secrets stay valid.")
    int rotateMasterKey(@Mixin final TargetOption target,
        @Option(names = "--finish", description = "The second step, after all gateways have the new file.")
        final boolean isFinish,
        @Option(names = "--hosts", paramLabel = "DIR", description = "Output of cluster init whose copies of the key are updated "
            + "too. Give it once for each such folder, also for that of a second site.") final List<Path> hostFolders) {
        audited(target, isFinish ? "rotate-master-key --finish" : "rotate-master-key", null, users -> {
            try {
                final List<Path> copies = MasterKeyCopies.find(target, hostFolders == null ? List.of() : hostFolders);
                final MasterKeyRotation rotation = users.masterKeyRotation(copies);
                System.out.println(isFinish ?
                    "all secrets use the new key; copy the key file to the other gateways again, and keep " + rotation.finish() +
                        " with the older backups, which need it" :
                    rotation.begin() + " has a new key; copy it to the other gateways, restart all gateways, then run this " +
                        "command with --finish");
                copies.forEach(copy -> System.out.println("updated " + copy));
                if (target.host().isPresent()) {
                    System.out.println(copies.isEmpty()
                        ? "the folder that cluster init wrote has an outdated key now: copy the file there, or use --hosts"
                        : "bourse cluster install DIR --keys copies the key to the hosts");
                }
            } catch (final IOException | IllegalStateException e) {
                throw new StartupException("the master key was not replaced: " + e.getMessage(), e);
            }
        });
        return 0;
    }

    private static ObjectNode addPerson(final Users users, final String name, final Users.Role role) {
        final String password = users.secondFactors().newSecret();
        if (!users.operators().add(name, role, password)) {
            throw new StartupException("the operator " + name + " exists: for new secrets or another role, remove it first");
        }
        final UUID userId = Operators.userId(name);
        return text(userId, users.apiKeys().createKey(userId, new Users.KeyTerms(name, role.scopes(), null), null))
            .put("name", name).put("password", password);
    }

    private static ObjectNode addService(final Users users, final String name, final Users.Scope scope) {
        return text(OperatorAccount.USER_ID,
            OperatorAccount.newKey(users, new Users.KeyTerms(name, EnumSet.of(scope), null)));
    }

    private static ObjectNode text(final UUID userId, final Users.NewKey key) {
        return JsonNodeFactory.instance.objectNode().put("user_id", userId.toString())
            .put("api_key", key.apiKey()).put("api_secret", key.apiSecret());
    }

    private static void end(final Users users, final String nameOrKey) {
        if (!users.operators().remove(nameOrKey)
            && users.operators().list().stream().noneMatch(operator -> users.apiKeys().revokeKey(operator.userId(), nameOrKey))) {
            throw new StartupException("no operator has the name or key " + nameOrKey);
        }
    }

    /** Runs a change between its two entries in the audit log. */
    private static void audited(
        final TargetOption target, final String action, final String subject, final Consumer<Users> work) {
        withUsers(target, (users, log) -> {
            final long entryId = log.begin(CommandAudit.actor(target), "bourse operator " + action, subject, "{}");
            try {
                work.accept(users);
            } catch (final StartupException refused) {
                log.end(entryId, "FAILED", null);
                throw refused;
            }
            log.end(entryId, "OK", null);
        });
    }

    private static void withUsers(final TargetOption target, final BiConsumer<Users, AuditLog> work) {
        try (ClusterOperator members = RunFile.connect(target)) {
            final Registry registry = Registry.of(members);
            final Path masterKey = target.host().map(host -> host.file(HostRole.GATEWAY, "master-key-file"))
                .orElseGet(() -> new Secrets(target.folder().secrets()).masterKeyFile());
            final Users users = new Users(registry, masterKey, Duration.ZERO);
            Processes.await(registry::isOpen, START_TIMEOUT_MS);
            work.accept(users, new AuditLog(registry));
        } catch (final IllegalArgumentException e) {
            throw new StartupException(e.getMessage(), e);
        } catch (final IllegalStateException | RefusedException | UncheckedIOException e) {
            throw new StartupException("the users cannot be read or changed: " + e.getMessage(), e);
        }
    }
}

package io.bourse.deploy.local;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.deploy.servers.Servers;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.SignUps;
import io.bourse.persistence.query.EarlierAccounts;

import java.nio.file.Files;
import java.util.Optional;

/** Decides whether the exchange of a data folder starts as a demo or as a real one. */
public final class FolderKind {
    private FolderKind() {
    }

    /**
     * The identity for a locked folder on which nothing runs. One of an earlier release is judged by its users.
     *
     * @param option the value of {@code --identity}
     * @throws StartupException if the option names the other kind, or if it is needed and missing
     */
    public static Identity decide(final DataFolder folder, final Optional<Identity> option) {
        final Identity identity = folder.identity().orElseGet(() -> judge(folder, signUps(folder), option));
        requireSame(folder, identity, option);
        return identity;
    }

    /** Throws {@link StartupException} if the option names another identity than that of the exchange. */
    public static void requireSame(final DataFolder folder, final Identity identity, final Optional<Identity> option) {
        if (option.orElse(identity) != identity) {
            throw new StartupException(folder.root() + (identity == Identity.DEMO
                ? " holds a demo with play money, which cannot become a production exchange"
                : " holds a production exchange, which cannot become a demo")
                + "; start it without --identity, or choose another folder with --data DIR");
        }
    }

    static Identity judge(final DataFolder folder, final SignUps signUps, final Optional<Identity> option) {
        // The launcher of the format before could start only demos.
        final boolean mayBeReal = Files.exists(folder.member(0)) && folder.format() == DataFolder.FORMAT;
        if (option.isEmpty() && (signUps == SignUps.BOTH || signUps == SignUps.NONE && mayBeReal)) {
            throw new StartupException(folder.root() + " does not say whether its money is real, and it has "
                + (signUps == SignUps.BOTH ? "users of both kinds" : "no users")
                + "; fix it permanently with --identity signed (a production exchange) or --identity demo (play money)");
        }
        return signUps.isDemo(option.orElse(Identity.DEMO) == Identity.DEMO) ? Identity.DEMO : Identity.SIGNED;
    }

    private static SignUps signUps(final DataFolder folder) {
        if (!Files.exists(folder.postgres())) {
            return SignUps.NONE;
        }
        try (Servers servers = new Servers(folder)) {
            servers.startPostgres();
            return new EarlierAccounts(new Postgres(servers.addresses().postgresUrl(), PostgresServer.USER,
                Secrets.read(new Secrets(folder.secrets()).postgresPasswordFile()))).signUps();
        }
    }
}

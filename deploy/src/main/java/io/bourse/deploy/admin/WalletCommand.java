package io.bourse.deploy.admin;

import io.bourse.accounts.data.Command;
import io.bourse.client.ClusterOperator;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.RunFile;
import io.bourse.deploy.status.WalletStatus;
import io.bourse.gateway.business.custody.WalletHealth;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Registry;
import io.bourse.wallet.WalletFolder;
import io.bourse.wallet.chain.Problem;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** {@code ./bourse wallet}. */
@CommandLine.Command(name = "wallet", mixinStandardHelpOptions = true,
    description = "Makes the keys of the wallet, shows its state and gives it instructions (docs/operate/wallet.md).",
    footer = {"%n  init                 Creates keys, and shows their recovery phrase once.",
        "  restore              Creates keys from a recovery phrase on standard input.",
        "  encrypt NETWORK      Encrypts the wallet of a Bitcoin node with its own secret.",
        "  status               Shows each network's problems and why withdrawals wait.",
        "  pause NETWORK        Stops the network's credits and payments.",
        "  resume NETWORK       Ends that pause.",
        "  rescan NETWORK       Reads blocks again, and credits what was missed.",
        "  pass NETWORK BLOCK   Stops trying to trace a block. Ether that contracts",
        "                       sent in that block is then not credited.",
        "%nThe exit code of status is 1 unless every network is open without a problem, or paused."})
public final class WalletCommand implements Callable<Integer> {
    private static final int INPUT_LENGTH_MAX = 4_096;

    /** Each has its number of parameters. */
    private enum Action {
        INIT(0), RESTORE(0), ENCRYPT(1), STATUS(0), PAUSE(1), RESUME(1), RESCAN(1), PASS(2);

        private final int parameterCount;

        Action(final int parameterCount) {
            this.parameterCount = parameterCount;
        }
    }

    @Parameters(index = "0", paramLabel = "ACTION",
        description = "init, restore, encrypt, status, pause, resume, rescan or pass.")
    private Action action;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NETWORK", description = "Its name in chains.json.")
    private String network;

    @Parameters(index = "2", arity = "0..1", paramLabel = "BLOCK", description = "The height of a block.")
    private Long block;

    @Option(names = "--from", paramLabel = "BLOCK",
        description = "The first block of a rescan. By default it is the first block of the wallet's records.")
    private Long from;

    @Option(names = "--json", description = "Prints the status as JSON.")
    private boolean asJson;

    @Mixin
    private TargetOption target;

    /** Whether it changes the exchange, and so belongs into the audit log. */
    public boolean isInstruction() {
        return action.parameterCount > 0 && action != Action.ENCRYPT;
    }

    @Override
    public Integer call() throws IOException {
        checkParameters();
        try {
            return switch (action) {
                case INIT, RESTORE -> makeKeys();
                case ENCRYPT -> encryptNode();
                case STATUS -> showStatus();
                case PAUSE -> instruct(new Command.PauseNetwork(network, true), "is paused");
                case RESUME -> instruct(new Command.PauseNetwork(network, false), "is no longer paused");
                case RESCAN -> instruct(new Command.RescanNetwork(network, from == null ? 0 : from), "will be rescanned");
                case PASS -> instruct(new Command.PassBlock(network, block), "will do without the trace of block " + block);
            };
        } catch (final IllegalArgumentException | Problem wrong) {
            throw new StartupException(wrong.getMessage(), wrong);
        }
    }

    private void checkParameters() {
        final int given = (network == null ? 0 : 1) + (block == null ? 0 : 1);
        require(given == action.parameterCount, List.of("this action takes no network", "give the name of one network",
            "give the name of a network and the height of a block").get(action.parameterCount));
        require(from == null || action == Action.RESCAN, "--from is only for rescan");
        require(!asJson || action == Action.STATUS, "--json is only for status");
        require(from == null || from >= 1, "--from must be 1 or more");
        require(block == null || block >= 1, "the height of a block must be 1 or more");
    }

    private Path walletPath() {
        return target.host().map(file -> file.file(HostRole.WALLET, "wallet-dir")).orElseGet(() -> target.folder().wallet());
    }

    private Path passphraseFile() {
        return target.host().map(file -> file.file(HostRole.WALLET, "passphrase-file"))
            .orElseGet(() -> new Secrets(target.folder().secrets()).walletPassphraseFile());
    }

    private int encryptNode() {
        final Path file = new WalletFolder(walletPath(), passphraseFile()).encryptNode(network);
        System.out.println("The node's wallet opens with the passphrase in " + file + ". Back up that file, and the node's " +
            "wallet with backupwallet. If the wallet of Bourse runs, restart it.");
        return 0;
    }

    private int makeKeys() throws IOException {
        final Path path = walletPath();
        final Path passphrase = passphraseFile();
        final WalletFolder folder = new WalletFolder(path, passphrase);
        if (action == Action.INIT) {
            System.out.println(folder.createKeys());
            System.err.println("Write this recovery phrase down and keep it offline: whoever has it has the coins.");
        } else {
            System.err.println("Enter the recovery phrase, and then Ctrl-D.");
            folder.restoreKeys(new String(System.in.readNBytes(INPUT_LENGTH_MAX), StandardCharsets.UTF_8));
        }
        System.err.println("The keys are in " + path + ", encrypted with the passphrase in " + passphrase +
            ". Describe the networks in " + path.resolve(WalletFolder.CHAINS) + ".");
        System.err.println("The recovery phrase does not cover Bitcoin chains. For those, back up the node's wallet and " +
            passphrase + ".");
        return 0;
    }

    private int showStatus() {
        final List<WalletHealth> wallets = WalletStatus.read(() -> RunFile.connect(target))
            .orElseThrow(() -> new StartupException("no leader responds; see bourse status"));
        if (asJson) {
            System.out.println(WalletStatus.json(wallets).toPrettyString());
        } else if (wallets.isEmpty()) {
            System.out.println("No wallet has announced a network.");
        } else {
            WalletStatus.print(WalletStatus.json(wallets), System.out);
        }
        return wallets.stream().allMatch(WalletHealth::isWell) ? 0 : 1;
    }

    private int instruct(final Command command, final String result) {
        try (ClusterOperator members = RunFile.connect(target)) {
            final Registry registry = Registry.of(members);
            final List<String> known = WalletHealth.read(registry).stream().map(WalletHealth::network).toList();
            require(known.contains(network), "there is no network " + network + "; the exchange has " + known);
            registry.execute(command);
        } catch (final IllegalStateException | RefusedException failure) {
            throw new StartupException("the members have not confirmed this: " + failure.getMessage(), failure);
        }
        System.out.println(network + " " + result + ". \"bourse wallet status\" shows what its wallet does.");
        return 0;
    }

    private static void require(final boolean condition, final String otherwise) {
        if (!condition) {
            throw new StartupException(otherwise);
        }
    }
}

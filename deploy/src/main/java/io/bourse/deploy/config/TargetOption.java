package io.bourse.deploy.config;

import io.bourse.deploy.process.StartupException;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Selects the exchange of a command: a data folder on this machine, or the installation that this host belongs to. */
public final class TargetOption {
    @Option(names = "--data", paramLabel = "DIR", description = "Data folder of an exchange on this machine. Default: ./"
        + DataOption.DEFAULT)
    private Path data;

    @Option(names = "--config", paramLabel = "FILE", description = "Configuration of this host, for an exchange over several "
        + "hosts: then members and gateways are asked over the network. Default: " + HostFile.DEFAULT + ", if that is there and "
        + "no ./" + DataOption.DEFAULT)
    private Path config;

    /** The configuration of this host; empty if the command uses a {@link #folder}. */
    public Optional<HostFile> host() {
        if (config != null && data != null) {
            throw new StartupException("--data is for an exchange on this machine, --config for one over several hosts");
        }
        final Path installed = Path.of(HostFile.DEFAULT);
        final boolean isInstalled = data == null && !Files.exists(Path.of(DataOption.DEFAULT)) && Files.exists(installed);
        try {
            return config == null && !isInstalled ? Optional.empty() : Optional.of(
                HostFile.read(config == null ? installed : config));
        } catch (final IllegalArgumentException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }

    /** The options that select the same exchange for another command. */
    public List<String> arguments() {
        return host().map(host -> List.of("--config=" + host.path())).orElseGet(() -> List.of("--data=" + folder().root()));
    }

    /** The folders of the members, by id. A host of an installation has only one, which stands for all. */
    public List<Path> memberFolders() {
        try {
            return host().map(host -> Collections.nCopies(
                    ConfigOption.operator(host).endpoints().memberCount(), host.file(HostRole.MEMBER, "data-dir")))
                .orElseGet(() -> IntStream.range(0, folder().members().orElse(0)).mapToObj(folder()::member).toList());
        } catch (final IllegalArgumentException e) {
            throw new StartupException(e.getMessage() + "; run the command on the host of a member", e);
        }
    }

    /** Path of the data folder, which need not exist. */
    public Path path() {
        return data == null ? Path.of(DataOption.DEFAULT) : data;
    }

    /** The data folder. Throws {@link StartupException} if it is not a Bourse data folder. */
    public DataFolder folder() {
        return DataOption.existing(path());
    }
}

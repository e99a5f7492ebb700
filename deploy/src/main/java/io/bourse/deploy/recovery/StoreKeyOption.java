package io.bourse.deploy.recovery;

import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.recovery.store.BackupStore;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;

/** The key of a store of backups. */
final class StoreKeyOption {
    @Option(names = "--key-file", paramLabel = "FILE", description = "Key that encrypts and authenticates the store: 64 "
        + "hexadecimal digits, as from openssl rand -hex 32. Keep a copy elsewhere. A new store needs one.")
    private Path file;

    BackupStore open(final String location, final TargetOption target) throws IOException {
        return new BackupStore(
            location, System.getenv(), file, target.host().map(host -> host.caFile(HostRole.OPERATOR)).orElse(null));
    }

    boolean isGiven() {
        return file != null;
    }

    void requireNoneUnless(final boolean hasStore) {
        if (file != null && !hasStore) {
            throw new StartupException("--key-file is for a store; a backup folder is not encrypted");
        }
    }
}

package io.bourse.deploy.recovery;

import io.bourse.accounts.data.Command.NoteVerification;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.KeptItem;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.recovery.store.BackupStore;
import io.bourse.gateway.business.users.MasterKeyRotation;
import io.bourse.node.exit.MemberExit;
import io.bourse.node.exit.NodeException;
import io.bourse.persistence.admin.ExportHeader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Checks that backups can be restored. */
@Command(
    name = "backups", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Reads every chunk of a store, or a whole backup folder, and shows which times can be restored. The exchange "
        + "need not run. If it does, its metrics show the result.",
    footer = "%nThe exit code is 0 if all is well, 4 if a fault was found, and 1 if the check could not be made.")
public final class VerifyCommand implements Callable<Integer> {
    private static final int FAULTY = 4;
    private static final int CHUNKS_PER_LINE = 500;

    private final Progress progress = new Progress(System.out);
    private final List<String> faults = new ArrayList<>();

    @Mixin
    private TargetOption target;

    @Option(names = {"--store", "--from"}, required = true, paramLabel = "DIR|s3://BUCKET/FOLDER",
        description = "A store of backups, or a backup folder that is not being written to.")
    private String source;

    @Mixin
    private StoreKeyOption key = new StoreKeyOption();

    @Option(names = "--restore", description = "Also restores the newest backup into a scratch folder, starts it without "
        + "gateways, checks the master key, and reconciles PostgreSQL with the engine.")
    private boolean isRestoring;

    @Option(names = "--until", paramLabel = "TIME", description = "With --restore, restores this time instead.")
    private Instant until;

    @Option(names = "--work-dir", paramLabel = "DIR", defaultValue = "${sys:java.io.tmpdir}",
        description = "Folder with space for the scratch folder. Default: ${DEFAULT-VALUE}")
    private Path workDir;

    @Option(names = "--remove-damaged", description = "Removes the damaged backups from the store, unless none is sound. Take a "
        + "backup first, because that repairs what it can.")
    private boolean isRemoving;

    @Option(names = "--metrics-file", paramLabel = "FILE",
        description = "Also writes the result for the textfile collector of the node exporter.")
    private Path metricsFile;

    @Override
    public Integer call() throws Exception {
        final boolean isStore = BackupStore.isStore(source);
        key.requireNoneUnless(isStore);
        if (until != null && !isRestoring) {
            throw new StartupException("--until needs --restore");
        }
        if (isRemoving && !isStore) {
            throw new StartupException("--remove-damaged is for a store, and " + source + " is none");
        }
        try (ScratchFolder scratch = new ScratchFolder(workDir)) {
            if (isStore) {
                verifyStore(key.open(source, target), scratch);
            } else {
                verifyFolder(new BackupFolder(Path.of(source).toAbsolutePath().normalize()), scratch);
            }
            report();
        } catch (final IOException | SQLException | NodeException | IllegalStateException e) {
            throw new StartupException("cannot verify " + source + ": " + Failures.text(e), e);
        }
        return faults.isEmpty() ? 0 : FAULTY;
    }

    private void noteDamage(final BackupStore store) {
        try {
            store.noteDamage();
        } catch (final IOException readOnly) {
            faults.add("the damage cannot be noted in the store, so take a backup with --repair: " + Failures.text(readOnly));
        }
    }

    private void verifyStore(final BackupStore store, final ScratchFolder scratch) throws Exception {
        final NavigableMap<Instant, Long> damage = store.verify(count -> {
            if (count % CHUNKS_PER_LINE == 0) {
                progress.step(String.format(Locale.ROOT, "read %,d chunks", count));
            }
        });
        if (damage.isEmpty()) {
            throw new IOException("it has no backups");
        }
        if (damage.values().stream().anyMatch(count -> count != 0)) {
            noteDamage(store);
        }
        final boolean removes = isRemoving && damage.containsValue(0L);
        for (final Map.Entry<Instant, Long> backup : List.copyOf(damage.entrySet())) {
            if (backup.getValue() != 0 && removes) {
                store.remove(backup.getKey());
                progress.step("removed the damaged backup of " + backup.getKey());
            } else if (backup.getValue() != 0) {
                faults.add("the backup of " + backup.getKey() + " has " + backup.getValue() + " damaged or missing objects");
            }
        }
        damage.values().removeIf(count -> removes && count != 0);
        progress.step("checked " + damage.size() + " backups");
        show(RestorableTimes.of(store, damage, scratch.resolve("indexes")));
        if (isRestoring && (faults.isEmpty() || until == null && damage.lastEntry().getValue() == 0)) {
            restore(PreparedBackup.ofStore(store, until, null, scratch, progress), scratch);
        } else if (isRestoring) {
            faults.add("no restore was tried, because of the damage");
        }
    }

    private void verifyFolder(final BackupFolder folder, final ScratchFolder scratch) throws Exception {
        final PreparedBackup backup;
        try {
            backup = PreparedBackup.ofFolder(folder, until, null, scratch, progress);
        } catch (final IOException damaged) {
            faults.add(Failures.text(damaged));
            return;
        } catch (final NodeException failure) {
            if (failure.exit() != MemberExit.DAMAGED) {
                throw failure;
            }
            faults.add("the copy of the members is damaged; the next backup replaces it");
            return;
        }
        ExportHeader.of(backup.users()).map(ExportHeader::time)
            .ifPresent(time -> progress.say("The folder can restore the times from " + time + " to the end of its log."));
        if (isRestoring) {
            restore(backup, scratch);
        }
    }

    private void show(final List<RestorableTimes.Span> spans) {
        progress.say(spans.isEmpty() ? "No time can be restored." : "These times can be restored:");
        spans.forEach(span -> progress.say("  " + span.from() + (span.from().equals(span.to()) ? "" : " to " + span.to())));
        if (spans.size() > 1 && faults.isEmpty()) {
            progress.say("The log between them is missing. To avoid that, back up more often or raise --log-history.");
        }
    }

    private void restore(final PreparedBackup backup, final ScratchFolder scratch) throws Exception {
        final Optional<Path> masterKey = masterKeys(backup, scratch.resolve("master-keys"));
        if (masterKey.isEmpty()) {
            progress.say("The master key is not checked, because neither the backup nor this host has one.");
        }
        try {
            faults.addAll(new TrialRestore(scratch.trial(), progress).run(backup, masterKey));
            progress.step("restored and reconciled the backup");
        } catch (final IOException unusable) {
            faults.add("the restore has failed: " + Failures.text(unusable));
        }
    }

    /** Writes the key of the backup, or else that of this host, and the retired keys beside it into one file. */
    private Optional<Path> masterKeys(final PreparedBackup backup, final Path all) throws IOException {
        final Optional<Path> present = Optional.of(backup.files().root().resolve(KeptItem.MASTER_KEY.patterns().getFirst()))
            .filter(Files::exists).or(() -> target.host().filter(host -> host.has(HostRole.GATEWAY))
                .map(host -> host.file(HostRole.GATEWAY, "master-key-file")));
        if (present.isEmpty()) {
            return present;
        }
        Files.copy(present.get(), all);
        for (final Path retired : MasterKeyRotation.retiredBeside(present.get())) {
            Files.write(all, Files.readAllBytes(retired), StandardOpenOption.APPEND);
        }
        return Optional.of(all);
    }

    private void report() throws IOException {
        faults.forEach(fault -> progress.say("FAULT: " + fault));
        if (metricsFile != null) {
            DataFolder.writeAtomically(metricsFile, "bourse_backup_faults " + faults.size()
                + "\nbourse_backup_verified_timestamp_seconds " + Instant.now().getEpochSecond() + "\n", "rw-r--r--");
        }
        BackupMetrics.note(target, new NoteVerification(faults.size()), progress);
        progress.say("verdict: " + (faults.isEmpty() ? "SOUND" : "DAMAGED"));
    }
}

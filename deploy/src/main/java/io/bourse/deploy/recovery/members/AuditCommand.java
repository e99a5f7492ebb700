package io.bourse.deploy.recovery.members;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.node.MemberOptions;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.ClusterAudit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** Checks that all members have recorded the same data and that replaying their log reproduces it. */
@Command(
    name = "members", mixinStandardHelpOptions = true,
    description = "Compares the members' recordings byte for byte, replays the log through the engine and compares the output. " +
        "Read-only; members may be running or stopped. Exit code 0: equal, 4: different, 1: inconclusive.")
public final class AuditCommand implements Callable<Integer> {
    private static final int DIFFERENT = 4;

    @Mixin
    private TargetOption target;

    @Option(names = "--member-folders", split = ",", paramLabel = "DIR", description = "Data folders of the members in order, "
        + "such as copies from several hosts. Default: those in the data folder of --data")
    private List<Path> memberFolders;

    @Option(names = "--quick", description = "Replays the log from the newest snapshot that all members have, not from its " +
        "beginning.")
    private boolean isQuick;

    @Option(names = "--audit-interval", paramLabel = "EVENTS", defaultValue = MemberOptions.AUDIT_INTERVAL,
        description = "The --audit-interval of the members. Default: ${DEFAULT-VALUE}")
    private long auditInterval;

    @Option(names = "--work-dir", paramLabel = "DIR", defaultValue = "${sys:java.io.tmpdir}",
        description = "In an installation: folder with space for a temporary copy of the recordings of all members. "
            + "Default: ${DEFAULT-VALUE}")
    private Path workDir;

    @Override
    public Integer call() {
        if (memberFolders != null || target.host().isEmpty()) {
            return audit(memberFolders != null ? memberFolders : target.memberFolders());
        }
        final Path copies;
        try {
            copies = Files.createTempDirectory(workDir, "bourse-audit");
        } catch (final IOException e) {
            throw new StartupException("cannot write to " + workDir + " (" + e + "): choose another folder with --work-dir", e);
        }
        try {
            return audit(new RemoteMembers(target.host().get()).copyRecordings(copies));
        } finally {
            DataFolder.deleteTree(copies);
        }
    }

    private int audit(final List<Path> folders) {
        final Progress progress = new Progress(System.out);
        final List<String> differences;
        try {
            differences = ClusterAudit.run(folders, auditInterval, isQuick, progress::step);
        } catch (final NodeException e) {
            throw new StartupException(e.getMessage(), e);
        }
        if (differences.isEmpty()) {
            progress.say("verdict: EQUAL: what the members have recorded is the same, and it is what their log leads to");
            return 0;
        }
        progress.say("verdict: DIFFERENT, " + differences.size() + (differences.size() == 1 ? " thing:" : " things:"));
        differences.forEach(each -> progress.say("  " + each));
        return DIFFERENT;
    }
}

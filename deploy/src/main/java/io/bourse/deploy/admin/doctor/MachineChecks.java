package io.bourse.deploy.admin.doctor;

import io.bourse.config.Principal;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.MemberState;
import io.bourse.deploy.roles.RemoteMembers;
import io.bourse.media.MediaDriverSettings;
import io.bourse.node.memory.HostMemory;
import io.bourse.node.memory.MemberMemory;
import org.agrona.SystemUtil;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.deploy.admin.doctor.Report.Level.FAILURE;
import static io.bourse.deploy.admin.doctor.Report.Level.WARNING;

/** The disk and the memory of this host, and the memory of the members. */
final class MachineChecks {
    private static final int SYNCS = 21;
    private static final int PAGE_LENGTH = 4_096;
    private static final double SYNC_MS_MAX = 5;
    private static final String MEMORY = "memory";
    private static final Pattern HEAP_OPTION = Pattern.compile("-Xmx(\\d+[kKmMgG]?)");
    /** The script bourse gives this to a role. */
    private static final String DEFAULT_HEAP = "512m";

    private final Report report;

    MachineChecks(final Report report) {
        this.report = report;
    }

    void checkSharedMemory() {
        final long free = Path.of("/dev/shm").toFile().getUsableSpace();
        report.check(free >= MediaDriverSettings.SHARED_MEMORY_ROOM, WARNING, MEMORY, "/dev/shm has " + (free >> 20)
            + " MB free", "the buffers will be files on disk, which is slower; give it 1 GB");
    }

    /** A member that runs knows the limit of its own container or service. Otherwise, the limit of this command stands for it. */
    void checkMembers(final HostFile host, final boolean isAnyRunning) {
        final int count = isAnyRunning ? ConfigOption.operator(host).endpoints().memberCount() : 0;
        for (int member = 0; member < count; member++) {
            checkMember(host, member);
        }
        if (!isAnyRunning && host.has(HostRole.MEMBER)) {
            final HostMemory memory = HostMemory.read();
            checkLimit("the member", new MemberMemory(configuredHeap(host), 0, 0, memory.limit(), memory.room()));
        }
    }

    void checkMembers(final DataFolder folder) {
        for (int member = 0; member < folder.members().orElse(0); member++) {
            final String name = Principal.MEMBER.named(member);
            MemberCounters.read(folder.aeron(name)).flatMap(MemberCounters::memory).ifPresent(memory -> check(name, memory));
        }
    }

    private void checkMember(final HostFile host, final int member) {
        final String name = Principal.MEMBER.named(member);
        try {
            new RemoteMembers(host).state(member).flatMap(MemberState::memory).ifPresent(memory -> check(name, memory));
        } catch (final StartupException refused) {
            report.remind(MEMORY, name + " was not checked: " + refused.getMessage());
        }
    }

    private void check(final String member, final MemberMemory memory) {
        report.check(!memory.isHeapLow(), WARNING, MEMORY,
            member + " keeps " + (memory.heapLive() >> 20) + " MB in a heap of " + (memory.heapMax() >> 20) + " MB",
            "it exits when that is full; raise the heap of all members, and restart them in turn");
        checkLimit(member, memory);
        if (!memory.hasRoomForWriter()) {
            report.check(false, WARNING, MEMORY, member + " has only " + (memory.room() >> 20) + " MB free for a snapshot writer",
                "it pauses for each snapshot; give it more memory");
        }
    }

    private void checkLimit(final String member, final MemberMemory memory) {
        if (memory.limit() == HostMemory.UNKNOWN.limit()) {
            return;
        }
        report.check(memory.limit() >= memory.limitNeeded(), WARNING, MEMORY,
            member + " may use " + (memory.limit() >> 20) + " MB", "a full heap and its snapshot writer need "
                + (memory.limitNeeded() >> 20) + " MB; raise the limit or lower the heap");
    }

    private static long configuredHeap(final HostFile host) {
        final String options = Stream.of(HostFile.ALL, HostRole.MEMBER.toString())
            .map(section -> host.sections().getOrDefault(section, Map.of()).getOrDefault(HostFile.JAVA_OPTIONS, ""))
            .collect(Collectors.joining(" "));
        final String last = HEAP_OPTION.matcher(options).results().map(option -> option.group(1))
            .reduce(DEFAULT_HEAP, (_, later) -> later);
        return SystemUtil.parseSize(HostFile.JAVA_OPTIONS, last);
    }

    /** Releases up to 0.12.0 wrote files that everybody could read, which only a folder around them then protects. */
    void checkPrivate(final Path folder) {
        try {
            boolean isOpen = Files.isDirectory(folder);
            for (Path each = isOpen ? folder.toRealPath() : null; isOpen && each != null; each = each.getParent()) {
                isOpen = Files.getPosixFilePermissions(each).contains(PosixFilePermission.OTHERS_EXECUTE);
            }
            report.check(!isOpen, FAILURE, "files", "other users " + (isOpen ? "can" : "cannot") + " enter " + folder,
                "run chmod 700 " + folder);
        } catch (final IOException e) {
            report.remind("files", "the permissions of " + folder + " were not checked: " + e);
        }
    }

    void checkDisk(final Path dataDir) {
        Path folder = dataDir.getParent();
        while (Files.notExists(folder)) {
            folder = folder.getParent();
        }
        final long[] timesNs = new long[SYNCS];
        try (FileChannel file = FileChannel.open(
            Files.createTempFile(folder, "doctor", ""), StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            for (int i = 0; i < SYNCS; i++) {
                final long startNs = System.nanoTime();
                file.write(ByteBuffer.allocate(PAGE_LENGTH));
                file.force(false);
                timesNs[i] = System.nanoTime() - startNs;
            }
            Arrays.sort(timesNs);
            final double ms = timesNs[SYNCS / 2] / 1e6;
            report.check(ms <= SYNC_MS_MAX, WARNING, "disk", String.format(Locale.ROOT, "a sync in %s takes %.2f ms", folder, ms),
                "every order waits for one; use a local SSD");
        } catch (final IOException e) {
            report.check(false, FAILURE, "disk", folder + " cannot be written", e + "; give it to the user of the roles");
        }
    }
}

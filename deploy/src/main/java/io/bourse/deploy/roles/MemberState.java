package io.bourse.deploy.roles;

import io.bourse.deploy.process.StartupException;
import io.bourse.node.memory.MemberMemory;
import io.bourse.node.snapshot.SnapshotProgress;
import io.bourse.service.ApplicationVersion;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * What a member reports at its {@link ControlPort}. New fields are added at the end.
 *
 * @param version     application version of the running program
 * @param startedMs   start time of the process, which identifies it
 * @param isActive    whether the member leads or follows the live log
 * @param logPosition commit position in bytes; -1 while the member does not run
 * @param damage      why the member waits for a repair; empty if it does not
 * @param hasData     whether its data folder exists; one of a second site has none before the promotion
 * @param freeBytes   on the disk of that folder
 * @param snapshots   empty while the member does not run
 * @param memory      empty while the member does not run
 */
public record MemberState(
    String version, long startedMs, boolean isActive, boolean isLeader, long logPosition, String damage, boolean hasData,
    long freeBytes, Optional<SnapshotProgress> snapshots, Optional<MemberMemory> memory) {
    /** @throws StartupException if the member is older than the previous release, whose response is shorter */
    static MemberState read(final DataInputStream in) throws IOException {
        final String version = in.readUTF();
        if (ApplicationVersion.isOutdated(ApplicationVersion.parse(version))) {
            throw new StartupException("the members run " + ApplicationVersion.outdatedAdvice(ApplicationVersion.parse(version)));
        }
        final long startedMs = in.readLong();
        final boolean isActive = in.readBoolean();
        final boolean isLeader = in.readBoolean();
        final long logPosition = in.readLong();
        final String damage = in.readUTF();
        final boolean hasData = in.readBoolean();
        final long freeBytes = in.readLong();
        final Optional<SnapshotProgress> snapshots =
            in.readBoolean() ? Optional.of(new SnapshotProgress(in.readLong(), in.readLong(), in.readLong())) : Optional.empty();
        final Optional<MemberMemory> memory = !in.readBoolean() ? Optional.empty()
            : Optional.of(new MemberMemory(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong()));
        return new MemberState(
            version, startedMs, isActive, isLeader, logPosition, damage, hasData, freeBytes, snapshots, memory);
    }

    public void write(final DataOutputStream out) throws IOException {
        out.writeUTF(version);
        out.writeLong(startedMs);
        out.writeBoolean(isActive);
        out.writeBoolean(isLeader);
        out.writeLong(logPosition);
        out.writeUTF(damage);
        out.writeBoolean(hasData);
        out.writeLong(freeBytes);
        out.writeBoolean(snapshots.isPresent());
        if (snapshots.isPresent()) {
            out.writeLong(snapshots.get().completePosition());
            out.writeLong(snapshots.get().pendingPosition());
            out.writeLong(snapshots.get().dueSinceMs());
        }
        out.writeBoolean(memory.isPresent());
        if (memory.isPresent()) {
            out.writeLong(memory.get().heapMax());
            out.writeLong(memory.get().heapUsed());
            out.writeLong(memory.get().heapLive());
            out.writeLong(memory.get().limit());
            out.writeLong(memory.get().room());
        }
    }
}

package io.bourse.deploy.roles;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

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
 */
public record MemberState(
    String version, long startedMs, boolean isActive, boolean isLeader, long logPosition, String damage, boolean hasData,
    long freeBytes) {
    static MemberState read(final DataInputStream in) throws IOException {
        final String version = in.readUTF();
        final long startedMs = in.readLong();
        final boolean isActive = in.readBoolean();
        final boolean isLeader = in.readBoolean();
        final long logPosition = in.readLong();
        final String damage = in.readUTF();
        final int hasData = in.read();
        // The response of release 0.9 ends here.
        return hasData < 0
            ? new MemberState(version, startedMs, isActive, isLeader, logPosition, damage, logPosition >= 0, Long.MAX_VALUE)
            : new MemberState(version, startedMs, isActive, isLeader, logPosition, damage, hasData != 0, in.readLong());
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
    }
}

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
 */
public record MemberState(String version, long startedMs, boolean isActive, boolean isLeader, long logPosition, String damage) {
    static MemberState read(final DataInputStream in) throws IOException {
        return new MemberState(in.readUTF(), in.readLong(), in.readBoolean(), in.readBoolean(), in.readLong(), in.readUTF());
    }

    public void write(final DataOutputStream out) throws IOException {
        out.writeUTF(version);
        out.writeLong(startedMs);
        out.writeBoolean(isActive);
        out.writeBoolean(isLeader);
        out.writeLong(logPosition);
        out.writeUTF(damage);
    }
}

package io.bourse.node;

import io.bourse.media.DedicatedCores;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;

/** Options of one member. Arguments may also be read from a file, which is given as {@code @file}. */
@Command(
    name = "cluster-node", mixinStandardHelpOptions = true, sortOptions = false,
    description = "One member of the exchange's cluster.")
public final class NodeOptions extends DataOptions {
    @Option(
        names = "--member-id", required = true, paramLabel = "N",
        description = "Number of this member: its index in --cluster-hosts, from 0.")
    private int memberId;

    @Option(
        names = "--cluster-key-file", required = true, paramLabel = "FILE",
        description = "File with the members' shared secret, from which all other keys are derived; readable by its owner only.")
    private Path clusterKeyFile;

    @Option(
        names = "--cores", split = ",", paramLabel = "CORE",
        description = "Up to three cores, on which consensus, service and archive spin, in this order. Without one a thread " +
            "sleeps until it has work.")
    private List<Integer> cores = List.of();

    @Mixin
    private MemberOptions members = new MemberOptions();

    /** Id of this member. */
    public int memberId() {
        return memberId;
    }

    /** File with the key that all members share. */
    public Path clusterKeyFile() {
        return clusterKeyFile;
    }

    /** Options that are the same on all members. */
    public MemberOptions members() {
        return members;
    }

    /** Numbers of the cores of consensus, service and archive; may be fewer. */
    public List<Integer> cores() {
        return cores;
    }

    /** Whether the member has run before and was stopped on purpose. It reads the data folder. */
    public boolean isStoppedCleanly() {
        return DataFolder.isStoppedCleanly(dataDir());
    }

    @Override
    protected void validate() {
        final int memberCount = endpoints().memberCount();
        if (memberCount % 2 == 0) {
            throw new IllegalArgumentException(
                "--cluster-hosts names " + memberCount + " members, must be an odd number");
        }
        requireRange("--member-id", memberId, 0, memberCount - 1, " for --cluster-hosts");
        DedicatedCores.validate(cores, MemberContexts.CORES_MAX);
        members.validate();
    }
}

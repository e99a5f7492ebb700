package io.bourse.node.recording;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.aeron.security.CredentialsSupplier;
import io.bourse.config.ClusterEndpoints;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The archives of the members, as a backup reaches them.
 *
 * @param host the address of this host at which they respond
 */
public record MemberArchives(Aeron aeron, ClusterEndpoints endpoints, CredentialsSupplier credentials, String host) {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberArchives.class);
    private static final long MESSAGE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    /** The extents of the members that respond and have a log. It blocks for seconds for each member that does not respond. */
    public List<ArchiveExtent> extents() {
        final List<ArchiveExtent> extents = new ArrayList<>();
        for (int memberId = 0; memberId < endpoints.memberCount(); memberId++) {
            try (AeronArchive member = connect(memberId)) {
                extents.add(ArchiveExtent.of(member));
            } catch (final AeronException failure) {
                LOGGER.info("member {} did not report its recordings: {}", memberId, failure.getMessage());
            }
        }
        return extents.stream().filter(each -> each.log().end() > 0).toList();
    }

    AeronArchive connect(final int memberId) {
        return AeronArchive.connect(new AeronArchive.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .controlRequestChannel(endpoints.archiveControlChannel(memberId))
            .controlResponseChannel("aeron:udp?endpoint=" + host + ":0")
            .messageTimeoutNs(MESSAGE_TIMEOUT_NS)
            .idleStrategy(new SleepingMillisIdleStrategy(1))
            .credentialsSupplier(credentials));
    }
}

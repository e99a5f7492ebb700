package io.bourse.node;

import io.aeron.archive.codecs.ArchiveIdRequestDecoder;
import io.aeron.archive.codecs.BoundedReplayRequestDecoder;
import io.aeron.archive.codecs.CloseSessionRequestDecoder;
import io.aeron.archive.codecs.FindLastMatchingRecordingRequestDecoder;
import io.aeron.archive.codecs.KeepAliveRequestDecoder;
import io.aeron.archive.codecs.ListRecordingRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsForUriRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsRequestDecoder;
import io.aeron.archive.codecs.MaxRecordedPositionRequestDecoder;
import io.aeron.archive.codecs.MessageHeaderDecoder;
import io.aeron.archive.codecs.RecordingPositionRequestDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.StartPositionRequestDecoder;
import io.aeron.archive.codecs.StopPositionRequestDecoder;
import io.aeron.archive.codecs.StopReplayRequestDecoder;
import io.aeron.security.AuthorisationService;
import io.bourse.config.Principal;

/**
 * Authorises requests to an archive. Members may do everything, because they record and replicate. Readers of events may list
 * recordings and replay them. Everything else is refused, because a request that changes recordings can destroy the Raft log.
 * Of the readers only operators may stop replays, since a reader could name the replay from which a member catches up. The
 * replays of other readers end when their subscription is gone.
 */
final class ArchivePermissions implements AuthorisationService {
    @Override
    public boolean isAuthorised(final int protocolId, final int actionId, final Object type, final byte[] encodedPrincipal) {
        return protocolId == MessageHeaderDecoder.SCHEMA_ID && switch (Principal.kindOf(encodedPrincipal)) {
            case MEMBER -> true;
            case ADMIN -> isReading(actionId) || actionId == StopReplayRequestDecoder.TEMPLATE_ID;
            case GATEWAY, MARKET_DATA, PERSISTENCE -> isReading(actionId);
            case null -> false;
        };
    }

    private static boolean isReading(final int actionId) {
        return switch (actionId) {
            case ArchiveIdRequestDecoder.TEMPLATE_ID,
                KeepAliveRequestDecoder.TEMPLATE_ID,
                CloseSessionRequestDecoder.TEMPLATE_ID,
                ListRecordingRequestDecoder.TEMPLATE_ID,
                ListRecordingsRequestDecoder.TEMPLATE_ID,
                ListRecordingsForUriRequestDecoder.TEMPLATE_ID,
                FindLastMatchingRecordingRequestDecoder.TEMPLATE_ID,
                RecordingPositionRequestDecoder.TEMPLATE_ID,
                StartPositionRequestDecoder.TEMPLATE_ID,
                StopPositionRequestDecoder.TEMPLATE_ID,
                MaxRecordedPositionRequestDecoder.TEMPLATE_ID,
                ReplayRequestDecoder.TEMPLATE_ID,
                BoundedReplayRequestDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }
}

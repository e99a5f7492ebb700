package io.bourse.node;

import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.BackupQueryDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.security.AuthorisationService;
import io.bourse.config.Principal;

/**
 * Authorises requests to the consensus module: operators may request snapshots and what a backup needs, others nothing.
 * Commands to the exchange are not checked here; the service checks their principal.
 */
final class ClusterPermissions implements AuthorisationService {
    @Override
    public boolean isAuthorised(final int protocolId, final int actionId, final Object type, final byte[] encodedPrincipal) {
        return protocolId == MessageHeaderDecoder.SCHEMA_ID &&
            (actionId == AdminRequestDecoder.TEMPLATE_ID || actionId == BackupQueryDecoder.TEMPLATE_ID) &&
            Principal.kindOf(encodedPrincipal) == Principal.ADMIN;
    }
}

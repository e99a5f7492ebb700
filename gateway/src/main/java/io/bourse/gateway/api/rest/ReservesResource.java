package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.gateway.business.reserves.ReservesFile;
import io.bourse.gateway.business.reserves.Round;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.ServerCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;
import static io.bourse.gateway.transport.identity.Access.READ;

/** The newest round of the proof of liabilities. The file is opened for each request, so a new one counts at once. */
public final class ReservesResource {
    private static final Logger LOG = LoggerFactory.getLogger(ReservesResource.class);

    private final Path reservesFile;

    public ReservesResource(final Path reservesFile) {
        this.reservesFile = reservesFile;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/api/v1/reserves", PUBLIC, one(Round.class, call -> read(null).round())),
            Route.get("/api/v1/user/reserves", READ, one(Proof.class, call -> read(call.principal()))));
    }

    /** @param owner null for nobody */
    private Proof read(final Principal owner) {
        if (reservesFile == null || !Files.exists(reservesFile)) {
            throw AccountCode.NO_RESERVES.error("The exchange has published no proof of its liabilities.");
        }
        try (ReservesFile file = new ReservesFile(reservesFile)) {
            return new Proof(file.round(), owner == null ? List.of() : file.leaves(owner.accountId()));
        } catch (final IOException failure) {
            LOG.warn("cannot read --reserves-file: {}", failure.getMessage());
            throw ServerCode.RESERVES_UNAVAILABLE.error("The proof cannot be read at this moment.");
        }
    }

    record Proof(@JsonUnwrapped Round round, List<Round.Leaf> leaves) {
    }
}

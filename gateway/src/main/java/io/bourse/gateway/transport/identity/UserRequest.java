package io.bourse.gateway.transport.identity;

import io.bourse.gateway.transport.request.Parameters;

import java.util.List;
import java.util.UUID;

/** What the business rules know of a request, so that they do not depend on the protocol that has carried it. */
public interface UserRequest {
    Principal principal();

    Parameters parameters();

    /** The network of the caller's address, by which attempts are counted. */
    String network();

    /** The address of the caller. */
    String address();

    /** What the caller's program calls itself; empty for nothing. */
    String device();

    /** The whole request as a text that is the same whoever sends it. */
    String asProposal();

    /** Records a value before the request changes it, for the audit log. */
    void was(String name, Object value);

    /** Lets the audit entry of a second approval name the other operator. */
    default void wasApprovedBy(final List<UUID> operators) {
        final UUID caller = principal().user().userId();
        was("approved_by", operators.stream().filter(each -> !each.equals(caller)).map(UUID::toString).toList());
    }
}

package io.bourse.gateway.api.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Hold;
import io.bourse.gateway.business.bank.Payees;
import io.bourse.gateway.business.bank.PaymentFile;
import io.bourse.gateway.business.custody.Batches;
import io.bourse.gateway.business.custody.Verdict;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;

import java.util.List;

/** An open withdrawal to a bank account. */
record ShownTransfer(
    String withdrawalId, @OrNull String accountHolder, String accountNumber, String netQuantity, String asset,
    @OrMissing String transferWarning, @JsonUnwrapped Verdict verdict) {

    static List<ShownTransfer> of(final List<Batches.Item> items) {
        return items.stream().map(it -> new ShownTransfer(it.payment().withdrawalId(), it.payment().holder(),
            it.payment().accountNumber(), it.payment().amount().toPlainString(), it.payout().asset(), warning(it), it.verdict()))
            .toList();
    }

    private static String warning(final Batches.Item it) {
        if (it.clearance().holds().contains(Hold.REJECTION_WAITS)) {
            return Hold.REJECTION_WAITS.name();
        }
        return it.mayPay() && !Payees.isName(it.payment().holder()) ? PaymentFile.Fault.NO_HOLDER.name()
            : it.verdict().holdReason();
    }
}

package io.bourse.accounts;

import io.bourse.accounts.data.Command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The rules of custody for one asset of a real exchange, from docs/operate/custody.md, in lists that forget nothing. A command
 * returns OK or the name of its refusal. The commands of a run span less than the life of an approval.
 */
final class NaiveCustody {
    private static final long DAY_MS = 86_400_000;

    final Map<UUID, Long> available = new HashMap<>();
    final Map<UUID, Long> locked = new HashMap<>();
    final Set<UUID> frozen = new HashSet<>();
    long nowMs;

    private final List<Address> addresses = new ArrayList<>();
    private final List<Payout> payouts = new ArrayList<>();
    private final List<Payout> withdrawals = new ArrayList<>();
    private final List<Command.Pay> sent = new ArrayList<>();
    private final Map<UUID, Command.Pay> credited = new HashMap<>();
    private final Map<UUID, Command.Correct> proposed = new HashMap<>();
    private final Set<UUID> corrected = new HashSet<>();
    private long perDay = Long.MAX_VALUE;
    private long approvalAbove = Long.MAX_VALUE;
    private long depositApprovalAbove = Long.MAX_VALUE;

    private static final class Address {
        private UUID owner;
        private String text;
        private long usableMs;
    }

    private static final class Payout {
        private final Set<UUID> approvers = new HashSet<>();
        private UUID user;
        private long amount;
        private long timeMs;
        private boolean isLarge;
        private String status = "PENDING";

        private boolean isHeld() {
            return isLarge && approvers.size() < 2;
        }
    }

    String run(final Command command) {
        return switch (command) {
            case final Command.AddAddress it -> add(it);
            case final Command.RemoveAddress it -> remove(it);
            case final Command.SetPassword it -> delay(it);
            case final Command.SetLimit it -> limit(it);
            case final Command.Withdraw it -> withdraw(it);
            case final Command.Transfer it -> transfer(it);
            case final Command.Approve it -> approve(it);
            case final Command.Finish it -> finish(it);
            case final Command.Pay it -> pay(it);
            case final Command.Correct it -> correct(it);
            default -> throw new IllegalArgumentException(command.toString());
        };
    }

    /** Whether a wallet may be told of a withdrawal. */
    boolean isPayable(final long withdrawalId) {
        final Payout it = pending(withdrawalId);
        return it != null && !it.isHeld() && !frozen.contains(it.user);
    }

    private String add(final Command.AddAddress it) {
        final Address address = new Address();
        address.owner = it.userId();
        address.text = it.address();
        address.usableMs = nowMs + it.delayMs();
        addresses.add(address);
        return "OK";
    }

    private String remove(final Command.RemoveAddress it) {
        final Address address = address(it.userId(), it.addressId());
        if (address == null) {
            return "UNKNOWN_ADDRESS";
        }
        address.owner = null;
        return "OK";
    }

    private String delay(final Command.SetPassword it) {
        addresses.stream().filter(each -> it.userId().equals(each.owner))
            .forEach(each -> each.usableMs = Math.max(each.usableMs, nowMs + it.delayMs()));
        return "OK";
    }

    private String limit(final Command.SetLimit it) {
        perDay = it.perDay() == null ? perDay : it.perDay();
        approvalAbove = it.approvalAbove() == null ? approvalAbove : it.approvalAbove();
        depositApprovalAbove = it.depositApprovalAbove() == null ? depositApprovalAbove : it.depositApprovalAbove();
        return "OK";
    }

    private String withdraw(final Command.Withdraw it) {
        final Address address = address(it.userId(), it.addressId());
        final String refusal =
            check(it.userId(), address == null || address.text.startsWith("user:") ? null : address, it.amount());
        if (refusal != null || !canPay(it.userId(), it.amount()).equals("OK")) {
            return refusal != null ? refusal : canPay(it.userId(), it.amount());
        }
        withdrawals.add(payOut(it.userId(), it.amount()));
        locked.merge(it.userId(), it.amount(), Long::sum);
        return "OK";
    }

    private String transfer(final Command.Transfer it) {
        final String refusal = check(it.userId(), addresses.stream()
            .filter(each -> it.userId().equals(each.owner) && each.text.equals("user:" + it.toUserId())).findFirst().orElse(null),
            it.amount());
        final String outcome =
            refusal != null ? refusal : it.amount() > approvalAbove ? "APPROVAL_NEEDED" : canPay(it.userId(), it.amount());
        if (outcome.equals("OK")) {
            payOut(it.userId(), it.amount());
            available.merge(it.toUserId(), it.amount(), Long::sum);
        }
        return outcome;
    }

    private String check(final UUID user, final Address address, final long amount) {
        final long today = payouts.stream()
            .filter(each -> each.user.equals(user) && !each.status.equals("REJECTED") && nowMs - each.timeMs < DAY_MS)
            .mapToLong(each -> each.amount).sum();
        return address == null ? "UNKNOWN_ADDRESS" : address.usableMs > nowMs ? "ADDRESS_TOO_NEW"
            : today + amount > perDay ? "DAILY_LIMIT" : null;
    }

    private String canPay(final UUID user, final long amount) {
        return frozen.contains(user) ? "ACCOUNT_BLOCKED" : amount > available.getOrDefault(user, 0L) ? "INSUFFICIENT_BALANCE"
            : "OK";
    }

    private Payout payOut(final UUID user, final long amount) {
        final Payout payout = new Payout();
        payout.user = user;
        payout.amount = amount;
        payout.timeMs = nowMs;
        payout.isLarge = amount > approvalAbove;
        payouts.add(payout);
        available.merge(user, -amount, Long::sum);
        return payout;
    }

    private String approve(final Command.Approve it) {
        final Payout withdrawal = pending(it.withdrawalId());
        if (withdrawal == null) {
            return "UNKNOWN_WITHDRAWAL";
        }
        if (withdrawal.isHeld() && !withdrawal.approvers.contains(it.operatorId())) {
            if (frozen.contains(withdrawal.user)) {
                return "FROZEN";
            }
            withdrawal.approvers.add(it.operatorId());
        }
        return withdrawal.approvers.contains(it.operatorId()) ? "OK" : "NO_APPROVAL_NEEDED";
    }

    private String finish(final Command.Finish it) {
        final Payout withdrawal = pending(it.withdrawalId());
        if (withdrawal == null) {
            return "UNKNOWN_WITHDRAWAL";
        }
        if (it.isSettled() && !isPayable(it.withdrawalId())) {
            return frozen.contains(withdrawal.user) ? "FROZEN" : "APPROVAL_NEEDED";
        }
        withdrawal.status = it.isSettled() ? "SETTLED" : "REJECTED";
        locked.merge(withdrawal.user, -withdrawal.amount, Long::sum);
        available.merge(withdrawal.user, it.isSettled() ? 0 : withdrawal.amount, Long::sum);
        return "OK";
    }

    private String pay(final Command.Pay it) {
        final Command.Pay paid = credited.get(it.idempotencyId());
        if (paid != null && paid.userId().equals(it.userId())) {
            return paid.amount() == it.amount() ? "OK" : "IDEMPOTENCY_MISMATCH";
        }
        if (credited.values().stream()
            .anyMatch(each -> each.plain().equals(it.plain()) && !each.reference().equals(it.reference()))) {
            return "OTHER_SPELLING";
        }
        if (paid != null) {
            return "OTHER_USER";
        }
        sent.removeIf(each -> each.reference().equals(it.reference()) && !each.userId().equals(it.userId()));
        if (it.amount() <= depositApprovalAbove || sent.stream().anyMatch(each -> each.reference().equals(it.reference()) &&
            each.amount() == it.amount() && !each.operatorId().equals(it.operatorId()))) {
            credited.put(it.idempotencyId(), it);
            available.merge(it.userId(), it.amount(), Long::sum);
        }
        sent.add(it);
        return "OK";
    }

    private String correct(final Command.Correct it) {
        final Command.Correct first = proposed.computeIfAbsent(it.idempotencyId(), id -> it);
        if (!first.userId().equals(it.userId()) || first.amount() != it.amount()) {
            return "IDEMPOTENCY_MISMATCH";
        }
        if (first.operatorId().equals(it.operatorId()) || corrected.contains(it.idempotencyId())) {
            return "OK";
        }
        if (available.getOrDefault(it.userId(), 0L) + it.amount() < 0) {
            return "INSUFFICIENT_BALANCE";
        }
        corrected.add(it.idempotencyId());
        if (it.amount() < 0) {
            // It takes the id of a withdrawal.
            withdrawals.add(null);
        }
        available.merge(it.userId(), it.amount(), Long::sum);
        return "OK";
    }

    private Address address(final UUID user, final long addressId) {
        final Address address = addressId <= addresses.size() ? addresses.get((int) addressId - 1) : null;
        return address != null && user.equals(address.owner) ? address : null;
    }

    private Payout pending(final long withdrawalId) {
        final Payout withdrawal = withdrawalId <= withdrawals.size() ? withdrawals.get((int) withdrawalId - 1) : null;
        return withdrawal != null && withdrawal.status.equals("PENDING") ? withdrawal : null;
    }
}

package io.bourse.accounts;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Hold;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.Row;
import io.bourse.engine.Engine;
import io.bourse.engine.Funds;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.Rules;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import static io.bourse.engine.RuleLevel.V0_10;
import static io.bourse.engine.RuleLevel.V0_11;
import static io.bourse.engine.RuleLevel.V0_12;
import static io.bourse.engine.RuleLevel.V0_13;

/**
 * Creates the parts that behaved differently in an earlier release (docs/reference/earlier-rules.md). Each overrides today's
 * rule while such a log is replayed.
 */
final class EarlierRules {
    private static final Duration SETUP_TIME = Duration.ofHours(24);

    final Owners owners;
    private final Rows rows;
    private final Rules rules;
    private final Engine engine;

    EarlierRules(final Rows rows, final Engine engine) {
        this.rows = rows;
        this.engine = engine;
        rules = engine.rules();
        owners = new Owners(rows, engine) {
            @Override
            boolean isInOffice(final UUID operatorId) {
                return !rules.since(V0_10) || super.isInOffice(operatorId);
            }

            @Override
            boolean preventsSelfTrades() {
                return rules.since(V0_13) && super.preventsSelfTrades();
            }

            @Override
            boolean hasRoomForPayments() {
                return !rules.since(V0_10) || super.hasRoomForPayments();
            }
        };
    }

    /** A release could not decode the commands of later ones. */
    boolean knows(final Command command) {
        if (command instanceof Command.NoteBookings it &&
            it.bookings().stream().anyMatch(booking -> booking.doubt() == Row.Booking.Doubt.OTHER_AMOUNT)) {
            return rules.since(V0_13);
        }
        final Message action = switch (command) {
            case final Command.Strictly it -> it.command();
            case final Command.Agree it -> it.action();
            default -> command;
        };
        if (!Codec.precedes(action, Command.Block.class)) {
            return rules.since(V0_13);
        }
        if (Codec.precedes(command, Row.Booking.class)) {
            return rules.since(V0_10) || Codec.precedes(command, Row.Listening.class);
        }
        return rules.since(Codec.precedes(command, Command.ForgetBankDay.class) ? V0_11 : V0_12);
    }

    Notices notices() {
        return new Notices(rows, owners) {
            @Override
            void announce(final UUID userId, final Row.Notice.Kind kind, final String... details) {
                runFrom(V0_10, () -> super.announce(userId, kind, details));
            }

            @Override
            void makeRoom() {
                runFrom(V0_10, super::makeRoom);
            }

            @Override
            void warn(final Row.User user, final Row.Notice.Kind kind, final String symbol) {
                runFrom(V0_12, () -> super.warn(user, kind, symbol));
            }
        };
    }

    Mailboxes mailboxes(final Addresses addresses, final Notices notices) {
        return new Mailboxes(rows, owners, addresses, notices) {
            @Override
            void onAccountReset(final UUID userId) {
                if (rules.since(V0_10)) {
                    super.onAccountReset(userId);
                } else {
                    erase(userId);
                }
            }
        };
    }

    Assets assets(final Register register) {
        return new Assets(rows, owners) {
            @Override
            Long firstApprovalAbove() {
                return rules.since(V0_13) ? super.firstApprovalAbove() : null;
            }

            @Override
            Long creditedAloneMax(final String asset) {
                final boolean isSetUp = !rules.since(V0_13) && rows.now().isBefore(register.opened().plus(SETUP_TIME));
                return isSetUp ? limit(asset).depositApprovalAbove() : super.creditedAloneMax(asset);
            }

            @Override
            Long importedMax(final String asset) {
                return rules.since(V0_13) ? super.importedMax(asset) : limit(asset).depositApprovalAbove();
            }
        };
    }

    Controls controls(final Register register, final Assets assets) {
        return new Controls(rows, owners, register, assets) {
            @Override
            void onOpening() {
                runFrom(V0_10, super::onOpening);
            }
        };
    }

    Proposals proposals() {
        return new Proposals(rows, owners) {
            @Override
            void endAll(final UUID userId, final Funds funds) {
                runFrom(V0_10, () -> super.endAll(userId, funds));
            }
        };
    }

    References references() {
        return new References(rows, owners) {
            @Override
            void addRecent(final Command.Pay it, final String asset) {
                runFrom(V0_10, () -> super.addRecent(it, asset));
            }
        };
    }

    Clearances clearances(final Register register) {
        return new Clearances(rows, owners, register, engine) {
            @Override
            List<Row.Proposal> proposals() {
                return rules.since(V0_11) ? super.proposals() : List.of();
            }

            @Override
            boolean stops(final Hold hold, final Act act) {
                return super.stops(hold, act) && (rules.since(V0_13) || switch (act) {
                    case APPROVE -> false;
                    case PAY, SIGN -> hold != Hold.REJECTION_WAITS;
                    case SETTLE -> hold != Hold.FROZEN;
                    case CONFIRM, RECORD -> true;
                });
            }
        };
    }

    Settlements settlements(final Notices notices, final Clearances clearances) {
        return new Settlements(rows, owners, notices, clearances) {
            @Override
            void markCancelled(final long withdrawalId) {
                runFrom(V0_13, () -> super.markCancelled(withdrawalId));
            }

            @Override
            long announcedFee(final Row.Payout payout) {
                return rules.since(V0_13) ? super.announcedFee(payout) : 0;
            }
        };
    }

    Bookings bookings() {
        return new Bookings(rows, owners) {
            @Override
            Optional<Row.Booking> creditable(final Command.Pay it, final String asset) {
                return rules.since(V0_11) ? super.creditable(it, asset) : Optional.empty();
            }

            @Override
            void requireCreditable(final UUID userId) {
                runFrom(V0_13, () -> super.requireCreditable(userId));
            }

            @Override
            long firstDayOfDebits(final Row.Booking credit) {
                return rules.since(V0_12) ? super.firstDayOfDebits(credit) : credit.day();
            }
        };
    }

    private void runFrom(final RuleLevel first, final Runnable step) {
        if (rules.since(first)) {
            step.run();
        }
    }
}

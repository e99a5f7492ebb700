package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Row;
import io.bourse.engine.AccountBlock;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.LongFunction;

import static io.bourse.accounts.Bench.ASSET;

/** Plays random commands through the rules and through {@link NaiveCustody}. Returns the first difference, or null. */
public final class CustodyRun implements LongFunction<String> {
    private static final int COMMANDS = 300;
    private static final long HOUR_MS = 3_600_000;

    @Override
    public String apply(final long seed) {
        final Random random = new Random(seed);
        final Bench bench = Bench.open();
        final NaiveCustody model = new NaiveCustody();
        final List<UUID> users = List.of(bench.user(1, Row.User.TRADER), bench.user(2, Row.User.TRADER));
        final List<UUID> operators = List.of(bench.user(3, "OPERATOR"), bench.user(4, "OPERATOR"), bench.user(5, "OPERATOR"));
        for (int step = 0; step < COMMANDS; step++) {
            disturb(random, bench, model, users);
            final Command command = command(random, step, users, operators.get(random.nextInt(operators.size())));
            // What is due expires now, so that a refusal must leave the hash as it is.
            bench.run(new Command.Open());
            final long hash = bench.accounts.stateHash();
            final String outcome = bench.run(command) + (bench.result.rejectReason != null && hash != bench.accounts.stateHash()
                ? " and a change" : "");
            final long withdrawalId = 1 + random.nextInt(8);
            final String expected = model.run(command) + users.stream()
                .map(user -> model.available.getOrDefault(user, 0L) + "+" + model.locked.getOrDefault(user, 0L)).toList() +
                model.isPayable(withdrawalId);
            final String actual = outcome + users.stream().map(user -> users.indexOf(user) + 1)
                .map(account -> bench.engine.available(account, ASSET) + "+" + bench.engine.locked(account, ASSET)).toList() +
                isReported(bench, withdrawalId);
            if (!expected.equals(actual)) {
                return "step " + step + ", " + command + ": expected " + expected + ", but was " + actual;
            }
        }
        return null;
    }

    private static boolean isReported(final Bench bench, final long withdrawalId) {
        final boolean isBegun = bench.run(new Command.BeginReport(withdrawalId)).equals("OK");
        bench.run(new Command.EndReport(withdrawalId, 0L));
        return isBegun;
    }

    private static void disturb(final Random random, final Bench bench, final NaiveCustody model, final List<UUID> users) {
        final int choice = random.nextInt(60);
        if (choice < 12) {
            final long hours = 6L * random.nextInt(3);
            bench.pass(Duration.ofHours(hours));
            model.nowMs += hours * HOUR_MS;
        } else if (choice < 14) {
            bench.restart();
        } else if (choice < 20) {
            final int index = choice % 2;
            final boolean isFrozen = choice < 16;
            bench.block(index + 1, isFrozen ? AccountBlock.FROZEN : AccountBlock.NONE);
            if (isFrozen) {
                model.frozen.add(users.get(index));
            } else {
                model.frozen.remove(users.get(index));
            }
        }
    }

    private static Command command(final Random random, final int step, final List<UUID> users, final UUID operator) {
        final int index = random.nextInt(2);
        final UUID user = users.get(index);
        final UUID other = users.get(1 - index);
        final long amount = 10L * (1 + random.nextInt(3));
        final long id = 1 + random.nextInt(8);
        final String plain = "bank-" + (step / 20 + random.nextInt(3));
        final String reference = random.nextInt(6) == 0 ? plain + " " : plain;
        return switch (random.nextInt(20)) {
            case 0 -> new Command.AddAddress(
                user, ASSET, random.nextInt(3) == 0 ? "user:" + other : "chain", "", 6 * HOUR_MS * random.nextInt(3));
            case 1 -> random.nextInt(4) == 0 ? new Command.RemoveAddress(user, id)
                : new Command.SetPassword(user, "hash", false, 6 * HOUR_MS * random.nextInt(2));
            case 2 -> new Command.SetLimit(ASSET, random.nextBoolean() ? null : amount + 10, random.nextBoolean() ? null : amount,
                random.nextBoolean() ? null : amount, null);
            case 3, 4, 5, 6, 7 -> new Command.Withdraw(new UUID(5, step), user, ASSET, amount, 1 + random.nextInt(5), false);
            case 8, 9 -> new Command.Transfer(new UUID(5, step), user, other, ASSET, amount, random.nextBoolean());
            case 10, 11, 12 -> new Command.Approve(id, operator);
            case 13 -> new Command.Finish(id, random.nextBoolean(), true);
            case 14, 15 -> new Command.Correct(
                new UUID(6, step / 30), user, ASSET, step / 30 % 2 == 0 ? amount : -amount, "why", "", operator);
            default -> new Command.Pay(new UUID(7, reference.hashCode()), false, user, ASSET, amount, reference, plain, operator);
        };
    }
}

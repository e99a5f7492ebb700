package io.bourse.accounts;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.engine.AccountBlock;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.CommandResult;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.EngineListener;
import io.bourse.engine.ExchangeKind;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The rules of accounts on a real engine with the asset A, and a clock that the test sets. */
public final class Bench {
    public static final int ASSET = 1;
    private static final EngineListener DEAF = new EngineListener() { };

    public final Engine engine;
    /** The rows of all events, except removals. */
    public final List<Row> published = new ArrayList<>();
    public long nowNs = Duration.ofDays(20_000).toNanos();
    public Accounts accounts;
    public CommandResult result;
    private final CommandHeader header = new CommandHeader();

    /** It is not open yet. */
    public Bench() {
        this(RuleLevel.newest());
    }

    /** The same under the rules of a release. */
    public Bench(final RuleLevel level) {
        engine = new Engine(EngineLimits.defaults(), DEAF, level);
        accounts = empty();
        header.gatewayId = 1;
        header.timestampNs = nowNs;
        engine.gatewayLogon(header, 1);
        engine.accounts().declareExchangeKind(next(), ExchangeKind.REAL.code());
        engine.markets().defineAsset(next(), 'A', 0, 0);
    }

    /** It is open, and has no strict controls. */
    public static Bench open() {
        final Bench bench = new Bench();
        bench.run(new Command.Open());
        bench.run(new Command.SetControls(false));
        return bench;
    }

    static UUID id(final String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    static Command.Pay pay(final UUID operator, final UUID user, final long amount, final String reference) {
        return new Command.Pay(id(reference), false, user, ASSET, amount, reference, reference.strip(), operator);
    }

    public CommandHeader next() {
        header.inSequence++;
        header.timestampNs = nowNs;
        return header;
    }

    /** Returns OK, or the name of the refusal or reject. */
    public String run(final Command command) {
        result = accounts.execute(next(), Codec.encode(command));
        return result.rejectReason == null ? "OK"
            : result.rejectReason == RejectReason.NOT_AUTHORISED ? Refusal.values()[result.count].name()
                : result.rejectReason.name();
    }

    /** The rows of the first page. */
    public List<Row> find(final Index index, final Object... parts) {
        final byte[] page = accounts.find(Codec.encode(new Message.Find(index.path(parts), null, false)), nowNs);
        return Codec.decode(page, Message.Page.class).rows();
    }

    public void pass(final Duration time) {
        nowNs += time.toNanos();
    }

    public UUID user(final int number, final String role) {
        final UUID userId = new UUID(1, number);
        run(new Command.CreateUser(userId, "User" + number, "user" + number, "hash", role, false, null));
        return userId;
    }

    public void block(final long accountId, final AccountBlock block) {
        engine.accounts().blockAccount(next(), accountId, block.code());
    }

    /** Goes on with a state that was loaded from the rows, as a member does after a restart. */
    public void restart() {
        final Accounts loaded = empty();
        accounts.accept(loaded::load);
        accounts = loaded;
    }

    private Accounts empty() {
        return new Accounts(engine, (row, isRemoved) -> {
            if (!isRemoved) {
                published.add(Codec.decode(row, Row.class));
            }
        });
    }
}

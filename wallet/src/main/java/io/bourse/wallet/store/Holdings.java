package io.bourse.wallet.store;

import java.math.BigDecimal;
import java.util.List;

/** The addresses of the wallet, and what the scanned blocks say about them. */
public final class Holdings {
    /** No reorganisation that is deeper can be followed. */
    public static final int BLOCKS_KEPT = 10_000;

    private static final String COINS = "select slot, number, quantity from coins where ";

    private final Sql sql;
    private final int confirmations;
    private final long firstBlock;

    /** The use of a slot. */
    public record Spend(String transactionId, long height) {
    }

    /** Blocks before the first one are not scanned. */
    public Holdings(final Sql sql, final int confirmations, final long firstBlock) {
        this.sql = sql;
        this.confirmations = confirmations;
        this.firstBlock = firstBlock;
    }

    /** The number of an address, or {@link Transfer#OUTSIDE}. */
    public long number(final String address) {
        return sql.number(Transfer.OUTSIDE, "select number from addresses where address = ?", address);
    }

    /** The address with a number; null if there is none. */
    public String address(final long number) {
        return sql.text("select address from addresses where number = ?", number);
    }

    /** Height of the newest scanned block. */
    public long tip() {
        return sql.number(firstBlock - 1, "select max(height) from blocks");
    }

    /** Height of the newest block that has enough confirmations. */
    public long finalHeight() {
        return tip() - confirmations + 1;
    }

    /** Hash of a scanned block; null if it is not kept. */
    public String hash(final long height) {
        return sql.text("select hash from blocks where height = ?", height);
    }

    /** What an address has at the tip. */
    public BigDecimal balance(final long number, final String asset) {
        return sql.sum("select quantity from balances where asset = ? and number = ?", asset, number);
    }

    /** The balance without what has arrived and is not final. */
    public BigDecimal finalBalance(final long number, final String asset) {
        return balance(number, asset).subtract(sql.sum(
            "select quantity from transfers where height > ? and receiver = ? and asset = ?", finalHeight(), number, asset));
    }

    /** A random choice of users' addresses that have about a quantity or more. */
    public List<Long> holders(final String asset, final BigDecimal least, final int limit) {
        return sql.list(row -> row.getLong(1),
            "select number from balances where asset = ? and about >= ? and number > 0 order by random() limit ?",
            asset, least.doubleValue(), limit);
    }

    /** The use of a slot; null if no block has one. */
    public Spend spend(final String slot) {
        return sql.list(row -> new Spend(row.getString(1), row.getLong(2)),
            "select transaction_id, height from spends where slot = ?", slot).stream().findFirst().orElse(null);
    }

    /** Whether a transaction in a block has sent an asset to an address. */
    public boolean hasPaid(final String transactionId, final String asset, final String address) {
        return sql.text("select 1 from transfers where transaction_id = ? and asset = ? and address = ?",
            transactionId, asset, address) != null;
    }

    /** A coin, spent or not; null if it is none of the wallet. */
    public Block.Coin coin(final String slot) {
        return coins(COINS + "slot = ?", slot).stream().findFirst().orElse(null);
    }

    /** The unspent coins of an address. */
    public List<Block.Coin> coinsOf(final long number) {
        return coins(COINS + "number = ? and not is_spent", number);
    }

    /** The largest final coins that no payment uses. */
    public List<Block.Coin> freeCoins(final int limit) {
        return coins(COINS + "not is_spent and height <= ? and slot not in (select slot from reserved) " +
            "order by about desc limit ?", finalHeight(), limit);
    }

    /** The unspent coins of the payment that has reserved a slot. */
    public List<Block.Coin> coinsReservedWith(final String slot) {
        return coins(COINS + "not is_spent and slot in " +
            "(select slot from reserved where payment_id = (select payment_id from reserved where slot = ?))", slot);
    }

    private List<Block.Coin> coins(final String query, final Object... values) {
        return sql.list(row -> new Block.Coin(row.getString(1), row.getLong(2), row.getBigDecimal(3)), query, values);
    }

    /** Adds the block after the tip. */
    public void add(final Block block) {
        final long height = tip() + 1;
        sql.atomically(() -> {
            sql.run("insert into blocks values (?, ?)", height, block.hash());
            sql.run("delete from blocks where height <= ?", height - BLOCKS_KEPT);
            for (final Transfer it : block.transfers()) {
                sql.run("insert into transfers values (?, ?, ?, ?, ?, ?, ?, ?, 0)", it.transactionId(), it.position(), it.asset(),
                    it.sender(), it.receiver(), it.address(), it.quantity(), height);
                move(it.asset(), it.sender(), it.receiver(), it.quantity());
                if (it.isDeposit()) {
                    see(it, height);
                }
            }
            block.coins().forEach(coin -> sql.run("insert into coins values (?, ?, ?, ?, ?, 0)",
                coin.slot(), coin.number(), coin.quantity(), coin.quantity().doubleValue(), height));
            block.spends().forEach((slot, transactionId) -> {
                sql.run("insert into spends values (?, ?, ?)", slot, transactionId, height);
                sql.run("update coins set is_spent = 1 where slot = ?", slot);
            });
        });
    }

    /**
     * Records a deposit. One that returns with another quantity after its credit stays missing.
     *
     * @param height null if it is in no block
     */
    public void see(final Transfer it, final Long height) {
        sql.run("""
            insert into deposits (asset, transaction_id, position, number, quantity, seen_ms, height) values (?, ?, ?, ?, ?, ?, ?)
            on conflict do update set height = excluded.height, quantity = excluded.quantity, is_open = 1
            where (excluded.height is not null or height is null and status = 'DROPPED')
            and (quantity = excluded.quantity or status not in ('CREDITED', 'REVERSED'))""",
            it.asset(), it.transactionId(), it.position(), it.receiver(), it.quantity(), System.currentTimeMillis(), height);
    }

    /** Forgets the blocks after a height. Their deposits and payments are open again. */
    public void rollBackTo(final long height) {
        sql.atomically(() -> {
            sql.visit(row -> new Transfer("", "", row.getString(1), row.getLong(2), row.getLong(3), "", row.getBigDecimal(4)),
                it -> move(it.asset(), it.receiver(), it.sender(), it.quantity()),
                "select asset, sender, receiver, quantity from transfers where height > ?", height);
            final String undone = "slot in (select slot from spends where height > ?)";
            sql.run("update coins set is_spent = 0 where " + undone, height);
            sql.run("update payments set is_open = 1 where " + undone, height);
            sql.run("insert or ignore into reserved select slot, id from payments where " + undone, height);
            sql.run("update deposits set height = null, is_open = 1 where height > ?", height);
            for (final String table : List.of("blocks", "transfers", "coins", "spends")) {
                sql.run("delete from " + table + " where height > ?", height);
            }
        });
    }

    private void move(final String asset, final long sender, final long receiver, final BigDecimal quantity) {
        change(asset, sender, quantity.negate());
        change(asset, receiver, quantity);
    }

    private void change(final String asset, final long number, final BigDecimal quantity) {
        if (number >= Transfer.HOT) {
            final BigDecimal balance = balance(number, asset).add(quantity);
            sql.run("replace into balances values (?, ?, ?, ?)", asset, number, balance, balance.doubleValue());
        }
    }
}

create table market_days (
    day_ms bigint not null,
    instrument_id integer not null,
    trade_count bigint not null,
    quantity_lots numeric not null,
    quote_amount numeric not null,
    base_fees numeric not null,
    quote_fees numeric not null,
    primary key (day_ms, instrument_id)
) with (fillfactor = 50);
comment on table market_days is 'Totals of the trades of a day, UTC. Fees are less rebates, in minor units';

create function is_fee_in_quote(fee_asset integer, quote_asset integer, is_seller boolean) returns boolean
language sql immutable as $$ select case $1 when 0 then $3 else $1 = $2 end $$;
comment on function is_fee_in_quote is 'Trades of older versions name no asset: their fee is in the one that was received';

create function add_market_days(instrument integer, first_id bigint, first_ns bigint) returns void language plpgsql as $$
begin
    insert into market_days as d
    select day_ms, instrument, count(*), sum(quantity_lots), sum(quote_amount), sum(fees - in_quote), sum(in_quote)
    from (select timestamp_ns / 86400000000000 * 86400000 as day_ms, t.quantity_lots, t.quote_amount,
            maker_fee + taker_fee as fees,
            maker_fee * is_fee_in_quote(maker_fee_asset_id, quote_asset_id, taker_side = 'BUY')::integer +
            taker_fee * is_fee_in_quote(taker_fee_asset_id, quote_asset_id, taker_side = 'SELL')::integer as in_quote
        from trades t join instruments using (instrument_id)
        where instrument_id = instrument and trade_id >= first_id and timestamp_ns >= first_ns) added
    group by day_ms
    on conflict (day_ms, instrument_id) do update
    set trade_count = d.trade_count + excluded.trade_count, quantity_lots = d.quantity_lots + excluded.quantity_lots,
        quote_amount = d.quote_amount + excluded.quote_amount, base_fees = d.base_fees + excluded.base_fees,
        quote_fees = d.quote_fees + excluded.quote_fees;
end
$$;
comment on function add_market_days is 'Adds the trades of a market from one on, which are new';

select add_market_days(instrument_id, 0, 0) from instruments;

create function balance_at(account bigint, asset integer, time_ns bigint) returns numeric language sql stable as $$
    select coalesce(
        (select available::numeric + locked from (
            (select event_sequence, available, locked from ledger_singles
                where account_id = $1 and asset_id = $2 and timestamp_ns < $3 order by event_sequence desc limit 1)
            union all
            (select e.event_sequence, e.available, e.locked
                from (select * from ledger_runs where account_id = $1 and asset_id = $2 and timestamp_ns < $3
                    order by first_event_sequence desc limit 1) r,
                    unnest(r.event_sequences, r.availables, r.lockeds, r.timestamps_ns) e (event_sequence, available, locked, ns)
                where e.ns < $3)) newest order by event_sequence desc limit 1),
        (select sum(available_delta::numeric + locked_delta) from archived_ledger
            where month_ns = any (array(select start_ns from months where is_archived)) and account_id = $1 and asset_id = $2),
        0)
$$;
comment on function balance_at is 'Available and locked balance before a time that is not in an archived month';

create function statement_of(account bigint, from_ns bigint, to_ns bigint)
returns table (asset_id integer, opening numeric, deposits numeric, withdrawals numeric, transfers numeric, trades numeric,
    fees numeric, closing numeric)
language sql stable as $$
    with moved as (
        select asset_id, cause::text, sum(available_delta + locked_delta) as amount from ledger_singles
        where account_id = $1 and timestamp_ns >= $2 and timestamp_ns < $3 group by 1, 2
        union all
        select asset_id, cause, sum(available_delta + locked_delta)
        from ledger_runs, unnest(causes, available_deltas, locked_deltas, timestamps_ns) e (cause, available_delta, locked_delta, ns)
        where account_id = $1 and timestamp_ns >= month_start_ns($2, 0) and timestamp_ns < $3 and ns >= $2 and ns < $3
        group by 1, 2),
    paid as (
        select case when is_fee_in_quote(fee_asset, quote_asset_id, is_seller) then quote_asset_id else base_asset_id end
            as asset_id, sum(fee) as amount
        from (select instrument_id, maker_fee_asset_id, taker_side = 'BUY', sum(maker_fee) from trades
                where maker_account_id = $1 and timestamp_ns >= $2 and timestamp_ns < $3 group by 1, 2, 3
            union all
            select instrument_id, taker_fee_asset_id, taker_side = 'SELL', sum(taker_fee) from trades
                where taker_account_id = $1 and timestamp_ns >= $2 and timestamp_ns < $3 group by 1, 2, 3)
            own (instrument_id, fee_asset, is_seller, fee) join instruments using (instrument_id)
        group by 1)
    select b.asset_id, balance_at($1, b.asset_id, $2),
        coalesce(sum(m.amount) filter (where cause = 'DEPOSIT'), 0),
        coalesce(sum(m.amount) filter (where cause like 'WITHDRAWAL%'), 0),
        coalesce(sum(m.amount) filter (where cause like 'TRANSFER%'), 0),
        coalesce(sum(m.amount) filter (where cause = 'TRADE'), 0) + coalesce(p.amount, 0), -coalesce(p.amount, 0),
        balance_at($1, b.asset_id, $3)
    from balances b left join moved m using (asset_id) left join paid p using (asset_id)
    where b.account_id = $1
    group by b.asset_id, p.amount
    order by 1
$$;
comment on function statement_of is 'The balances of an account before and after a period, and what has changed them';

create function remove_earlier_bars(instrument integer) returns bigint language plpgsql as $$
declare
    last_ms bigint := (select max(start_ms) from imported_klines where instrument_id = instrument);
    removed bigint;
    longer text;
begin
    delete from imported_klines where instrument_id = instrument;
    get diagnostics removed = row_count;
    delete from klines where instrument_id = instrument and bar_interval <> '1s' and start_ms <= last_ms;
    -- A longer bar may have had both imported minutes and traded ones.
    foreach longer in array '{3m,5m,15m,30m,1h,2h,4h,6h,8h,12h,1d,3d,1w,1M,1y}'::text[] loop
        insert into klines
        select instrument, longer, bar_start(longer, last_ms), (array_agg(open_ticks order by start_ms))[1], max(high_ticks),
            min(low_ticks), (array_agg(close_ticks order by start_ms desc))[1], least(sum(volume_lots), 9223372036854775807),
            least(sum(quote_volume), 9223372036854775807), sum(trade_count), least(sum(taker_buy_lots), 9223372036854775807),
            least(sum(taker_buy_quote), 9223372036854775807), max(last_trade_id)
        from klines
        where instrument_id = instrument and bar_interval = '1m' and start_ms > last_ms and start_ms < coalesce(
            (select min(start_ms) from klines where instrument_id = instrument and bar_interval = longer), 9223372036854775807)
        having count(*) > 0;
    end loop;
    return removed;
end
$$;
comment on function remove_earlier_bars is 'Removes all imported bars of a market, and returns their number';

create index transfers_finished on transfers (finished_ns);
create index users_name on users (username_key text_pattern_ops);
create index deposit_addresses_text on deposit_addresses (lower(address));
create index withdrawal_addresses_text on withdrawal_addresses (lower(address));
create index deposits_transaction on deposits (transaction_id);
create index deposits_open on deposits (seen) where status in ('PENDING', 'HELD', 'REVERSED');
create index payouts_open on payouts (withdrawal_id) where status not in ('SETTLED', 'REJECTED');

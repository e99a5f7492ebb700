alter type close_reason add value 'REDUCE_ONLY';
alter type close_reason add value 'INSUFFICIENT_MARGIN';
alter type close_reason add value 'POSITION_LIMIT';
alter type close_reason add value 'LIQUIDATION';
alter type close_reason add value 'STALE_INDEX';

alter table orders add flags bigint;
comment on column orders.flags is 'For perpetuals: 1 reduce-only, 2 close-position, 4 triggered by the mark, 8 liquidation';

create table futures_wallets (
    account_id bigint not null,
    asset_id integer not null,
    balance bigint not null,
    primary key (account_id, asset_id)
);
comment on table futures_wallets is 'The cross wallets of perpetuals. Their money is in the balances of the clearing account';

create table positions (
    account_id bigint not null,
    instrument_id integer not null,
    lots bigint not null,
    cost bigint not null,
    isolated_balance bigint not null,
    primary key (account_id, instrument_id)
);
comment on table positions is 'Lots and cost are negative for a short. Those of the clearing account are the insurance funds';

create table futures_entries (
    event_sequence bigint not null,
    timestamp_ns bigint not null,
    account_id bigint not null,
    reference_id bigint not null,
    order_id bigint not null,
    filled_lots bigint not null,
    price_ticks bigint not null,
    amount bigint not null,
    fee bigint not null,
    wallet_balance bigint not null,
    isolated_balance bigint not null,
    lots bigint not null,
    cost bigint not null,
    mark_ticks bigint not null,
    maintenance bigint not null,
    asset_id integer not null,
    instrument_id integer not null,
    leverage integer not null,
    is_isolated boolean not null,
    cause text not null,
    primary key (account_id, timestamp_ns, event_sequence)
) partition by range (timestamp_ns);
comment on table futures_entries is 'The ledger of perpetuals, with the state after each entry. Money changes by amount - fee';
create index futures_entries_without_trades on futures_entries (account_id, timestamp_ns, event_sequence) where cause <> 'TRADE';

create table funding_rounds (
    instrument_id integer not null,
    timestamp_ns bigint not null,
    round integer not null,
    rate bigint not null,
    mark_ticks bigint not null,
    primary key (instrument_id, timestamp_ns)
);
comment on table funding_rounds is 'The rate is a multiple of 10^-8, and longs pay it if it is positive';

create table mark_candles (
    instrument_id integer not null,
    series text not null,
    minutes integer not null,
    start_ms bigint not null,
    open bigint not null,
    high bigint not null,
    low bigint not null,
    close bigint not null,
    primary key (instrument_id, series, minutes, start_ms)
);
comment on table mark_candles is 'Candles of 1 and 60 minutes: MARK and INDEX in ticks, and PREMIUM in units of 10^-8';

select update_partitions();

create view positions_view as
select p.account_id, i.symbol, decimal_amount(p.lots::numeric * i.lot_base_units, b.decimals) as quantity,
    decimal_amount(p.cost, q.decimals) as cost, decimal_amount(p.isolated_balance, q.decimals) as isolated_balance
from positions p join instruments i using (instrument_id)
    join assets b on b.asset_id = i.base_asset_id join assets q on q.asset_id = i.quote_asset_id
where p.lots <> 0 or p.isolated_balance <> 0;
comment on view positions_view is 'Open positions and insurance funds, in decimals';

create view futures_entries_view as
select e.event_sequence, ns_time(e.timestamp_ns) as time, e.account_id, q.symbol as asset, i.symbol, e.cause,
    decimal_amount(e.filled_lots::numeric * i.lot_base_units, b.decimals) as quantity,
    decimal_amount(e.price_ticks::numeric * i.tick_quote_units, q.decimals) as price,
    decimal_amount(e.amount, q.decimals) as amount, decimal_amount(e.fee, q.decimals) as fee
from futures_entries e join assets q using (asset_id)
    left join instruments i using (instrument_id) left join assets b on b.asset_id = i.base_asset_id;
comment on view futures_entries_view is 'Transfers, fills, funding and liquidations of perpetuals, in decimals';

create function futures_statement_of(account bigint, from_ns bigint, to_ns bigint)
returns table (asset_id integer, opening numeric, transfers numeric, profit numeric, funding numeric, fees numeric,
    liquidation numeric, closing numeric)
language sql stable as $$
    with parts (asset_id, is_within, cause, amount, fee) as (
        select asset_id, false, '', balance::numeric, 0::numeric from futures_wallets where account_id = $1
        union all
        select quote_asset_id, false, '', isolated_balance, 0 from positions join instruments using (instrument_id)
        where account_id = $1
        union all
        select asset_id, false, '', sum(fee - amount), 0 from futures_entries
        where account_id = $1 and timestamp_ns >= $2 group by 1
        union all
        select asset_id, true, cause, sum(amount), sum(fee) from futures_entries
        where account_id = $1 and timestamp_ns >= $2 and timestamp_ns < $3 group by 1, 3)
    select asset_id, sum(amount * (not is_within)::integer), sum(amount * (cause = 'TRANSFER')::integer),
        sum(amount * (is_within and cause not in ('TRANSFER', 'FUNDING', 'INSURANCE'))::integer),
        sum(amount * (cause = 'FUNDING')::integer), -sum(fee * (cause = 'TRADE')::integer),
        sum(amount * (cause = 'INSURANCE')::integer - fee * (cause <> 'TRADE')::integer), sum(amount - fee)
    from parts group by 1 order by 1
$$;
comment on function futures_statement_of is 'Counts back from the present balances, so it needs no earlier month';

-- The fees of perpetuals are paid from the futures wallet, so they are no part of a spot statement.
create or replace function statement_of(account bigint, from_ns bigint, to_ns bigint)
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
        where symbol not like '%-PERP'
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

-- Each transaction would change fifteen long candles of every market that has traded. Only the first one in a minute does. Later
-- ones add to one row of open_minutes, and klines becomes a view of the sum. No stored row moves.
alter table klines rename to stored_klines;
comment on table stored_klines is 'Candles, of which those longer than a minute lack the trades in open_minutes; read klines';

create table open_minutes (
    instrument_id integer primary key,
    start_ms bigint not null,
    high_ticks bigint,
    low_ticks bigint,
    close_ticks bigint,
    volume_lots bigint not null default 0,
    quote_volume bigint not null default 0,
    trade_count bigint not null default 0,
    taker_buy_lots bigint not null default 0,
    taker_buy_quote bigint not null default 0,
    last_trade_id bigint not null default 0
) with (fillfactor = 20);
comment on table open_minutes is 'The trades of the newest minute of each market that its longer candles lack; read klines';

create function saturated_sum(total bigint, addition bigint) returns bigint language sql immutable
    return total + least(coalesce(addition, 0), 9223372036854775807 - total);

create view klines as
select k.instrument_id, k.bar_interval, k.start_ms, k.open_ticks,
    greatest(k.high_ticks, o.high_ticks) as high_ticks,
    least(k.low_ticks, o.low_ticks) as low_ticks,
    case when o.last_trade_id > k.last_trade_id then o.close_ticks else k.close_ticks end as close_ticks,
    saturated_sum(k.volume_lots, o.volume_lots) as volume_lots,
    saturated_sum(k.quote_volume, o.quote_volume) as quote_volume,
    saturated_sum(k.trade_count, o.trade_count) as trade_count,
    saturated_sum(k.taker_buy_lots, o.taker_buy_lots) as taker_buy_lots,
    saturated_sum(k.taker_buy_quote, o.taker_buy_quote) as taker_buy_quote,
    greatest(k.last_trade_id, o.last_trade_id) as last_trade_id
from stored_klines k left join open_minutes o on o.instrument_id = k.instrument_id and k.bar_interval not in ('1s', '1m')
    and k.start_ms = bar_start(k.bar_interval, o.start_ms);
comment on view klines is 'The candles of all intervals that have trades';

-- During an upgrade, the writer of an earlier release may add trades that are newer than those of an open minute.
create or replace function add_bars(
    intervals text[], instrument_ids integer[], start_mss bigint[], opens bigint[], highs bigint[], lows bigint[],
    closes bigint[], volumes bigint[], quote_volumes bigint[], trade_counts bigint[], taker_buy_volumes bigint[],
    taker_buy_quotes bigint[], last_trade_ids bigint[]) returns void language sql as $$
    insert into stored_klines as k (bar_interval, instrument_id, start_ms, open_ticks, high_ticks, low_ticks, close_ticks,
        volume_lots, quote_volume, trade_count, taker_buy_lots, taker_buy_quote, last_trade_id)
    select * from unnest($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
    on conflict (instrument_id, bar_interval, start_ms) do update
    set high_ticks = greatest(k.high_ticks, excluded.high_ticks),
        low_ticks = least(k.low_ticks, excluded.low_ticks),
        close_ticks = case when excluded.last_trade_id < k.last_trade_id then k.close_ticks else excluded.close_ticks end,
        volume_lots = saturated_sum(k.volume_lots, excluded.volume_lots),
        quote_volume = saturated_sum(k.quote_volume, excluded.quote_volume),
        trade_count = k.trade_count + excluded.trade_count,
        taker_buy_lots = saturated_sum(k.taker_buy_lots, excluded.taker_buy_lots),
        taker_buy_quote = saturated_sum(k.taker_buy_quote, excluded.taker_buy_quote),
        last_trade_id = greatest(k.last_trade_id, excluded.last_trade_id)
$$;

create function add_to_open_minutes(
    instrument_ids integer[], start_mss bigint[], highs bigint[], lows bigint[], closes bigint[], volumes bigint[],
    quote_volumes bigint[], trade_counts bigint[], taker_buy_volumes bigint[], taker_buy_quotes bigint[], last_trade_ids bigint[])
    returns table (instrument_id integer, start_ms bigint) language sql as $$
    update open_minutes o
    set high_ticks = greatest(o.high_ticks, c.high_ticks),
        low_ticks = least(o.low_ticks, c.low_ticks),
        close_ticks = c.close_ticks,
        volume_lots = saturated_sum(o.volume_lots, c.volume_lots),
        quote_volume = saturated_sum(o.quote_volume, c.quote_volume),
        trade_count = o.trade_count + c.trade_count,
        taker_buy_lots = saturated_sum(o.taker_buy_lots, c.taker_buy_lots),
        taker_buy_quote = saturated_sum(o.taker_buy_quote, c.taker_buy_quote),
        last_trade_id = c.last_trade_id
    from unnest($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11) c (instrument_id, start_ms, high_ticks, low_ticks, close_ticks,
        volume_lots, quote_volume, trade_count, taker_buy_lots, taker_buy_quote, last_trade_id)
    where o.instrument_id = c.instrument_id and o.start_ms = c.start_ms
    returning o.instrument_id, o.start_ms
$$;
comment on function add_to_open_minutes is 'Adds those candles of a minute whose minute is open, and returns them';

create function close_minutes(instrument_ids integer[]) returns void language sql as $$
    with closed as (delete from open_minutes where instrument_id = any($1) returning *)
    select add_bars(array_agg(longer), array_agg(instrument_id), array_agg(bar_start(longer, start_ms)), array_agg(close_ticks),
        array_agg(high_ticks), array_agg(low_ticks), array_agg(close_ticks), array_agg(volume_lots), array_agg(quote_volume),
        array_agg(trade_count), array_agg(taker_buy_lots), array_agg(taker_buy_quote), array_agg(last_trade_id))
    from closed, unnest('{3m,5m,15m,30m,1h,2h,4h,6h,8h,12h,1d,3d,1w,1M,1y}'::text[]) longer
    where trade_count > 0
$$;
comment on function close_minutes is 'Moves the trades of the open minutes of some markets into their longer candles';

create function begin_minutes(instrument_ids integer[], start_mss bigint[]) returns void language sql as $$
    select close_minutes($1);
    insert into open_minutes select instrument_id, max(start_ms) from unnest($1, $2) m (instrument_id, start_ms) group by 1;
$$;
comment on function begin_minutes is 'Opens the newest of these minutes in each market. Its longer candles must be stored too';

do $$
declare
    v record;
begin
    for v in select unnest('{make_bars,add_earlier_bars,remove_earlier_bars}'::regproc[]) as writer loop
        execute regexp_replace(pg_get_functiondef(v.writer), '\mklines\M', 'stored_klines', 'g');
    end loop;
    -- Views refer to a table whatever its name becomes. Those that read candles, also an operator's own, must see all trades.
    for v in select distinct r.ev_class::regclass as name from pg_depend d join pg_rewrite r on r.oid = d.objid
        join pg_class c on c.oid = r.ev_class
        where d.refobjid = 'stored_klines'::regclass and c.oid <> 'klines'::regclass and c.relkind = 'v'
            and pg_has_role(c.relowner, 'usage') loop
        execute format('create or replace view %s as %s', v.name, replace(pg_get_viewdef(v.name), 'stored_klines', 'klines'));
    end loop;
    for v in select grantee from pg_class, aclexplode(relacl)
        where oid = 'stored_klines'::regclass and privilege_type = 'SELECT' loop
        execute format('grant select on klines to %s', case v.grantee when 0 then 'public' else v.grantee::regrole::text end);
    end loop;
end
$$;
comment on function remove_earlier_bars is 'Removes and counts all imported candles of a market. Call close_minutes first';

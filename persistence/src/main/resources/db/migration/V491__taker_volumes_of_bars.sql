-- Bars have the volume that takers bought and the id of their last trade. Imported bars contribute to neither.

alter table klines
    add taker_buy_lots bigint not null default 0,
    add taker_buy_quote bigint not null default 0,
    add last_trade_id bigint not null default 0;

with sums as (
    select instrument_id, bar_interval, bar_start(bar_interval, timestamp_ns / 1000000) as start_ms,
        sum(quantity_lots * (taker_side = 'BUY')::integer) as lots, sum(quote_amount * (taker_side = 'BUY')::integer) as quote,
        max(trade_id) as trade_id
    from trades, unnest('{1s,1m}'::text[]) bar_interval
    group by 1, 2, 3
), longer_sums as (
    select instrument_id, longer, bar_start(longer, start_ms), sum(lots), sum(quote), max(trade_id)
    from sums, unnest('{3m,5m,15m,30m,1h,2h,4h,6h,8h,12h,1d,3d,1w,1M,1y}'::text[]) longer
    where bar_interval = '1m'
    group by 1, 2, 3
)
update klines k
set taker_buy_lots = least(s.lots, 9223372036854775807), taker_buy_quote = least(s.quote, 9223372036854775807),
    last_trade_id = s.trade_id
from (table sums union all table longer_sums) s
where k.instrument_id = s.instrument_id and k.bar_interval = s.bar_interval collate "C" and k.start_ms = s.start_ms;

drop function add_bars;
create function add_bars(
    intervals text[], instrument_ids integer[], start_mss bigint[], opens bigint[], highs bigint[], lows bigint[],
    closes bigint[], volumes bigint[], quote_volumes bigint[], trade_counts bigint[], taker_buy_volumes bigint[],
    taker_buy_quotes bigint[], last_trade_ids bigint[]) returns void language sql as $$
    insert into klines as k (bar_interval, instrument_id, start_ms, open_ticks, high_ticks, low_ticks, close_ticks,
        volume_lots, quote_volume, trade_count, taker_buy_lots, taker_buy_quote, last_trade_id)
    select * from unnest($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
    on conflict (instrument_id, bar_interval, start_ms) do update
    set high_ticks = greatest(k.high_ticks, excluded.high_ticks),
        low_ticks = least(k.low_ticks, excluded.low_ticks),
        close_ticks = excluded.close_ticks,
        volume_lots = least(k.volume_lots::numeric + excluded.volume_lots, 9223372036854775807),
        quote_volume = least(k.quote_volume::numeric + excluded.quote_volume, 9223372036854775807),
        trade_count = k.trade_count + excluded.trade_count,
        taker_buy_lots = least(k.taker_buy_lots::numeric + excluded.taker_buy_lots, 9223372036854775807),
        taker_buy_quote = least(k.taker_buy_quote::numeric + excluded.taker_buy_quote, 9223372036854775807),
        last_trade_id = excluded.last_trade_id
$$;
comment on function add_bars is 'Adds bars to the stored ones; their trades must be newer than the stored trades';

create or replace function make_bars(from_interval text, to_interval text) returns void language sql as $$
    insert into klines
    select instrument_id, $2, bar_start($2, start_ms), (array_agg(open_ticks order by start_ms))[1], max(high_ticks),
        min(low_ticks), (array_agg(close_ticks order by start_ms desc))[1], least(sum(volume_lots), 9223372036854775807),
        least(sum(quote_volume), 9223372036854775807), sum(trade_count), least(sum(taker_buy_lots), 9223372036854775807),
        least(sum(taker_buy_quote), 9223372036854775807), max(last_trade_id)
    from klines
    where bar_interval = $1
    group by instrument_id, bar_start($2, start_ms)
    order by 1, 3
$$;

drop function bars_since;
create function bars_since(instrument_ids integer[], intervals text[], start_mss bigint[], max_bars integer)
returns table (
    request bigint, start_ms bigint, open_ticks bigint, high_ticks bigint, low_ticks bigint, close_ticks bigint,
    volume_lots bigint, quote_volume bigint, trade_count bigint, taker_buy_lots bigint, taker_buy_quote bigint,
    last_trade_id bigint) language sql stable as $$
    select r.request, k.start_ms, k.open_ticks, k.high_ticks, k.low_ticks, k.close_ticks, k.volume_lots, k.quote_volume,
        k.trade_count, k.taker_buy_lots, k.taker_buy_quote, k.last_trade_id
    from unnest($1, $2, $3) with ordinality r (instrument_id, bar_interval, start_ms, request)
    cross join lateral (
        (select b.* from klines b
        where b.instrument_id = r.instrument_id and b.bar_interval = r.bar_interval collate "C" and b.start_ms < r.start_ms
        order by b.start_ms desc limit 1)
        union all
        (select b.* from klines b
        where b.instrument_id = r.instrument_id and b.bar_interval = r.bar_interval collate "C" and b.start_ms >= r.start_ms
        order by b.start_ms limit $4)) k
    order by r.request, k.start_ms
$$;
comment on function bars_since is
    'For each requested market, interval and time: the last bar before that time, and the bars from then on';

create function add_day_totals(
    day_mss bigint[], instrument_ids integer[], maker_fee_assets integer[], taker_fee_assets integer[], taker_buys boolean[],
    trade_counts bigint[], quantities numeric[], amounts numeric[], maker_fees numeric[], taker_fees numeric[])
    returns void language sql as $$
    insert into market_days as d
    select day_ms, instrument_id, sum(trade_count), sum(quantity), sum(amount), sum(maker_fee + taker_fee - in_quote), sum(in_quote)
    from unnest($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)
            t (day_ms, instrument_id, maker_asset, taker_asset, is_taker_buy, trade_count, quantity, amount, maker_fee, taker_fee)
        join instruments using (instrument_id),
        lateral (select maker_fee * is_fee_in_quote(maker_asset, quote_asset_id, is_taker_buy)::integer +
            taker_fee * is_fee_in_quote(taker_asset, quote_asset_id, not is_taker_buy)::integer) fees (in_quote)
    group by 1, 2
    on conflict (day_ms, instrument_id) do update
    set trade_count = d.trade_count + excluded.trade_count, quantity_lots = d.quantity_lots + excluded.quantity_lots,
        quote_amount = d.quote_amount + excluded.quote_amount, base_fees = d.base_fees + excluded.base_fees,
        quote_fees = d.quote_fees + excluded.quote_fees
$$;
comment on function add_day_totals is 'Adds sums of new trades to market_days, without reading the trades';

-- Under load, ANALYZE sorts every column of 30,000 rows of each large table once a minute. A fifth of that sample is enough for
-- queries that follow an index. No query filters by an array.
create function limit_statistics(relation regclass) returns void
language plpgsql as $$
declare
    c record;
begin
    for c in select attname, typcategory from pg_attribute join pg_type t on t.oid = atttypid
        where attrelid = relation and attnum > 0 loop
        execute format('alter table %s alter %I set statistics %s', relation, c.attname,
            case c.typcategory when 'A' then 0 else 20 end);
    end loop;
end
$$;
select limit_statistics(unnest('{orders,trades,ledger_singles,ledger_runs,order_amendments,balances}'::regclass[]));

do $$
begin
    execute replace(pg_get_functiondef('update_partitions'::regproc), 'skip_array_statistics', 'limit_statistics');
end
$$;
drop function skip_array_statistics;

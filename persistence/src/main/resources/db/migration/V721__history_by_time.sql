-- The planner cannot turn a condition on the time of a packed record into one on its block. These functions do, and otherwise
-- return what the views do. They are inlined, so further conditions reach the tables.

create function time_ns(moment timestamptz) returns bigint language sql immutable parallel safe
return least(greatest(extract(epoch from moment at time zone 'UTC'), 0), 9000000000) * 1000000000;
comment on function time_ns is 'The inverse of ns_time, limited to the years 1970 to 2255';

-- The second field of every record is its time, which is at most the base of that field plus its unit times its largest number.
create function block_span(first_ns bigint, layout text) returns int8range language sql immutable parallel safe
return int8range(first_ns, split_part(layout, ',', 6)::bigint
    + split_part(layout, ',', 7)::bigint * ((1::bigint << split_part(layout, ',', 9)::integer) - 1), '[]');
comment on function block_span is 'Contains the times of all records of a block, and is at most twice as long as they need';

create index order_blocks_span on order_blocks using gist (block_span(timestamp_ns, layout));
create index ledger_blocks_span on ledger_blocks using gist (block_span(timestamp_ns, layout));
-- Rows arrive in the order of their times, so a summary of each range of pages finds them. It costs next to nothing to write.
create index trades_time on trades using brin (ns_time(timestamp_ns)) with (pages_per_range = 32, autosummarize = on);
create index futures_entries_time on futures_entries using brin (ns_time(timestamp_ns))
    with (pages_per_range = 32, autosummarize = on);
-- An entry that has waited in an open block arrives late.
create index ledger_singles_time on ledger_singles using brin (timestamp_ns int8_minmax_multi_ops)
    with (pages_per_range = 32, autosummarize = on);
analyze trades, futures_entries;

-- A rebuild needs the search to follow its schema, and a materialised view needs it to bring one.
create function first_public_order_row_id(from_ns bigint) returns bigint language sql stable set search_path = public
return first_order_row_id(from_ns);

create function order_rows_between(from_ns bigint, to_ns bigint) returns setof order_rows language sql stable
begin atomic
    select * from (
        select * from order_rows
        where order_id >= (select first_public_order_row_id(from_ns)) and order_id < (select first_public_order_row_id(to_ns))
        union all
        select o.* from all_order_blocks b, unpack_orders(b.account_id, layout, words, records) o
        where block_span(b.timestamp_ns, layout) && int8range(from_ns, greatest(from_ns, to_ns))) found
    where timestamp_ns >= from_ns and timestamp_ns < to_ns;
end;

create function ledger_entries_between(from_ns bigint, to_ns bigint) returns setof ledger_singles language sql stable
begin atomic
    select * from (
        select * from ledger_singles
        union all
        select e.event_sequence, account_id, asset_id, e.available_delta, e.locked_delta, e.available, e.locked,
            e.cause::balance_cause, e.reference_id, e.instrument_id, e.timestamp_ns
        from ledger_runs r, unnest(event_sequences, available_deltas, locked_deltas, availables, lockeds, causes, reference_ids,
            instrument_ids, timestamps_ns)
            e (event_sequence, available_delta, locked_delta, available, locked, cause, reference_id, instrument_id, timestamp_ns)
        where r.timestamp_ns >= month_start_ns(from_ns, 0) and r.timestamp_ns < to_ns
            and timestamps_ns[cardinality(timestamps_ns)] >= from_ns
        union all
        select e.* from all_ledger_blocks b, unpack_ledger(b.account_id, part, layout, words, records) e
        where b.timestamp_ns >= month_start_ns(from_ns, 0) and b.timestamp_ns < to_ns
            and block_span(b.timestamp_ns, layout) && int8range(from_ns, greatest(from_ns, to_ns))) found
    where timestamp_ns >= from_ns and timestamp_ns < to_ns;
end;

create function newest_order_rows(order_count integer) returns setof order_rows language sql stable
begin atomic
    (select * from order_rows order by order_id desc limit order_count)
    union all
    select o.* from (select * from open_blocks where kind = 'ORDERS' order by last_id desc limit order_count) b,
        unpack_orders(b.account_id, layout, words, records) o
    union all
    select o.* from order_blocks b, unpack_orders(b.account_id, layout, words, records) o
    where first_id = any (array(select order_id - distance from order_keys order by order_id desc limit order_count))
    order by 1 desc limit order_count;
end;

-- Each function is its view with another source of rows.
do $$
declare
    f record;
begin
    for f in select * from (values
        ('orders_between(from_time timestamptz, to_time timestamptz)', 'orders_view', 'orders o',
            'order_rows_between(time_ns(from_time), time_ns(to_time)) o', ''),
        ('ledger_between(from_time timestamptz, to_time timestamptz)', 'ledger_view', 'ledger_entries l',
            'ledger_entries_between(time_ns(from_time), time_ns(to_time)) l', ''),
        ('newest_orders(order_count integer)', 'orders_view', 'orders o', 'newest_order_rows(order_count) o',
            'order by o.order_id desc')) functions (signature, view, source, replacement, sort) loop
        execute format('create function %s returns setof %s language sql stable begin atomic %s %s; end', f.signature, f.view,
            rtrim(replace(pg_get_viewdef(f.view, true), 'FROM ' || f.source, 'FROM ' || f.replacement), ';'), f.sort);
    end loop;
end
$$;
comment on function orders_between is 'The rows of orders_view from the first time on and before the second';
comment on function ledger_between is 'The rows of ledger_view from the first time on and before the second';
comment on function newest_orders is 'The rows of orders_view with the highest ids, newest first';

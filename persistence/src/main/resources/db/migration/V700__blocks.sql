-- A busy account's unfilled orders, amendments and ledger entries are packed into blocks. docs/contribute/formats.md describes
-- the encoding. The tables orders and order_amendments become views of rows and blocks, and no stored row moves.

create table order_blocks (
    account_id bigint not null,
    first_id bigint not null,
    last_id bigint not null,
    timestamp_ns bigint not null,
    part integer not null,
    layout text not null,
    words text not null,
    records bytea not null
);
create table ledger_blocks (like order_blocks, primary key (account_id, part, first_id, timestamp_ns))
    partition by range (timestamp_ns);
create table amendment_blocks (like order_blocks) partition by range (timestamp_ns);
create index amendment_blocks_account on amendment_blocks (account_id, timestamp_ns);

create type block_kind as enum ('ORDERS', 'LEDGER', 'AMENDMENTS');
-- The free space lets a page take the next version of each of its rows, and compression would be repeated for every version.
create table open_blocks (like order_blocks, kind block_kind not null, primary key (account_id, kind, part))
    with (fillfactor = 40, toast_tuple_target = 8160, vacuum_truncate = false);
create table open_blocks_owner (token uuid not null);

alter table order_blocks add primary key (account_id, first_id);
-- If one account has most blocks, the planner would read a B-tree of this column for the pages of all others too.
create index order_blocks_first on order_blocks using hash (first_id);
create index order_blocks_time on order_blocks (account_id, timestamp_ns, first_id);

create table order_keys (order_id bigint primary key, distance integer not null, name_key integer);
create index order_keys_name on order_keys (name_key, order_id) where name_key is not null;

comment on table order_blocks is 'Orders that ended without a trade. The ids of an account''s blocks do not overlap. Read orders';
comment on table ledger_blocks is 'Entries of one balance and month. The part is the asset. Read ledger_entries';
comment on table amendment_blocks is 'Amendments of one account and month. The ids are those of orders. Read order_amendments';
comment on table open_blocks is 'Blocks that can still change. Persistence has them in memory too';
comment on table open_blocks_owner is 'Identifies the connection whose memory agrees with open_blocks';
comment on table order_keys is 'Finds the orders of order_blocks. The first_id of the block is order_id - distance';

select limit_statistics(unnest('{order_blocks,ledger_blocks,amendment_blocks,open_blocks,order_keys}'::regclass[]));

-- The limit is PackedBlock.RECORDS_MAX. Like the offset, it makes PostgreSQL compute each value once, and not for every field.
create function unpack(layout text, words text, records bytea)
returns table (n integer, bytes bytea, fields bigint[], texts text[], bits varbit) language sql stable parallel safe as $$
    select n, bytes, fields, texts, ('x' || encode(bytes, 'hex'))::varbit
    from (select $1::bigint[], string_to_array($2, ',', ''), $3 || ''::bytea offset 0) block (fields, texts, whole),
        generate_series(0, length(whole) / fields[1]::integer - 1) n,
        lateral (select substring(whole from n * fields[1]::integer + 1 for fields[1]::integer)) one (bytes)
    limit 48
$$;

create function unpack_field(fields bigint[], bits varbit, n integer) returns bigint language sql immutable parallel safe as $$
    select $1[4 * $3 - 2] + $1[4 * $3 - 1] * substring($2 from $1[4 * $3]::integer for $1[4 * $3 + 1]::integer)::bigint
$$;

create temporary table dependent_views on commit drop as
select distinct c.oid::regclass as name, c.reloptions, pg_get_viewdef(c.oid) as definition
from pg_depend d join pg_rewrite r on r.oid = d.objid join pg_class c on c.oid = r.ev_class
where d.refobjid in ('orders'::regclass, 'order_amendments'::regclass);

do $$
declare
    name text;
begin
    for name in select inhrelid::regclass::text from pg_inherits where inhparent = 'order_amendments'::regclass loop
        execute format('alter table %I rename to %I', name, replace(name, 'order_amendments', 'amendment_rows'));
    end loop;
end
$$;
alter table order_amendments rename to amendment_rows;
alter table orders rename to order_rows;
alter index orders_pkey rename to order_rows_pkey;
-- Most rows are written after their order has ended, and need no room for an update.
alter table order_rows set (fillfactor = 95);
comment on table order_rows is 'Orders that have a row each, among them all that have traded. Read orders';
comment on table amendment_rows is 'Amendments that have a row each. Read order_amendments';
select update_partitions();

create function unpack_orders(account bigint, layout text, words text, records bytea)
returns setof order_rows language sql stable parallel safe as $$
    select unpack_field(f, b, 1) as order_id, $1 as account_id, t[unpack_field(f, b, 3)]::integer as instrument_id,
        t[unpack_field(f, b, 4)] collate "C" as client_order_id, t[unpack_field(f, b, 5)]::order_side,
        t[unpack_field(f, b, 6)]::order_type, t[unpack_field(f, b, 7)]::time_in_force,
        unpack_field(f, b, 8) as price_ticks, unpack_field(f, b, 9) as quantity_lots,
        0::bigint as quote_amount, 0::bigint as executed_lots, 0::bigint as executed_quote,
        t[unpack_field(f, b, 10)]::order_status, t[unpack_field(f, b, 11)]::close_reason,
        unpack_field(f, b, 2) as timestamp_ns, unpack_field(f, b, 12) as updated_ns,
        0::bigint as stop_price_ticks, 0 as trailing_delta_basis_points, 0::bigint as triggered_ns,
        unpack_field(f, b, 13) as display_lots, unpack_field(f, b, 14) as expire_time_ns,
        t[unpack_field(f, b, 15)]::self_trade_prevention, 0::bigint as prevented_lots, unpack_field(f, b, 16) as session_id,
        unpack_field(f, b, 17) = 1 as cancel_on_disconnect, null::bigint as order_list_id,
        unpack_field(f, b, 18) as entry_price_ticks, unpack_field(f, b, 19) as entry_quantity_lots,
        null::text collate "C" as later_client_order_id, null::bigint as strategy_id, null::bigint as strategy_type,
        nullif(unpack_field(f, b, 20), 0) as flags
    from unpack($2, $3, $4) r (n, bytes, f, t, b)
$$;

-- A reservation leaves the total of a balance as it is, so the total takes fewer bits than the available part would.
create function unpack_ledger(account bigint, asset integer, layout text, words text, records bytea)
returns setof ledger_singles language sql stable parallel safe as $$
    select unpack_field(f, b, 1) as event_sequence, $1 as account_id, $2 as asset_id,
        unpack_field(f, b, 3) - unpack_field(f, b, 4) as available_delta, unpack_field(f, b, 4) as locked_delta,
        unpack_field(f, b, 5) - unpack_field(f, b, 6) as available, unpack_field(f, b, 6) as locked,
        t[unpack_field(f, b, 7)]::balance_cause, unpack_field(f, b, 8) as reference_id,
        unpack_field(f, b, 9)::integer as instrument_id, unpack_field(f, b, 2) as timestamp_ns
    from unpack($3, $4, $5) r (n, bytes, f, t, b)
$$;

create function unpack_amendments(layout text, words text, records bytea)
returns setof amendment_rows language sql stable parallel safe as $$
    select unpack_field(f, b, 1) as order_id, unpack_field(f, b, 3) as event_sequence, unpack_field(f, b, 4) as price_ticks,
        unpack_field(f, b, 5) as quantity_lots, unpack_field(f, b, 2) as timestamp_ns
    from unpack($1, $2, $3) r (n, bytes, f, t, b)
$$;

create view all_order_blocks as table order_blocks union all
select account_id, first_id, last_id, timestamp_ns, part, layout, words, records from open_blocks where kind = 'ORDERS';
create view all_ledger_blocks as table ledger_blocks union all
select account_id, first_id, last_id, timestamp_ns, part, layout, words, records from open_blocks where kind = 'LEDGER';
create view all_amendment_blocks as table amendment_blocks union all
select account_id, first_id, last_id, timestamp_ns, part, layout, words, records from open_blocks where kind = 'AMENDMENTS';

create view unsealed_orders as
table order_rows
union all
select o.* from open_blocks b, unpack_orders(b.account_id, layout, words, records) o where kind = 'ORDERS';
comment on view unsealed_orders is 'The orders outside order_blocks, among them all that are open';

-- The join removes no row. It lets a condition on order_id find the block through an index.
create view orders as
table unsealed_orders
union all
select k.order_id, o.account_id, instrument_id, client_order_id, side, order_type, time_in_force, price_ticks, quantity_lots,
    quote_amount, executed_lots, executed_quote, status, close_reason, o.timestamp_ns, updated_ns, stop_price_ticks,
    trailing_delta_basis_points, triggered_ns, display_lots, expire_time_ns, self_trade_prevention, prevented_lots, session_id,
    cancel_on_disconnect, order_list_id, entry_price_ticks, entry_quantity_lots, later_client_order_id, strategy_id,
    strategy_type, flags
from order_blocks b, unpack_orders(b.account_id, layout, words, records) o, order_keys k
where k.order_id = o.order_id and k.order_id - k.distance = b.first_id;

create view order_amendments as
table amendment_rows
union all
select a.* from all_amendment_blocks, unpack_amendments(layout, words, records) a;
comment on view order_amendments is 'Price and total quantity of an order after each amendment';

do $$
declare
    v record;
    unconverted text[] := '{}';
begin
    execute format('create or replace view ledger_entries as %s union all
        select e.* from all_ledger_blocks b, unpack_ledger(b.account_id, part, layout, words, records) e',
        rtrim(pg_get_viewdef('ledger_entries'), ';'));
    execute replace(pg_get_functiondef('change_orders'::regproc), 'update orders', 'update order_rows');
    execute replace(pg_get_functiondef('rename_orders'::regproc), 'update orders', 'update order_rows');

    -- A view refers to a table whatever its name becomes. Those that read orders, also an operator's own, must see all of them.
    for v in select * from dependent_views loop
        begin
            execute format('create or replace view %s %s as %s', v.name,
                'with (' || array_to_string(v.reloptions, ', ') || ')', v.definition);
        exception when insufficient_privilege or wrong_object_type or grouping_error then
            unconverted := unconverted || v.name::text;
        end;
    end loop;
    -- Persistence writes only rows of orders and amendments until the owners of these views have created them again.
    execute format('create function unconverted_views() returns text language sql stable as %L', format($sql$
        select string_agg(distinct ev_class::regclass::text, ', ') from pg_rewrite r join pg_depend d on d.objid = r.oid
        where refobjid in ('public.order_rows'::regclass, 'public.amendment_rows'::regclass)
            and ev_class::regclass::text = any (%L::text[])$sql$, unconverted));
    -- Whoever could read a table can read its view.
    for v in select name, grantee
        from (values ('orders', 'order_rows'::regclass), ('order_amendments', 'amendment_rows')) renamed (name, id)
        join pg_class on oid = id, aclexplode(relacl) where privilege_type = 'SELECT' loop
        execute format('grant select on %I to %s', v.name, case v.grantee when 0 then 'public' else v.grantee::regrole::text end);
    end loop;
end
$$;

create or replace view order_events_view as
select o.order_id, o.account_id, i.symbol, e.event,
    nullif(decimal_amount(e.price_ticks::numeric * i.tick_quote_units, q.decimals), 0) as price,
    nullif(decimal_amount(e.quantity_lots::numeric * i.lot_base_units, b.decimals), 0) as quantity,
    ns_time(e.timestamp_ns) as time,
    row_number() over (partition by o.order_id, o.account_id order by e.timestamp_ns, e.rank) as step
from orders o
join instruments i using (instrument_id)
join assets b on b.asset_id = i.base_asset_id
join assets q on q.asset_id = i.quote_asset_id
cross join lateral (
    select 'ACCEPTED', o.entry_price_ticks, o.entry_quantity_lots, o.timestamp_ns, -1::bigint
    union all select 'TRIGGERED', o.stop_price_ticks, null, o.triggered_ns, 0 where o.triggered_ns > 0
    union all select 'AMENDED', a.price_ticks, a.quantity_lots, a.timestamp_ns, a.event_sequence
        from amendment_rows a where a.order_id = o.order_id
    union all select 'AMENDED', a.price_ticks, a.quantity_lots, a.timestamp_ns, a.event_sequence
        from (select coalesce(max(timestamp_ns), 0) from amendment_blocks
                where account_id = o.account_id and timestamp_ns < o.timestamp_ns) earlier (from_ns),
            lateral (select * from all_amendment_blocks where account_id = o.account_id
                and timestamp_ns between from_ns and o.updated_ns and o.order_id between first_id and last_id offset 0) blocks,
            unpack_amendments(layout, words, records) a
        where a.order_id = o.order_id
    union all select 'TRADE', t.price_ticks, t.quantity_lots, t.timestamp_ns, t.event_sequence
        from trades t where o.executed_lots > 0 and t.instrument_id = o.instrument_id
            and t.timestamp_ns between o.timestamp_ns and o.updated_ns
            and (t.taker_order_id = o.order_id or t.maker_account_id = o.account_id and t.maker_order_id = o.order_id)
    union all select o.status::text, null, null, o.updated_ns, 9223372036854775807
        where o.status not in ('NEW', 'PARTIALLY_FILLED')
) e (event, price_ticks, quantity_lots, timestamp_ns, rank);

create function claim_open_blocks(claimant uuid) returns boolean language plpgsql as $$
begin
    if exists (select from open_blocks_owner where token = claimant) then
        return true;
    end if;
    insert into order_rows
    select o.* from open_blocks b, unpack_orders(b.account_id, layout, words, records) o where kind = 'ORDERS';
    insert into ledger_blocks
    select account_id, first_id, last_id, timestamp_ns, part, layout, words, records from open_blocks where kind = 'LEDGER';
    insert into amendment_blocks
    select account_id, first_id, last_id, timestamp_ns, part, layout, words, records from open_blocks where kind = 'AMENDMENTS';
    delete from open_blocks;
    delete from open_blocks_owner;
    insert into open_blocks_owner values (claimant);
    return false;
end
$$;
comment on function claim_open_blocks is
    'Returns whether the claimant owned the open blocks. If not, it moves them to their tables. Lock the checkpoint first';

create function oldest_snapshot_age() returns integer language sql as $$
    select coalesce(max(age(backend_xmin)), 0) from pg_stat_get_activity(null)
    where usesysid is not null and coalesce(datid = (select oid from pg_database where datname = current_database()), true)
$$;
comment on function oldest_snapshot_age is 'The number of transactions whose old rows a reader or a replica still needs';

create function put_open_blocks(
    account_ids bigint[], first_ids bigint[], last_ids bigint[], timestamps_ns bigint[], parts integer[], layouts text[],
    all_words text[], all_records bytea[], kinds text[]) returns void language plpgsql
    set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off set plan_cache_mode = force_generic_plan as $$
begin
    merge into open_blocks b
    using (select unnest($1), unnest($2), unnest($3), unnest($4), unnest($5), unnest($6), unnest($7), unnest($8),
        unnest($9::block_kind[])) c (account_id, first_id, last_id, timestamp_ns, part, layout, words, records, kind)
    on (b.account_id, b.kind, b.part) = (c.account_id, c.kind, c.part)
    when matched and c.layout = '' then delete
    when matched then update set first_id = c.first_id, last_id = c.last_id, timestamp_ns = c.timestamp_ns, layout = c.layout,
        words = c.words, records = c.records
    when not matched and c.layout <> '' then
        insert values (c.account_id, c.first_id, c.last_id, c.timestamp_ns, c.part, c.layout, c.words, c.records, c.kind);
end
$$;
comment on function put_open_blocks is 'Inserts or replaces open blocks, and deletes those whose new layout is empty';

-- What administrators and reporting tools expect of a schema. docs/operate/postgresql.md lists it.

-- Both are now single immutable expressions, which the planner inlines. Multiplying keeps all 18 places, which a division rounds.
create or replace function ns_time(ns bigint) returns timestamptz language sql immutable parallel safe
return (timestamp '1970-01-01' + ns / 1000 * interval '1 microsecond') at time zone 'UTC';

create or replace function decimal_amount(units numeric, decimals integer) returns numeric language sql immutable parallel safe
return round(units * ('1e-' || decimals::text)::numeric, decimals);

-- A materialised view, an index and the restore of a dump run without a search path. A body in quotes looks its names up then,
-- while an atomic one has resolved them once. Unlike a function with a search path of its own, it can still be inlined.
do $$
declare
    name regproc;
begin
    foreach name in array '{unpack_orders,unpack_ledger,unpack_amendments,month_start_ns}'::regproc[] loop
        execute regexp_replace(pg_get_functiondef(name), 'AS \$function\$(.*)\$function\$', 'begin atomic \1; end');
    end loop;
    foreach name in array '{find_order,order_id_of,account_of_order,balance_at}'::regproc[] loop
        execute format('alter function %s set search_path = public', name);
    end loop;
end
$$;

-- A publication refuses to change a table that has no replica identity.
alter table open_blocks_owner add primary key (token);

do $$
declare
    name regclass;
begin
    for name in select relid from unnest('{amendment_rows,amendment_blocks}'::regclass[]) parent, pg_partition_tree(parent) loop
        execute format('alter table %s replica identity full', name);
    end loop;
end
$$;

-- An operator may keep partitioned tables of their own in this schema.
create or replace function month_partitions() returns table (parent text, name text, start_ns bigint, is_archived boolean)
language sql stable as $$
    select c.relname::text, c.relname || to_char(ns_time(m.start_ns) at time zone 'UTC', '_YYYY_MM'), m.start_ns, m.is_archived
    from pg_class c cross join months m
    where c.relkind = 'p' and c.relnamespace = current_schema()::regnamespace and c.relname in
        ('trades', 'ledger_singles', 'ledger_runs', 'ledger_blocks', 'amendment_rows', 'amendment_blocks', 'futures_entries')
$$;

create or replace function update_partitions() returns void
language plpgsql as $$
declare
    p record;
    -- The tables of a rebuild are unlogged, so that no publication and no replica gets them.
    persistence text := (select case relpersistence when 'u' then 'unlogged' else '' end from pg_class where oid = 'months'::regclass);
begin
    for p in select *, to_regclass(format('%I.%I', current_schema(), name)) as existing from month_partitions() loop
        if p.is_archived and p.existing is not null then
            execute format('drop table %s', p.existing);
        elsif not p.is_archived and p.existing is null then
            -- Unlike "create table ... partition of", attaching does not wait for readers. Index-only scans need frequent vacuums.
            execute format('create %s table %I (like %I including defaults including constraints)
                with (autovacuum_vacuum_insert_scale_factor = 0.1)', persistence, p.name, p.parent);
            perform limit_statistics(quote_ident(p.name)::regclass);
            if (select relreplident = 'f' from pg_class where oid = p.parent::regclass) then
                execute format('alter table %I replica identity full', p.name);
            end if;
            execute format('alter table %I attach partition %I for values from (%s) to (%s)',
                p.parent, p.name, p.start_ns, month_start_ns(p.start_ns, 1));
        end if;
    end loop;
end
$$;

create or replace function oldest_snapshot_age() returns integer language sql as $$
    select coalesce(greatest(
        (select max(age(backend_xmin)) from pg_stat_get_activity(null) where usesysid is not null
            and coalesce(datid = (select oid from pg_database where datname = current_database()), true)),
        (select max(age(xmin)) from pg_get_replication_slots())), 0)
$$;

create function unfrozen_age() returns integer language sql as $$
    select max(age(datfrozenxid)) from pg_database
$$;
comment on function unfrozen_age is 'The transactions since the oldest unfrozen row. The server stops writing near two billion';

create function slot_backlog_bytes() returns bigint language sql as $$
    select coalesce(max(case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_lsn() end - restart_lsn), 0)
    from pg_get_replication_slots()
$$;
comment on function slot_backlog_bytes is 'The write-ahead log that the server keeps for its slowest replication slot';

-- A market maker changes the same balance many times in one transaction of persistence. Such entries share a row and its place
-- in the index. ledger_entries becomes a view of both kinds of rows; no stored row moves.

do $$
declare
    p record;
begin
    for p in select inhrelid::regclass::text as name from pg_inherits where inhparent = 'ledger_entries'::regclass loop
        execute format('alter table %I rename to %I', p.name, replace(p.name, 'ledger_entries', 'ledger_singles'));
    end loop;
end
$$;
alter table ledger_entries rename to ledger_singles;
alter index ledger_entries_pkey rename to ledger_singles_pkey;
comment on table ledger_singles is 'Ledger entries that have a row each; read ledger_entries';

create table ledger_runs (
    account_id bigint not null,
    asset_id integer not null,
    first_event_sequence bigint not null,
    timestamp_ns bigint not null,
    event_sequences bigint[] not null,
    available_deltas bigint[] not null,
    locked_deltas bigint[] not null,
    availables bigint[] not null,
    lockeds bigint[] not null,
    causes text[] not null,
    reference_ids bigint[] not null,
    instrument_ids integer[] not null,
    timestamps_ns bigint[] not null,
    primary key (account_id, asset_id, first_event_sequence, timestamp_ns)
) partition by range (timestamp_ns);
comment on table ledger_runs is 'Consecutive ledger entries of one balance within one month; read ledger_entries';
comment on column ledger_runs.timestamp_ns is 'Of the first entry';
select update_partitions();

create view ledger_entries as
select * from ledger_singles
union all
select e.event_sequence, r.account_id, r.asset_id, e.available_delta, e.locked_delta, e.available, e.locked,
    e.cause::balance_cause, e.reference_id, e.instrument_id, e.timestamp_ns
from ledger_runs r, unnest(r.event_sequences, r.available_deltas, r.locked_deltas, r.availables, r.lockeds, r.causes,
    r.reference_ids, r.instrument_ids, r.timestamps_ns)
    e (event_sequence, available_delta, locked_delta, available, locked, cause, reference_id, instrument_id, timestamp_ns);
comment on view ledger_entries is 'Every change of a balance, and the balance after it';
comment on column ledger_entries.reference_id is 'Order, trade or withdrawal id, by cause; 0 for deposits';
comment on column ledger_entries.instrument_id is '0 where none is concerned';

-- Views refer to a table whatever its name becomes. Those that read the ledger, also an operator's own, must see all of it.
do $$
declare
    v record;
begin
    for v in select distinct r.ev_class::regclass as name from pg_depend d join pg_rewrite r on r.oid = d.objid
        join pg_class c on c.oid = r.ev_class
        where d.refobjid = 'ledger_singles'::regclass and c.oid <> 'ledger_entries'::regclass and c.relkind = 'v'
            and pg_has_role(c.relowner, 'usage') loop
        execute format('create or replace view %s as %s', v.name,
            replace(pg_get_viewdef(v.name), 'ledger_singles', 'ledger_entries'));
    end loop;
    -- Whoever could read the table can read the view.
    for v in select grantee from pg_class, aclexplode(relacl)
        where oid = 'ledger_singles'::regclass and privilege_type = 'SELECT' loop
        execute format('grant select on ledger_entries to %s',
            case v.grantee when 0 then 'public' else v.grantee::regrole::text end);
    end loop;
end
$$;

create function ledger_page(account bigint, asset integer, before_sequence bigint, entry_count integer)
returns setof ledger_entries language sql stable as $$
    (select * from ledger_singles where account_id = $1 and asset_id = $2 and event_sequence < $3
        order by event_sequence desc limit $4)
    union all
    (select e.event_sequence, $1, $2, e.available_delta, e.locked_delta, e.available, e.locked, e.cause::balance_cause,
        e.reference_id, e.instrument_id, e.timestamp_ns
    -- A run has at least three entries, and the newest may reach beyond the page.
    from (select * from ledger_runs where account_id = $1 and asset_id = $2 and first_event_sequence < $3
        order by first_event_sequence desc limit $4 / 3 + 2) r,
        unnest(r.event_sequences, r.available_deltas, r.locked_deltas, r.availables, r.lockeds, r.causes, r.reference_ids,
            r.instrument_ids, r.timestamps_ns)
        e (event_sequence, available_delta, locked_delta, available, locked, cause, reference_id, instrument_id, timestamp_ns)
    where e.event_sequence < $3)
    order by 1 desc limit $4
$$;
comment on function ledger_page is 'The newest entries of a balance before an event, found through the indexes';

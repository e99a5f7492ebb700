-- Users and custody are in the replicated log, and their tables follow from events like all others. A gateway imports what
-- they hold into the log once. From here on they refuse gateways of earlier releases, whose changes the log would miss.

delete from sessions s using users u where u.user_id = s.user_id and u.session_epoch <> s.session_epoch;

-- The history has payments from before the table of references.
insert into payment_references
select t.idempotency_id, u.account_id
from transfers t join users u on u.account_id = coalesce(t.to_account_id, t.account_id)
where not u.demo and (t.kind = 'DEPOSIT' or t.account_id = 0)
on conflict do nothing;
drop function plain_reference;

alter table withdrawal_addresses alter address_id drop identity;
alter table audit_log alter entry_id drop identity;

alter table withdrawal_targets add withdrawal_id bigint, add status text not null default 'SETTLED';
comment on table withdrawal_targets is 'Where the money of a withdrawal, or of a transfer to another user, goes';
comment on column withdrawal_targets.withdrawal_id is 'Null for a transfer';
comment on column withdrawal_targets.status is 'PENDING, SETTLED or REJECTED';
comment on column withdrawal_targets.requests is 'Only gateways of release 0.8 read it';
create index withdrawal_targets_withdrawal on withdrawal_targets (withdrawal_id);

alter table withdrawal_limits add transfer_step bigint;
comment on column withdrawal_limits.transfer_step is 'Deposits and withdrawals are multiples of it, minor units';

create table accounts_status (
    id integer primary key,
    opened timestamptz,
    withdrawals_paused timestamptz
);
comment on column accounts_status.opened is 'When the import into the log ended';
comment on column accounts_status.withdrawals_paused is 'Time of a restore that no operator has checked yet';

create table corrections (
    idempotency_id uuid primary key,
    account_id bigint not null,
    asset text not null,
    amount bigint not null,
    reason text not null,
    reference text not null,
    proposed_by uuid not null,
    proposed timestamptz not null,
    approved_by uuid,
    approved timestamptz
);
comment on table corrections is 'Credits and, with a negative amount, debits by two operators; transfers has the executed ones';
create index corrections_proposed on corrections (proposed);

create table erasures (
    user_id uuid primary key,
    erased timestamptz not null
);
comment on table erasures is 'Users whose personal data was erased';

drop function refuse_change cascade;
create function refuse_others() returns trigger language plpgsql as $$
begin
    if current_setting('bourse.projection', true) is distinct from 'on' then
        raise exception 'the table % follows from the log, and only persistence writes it: upgrade this gateway', tg_table_name;
    end if;
    return null;
end
$$;

create table restores (
    skipped_id bigint primary key
);
comment on table restores is 'Restores of the cluster from a backup';
comment on column restores.skipped_id is 'The time in microseconds; later ids are higher';

-- The members decide what is valid. A second opinion here could only stop persistence.
do $$
declare
    name text;
    rule text;
begin
    foreach name in array array['users', 'api_keys', 'second_factors', 'passkeys', 'passkey_challenges', 'recovery_codes',
        'sessions', 'withdrawal_addresses', 'withdrawal_limits', 'withdrawal_targets', 'withdrawal_approvals',
        'payment_references', 'payment_spellings', 'deposit_approvals', 'corrections', 'audit_log', 'audit_outcomes',
        'erasures', 'accounts_status', 'restores']
    loop
        for rule in select conname from pg_constraint where conrelid = name::regclass and contype in ('c', 'f') loop
            execute format('alter table %I drop constraint %I', name, rule);
        end loop;
        execute format('create trigger only_projected before insert or update or delete or truncate on %I'
            ' for each statement execute function refuse_others()', name);
    end loop;
end
$$;

alter table withdrawal_addresses add network text, add memo text;

create table networks (
    network text,
    asset text,
    address_format text not null,
    has_memo boolean not null,
    confirmations integer not null,
    min_deposit bigint not null,
    min_withdrawal bigint not null,
    withdrawal_fee bigint not null,
    step bigint not null,
    is_open boolean not null,
    net_deposits bigint not null,
    primary key (network, asset)
);
comment on table networks is 'The terms on which a wallet moves an asset, in minor units';

create table deposit_addresses (
    network text,
    number bigint,
    address text not null,
    user_id uuid,
    primary key (network, number)
);
create index deposit_addresses_address on deposit_addresses (address);

create table deposits (
    idempotency_id uuid primary key,
    account_id bigint not null,
    network text not null,
    asset text not null,
    amount bigint not null,
    address text not null,
    transaction_id text not null,
    reference text not null,
    confirmations integer not null,
    status text not null,
    seen timestamptz not null
);
comment on table deposits is 'What wallets have seen at the addresses of users; transfers has the credited ones';
create index deposits_account on deposits (account_id, seen);

create table payouts (
    withdrawal_id bigint primary key,
    account_id bigint not null,
    network text not null,
    asset text not null,
    amount bigint not null,
    fee bigint not null,
    address text not null,
    memo text,
    requested timestamptz not null,
    status text not null,
    slot text,
    transaction_ids text[] not null,
    transaction_id text
);
comment on table payouts is 'The withdrawals that wallets pay';
create index payouts_account on payouts (account_id, withdrawal_id);
create index payouts_transaction on payouts (transaction_id);

create table wallet_statements (
    network text,
    asset text,
    height bigint not null,
    on_chain text not null,
    operator_float text not null,
    uncredited text not null,
    network_fees text not null,
    unsettled text not null,
    net_deposits bigint not null,
    time timestamptz not null,
    primary key (network, asset)
);
comment on table wallet_statements is 'What each wallet has last counted, in coins; net_deposits is of the ledger, in minor units';

do $$
declare
    name text;
begin
    foreach name in array array['networks', 'deposit_addresses', 'deposits', 'payouts', 'wallet_statements'] loop
        execute format('create trigger only_projected before insert or update or delete or truncate on %I'
            ' for each statement execute function refuse_others()', name);
    end loop;
end
$$;

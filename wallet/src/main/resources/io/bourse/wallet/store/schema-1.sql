create table if not exists marks (name text primary key, value text not null);

create table if not exists addresses (number integer primary key, address text collate nocase not null unique, user_id text);
create index if not exists addresses_given on addresses (number) where user_id is not null;

-- What the scanned blocks say. Quantities are exact texts. "about" is a floating-point copy, only for sorting and filtering.
create table if not exists blocks (height integer primary key, hash text not null);

create table if not exists transfers (
    transaction_id text not null, position text not null, asset text not null, sender integer not null,
    receiver integer not null, address text collate nocase not null, quantity text not null, height integer not null,
    is_matched integer not null default 0);
create index if not exists transfers_height on transfers (height);
create index if not exists transfers_transaction on transfers (transaction_id);
create index if not exists transfers_unmatched on transfers (height) where sender >= 0 and receiver = -1 and not is_matched;

create table if not exists balances (
    asset text, number integer, quantity text not null, about real not null, primary key (asset, number));
create index if not exists balances_about on balances (asset, about);

create table if not exists spends (slot text primary key, transaction_id text not null, height integer not null);
create index if not exists spends_height on spends (height);
create index if not exists spends_transaction on spends (transaction_id);

create table if not exists coins (
    slot text primary key, number integer not null, quantity text not null, about real not null, height integer not null,
    is_spent integer not null default 0);
create index if not exists coins_height on coins (height);
create index if not exists coins_free on coins (about) where not is_spent;
create index if not exists coins_address on coins (number) where not is_spent;

-- What the exchange was told. The height is null while the deposit is in no block.
create table if not exists deposits (
    id integer primary key, asset text not null, transaction_id text not null, position text not null, number integer not null,
    quantity text not null, seen_ms integer not null, height integer, status text not null default '',
    confirmations integer not null default 0, is_open integer not null default 1, unique (transaction_id, position, asset));
create index if not exists deposits_open on deposits (id) where is_open;
create index if not exists deposits_height on deposits (height);

-- What was signed. The id of the withdrawal is null for sweeps and other payments of the wallet itself.
create table if not exists payments (
    id integer primary key, withdrawal_id text unique, withdrawal_fee text not null, sender integer not null,
    asset text not null, address text collate nocase not null, quantity text not null, slot text not null,
    signed_ms integer not null, outcome text, is_open integer not null default 1);
create index if not exists payments_open on payments (id) where is_open;
create index if not exists payments_time on payments (signed_ms);
create index if not exists payments_slot on payments (slot);
create index if not exists payments_sender on payments (sender, signed_ms);

create table if not exists versions (
    transaction_id text primary key, payment_id integer not null references payments on delete cascade, bytes text,
    fee text not null, is_cancel integer not null, height integer not null, may_be_sent integer not null);
create index if not exists versions_payment on versions (payment_id);

create table if not exists reserved (slot text primary key, payment_id integer not null references payments on delete cascade);
create index if not exists reserved_payment on reserved (payment_id);

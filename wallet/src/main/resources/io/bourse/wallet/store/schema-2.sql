-- A transaction is stored only after the exchange has recorded it. One that was not allowed yet was never sent.
delete from versions where not may_be_sent;
delete from payments where id not in (select payment_id from versions);

-- The payments with one slot are a batch. Each has a row for every transaction of the batch; is_cancel says that it is left out.
alter table versions rename to former_versions;
create table versions (
    transaction_id text not null, payment_id integer not null references payments on delete cascade, bytes text,
    fee text not null, is_cancel integer not null, height integer not null, primary key (transaction_id, payment_id));
insert into versions select transaction_id, payment_id, bytes, fee, is_cancel, height from former_versions order by rowid;
drop table former_versions;
create index versions_payment on versions (payment_id);

alter table reserved rename to former_reserved;
create table reserved (slot text primary key, batch_slot text not null);
insert into reserved select former_reserved.slot, payments.slot from former_reserved join payments on id = payment_id;
drop table former_reserved;
create index reserved_batch on reserved (batch_slot);

-- The quantity that the exchange was told, which is rounded to its transfer step.
alter table deposits add reported text;

-- Blocks that were read without their trace.
create table untraced (height integer primary key, reason text not null);

-- The next block to read again, for an asset whose records are incomplete, or for '*' at the request of an operator.
create table rescans (asset text primary key, next integer not null);

-- Addresses at which the chain has more or less than the records say. They last agreed at about the height.
create table mismatches (asset text, number integer, height integer not null, primary key (asset, number));

-- The mark 'start' is the first block of the records, and 'from ASSET' the first block that was read for an asset.
insert into marks select 'start', cast(value as integer) from marks where name = 'scan';
insert into marks select 'traces', substr(value, instr(value, ' ') + 1) from marks where name = 'scan';
insert into marks select 'from ' || substr(asset.name, 7), start.value from marks asset, marks start
where asset.name like 'asset %' and start.name = 'start';
delete from marks where name = 'scan';

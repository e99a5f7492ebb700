-- PostgreSQL checks a foreign key with one query and one row lock for each new row, which costs more than storing the row.
-- The engine names only accounts and assets that exist, so these tables do without such keys, as orders, trades and the ledger do.
alter table transfers
    drop constraint transfers_account_id_fkey,
    drop constraint transfers_asset_id_fkey,
    drop constraint transfers_to_account_id_fkey;
alter table balances
    drop constraint balances_account_id_fkey,
    drop constraint balances_asset_id_fkey;

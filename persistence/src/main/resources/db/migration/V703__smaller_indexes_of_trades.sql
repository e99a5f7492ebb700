-- The indexes of an account's trades held a copy of most columns. Building smaller ones reads all trades, so a large history keeps
-- its indexes until an operator runs ./bourse rebuild indexes.

do $$
begin
    if (select coalesce(sum(pg_relation_size(relid)), 0) from pg_partition_tree('trades')) < 32 * 1024 * 1024 then
        drop index trades_maker_account, trades_taker_account;
        create index trades_maker on trades (maker_account_id, instrument_id, trade_id);
        create index trades_taker on trades (taker_account_id, instrument_id, trade_id);
    end if;
end
$$;

alter table accounts add self_trade_prevention self_trade_prevention not null default 'NONE';
comment on column accounts.self_trade_prevention is 'The mode of the orders that name none';

-- A rebuild writes the earlier versions of an account with the new column.
update definition_history set definition = definition || '{"self_trade_prevention": "NONE"}' where table_name = 'accounts';

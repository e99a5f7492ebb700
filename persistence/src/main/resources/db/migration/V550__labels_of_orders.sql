alter table orders add column strategy_id bigint, add column strategy_type bigint;
comment on column orders.strategy_id is 'A label of the client; null for none';
comment on column orders.strategy_type is 'A label of the client; null for none';

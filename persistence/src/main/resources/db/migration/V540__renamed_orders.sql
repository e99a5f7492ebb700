alter table orders add column later_client_order_id text collate "C";
comment on column orders.later_client_order_id is 'The client order id that the newest amend gave it; null if none did';
create index orders_later_client_order_id on orders (later_client_order_id, account_id, order_id)
    where later_client_order_id is not null;

create function rename_orders(order_ids bigint[], client_order_ids text[]) returns void language sql
    set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off as $$
    update orders o set later_client_order_id = nullif(c.client_order_id collate "C", o.client_order_id)
    from unnest($1, $2) as c(order_id, client_order_id)
    where o.order_id = c.order_id
$$;

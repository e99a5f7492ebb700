-- A triggered stop that rests at the end of the price range has become a stop-limit order.
update orders set order_type = (order_type || '_LIMIT')::order_type
where order_type in ('STOP_LOSS', 'TAKE_PROFIT') and price_ticks > 0;

create or replace function change_orders(
    order_ids bigint[], executed_lots bigint[], executed_quotes bigint[], prevented_lots bigint[], price_ticks bigint[],
    quantity_lots bigint[], stop_price_ticks bigint[], triggered_ns bigint[], statuses order_status[], done boolean[],
    reasons close_reason[], updated_ns bigint[]) returns bigint language sql
    set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off as $$
    with changed as (
        update orders o
        set executed_lots = o.executed_lots + c.executed_lots,
            executed_quote = o.executed_quote + c.executed_quote,
            prevented_lots = o.prevented_lots + c.prevented_lots,
            order_type = case when c.price_ticks > 0 and o.order_type = 'STOP_LOSS' then 'STOP_LOSS_LIMIT'
                when c.price_ticks > 0 and o.order_type = 'TAKE_PROFIT' then 'TAKE_PROFIT_LIMIT' else o.order_type end,
            price_ticks = coalesce(c.price_ticks, o.price_ticks),
            quantity_lots = coalesce(c.quantity_lots, o.quantity_lots),
            stop_price_ticks = coalesce(c.stop_price_ticks, o.stop_price_ticks),
            triggered_ns = coalesce(c.triggered_ns, o.triggered_ns),
            status = case when c.done and o.quote_amount = 0 then 'FILLED' else coalesce(c.status, o.status) end,
            close_reason = c.reason,
            updated_ns = case o.status when 'FILLED' then o.updated_ns else c.updated_ns end
        from unnest($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12) as c(
            order_id, executed_lots, executed_quote, prevented_lots, price_ticks, quantity_lots, stop_price_ticks, triggered_ns,
            status, done, reason, updated_ns)
        where o.order_id = c.order_id
            and (o.status in ('NEW', 'PARTIALLY_FILLED') or (o.status = 'FILLED' and c.status = 'FILLED' and c.executed_lots = 0))
        returning 1)
    select count(*) from changed
$$;

-- A connection keeps the plan that it made while the month had few trades, and would then scan all of them for each batch.

alter function add_market_days set enable_seqscan = off set plan_cache_mode = force_generic_plan;

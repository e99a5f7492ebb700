-- Programs of release 0.4.0 read the bars of a minute under this name.

create view klines_1m_view as
select symbol, start, open, high, low, close, volume, quote_volume, trade_count
from klines_view
where bar_interval = '1m';

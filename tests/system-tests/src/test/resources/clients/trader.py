#!/usr/bin/env python3
"""A client of the binary protocol, written from docs/clients/binary-protocol.md with nothing but the standard library of Python 3.

    python3 trader.py 127.0.0.1:9080[,ADDRESS...] API_KEY API_SECRET [SYMBOL]

Trades, loses its connection again and again without reading its answers, and checks that each order is there exactly once.
"""
import collections
import hashlib
import hmac
import select
import socket
import struct
import sys
import time

SCHEMA_ID = 510
BUY, LIMIT, MARKET, GTC, IOC = 0, 1, 2, 1, 2
HEARTBEAT_MS = 2_000
SESSION_ID = 77
BUSY_CODES = (1003, 1012, 1013, 1015)

# Template id and fields in order, each with its struct format. Extra bytes at the end of a received message are skipped.
MESSAGES = {
    'Logon': (1, 'apiKey:22s sessionId:i timestampNs:q nextReport:q heartbeatMs:i disconnectGraceMs:i signature:32s'),
    'LogonAck': (2, 'lastRequest:q nextReport:q newestReport:q accountId:q requestsPerSecond:i'),
    'LogonReject': (3, 'oldestReport:q code:H'),
    'Heartbeat': (4, 'newestReport:q'),
    'Logout': (5, 'code:H'),
    'NewOrder': (10, 'request:q sendTimeNs:q clientOrderId:q price:q quantity:q quoteAmount:q stopPrice:q displayQuantity:q '
                     'expireTimeNs:q instrumentId:i trailingDeltaBasisPoints:i side:B orderType:B timeInForce:B '
                     'selfTradePrevention:B cancelOnDisconnect:B'),
    'CancelAllOrders': (43, 'request:q sendTimeNs:q deadlineNs:q instrumentId:i onlySession:B'),
    'OpenOrdersRequest': (20, 'queryId:q'),
    'BalancesRequest': (21, 'queryId:q'),
    'InstrumentsRequest': (22, 'queryId:q'),
    'OrderAccepted': (110, 'report:q timeNs:q orderId:q clientOrderId:q'),
    'Fill': (111, 'report:q timeNs:q orderId:q tradeId:q price:q quantity:q quoteAmount:q fee:q remaining:q'),
    'OrderAmended': (112, 'report:q'),
    'OrderTriggered': (113, 'report:q'),
    'OrderClosed': (114, 'report:q timeNs:q orderId:q'),
    'MatchPrevented': (115, 'report:q'),
    'RequestDone': (116, 'report:q timeNs:q request:q orderId:q clientOrderId:q executed:q executedQuote:q remaining:q sendTimeNs:q '
                         'receivedTimeNs:q sentTimeNs:q sessionId:i count:i code:H status:B'),
    'QuoteRejected': (117, 'report:q'),
    'RequestRefused': (120, 'request:q sendTimeNs:q retryAfterMs:i code:H'),
    'OpenOrder': (121, 'queryId:q timeNs:q orderId:q clientOrderId:q price:q quantity:q remaining:q executed:q stopPrice:q '
                       'instrumentId:i sessionId:i'),
    'Balance': (122, 'queryId:q available:q locked:q assetId:i decimals:i symbol:18s'),
    'Instrument': (123, 'queryId:q tickSize:q lotSize:q quotePerTickLot:q minQuantity:q maxQuantity:q maxPrice:q minNotional:q '
                        'maxNotional:q instrumentId:i baseAssetId:i quoteAssetId:i baseDecimals:i quoteDecimals:i makerFeePpm:i '
                        'takerFeePpm:i state:B symbol:18s'),
    'InstrumentStatus': (124, 'timeNs:q'),
    'QueryDone': (125, 'queryId:q newestReport:q count:i code:H'),
}
LAYOUTS = {}
for _name, (_template, _fields) in MESSAGES.items():
    _pairs = [field.split(':') for field in _fields.split()]
    LAYOUTS[_name] = LAYOUTS[_template] = (
        _name, _template, [name for name, _ in _pairs], struct.Struct('<' + ''.join(kind for _, kind in _pairs)))


def encode(name, fields):
    _, template, names, layout = LAYOUTS[name]
    block = layout.pack(*(fields.get(field, 0) for field in names))
    return struct.pack('<HHHHH', 8 + len(block), len(block), template, SCHEMA_ID, 0) + block


class Trader:
    def __init__(self, addresses, api_key, api_secret):
        self.addresses = collections.deque(addresses)
        self.api_key, self.api_secret = api_key.encode(), api_secret.encode()
        self.connection = None
        self.next_report = 1
        self.next_request = 0
        self.unanswered = {}  # Name and fields by request number, in send order.
        self.repeated = 0     # Requests up to this one may still be in flight through another gateway.
        self.done = {}        # RequestDone of each request, by number.
        self.accepted = collections.Counter()  # Client order ids.
        self.open_orders = set()
        self.fills = []
        self.heard = time.monotonic()

    # ---- the session

    def log_on(self):
        """At the first gateway that takes us. Requests that were not executed are sent again."""
        deadline = time.monotonic() + 60
        while True:
            try:
                self.disconnect()
                answer = self.log_on_at(self.addresses[0])
                break
            except OSError as failure:
                self.addresses.rotate(-1)
                if time.monotonic() > deadline:
                    raise SystemExit(f'no gateway takes the logon: {failure}')
                time.sleep(0.1)
        self.next_report = answer['nextReport']
        # Skip request numbers that an earlier run may still have in flight.
        self.next_request = max(self.next_request or answer['lastRequest'] + 1_000, answer['lastRequest'] + 1)
        for number, (name, fields) in self.unanswered.items():
            if number > answer['lastRequest']:
                self.send(name, fields)
                self.repeated = number

    def log_on_at(self, address):
        host, port = address.rsplit(':', 1)
        self.connection = socket.create_connection((host, int(port)), timeout=15)
        self.connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        fields = dict(apiKey=self.api_key, sessionId=SESSION_ID, timestampNs=time.time_ns(), nextReport=self.next_report,
                      heartbeatMs=HEARTBEAT_MS, disconnectGraceMs=10_000, signature=bytes(32))
        signed = encode('Logon', fields)[10:-32]
        fields['signature'] = hmac.new(self.api_secret, signed, hashlib.sha256).digest()
        self.send('Logon', fields)
        name, answer = self.receive()
        if name == 'LogonReject' and answer['code'] not in BUSY_CODES:
            raise SystemExit(f'logon refused: {answer}')
        if name != 'LogonAck':
            raise ConnectionError(f'{name} {answer}')
        return answer

    def disconnect(self):
        if self.connection:
            self.connection.close()

    def send(self, name, fields):
        self.connection.sendall(encode(name, fields))

    def receive(self):
        length, = struct.unpack('<H', self.read(2))
        frame = self.read(length)
        block_length, template, schema, _ = struct.unpack_from('<HHHH', frame)
        assert schema == SCHEMA_ID, schema
        if template not in LAYOUTS:
            return 'unknown', {}
        name, _, names, layout = LAYOUTS[template]
        return name, dict(zip(names, layout.unpack_from(frame[8:8 + block_length])))

    def read(self, length):
        data = b''
        while len(data) < length:
            part = self.connection.recv(length - len(data))
            if not part:
                raise ConnectionError('closed by the gateway')
            data += part
        return data

    # ---- requests and reports

    def request(self, name, **fields):
        number = self.next_request
        self.next_request += 1
        fields.update(request=number, sendTimeNs=time.time_ns())
        self.unanswered[number] = name, fields
        try:
            self.send(name, fields)
        except OSError:
            self.log_on()
        return number

    def request_again(self, number):
        """Under a new number: this one was not executed and never will be."""
        name, fields = self.unanswered.pop(number)
        self.request(name, **fields)

    def read_until(self, condition):
        deadline = time.monotonic() + 60
        while not condition():
            assert time.monotonic() < deadline, f'waited too long, without an answer: {list(self.unanswered)}'
            try:
                if select.select([self.connection], [], [], HEARTBEAT_MS / 2_000)[0]:
                    self.on_message(*self.receive())
                    self.heard = time.monotonic()
                elif time.monotonic() - self.heard > 2 * HEARTBEAT_MS / 1_000:
                    raise ConnectionError('silence')
                else:
                    self.send('Heartbeat', dict(newestReport=self.next_report - 1))
            except OSError:
                self.log_on()

    def on_message(self, name, fields):
        if 'report' in fields:
            assert fields['report'] == self.next_report, f'{fields["report"]} came instead of {self.next_report}'
            self.next_report += 1
        if name == 'OrderAccepted':
            self.accepted[fields['clientOrderId']] += 1
            self.open_orders.add(fields['orderId'])
        elif name == 'Fill':
            self.fills.append(fields)
            if fields['remaining'] == 0:
                self.open_orders.discard(fields['orderId'])
        elif name == 'OrderClosed':
            self.open_orders.discard(fields['orderId'])
        elif name == 'RequestDone' and fields['sessionId'] == SESSION_ID:
            for number in [older for older in self.unanswered if older < fields['request']]:
                self.request_again(number)
            self.unanswered.pop(fields['request'], None)
            assert fields['request'] not in self.done, f'executed twice: {fields}'
            self.done[fields['request']] = fields
        elif name == 'RequestRefused' and fields['request'] <= self.repeated:
            time.sleep(fields['retryAfterMs'] / 1_000)
            self.log_on()
        elif name == 'RequestRefused' and fields['request'] in self.unanswered:
            time.sleep(fields['retryAfterMs'] / 1_000)
            self.request_again(fields['request'])
        elif name == 'Logout':
            raise ConnectionError(f'logged out: {fields}')

    def query(self, request, answer):
        """All answers; asked again after a loss of the connection."""
        while True:
            answers = []
            try:
                self.send(request, dict(queryId=1))
                while True:
                    name, fields = self.receive()
                    self.on_message(name, fields)
                    if name == answer:
                        answers.append(fields)
                    elif name == 'QueryDone':
                        assert fields['code'] == 0 and fields['count'] == len(answers), fields
                        return answers
            except OSError:
                self.log_on()


def main(addresses, api_key, api_secret, symbol='SOL_USDC'):
    trader = Trader(addresses.split(','), api_key, api_secret)
    trader.log_on()
    instruments = {each['symbol'].rstrip(b'\0').decode(): each for each in trader.query('InstrumentsRequest', 'Instrument')}
    market = instruments[symbol]
    print(f'ok {len(instruments)} instruments')
    balances = {each['assetId']: each['available'] for each in trader.query('BalancesRequest', 'Balance')}
    print(f'ok {len(balances)} balances')

    bought = trader.request('NewOrder', instrumentId=market['instrumentId'], side=BUY, orderType=MARKET, timeInForce=IOC,
                            quantity=100 * market['minQuantity'])
    trader.read_until(lambda: not trader.unanswered)
    assert trader.done[bought]['code'] == 0 and trader.done[bought]['executed'] > 0, trader.done[bought]
    price = trader.fills[-1]['price']
    print(f'ok bought {trader.done[bought]["executed"]} lots at {price} ticks')

    # Far enough from the market to stay open.
    price //= 2
    quantity = max(market['minQuantity'], market['minNotional'] // (price * market['quotePerTickLot']) + 1)
    first_id = time.time_ns()
    ids = range(first_id, first_id + 100)
    for client_order_id in ids:
        trader.request('NewOrder', instrumentId=market['instrumentId'], side=BUY, orderType=LIMIT, timeInForce=GTC, price=price,
                       quantity=quantity, clientOrderId=client_order_id)
        if client_order_id % 20 == 0:
            # Requests that the gateway has not read yet are also lost.
            trader.log_on()
    trader.read_until(lambda: not trader.unanswered)
    assert all(trader.accepted[each] == 1 for each in ids), [each for each in ids if trader.accepted[each] != 1]
    print(f'ok {len(ids)} orders, each executed once, over connections that were lost')

    mine = {each['orderId'] for each in trader.query('OpenOrdersRequest', 'OpenOrder') if each['sessionId'] == SESSION_ID}
    assert len(mine) == len(ids) and mine <= trader.open_orders, (len(mine), len(trader.open_orders))
    cancelled = trader.request('CancelAllOrders', deadlineNs=0, instrumentId=0, onlySession=1)
    trader.read_until(lambda: not trader.unanswered)
    assert trader.done[cancelled]['count'] == len(ids) and not mine & trader.open_orders, trader.done[cancelled]
    print(f'ok {len(mine)} orders open, as reported, and cancelled; {trader.next_report - 1} reports without a gap')


if __name__ == '__main__':
    main(*sys.argv[1:])

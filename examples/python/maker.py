"""A market maker on the binary protocol of Bourse, without any library. See ../README.md."""

import hmac
import itertools
import signal
import socket
import struct
import sys
import time
from dataclasses import dataclass
from decimal import Decimal
from enum import Enum, IntEnum, auto

SCHEMA_ID, SCHEMA_VERSION = 510, 6
SESSION_ID = QUOTE_SET_ID = 1
HEARTBEAT_S, GRACE_S, PAUSE_S, POLL_S = 2, 10, 1, 0.05
FILLS_PER_SECOND_MAX = 10
# An earlier run may have requests in transit, which must not share a number with a new one.
SKIPPED_REQUESTS = 100
# Another logon would fail in the same way after these values of ResultCode.
FINAL_CODES = {
    1004: "NOT_AUTHENTICATED",
    1005: "BAD_TIMESTAMP",
    1006: "SCOPE_MISSING",
    1008: "REPORTS_GONE",
    1009: "SESSION_MOVED",
}


class Template(IntEnum):
    """The messages that are used here. docs/reference/binary-messages.md has their fields."""

    LOGON = 1
    LOGON_ACK = 2
    LOGON_REJECT = 3
    HEARTBEAT = 4
    LOGOUT = 5
    MOVE_REQUEST = 6
    MASS_QUOTE = 15
    RESET_PROTECTION = 16
    INSTRUMENTS_REQUEST = 22
    CANCEL_ALL_ORDERS = 43
    ORDER_ACCEPTED = 110
    FILL = 111
    ORDER_CLOSED = 114
    REQUEST_DONE = 116
    QUOTE_REJECTED = 117
    REQUEST_REFUSED = 120
    INSTRUMENT = 123
    QUERY_DONE = 125
    PROTECTION_TRIGGERED = 139


class Step(Enum):
    """What the maker has to send next."""

    RESET = auto()
    QUOTE = auto()
    NOTHING = auto()
    CANCEL = auto()


class Connection:
    """Frames and heartbeats on one socket."""

    def __init__(self, gateway: str) -> None:
        host, port = gateway.rsplit(":", 1)
        self.socket = socket.create_connection((host, int(port)), timeout=HEARTBEAT_S)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.socket.settimeout(POLL_S)
        self.received = b""
        self.sent_at = self.heard_at = time.monotonic()

    def send(self, template: Template, block: bytes, group: bytes = b"") -> None:
        message = struct.pack("<4H", len(block), template, SCHEMA_ID, SCHEMA_VERSION) + block + group
        self.socket.sendall(struct.pack("<H", len(message)) + message)
        self.sent_at = time.monotonic()

    def poll(self) -> list[tuple[int, bytes]]:
        """Returns the template and the block of each message that has arrived."""
        if time.monotonic() - self.heard_at > 2 * HEARTBEAT_S:
            raise ConnectionError("the gateway is silent")
        if time.monotonic() - self.sent_at > HEARTBEAT_S / 2:
            self.send(Template.HEARTBEAT, bytes(8))
        try:
            data = self.socket.recv(65536)
        except TimeoutError:
            return []
        if not data:
            raise ConnectionError("the gateway has closed the connection")
        self.heard_at = time.monotonic()
        self.received += data
        messages = []
        while len(self.received) >= 10:
            length, _, template = struct.unpack_from("<3H", self.received)
            if len(self.received) < 2 + length:
                break
            messages.append((template, self.received[10 : 2 + length]))
            self.received = self.received[2 + length :]
        return messages


@dataclass
class Maker:
    """Has one request in flight. A lost one is not repeated, because the next states all that is wanted."""

    api_key: str
    api_secret: str
    symbol: str
    price: str
    quantity: str
    instrument_id: int = 0
    middle_ticks: int = 0
    lots: int = 0
    next_report: int = 0
    request: int = 0
    step: Step = Step.RESET
    sent: Step = Step.NOTHING
    is_logged_on: bool = False
    paused_until: float = 0
    stop_until: float = 0

    def stop(self, *_: object) -> None:
        self.stop_until = time.monotonic() + GRACE_S

    def run(self, gateways: list[str]) -> None:
        for gateway in itertools.cycle(gateways):
            try:
                connection = Connection(gateway)
                with connection.socket:
                    self.trade(connection)
            except OSError as failure:
                print(f"disconnected: {failure}")
            self.check_stop()
            time.sleep(PAUSE_S / 4)

    def check_stop(self) -> None:
        if self.stop_until and time.monotonic() > self.stop_until:
            sys.exit("no gateway has confirmed the cancel; the exchange cancels the quotes of a lost session itself")

    def trade(self, connection: Connection) -> None:
        self.is_logged_on = False
        signed = struct.pack(
            "<22siqqii", self.api_key.encode(), SESSION_ID, time.time_ns(), self.next_report,
            HEARTBEAT_S * 1000, GRACE_S * 1000,
        )
        connection.send(Template.LOGON, signed + hmac.digest(self.api_secret.encode(), signed, "sha256") + bytes(32))
        while True:
            for template, block in connection.poll():
                self.on_message(connection, template, block)
            self.check_stop()
            if self.is_logged_on and self.sent is Step.NOTHING:
                self.send_next(connection)

    def send_next(self, connection: Connection) -> None:
        may_quote = self.instrument_id != 0 and time.monotonic() >= self.paused_until
        self.sent = Step.CANCEL if self.stop_until else self.step if may_quote else Step.NOTHING
        if self.sent is Step.NOTHING:
            return
        self.request += 1
        head = struct.pack("<qq", self.request, time.time_ns())
        if self.sent is Step.CANCEL:
            connection.send(Template.CANCEL_ALL_ORDERS, head + bytes(13))
        elif self.sent is Step.RESET:
            limits = struct.pack("<qqiiqq", 10**9, 0, FILLS_PER_SECOND_MAX, QUOTE_SET_ID, 0, 0)
            connection.send(Template.RESET_PROTECTION, head + limits)
            self.step = Step.QUOTE
        else:
            half = max(1, self.middle_ticks // 1000)
            quote = struct.pack(
                "<qqqqi", self.middle_ticks - half, self.lots, self.middle_ticks + half, self.lots, self.instrument_id
            )
            block = head + struct.pack("<iq", QUOTE_SET_ID, 0)
            connection.send(Template.MASS_QUOTE, block, struct.pack("<HH", len(quote), 1) + quote)
            self.step = Step.NOTHING

    def on_message(self, connection: Connection, template: int, block: bytes) -> None:
        if Template.ORDER_ACCEPTED <= template <= Template.QUOTE_REJECTED:
            # Every report begins with its number. The next logon continues after it, so no fill is lost.
            self.next_report = struct.unpack_from("<q", block)[0] + 1
        match template:
            case Template.LOGON_ACK:
                self.on_logon(connection, *struct.unpack_from("<qq", block))
            case Template.LOGON_REJECT | Template.LOGOUT:
                (code,) = struct.unpack_from("<H", block, 8 if template == Template.LOGON_REJECT else 0)
                if code in FINAL_CODES:
                    sys.exit(f"the session has ended with {FINAL_CODES[code]}")
                raise ConnectionError(f"code {code}")
            case Template.MOVE_REQUEST:
                raise ConnectionError("the gateway is going to stop")
            case Template.INSTRUMENT:
                self.on_instrument(block)
            case Template.QUERY_DONE if struct.unpack_from("<H", block, 20)[0] != 0:
                raise ConnectionError("the gateway does not know the markets yet")
            case Template.QUERY_DONE if self.instrument_id == 0:
                sys.exit(f"there is no market {self.symbol}")
            case Template.FILL:
                self.on_fill(*struct.unpack_from("<32xqq24xiB", block))
            case Template.PROTECTION_TRIGGERED:
                self.pause("the protection has cancelled the quote")
            case Template.QUOTE_REJECTED:
                self.pause(f"a side was rejected with the code {struct.unpack_from('<H', block, 24)[0]}")
            case Template.ORDER_CLOSED if self.sent is Step.NOTHING:
                self.requote()
            case Template.REQUEST_DONE:
                request, session_id, code = struct.unpack_from("<16xq64xi4xH", block)
                if session_id == SESSION_ID:
                    self.on_response(request, code)
            case Template.REQUEST_REFUSED:
                self.on_response(*struct.unpack_from("<q12xH", block))

    def on_logon(self, connection: Connection, last_request: int, next_report: int) -> None:
        print("logged on")
        self.request = max(self.request, last_request + SKIPPED_REQUESTS)
        self.next_report = next_report
        self.is_logged_on = True
        self.sent = Step.NOTHING
        self.requote()
        connection.send(Template.INSTRUMENTS_REQUEST, bytes(8))

    def on_instrument(self, block: bytes) -> None:
        tick, lot, instrument_id, base_decimals, quote_decimals, symbol = struct.unpack_from("<8xqq48xi8xii9x18s", block)
        if symbol.rstrip(b"\0").decode() == self.symbol and self.instrument_id == 0:
            self.instrument_id = instrument_id
            self.middle_ticks = int(Decimal(self.price).scaleb(quote_decimals)) // tick
            self.lots = int(Decimal(self.quantity).scaleb(base_decimals)) // lot

    def on_fill(self, ticks: int, lots: int, instrument_id: int, side: int) -> None:
        if instrument_id == self.instrument_id:
            print(f"fill: {'SELL' if side else 'BUY'} {lots} lots at {ticks} ticks")
            self.middle_ticks += 1 if side else -1
            self.requote()

    def on_response(self, request: int, code: int) -> None:
        if request != self.request:
            return
        if code != 0:
            self.pause(f"request {request} has failed with the code {code}")
        elif self.sent is Step.CANCEL:
            print("cancelled all orders")
            sys.exit(0)
        elif self.sent is Step.QUOTE:
            print("quoting")
        self.sent = Step.NOTHING

    def requote(self) -> None:
        if self.step is Step.NOTHING:
            self.step = Step.QUOTE

    def pause(self, reason: str) -> None:
        print(reason)
        self.step = Step.RESET
        self.paused_until = time.monotonic() + PAUSE_S


def main() -> None:
    if len(sys.argv) != 7:
        sys.exit("usage: maker.py GATEWAYS API_KEY API_SECRET SYMBOL PRICE QUANTITY")
    gateways, api_key, api_secret, symbol, price, quantity = sys.argv[1:]
    maker = Maker(api_key, api_secret, symbol, price, quantity)
    signal.signal(signal.SIGINT, maker.stop)
    signal.signal(signal.SIGTERM, maker.stop)
    maker.run(gateways.split(","))


if __name__ == "__main__":
    main()

//! A market maker on the binary protocol of Bourse, with codecs that sbe-tool generates. See ../../README.md.

mod connection;

use connection::{Connection, HEARTBEAT};
use hmac::{Hmac, Mac};
use io_bourse_trading::message_header_codec::MessageHeaderDecoder;
use io_bourse_trading::result_code::ResultCode;
use io_bourse_trading::side::Side;
use io_bourse_trading::*;
use sha2::Sha256;
use signal_hook::consts::{SIGINT, SIGTERM};
use std::io::{Error, Result};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};

const SESSION_ID: i32 = 1;
const QUOTE_SET_ID: i32 = 1;
const FILLS_PER_SECOND_MAX: i32 = 10;
/// An earlier run may have requests in transit, which must not share a number with a new one.
const SKIPPED_REQUESTS: i64 = 100;
const SIGNED_LENGTH: usize = 50;
const GRACE: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_secs(1);

/// What the maker has to send next.
#[derive(Clone, Copy, Default, PartialEq)]
enum Step {
    #[default]
    Reset,
    Quote,
    Nothing,
    Cancel,
}

/// Has one request in flight. A lost one is not repeated, because the next states all that is wanted.
#[derive(Default)]
struct Maker {
    api_key: String,
    api_secret: String,
    symbol: String,
    price: f64,
    quantity: f64,
    is_stopping: Arc<AtomicBool>,
    instrument_id: i32,
    middle_ticks: i64,
    lots: i64,
    next_report: i64,
    request: i64,
    step: Step,
    sent: Step,
    is_logged_on: bool,
    is_cancelled: bool,
    paused_at: Option<Instant>,
    stopped_at: Option<Instant>,
}

fn now_ns() -> i64 {
    SystemTime::UNIX_EPOCH.elapsed().map_or(0, |time| time.as_nanos() as i64)
}

fn fail(reason: &str) -> ! {
    eprintln!("{reason}");
    std::process::exit(1)
}

impl Maker {
    fn run(&mut self, gateways: &str) {
        for gateway in gateways.split(',').cycle() {
            match Connection::open(gateway).and_then(|mut connection| self.trade(&mut connection)) {
                Ok(()) => return,
                Err(failure) => println!("disconnected: {failure}"),
            }
            self.check_stop();
            std::thread::sleep(PAUSE / 4);
        }
    }

    fn check_stop(&mut self) {
        if self.stopped_at.is_none() && self.is_stopping.load(Ordering::Relaxed) {
            self.stopped_at = Some(Instant::now());
        }
        if self.stopped_at.is_some_and(|time| time.elapsed() > GRACE) {
            fail("no gateway has confirmed the cancel; the exchange cancels the quotes of a lost session");
        }
    }

    fn trade(&mut self, connection: &mut Connection) -> Result<()> {
        self.is_logged_on = false;
        self.log_on(connection)?;
        while !self.is_cancelled {
            self.check_stop();
            if self.is_logged_on && self.sent == Step::Nothing {
                self.send_next(connection)?;
            }
            if let Some(message) = connection.receive()? {
                self.on_message(connection, &message)?;
            }
        }
        Ok(())
    }

    fn log_on(&self, connection: &mut Connection) -> Result<()> {
        use logon_codec::*;
        let mut block = [0; SBE_BLOCK_LENGTH as usize];
        LogonEncoder::default()
            .wrap(WriteBuf::new(&mut block), 0)
            .api_key_zero_padded(self.api_key.as_bytes())
            .session_id(SESSION_ID)
            .timestamp_ns(now_ns())
            .next_report(self.next_report)
            .heartbeat_ms(HEARTBEAT.as_millis() as i32)
            .disconnect_grace_ms(GRACE.as_millis() as i32);
        let mac = Hmac::<Sha256>::new_from_slice(self.api_secret.as_bytes()).expect("HMAC takes a key of any length");
        let signature = mac.chain_update(&block[..SIGNED_LENGTH]).finalize().into_bytes();
        LogonEncoder::default().wrap(WriteBuf::new(&mut block), 0).signature(&signature);
        connection.send(SBE_TEMPLATE_ID, SBE_BLOCK_LENGTH, &block)
    }

    fn send_next(&mut self, connection: &mut Connection) -> Result<()> {
        let may_quote = self.instrument_id != 0 && self.paused_at.is_none_or(|time| time.elapsed() >= PAUSE);
        self.sent = match self.stopped_at {
            Some(_) => Step::Cancel,
            None if may_quote => self.step,
            None => Step::Nothing,
        };
        if self.sent == Step::Nothing {
            return Ok(());
        }
        self.request += 1;
        let mut body = [0; 128];
        let buffer = WriteBuf::new(&mut body);
        let (template_id, block_length, length) = match self.sent {
            Step::Reset => {
                use reset_protection_codec::*;
                let mut reset = ResetProtectionEncoder::default().wrap(buffer, 0);
                reset.request(self.request).send_time_ns(now_ns()).quote_set_id(QUOTE_SET_ID);
                reset.window_ns(1_000_000_000).max_fills(FILLS_PER_SECOND_MAX);
                self.step = Step::Quote;
                (SBE_TEMPLATE_ID, SBE_BLOCK_LENGTH, reset.encoded_length())
            }
            Step::Quote => {
                use mass_quote_codec::*;
                let half = (self.middle_ticks / 1000).max(1);
                let mut message = MassQuoteEncoder::default().wrap(buffer, 0);
                message.request(self.request).send_time_ns(now_ns()).quote_set_id(QUOTE_SET_ID);
                let mut quotes = message.quotes_encoder(1, Default::default());
                quotes.advance().map_err(Error::other)?;
                quotes.instrument_id(self.instrument_id).bid_price(self.middle_ticks - half).bid_quantity(self.lots);
                quotes.ask_price(self.middle_ticks + half).ask_quantity(self.lots);
                self.step = Step::Nothing;
                (SBE_TEMPLATE_ID, SBE_BLOCK_LENGTH, quotes.parent().map_err(Error::other)?.encoded_length())
            }
            _ => {
                use cancel_all_orders_codec::*;
                let mut cancel = CancelAllOrdersEncoder::default().wrap(buffer, 0);
                cancel.request(self.request).send_time_ns(now_ns());
                (SBE_TEMPLATE_ID, SBE_BLOCK_LENGTH, cancel.encoded_length())
            }
        };
        connection.send(template_id, block_length, &body[..length])
    }

    fn on_message(&mut self, connection: &mut Connection, message: &[u8]) -> Result<()> {
        let header = MessageHeaderDecoder::default().wrap(ReadBuf::new(message), 0);
        let id = header.template_id();
        if (order_accepted_codec::SBE_TEMPLATE_ID..=quote_rejected_codec::SBE_TEMPLATE_ID).contains(&id) {
            // Every report begins with its number. The next logon continues after it, so no fill is lost.
            self.next_report = ReadBuf::new(message).get_i64_at(message_header_codec::ENCODED_LENGTH) + 1;
        }
        match id {
            logon_ack_codec::SBE_TEMPLATE_ID => {
                self.on_logon(&logon_ack_codec::LogonAckDecoder::default().header(header, 0));
                use instruments_request_codec::*;
                return connection.send(SBE_TEMPLATE_ID, SBE_BLOCK_LENGTH, &[0; SBE_BLOCK_LENGTH as usize]);
            }
            logon_reject_codec::SBE_TEMPLATE_ID => {
                return Err(ending(logon_reject_codec::LogonRejectDecoder::default().header(header, 0).code()));
            }
            logout_codec::SBE_TEMPLATE_ID => {
                return Err(ending(logout_codec::LogoutDecoder::default().header(header, 0).code().into()));
            }
            move_request_codec::SBE_TEMPLATE_ID => return Err(Error::other("the gateway is going to stop")),
            instrument_codec::SBE_TEMPLATE_ID => {
                self.on_instrument(&instrument_codec::InstrumentDecoder::default().header(header, 0));
            }
            query_done_codec::SBE_TEMPLATE_ID => {
                if query_done_codec::QueryDoneDecoder::default().header(header, 0).code() != 0 {
                    return Err(Error::other("the gateway does not know the markets yet"));
                }
                if self.instrument_id == 0 {
                    fail(&format!("there is no market {}", self.symbol));
                }
            }
            fill_codec::SBE_TEMPLATE_ID => self.on_fill(&fill_codec::FillDecoder::default().header(header, 0)),
            protection_triggered_codec::SBE_TEMPLATE_ID => self.pause("the protection has cancelled the quote"),
            quote_rejected_codec::SBE_TEMPLATE_ID => {
                let code = quote_rejected_codec::QuoteRejectedDecoder::default().header(header, 0).code();
                self.pause(&format!("a side was rejected with {}", ResultCode::from(code)));
            }
            order_closed_codec::SBE_TEMPLATE_ID if self.sent == Step::Nothing => self.requote(),
            request_done_codec::SBE_TEMPLATE_ID => {
                let done = request_done_codec::RequestDoneDecoder::default().header(header, 0);
                if done.session_id() == SESSION_ID {
                    self.on_response(done.request(), done.code().into());
                }
            }
            request_refused_codec::SBE_TEMPLATE_ID => {
                let refused = request_refused_codec::RequestRefusedDecoder::default().header(header, 0);
                self.on_response(refused.request(), refused.code().into());
            }
            _ => {}
        }
        Ok(())
    }

    fn on_logon(&mut self, ack: &logon_ack_codec::LogonAckDecoder) {
        println!("logged on");
        self.request = self.request.max(ack.last_request() + SKIPPED_REQUESTS);
        self.next_report = ack.next_report();
        self.is_logged_on = true;
        self.sent = Step::Nothing;
        self.requote();
    }

    fn on_instrument(&mut self, market: &instrument_codec::InstrumentDecoder) {
        let is_wanted = String::from_utf8_lossy(&market.symbol()).trim_end_matches('\0') == self.symbol;
        if is_wanted && self.instrument_id == 0 {
            self.instrument_id = market.instrument_id();
            self.middle_ticks = (self.price * 10f64.powi(market.quote_decimals()) / market.tick_size() as f64).round() as i64;
            self.lots = (self.quantity * 10f64.powi(market.base_decimals()) / market.lot_size() as f64).round() as i64;
        }
    }

    fn on_fill(&mut self, fill: &fill_codec::FillDecoder) {
        if fill.instrument_id() == self.instrument_id {
            println!("fill: {} {} lots at {} ticks", fill.side(), fill.quantity(), fill.price());
            self.middle_ticks += if fill.side() == Side::SELL { 1 } else { -1 };
            self.requote();
        }
    }

    fn on_response(&mut self, request: i64, code: ResultCode) {
        if request != self.request {
            return;
        }
        if code != ResultCode::OK {
            self.pause(&format!("request {request} has failed with {code}"));
        } else if self.sent == Step::Cancel {
            println!("cancelled all orders");
            self.is_cancelled = true;
        } else if self.sent == Step::Quote {
            println!("quoting");
        }
        self.sent = Step::Nothing;
    }

    fn requote(&mut self) {
        if self.step == Step::Nothing {
            self.step = Step::Quote;
        }
    }

    fn pause(&mut self, reason: &str) {
        println!("{reason}");
        self.step = Step::Reset;
        self.paused_at = Some(Instant::now());
    }
}

/// Ends the program if another logon would fail in the same way.
fn ending(code: u16) -> Error {
    use ResultCode::*;
    match ResultCode::from(code) {
        code @ (NOT_AUTHENTICATED | BAD_TIMESTAMP | SCOPE_MISSING | REPORTS_GONE | SESSION_MOVED) => {
            fail(&format!("the session has ended with {code}"))
        }
        code => Error::other(code.to_string()),
    }
}

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let Ok([gateways, api_key, api_secret, symbol, price, quantity]) = <[String; 6]>::try_from(arguments) else {
        fail("usage: maker GATEWAYS API_KEY API_SECRET SYMBOL PRICE QUANTITY")
    };
    let (Ok(price), Ok(quantity)) = (price.parse(), quantity.parse()) else {
        fail("the price and the quantity must be numbers")
    };
    let mut maker = Maker { api_key, api_secret, symbol, price, quantity, ..Maker::default() };
    for signal in [SIGINT, SIGTERM] {
        signal_hook::flag::register(signal, Arc::clone(&maker.is_stopping))?;
    }
    maker.run(&gateways);
    Ok(())
}

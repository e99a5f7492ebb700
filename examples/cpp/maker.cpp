// A market maker on the binary protocol of Bourse, with codecs that sbe-tool generates. See ../README.md.
#include <netdb.h>
#include <netinet/tcp.h>
#include <openssl/hmac.h>
#include <poll.h>
#include <unistd.h>

#include <chrono>
#include <cmath>
#include <csignal>
#include <iostream>
#include <memory>
#include <optional>
#include <sstream>
#include <thread>
#include <vector>

#include "io_bourse_trading/CancelAllOrders.h"
#include "io_bourse_trading/Fill.h"
#include "io_bourse_trading/Heartbeat.h"
#include "io_bourse_trading/Instrument.h"
#include "io_bourse_trading/InstrumentsRequest.h"
#include "io_bourse_trading/Logon.h"
#include "io_bourse_trading/LogonAck.h"
#include "io_bourse_trading/LogonReject.h"
#include "io_bourse_trading/Logout.h"
#include "io_bourse_trading/MassQuote.h"
#include "io_bourse_trading/MoveRequest.h"
#include "io_bourse_trading/OrderAccepted.h"
#include "io_bourse_trading/OrderClosed.h"
#include "io_bourse_trading/ProtectionTriggered.h"
#include "io_bourse_trading/QueryDone.h"
#include "io_bourse_trading/QuoteRejected.h"
#include "io_bourse_trading/RequestDone.h"
#include "io_bourse_trading/RequestRefused.h"
#include "io_bourse_trading/ResetProtection.h"
#include "io_bourse_trading/ResultCode.h"

using namespace io::bourse::trading;
using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

namespace {

constexpr int kSessionId = 1;
constexpr int kQuoteSetId = 1;
constexpr int kFillsPerSecondMax = 10;
// An earlier run may have requests in transit, which must not share a number with a new one.
constexpr int kSkippedRequests = 100;
constexpr int kSignedLength = 50;
constexpr int kPollMs = 50;
constexpr auto kHeartbeat = 2000ms;
constexpr auto kGrace = 10000ms;
constexpr auto kPause = 1000ms;

volatile std::sig_atomic_t isStopping = 0;

// Another connection may succeed, unlike after any other exception.
struct Disconnected : std::runtime_error {
  using std::runtime_error::runtime_error;
};

std::int64_t nowNs() { return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count(); }

const char* nameOf(std::uint16_t code) {
  try {
    return ResultCode::c_str(ResultCode::get(code));
  } catch (const std::runtime_error&) {
    return "a code that is newer than this program";
  }
}

// Frames and heartbeats on one socket.
class Connection {
 public:
  explicit Connection(const std::string& gateway) {
    const auto colon = gateway.rfind(':');
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    const int failure = getaddrinfo(gateway.substr(0, colon).c_str(), gateway.substr(colon + 1).c_str(), &hints, &found);
    if (failure != 0) throw Disconnected(gai_strerror(failure));
    const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> address(found, freeaddrinfo);
    socket_ = socket(address->ai_family, SOCK_STREAM, 0);
    const int on = 1;
    const timeval timeout{std::chrono::duration_cast<std::chrono::seconds>(kHeartbeat).count(), 0};
    setsockopt(socket_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    setsockopt(socket_, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
    const int result = connect(socket_, address->ai_addr, address->ai_addrlen);
    if (result != 0) {
      close(socket_);
      throw Disconnected("cannot connect to " + gateway);
    }
  }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  ~Connection() { close(socket_); }

  // Sends a message whose fields are 0 unless the function sets them.
  template <typename Message, typename Encode>
  void send(Encode encode) {
    char frame[256] = {};
    Message message;
    encode(message.wrapAndApplyHeader(frame, 2, sizeof frame));
    const auto length = MessageHeader::encodedLength() + message.encodedLength();
    frame[0] = static_cast<char>(length);
    frame[1] = static_cast<char>(length >> 8);
    const ssize_t written = write(socket_, frame, 2 + length);
    if (written != static_cast<ssize_t>(2 + length)) throw Disconnected("cannot send");
    sentAt_ = Clock::now();
  }

  // Returns a message with its header, or nothing after a short wait.
  std::optional<std::string> receive() {
    if (Clock::now() - heardAt_ > 2 * kHeartbeat) throw Disconnected("the gateway is silent");
    if (Clock::now() - sentAt_ > kHeartbeat / 2) send<Heartbeat>([](Heartbeat&) {});
    if (!hasFrame()) read();
    if (!hasFrame()) return std::nullopt;
    std::string message = received_.substr(2, frameLength());
    received_.erase(0, 2 + message.size());
    return message;
  }

 private:
  void read() {
    pollfd readable{socket_, POLLIN, 0};
    const int count = poll(&readable, 1, kPollMs);
    if (count <= 0) return;
    char data[4096];
    const ssize_t length = ::read(socket_, data, sizeof data);
    if (length <= 0) throw Disconnected("the gateway has closed the connection");
    received_.append(data, length);
    heardAt_ = Clock::now();
  }

  std::size_t frameLength() const {
    return static_cast<std::uint8_t>(received_[0]) | static_cast<std::uint8_t>(received_[1]) << 8;
  }
  bool hasFrame() const { return received_.size() >= 2 && received_.size() >= 2 + frameLength(); }

  int socket_ = -1;
  std::string received_;
  Clock::time_point sentAt_ = Clock::now();
  Clock::time_point heardAt_ = Clock::now();
};

template <typename Message>
Message decode(std::string& bytes) {
  const MessageHeader header(bytes.data(), bytes.size());
  return Message(bytes.data(), MessageHeader::encodedLength(), bytes.size(), header.blockLength(), header.version());
}

struct Terms {
  std::string apiKey;
  std::string apiSecret;
  std::string symbol;
  double price;
  double quantity;
};

// Has one request in flight. A lost one is not repeated, because the next states all that is wanted.
class Maker {
 public:
  explicit Maker(Terms terms) : terms_(std::move(terms)) {}

  void run(const std::vector<std::string>& gateways) {
    for (std::size_t attempt = 0; !isCancelled_; attempt++) {
      try {
        Connection connection(gateways[attempt % gateways.size()]);
        trade(connection);
      } catch (const Disconnected& failure) {
        std::cout << "disconnected: " << failure.what() << std::endl;
        checkStop();
        std::this_thread::sleep_for(kPause / 4);
      }
    }
  }

 private:
  // What the maker has to send next.
  enum class Step { kReset, kQuote, kNothing, kCancel };

  void checkStop() {
    if (isStopping == 0) {
      stopUntil_ = Clock::now() + kGrace;
    } else if (Clock::now() > stopUntil_) {
      throw std::runtime_error("no gateway has confirmed the cancel; the exchange cancels the quotes of a lost session");
    }
  }

  void trade(Connection& connection) {
    isLoggedOn_ = false;
    connection.send<Logon>([this](Logon& logon) {
      logon.putApiKey(terms_.apiKey).sessionId(kSessionId).timestampNs(nowNs()).nextReport(nextReport_);
      logon.heartbeatMs(kHeartbeat.count()).disconnectGraceMs(kGrace.count());
      HMAC(EVP_sha256(), terms_.apiSecret.data(), static_cast<int>(terms_.apiSecret.size()),
           reinterpret_cast<const unsigned char*>(logon.apiKey()), kSignedLength,
           reinterpret_cast<unsigned char*>(logon.signature()), nullptr);
    });
    while (!isCancelled_) {
      checkStop();
      if (isLoggedOn_ && sent_ == Step::kNothing) sendNext(connection);
      std::optional<std::string> message = connection.receive();
      if (message) onMessage(connection, *message);
    }
  }

  void sendNext(Connection& connection) {
    const bool mayQuote = instrumentId_ != 0 && Clock::now() >= pausedUntil_;
    sent_ = isStopping != 0 ? Step::kCancel : mayQuote ? step_ : Step::kNothing;
    if (sent_ == Step::kNothing) return;
    request_++;
    if (sent_ == Step::kCancel) {
      connection.send<CancelAllOrders>([this](CancelAllOrders& it) { it.request(request_).sendTimeNs(nowNs()); });
    } else if (sent_ == Step::kReset) {
      connection.send<ResetProtection>([this](ResetProtection& it) {
        it.request(request_).sendTimeNs(nowNs()).quoteSetId(kQuoteSetId).windowNs(1'000'000'000).maxFills(kFillsPerSecondMax);
      });
      step_ = Step::kQuote;
    } else {
      connection.send<MassQuote>([this](MassQuote& it) {
        const std::int64_t half = std::max<std::int64_t>(1, middleTicks_ / 1000);
        it.request(request_).sendTimeNs(nowNs()).quoteSetId(kQuoteSetId).quotesCount(1).next().instrumentId(instrumentId_)
            .bidPrice(middleTicks_ - half).bidQuantity(lots_).askPrice(middleTicks_ + half).askQuantity(lots_);
      });
      step_ = Step::kNothing;
    }
  }

  void onMessage(Connection& connection, std::string& bytes) {
    const std::uint16_t id = MessageHeader(bytes.data(), bytes.size()).templateId();
    if (id >= OrderAccepted::SBE_TEMPLATE_ID && id <= QuoteRejected::SBE_TEMPLATE_ID) {
      // Every report begins with its number. The next logon continues after it, so no fill is lost.
      nextReport_ = decode<OrderAccepted>(bytes).report() + 1;
    }
    switch (id) {
      case LogonAck::SBE_TEMPLATE_ID: return onLogon(connection, decode<LogonAck>(bytes));
      case LogonReject::SBE_TEMPLATE_ID: return onEnd(decode<LogonReject>(bytes).code());
      case Logout::SBE_TEMPLATE_ID: return onEnd(decode<Logout>(bytes).codeRaw());
      case MoveRequest::SBE_TEMPLATE_ID: throw Disconnected("the gateway is going to stop");
      case Instrument::SBE_TEMPLATE_ID: return onInstrument(decode<Instrument>(bytes));
      case QueryDone::SBE_TEMPLATE_ID: return onQueryDone(decode<QueryDone>(bytes));
      case Fill::SBE_TEMPLATE_ID: return onFill(decode<Fill>(bytes));
      case ProtectionTriggered::SBE_TEMPLATE_ID: return pause("the protection has cancelled the quote");
      case QuoteRejected::SBE_TEMPLATE_ID:
        return pause(std::string("a side was rejected with ") + nameOf(decode<QuoteRejected>(bytes).code()));
      case OrderClosed::SBE_TEMPLATE_ID:
        if (sent_ == Step::kNothing) requote();
        return;
      case RequestDone::SBE_TEMPLATE_ID: {
        const auto done = decode<RequestDone>(bytes);
        if (done.sessionId() == kSessionId) onResponse(done.request(), done.code());
        return;
      }
      case RequestRefused::SBE_TEMPLATE_ID: {
        const auto refused = decode<RequestRefused>(bytes);
        return onResponse(refused.request(), refused.code());
      }
      default: return;
    }
  }

  void onLogon(Connection& connection, const LogonAck& ack) {
    std::cout << "logged on" << std::endl;
    request_ = std::max(request_, ack.lastRequest() + kSkippedRequests);
    nextReport_ = ack.nextReport();
    isLoggedOn_ = true;
    sent_ = Step::kNothing;
    requote();
    connection.send<InstrumentsRequest>([](InstrumentsRequest&) {});
  }

  static void onEnd(std::uint16_t code) {
    switch (code) {
      case ResultCode::NOT_AUTHENTICATED:
      case ResultCode::BAD_TIMESTAMP:
      case ResultCode::SCOPE_MISSING:
      case ResultCode::REPORTS_GONE:
      case ResultCode::SESSION_MOVED: throw std::runtime_error(std::string("the session has ended with ") + nameOf(code));
      default: throw Disconnected(nameOf(code));
    }
  }

  void onInstrument(const Instrument& market) {
    if (market.getSymbolAsString() != terms_.symbol || instrumentId_ != 0) return;
    instrumentId_ = market.instrumentId();
    middleTicks_ = std::llround(terms_.price * std::pow(10, market.quoteDecimals()) / market.tickSize());
    lots_ = std::llround(terms_.quantity * std::pow(10, market.baseDecimals()) / market.lotSize());
  }

  void onQueryDone(const QueryDone& done) const {
    if (done.code() != ResultCode::OK) throw Disconnected("the gateway does not know the markets yet");
    if (instrumentId_ == 0) throw std::runtime_error("there is no market " + terms_.symbol);
  }

  void onFill(const Fill& fill) {
    if (fill.instrumentId() != instrumentId_) return;
    std::cout << "fill: " << fill.side() << ' ' << fill.quantity() << " lots at " << fill.price() << " ticks" << std::endl;
    middleTicks_ += fill.side() == Side::SELL ? 1 : -1;
    requote();
  }

  void onResponse(std::int64_t request, std::uint16_t code) {
    if (request != request_) return;
    if (code != ResultCode::OK) {
      pause("request " + std::to_string(request) + " has failed with " + nameOf(code));
    } else if (sent_ == Step::kCancel) {
      std::cout << "cancelled all orders" << std::endl;
      isCancelled_ = true;
    } else if (sent_ == Step::kQuote) {
      std::cout << "quoting" << std::endl;
    }
    sent_ = Step::kNothing;
  }

  void requote() {
    if (step_ == Step::kNothing) step_ = Step::kQuote;
  }

  void pause(const std::string& reason) {
    std::cout << reason << std::endl;
    step_ = Step::kReset;
    pausedUntil_ = Clock::now() + kPause;
  }

  const Terms terms_;
  std::int32_t instrumentId_ = 0;
  std::int64_t middleTicks_ = 0;
  std::int64_t lots_ = 0;
  std::int64_t nextReport_ = 0;
  std::int64_t request_ = 0;
  Step step_ = Step::kReset;
  Step sent_ = Step::kNothing;
  bool isLoggedOn_ = false;
  bool isCancelled_ = false;
  Clock::time_point pausedUntil_;
  Clock::time_point stopUntil_ = Clock::now() + kGrace;
};

}  // namespace

int main(int argc, char* argv[]) {
  if (argc != 7) {
    std::cerr << "usage: maker GATEWAYS API_KEY API_SECRET SYMBOL PRICE QUANTITY\n";
    return 2;
  }
  std::signal(SIGINT, [](int) { isStopping = 1; });
  std::signal(SIGTERM, [](int) { isStopping = 1; });
  std::signal(SIGPIPE, SIG_IGN);
  std::vector<std::string> gateways;
  std::istringstream list(argv[1]);
  for (std::string gateway; std::getline(list, gateway, ',');) gateways.push_back(gateway);
  try {
    if (gateways.empty()) throw std::runtime_error("give a gateway, such as 127.0.0.1:9080");
    Maker({argv[2], argv[3], argv[4], std::stod(argv[5]), std::stod(argv[6])}).run(gateways);
    return 0;
  } catch (const std::exception& failure) {
    std::cerr << failure.what() << '\n';
    return 1;
  }
}

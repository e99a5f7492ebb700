<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The binary protocol of market makers, docs/clients/binary-protocol.md.

  Units: prices are ticks and quantities lots of the instrument, see Instrument; money is minor units of its asset; times are
  nanoseconds since 1970. 0 means "none" unless a field says otherwise.

  Evolution: fields are appended at the end of a message with sinceVersion, template ids are never reused. A reader skips
  what it does not know at the end of a block.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.bourse.trading"
                   id="510" version="6" semanticVersion="1.6" byteOrder="littleEndian"
                   description="Bourse order entry">
  <types>
    <composite name="messageHeader" description="Follows the frame length">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="groupSizeEncoding" description="Precedes the entries of a group">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16"/>
    </composite>
    <type name="ApiKey" primitiveType="char" length="22" description="As returned by POST /api/v1/keys"/>
    <type name="Signature" primitiveType="uint8" length="32" description="HMAC-SHA256, or one half of an Ed25519 signature"/>
    <type name="Symbol" primitiveType="char" length="18" description="Padded with zeros"/>

    <enum name="Side" encodingType="uint8">
      <validValue name="BUY">0</validValue>
      <validValue name="SELL">1</validValue>
    </enum>
    <enum name="OrderType" encodingType="uint8">
      <validValue name="LIMIT">1</validValue>
      <validValue name="MARKET">2</validValue>
      <validValue name="LIMIT_MAKER">3</validValue>
      <validValue name="STOP_LOSS">4</validValue>
      <validValue name="STOP_LOSS_LIMIT">5</validValue>
      <validValue name="TAKE_PROFIT">6</validValue>
      <validValue name="TAKE_PROFIT_LIMIT">7</validValue>
    </enum>
    <enum name="Pricing" encodingType="uint8" description="How an order gets its limit on entry">
      <validValue name="FIXED">0</validValue>
      <validValue name="PRIMARY_PEG">1</validValue>
      <validValue name="MARKET_PEG">2</validValue>
      <validValue name="SLIDE">3</validValue>
    </enum>
    <enum name="OrderListType" encodingType="uint8">
      <validValue name="OCO">1</validValue>
      <validValue name="OTO">2</validValue>
      <validValue name="OTOCO">3</validValue>
    </enum>
    <enum name="TimeInForce" encodingType="uint8">
      <validValue name="GTC">1</validValue>
      <validValue name="IOC">2</validValue>
      <validValue name="FOK">3</validValue>
      <validValue name="GTD">4</validValue>
      <validValue name="DAY">5</validValue>
    </enum>
    <enum name="SelfTradePrevention" encodingType="uint8">
      <validValue name="NONE" description="In a request, the default of the account. In a report, no prevention">0</validValue>
      <validValue name="EXPIRE_TAKER">1</validValue>
      <validValue name="EXPIRE_MAKER">2</validValue>
      <validValue name="EXPIRE_BOTH">3</validValue>
      <validValue name="DECREMENT">4</validValue>
      <validValue name="ALLOW" description="Only in a request: no prevention, even if the account has a default">5</validValue>
    </enum>
    <enum name="OrderStatus" encodingType="uint8">
      <validValue name="NEW">1</validValue>
      <validValue name="PARTIALLY_FILLED">2</validValue>
      <validValue name="FILLED">3</validValue>
      <validValue name="CANCELLED">4</validValue>
      <validValue name="EXPIRED">5</validValue>
      <validValue name="REJECTED">6</validValue>
      <validValue name="EXPIRED_IN_MATCH">7</validValue>
    </enum>
    <enum name="SessionCode" encodingType="uint16" description="Codes of the gateway. Codes below 1000 come from the engine">
      <validValue name="LOGGED_OUT" description="The client asked for it">1000</validValue>
      <validValue name="MALFORMED_FRAME" description="Invalid length, schema or template">1001</validValue>
      <validValue name="NOT_LOGGED_ON" description="Another message was sent before Logon, or Logon was sent twice">1002</validValue>
      <validValue name="LOGON_TIMEOUT" description="No Logon arrived in time, or the exchange did not respond in time">1003</validValue>
      <validValue name="NOT_AUTHENTICATED" description="Unknown or revoked key, or a wrong or repeated signature">1004</validValue>
      <validValue name="BAD_TIMESTAMP" description="More than 5 s from the gateway's clock">1005</validValue>
      <validValue name="SCOPE_MISSING" description="A logon needs the scope READ or TRADE, a request TRADE">1006</validValue>
      <validValue name="INVALID_FIELD" description="A field of Logon, Subscribe or RetransmitRequest is out of range">1007</validValue>
      <validValue name="REPORTS_GONE" description="The requested reports are no longer retained">1008</validValue>
      <validValue name="SESSION_MOVED" description="The session was opened on another connection">1009</validValue>
      <validValue name="HEARTBEAT_MISSED" description="Nothing was received for twice the heartbeat interval">1010</validValue>
      <validValue name="TOO_SLOW" description="The client does not keep up with its reports. It continues where it was after another Logon">1011</validValue>
      <validValue name="GATEWAY_STOPS" description="The gateway shuts down. Connect to another one">1012</validValue>
      <validValue name="BUSY" description="The gateway has no free capacity, or has just started and does not know all instruments yet. When its queue is half full, as during an election, each account may add 16 KiB more">1013</validValue>
      <validValue name="THROTTLED" description="More requests per second than LogonAck allows">1014</validValue>
      <validValue name="NO_LEADER" description="The exchange did not accept the request in time, or the gateway has lost the cluster">1015</validValue>
      <validValue name="NUMBER_TOO_LOW" description="The request number is not higher than that of the previous request">1016</validValue>
      <validValue name="VERSION_TOO_OLD" description="The header has a version below 5. Generate the codecs from the present schema">1017</validValue>
      <validValue name="TLS_REQUIRED" description="The gateway takes no plain text from this address. Connect with TLS">1018</validValue>
    </enum>
    <enum name="ResultCode" encodingType="uint16" description="The values of every field code: those of the engine, which the error reference explains, and those of SessionCode">
      <validValue name="OK">0</validValue>
      <validValue name="MALFORMED">1</validValue>
      <validValue name="NOT_AUTHORISED">2</validValue>
      <validValue name="UNKNOWN_INSTRUMENT">10</validValue>
      <validValue name="INSTRUMENT_NOT_TRADING">11</validValue>
      <validValue name="UNKNOWN_ACCOUNT">12</validValue>
      <validValue name="ACCOUNT_BLOCKED">13</validValue>
      <validValue name="INVALID_SIDE">14</validValue>
      <validValue name="INVALID_ORDER_TYPE">15</validValue>
      <validValue name="INVALID_TIME_IN_FORCE">16</validValue>
      <validValue name="INVALID_PRICE">17</validValue>
      <validValue name="INVALID_QUANTITY">18</validValue>
      <validValue name="QUANTITY_BELOW_MINIMUM">19</validValue>
      <validValue name="QUANTITY_ABOVE_MAXIMUM">20</validValue>
      <validValue name="PRICE_ABOVE_MAXIMUM">21</validValue>
      <validValue name="NOTIONAL_BELOW_MINIMUM">22</validValue>
      <validValue name="NOTIONAL_ABOVE_MAXIMUM">23</validValue>
      <validValue name="DUPLICATE_CLIENT_ORDER_ID">24</validValue>
      <validValue name="TOO_MANY_OPEN_ORDERS">25</validValue>
      <validValue name="INSUFFICIENT_BALANCE">26</validValue>
      <validValue name="UNKNOWN_ORDER">27</validValue>
      <validValue name="OVERFLOW">28</validValue>
      <validValue name="NO_REFERENCE_PRICE">29</validValue>
      <validValue name="UNKNOWN_ASSET">40</validValue>
      <validValue name="INVALID_AMOUNT">41</validValue>
      <validValue name="IDEMPOTENCY_MISMATCH">42</validValue>
      <validValue name="UNKNOWN_WITHDRAWAL">43</validValue>
      <validValue name="DUPLICATE_SYMBOL">44</validValue>
      <validValue name="INVALID_DEFINITION">45</validValue>
      <validValue name="LIMIT_REACHED">46</validValue>
      <validValue name="INVALID_STATE">47</validValue>
      <validValue name="INVALID_STOP_PRICE">48</validValue>
      <validValue name="WOULD_TRIGGER_IMMEDIATELY">49</validValue>
      <validValue name="INVALID_TRAILING_DELTA">50</validValue>
      <validValue name="INVALID_DISPLAY_QUANTITY">51</validValue>
      <validValue name="INVALID_EXPIRY">52</validValue>
      <validValue name="INVALID_SELF_TRADE_PREVENTION">53</validValue>
      <validValue name="POST_ONLY_WOULD_CROSS">54</validValue>
      <validValue name="PRICE_OUTSIDE_BAND">55</validValue>
      <validValue name="SESSION_BLOCKED">56</validValue>
      <validValue name="OPEN_NOTIONAL_ABOVE_LIMIT">57</validValue>
      <validValue name="ORDER_NOT_AMENDABLE">58</validValue>
      <validValue name="INVALID_SETTING">59</validValue>
      <validValue name="INVALID_TIMEOUT">60</validValue>
      <validValue name="STORAGE_LOW">61</validValue>
      <validValue name="ALREADY_EXECUTED">62</validValue>
      <validValue name="UNKNOWN_SESSION">63</validValue>
      <validValue name="INVALID_ORDER_LIST">64</validValue>
      <validValue name="QUOTE_SET_DISABLED">65</validValue>
      <validValue name="QUOTE_CROSSED">66</validValue>
      <validValue name="NOT_ALLOWED_IN_AUCTION">67</validValue>
      <validValue name="INVALID_PRICING">68</validValue>
      <validValue name="INVALID_MINIMUM_QUANTITY">69</validValue>
      <validValue name="ORDER_ALREADY_TRADED">70</validValue>
      <validValue name="PRICE_OFF_STEP">71</validValue>
      <validValue name="QUANTITY_OFF_STEP">72</validValue>
      <validValue name="WRONG_EXCHANGE_KIND">73</validValue>
      <validValue name="UNFUNDED_REBATE">74</validValue>
      <validValue name="DEADLINE_EXCEEDED">75</validValue>
      <validValue name="INVALID_ORDER_FLAGS">76</validValue>
      <validValue name="NOT_ALLOWED_ON_PERPETUAL">77</validValue>
      <validValue name="INSUFFICIENT_MARGIN">78</validValue>
      <validValue name="REDUCE_ONLY_REJECTED">79</validValue>
      <validValue name="POSITION_ABOVE_BRACKET">80</validValue>
      <validValue name="INVALID_LEVERAGE">81</validValue>
      <validValue name="STALE_INDEX">82</validValue>
      <validValue name="IN_LIQUIDATION">83</validValue>
      <validValue name="POSITION_NOT_EMPTY">84</validValue>
      <validValue name="NO_ISOLATED_POSITION">85</validValue>
      <validValue name="INVALID_PRICE_TIME">86</validValue>
      <validValue name="FUND_IN_DEFICIT">87</validValue>
      <validValue name="TOO_MANY_POSITIONS">88</validValue>
      <validValue name="INVALID_BRACKETS">89</validValue>
      <validValue name="MARK_CLAMP_TOO_WIDE">90</validValue>
      <validValue name="LOGGED_OUT">1000</validValue>
      <validValue name="MALFORMED_FRAME">1001</validValue>
      <validValue name="NOT_LOGGED_ON">1002</validValue>
      <validValue name="LOGON_TIMEOUT">1003</validValue>
      <validValue name="NOT_AUTHENTICATED">1004</validValue>
      <validValue name="BAD_TIMESTAMP">1005</validValue>
      <validValue name="SCOPE_MISSING">1006</validValue>
      <validValue name="INVALID_FIELD">1007</validValue>
      <validValue name="REPORTS_GONE">1008</validValue>
      <validValue name="SESSION_MOVED">1009</validValue>
      <validValue name="HEARTBEAT_MISSED">1010</validValue>
      <validValue name="TOO_SLOW">1011</validValue>
      <validValue name="GATEWAY_STOPS">1012</validValue>
      <validValue name="BUSY">1013</validValue>
      <validValue name="THROTTLED">1014</validValue>
      <validValue name="NO_LEADER">1015</validValue>
      <validValue name="NUMBER_TOO_LOW">1016</validValue>
      <validValue name="VERSION_TOO_OLD">1017</validValue>
      <validValue name="TLS_REQUIRED">1018</validValue>
    </enum>
    <enum name="CloseReason" encodingType="uint8" description="The values of the field reason of OrderClosed, which the error reference explains">
      <validValue name="REQUESTED">1</validValue>
      <validValue name="CANCEL_ALL">2</validValue>
      <validValue name="REPLACED">3</validValue>
      <validValue name="IMMEDIATE_OR_CANCEL">4</validValue>
      <validValue name="NO_LIQUIDITY">5</validValue>
      <validValue name="PRICE_RANGE">6</validValue>
      <validValue name="FILL_OR_KILL">7</validValue>
      <validValue name="EXPIRY_TIME">8</validValue>
      <validValue name="SESSION_END">9</validValue>
      <validValue name="SELF_TRADE_PREVENTION">10</validValue>
      <validValue name="KILL_SWITCH">11</validValue>
      <validValue name="DISCONNECT">12</validValue>
      <validValue name="DEAD_MAN_TIMER">13</validValue>
      <validValue name="PRICE_BAND">14</validValue>
      <validValue name="AMENDED">15</validValue>
      <validValue name="CAPACITY">16</validValue>
      <validValue name="ORDER_LIST">17</validValue>
      <validValue name="INSUFFICIENT_BALANCE">18</validValue>
      <validValue name="PROTECTION">19</validValue>
      <validValue name="MINIMUM_QUANTITY">20</validValue>
      <validValue name="INSTRUMENT_CHANGED">21</validValue>
      <validValue name="DELISTED">22</validValue>
      <validValue name="REDUCE_ONLY">23</validValue>
      <validValue name="INSUFFICIENT_MARGIN">24</validValue>
      <validValue name="POSITION_LIMIT">25</validValue>
      <validValue name="LIQUIDATION">26</validValue>
      <validValue name="STALE_INDEX">27</validValue>
    </enum>
    <enum name="InstrumentState" encodingType="uint8">
      <validValue name="PRE_OPEN">1</validValue>
      <validValue name="TRADING">2</validValue>
      <validValue name="HALT">3</validValue>
      <validValue name="CANCEL_ONLY">4</validValue>
      <validValue name="CLOSED">5</validValue>
      <validValue name="AUCTION">6</validValue>
      <validValue name="DELISTED">7</validValue>
    </enum>
    <enum name="BookDepth" encodingType="uint8">
      <validValue name="LEVELS" description="Total of each price (L2)">0</validValue>
      <validValue name="BEST" description="Best bid and ask (L1)">1</validValue>
      <validValue name="ORDERS" description="Each displayed order (L3)">2</validValue>
    </enum>
    <enum name="BookAction" encodingType="uint8">
      <validValue name="ADD" description="The order joins the end of the queue of its price">1</validValue>
      <validValue name="REDUCE" description="The order loses quantity without a trade and keeps its place">2</validValue>
      <validValue name="EXECUTE" description="The order has traded">3</validValue>
      <validValue name="DELETE" description="The order leaves the book without a trade">4</validValue>
    </enum>
    <enum name="PositionCause" encodingType="uint8" description="Why a futures wallet or a position has changed">
      <validValue name="TRANSFER">0</validValue>
      <validValue name="TRADE">1</validValue>
      <validValue name="FUNDING">2</validValue>
      <validValue name="LIQUIDATION" description="A fill of a liquidation order; the fee goes to the insurance fund">3</validValue>
      <validValue name="TAKEOVER" description="Lots of a liquidated position have changed hands at the bankruptcy price">4</validValue>
      <validValue name="DELEVERAGING" description="Lots were closed against somebody else's bankrupt position">5</validValue>
      <validValue name="SETTLEMENT" description="The market was delisted">6</validValue>
      <validValue name="INSURANCE" description="A payment of or to an insurance fund, or lots that it has taken">7</validValue>
      <validValue name="ISOLATED_MARGIN">8</validValue>
      <validValue name="SETTINGS">9</validValue>
      <validValue name="MARGIN_CALL">10</validValue>
    </enum>
    <enum name="MarginAction" encodingType="uint8">
      <validValue name="TRANSFER" description="Moves an amount from spot to the futures wallet, or back if it is negative">0</validValue>
      <validValue name="SET_LEVERAGE">1</validValue>
      <validValue name="USE_CROSS">2</validValue>
      <validValue name="USE_ISOLATED">3</validValue>
      <validValue name="ADJUST_ISOLATED" description="Adds an amount to an isolated position, or removes it if it is negative">4</validValue>
    </enum>
  </types>

  <!-- ======== session ======== -->

  <sbe:message name="Logon" id="1" description="The first message of a connection. The signature covers the first 50 bytes of the block. For an HMAC key, signature is the HMAC-SHA256 with the text of api_secret as its key. For an Ed25519 key, the 64 bytes fill signature and signatureEnd. The exchange accepts each signature once">
    <field name="apiKey" id="1" type="ApiKey"/>
    <field name="sessionId" id="2" type="int32" description="Chosen by the client, at least 1. Names a sequence of requests of the account"/>
    <field name="timestampNs" id="3" type="int64" description="At most 5 s from the gateway's clock"/>
    <field name="nextReport" id="4" type="int64" description="Number of the first requested report; 0 for new reports only"/>
    <field name="heartbeatMs" id="5" type="int32" description="500 to 30,000. Maximum interval between messages in each direction"/>
    <field name="disconnectGraceMs" id="6" type="int32" description="0 to 300,000. Delay between a disconnect and the cancellation of cancel-on-disconnect orders"/>
    <field name="signature" id="7" type="Signature"/>
    <field name="signatureEnd" id="8" type="Signature" sinceVersion="1" description="Second half of an Ed25519 signature; ignored for an HMAC key"/>
  </sbe:message>
  <sbe:message name="LogonAck" id="2" description="Accepts the logon. Reports follow, starting at nextReport">
    <field name="lastRequest" id="1" type="int64" description="Highest request number executed; the next one must be higher"/>
    <field name="nextReport" id="2" type="int64" description="Number of the first report that follows"/>
    <field name="newestReport" id="3" type="int64" description="Newest report at the time of the Logon. When it has arrived, a request up to lastRequest without a RequestDone was not executed"/>
    <field name="accountId" id="4" type="int64"/>
    <field name="requestsPerSecond" id="5" type="int32" description="Requests above this limit are rejected with THROTTLED. Cancels have a separate limit of twice the size"/>
    <field name="retainedSinceNs" id="6" type="int64" sinceVersion="1" description="Reports from this time on are available"/>
  </sbe:message>
  <sbe:message name="LogonReject" id="3" description="Rejects the Logon. The gateway then closes the connection. A Logon that the exchange does not response within 5 s gets a Logout LOGON_TIMEOUT (1003) instead">
    <field name="oldestReport" id="1" type="int64" description="With REPORTS_GONE: the oldest retained report"/>
    <field name="code" id="2" type="uint16"/>
  </sbe:message>
  <sbe:message name="Heartbeat" id="4" description="Sent by both sides when they have sent nothing else for the agreed time">
    <field name="newestReport" id="1" type="int64" description="From the gateway: newest report sent. From the client: newest report received"/>
  </sbe:message>
  <sbe:message name="Logout" id="5" description="From the client: ends the connection; the effect is the same as that of a lost connection. From the gateway: the reason why it closes the connection">
    <field name="code" id="1" type="SessionCode"/>
  </sbe:message>
  <sbe:message name="MoveRequest" id="6" description="From a gateway that drains: log on at another gateway, and only then close this connection. Requests are still executed meanwhile">
    <field name="remainingMs" id="1" type="int32" description="After this time, the gateway responds to the requests that it has accepted and sends Logout GATEWAY_STOPS"/>
    <field name="graceMs" id="2" type="int32" description="The time from that Logout until cancel on disconnect, unless disconnectGraceMs is longer"/>
  </sbe:message>

  <!-- ======== requests ======== -->

  <sbe:message name="NewOrder" id="10" description="Enters an order. A MARKET order must have the time in force IOC">
    <field name="request" id="1" type="int64" description="Request number, higher than all earlier ones of the session"/>
    <field name="sendTimeNs" id="2" type="int64" description="Echoed in RequestDone"/>
    <field name="clientOrderId" id="3" type="int64" description="Unique among the open orders of the account; 0 for none. In REST it is the same number as a text"/>
    <field name="price" id="4" type="int64" description="Limit; 0 for orders without one"/>
    <field name="quantity" id="5" type="int64" description="0 when quoteAmount is used"/>
    <field name="quoteAmount" id="6" type="int64" description="Amount of the quote asset to spend or receive with a MARKET order; else 0"/>
    <field name="stopPrice" id="7" type="int64" description="Trigger of a stop, or activation price of a trailing stop; else 0"/>
    <field name="displayQuantity" id="8" type="int64" description="Display quantity of an iceberg; else 0"/>
    <field name="expireTimeNs" id="9" type="int64" description="Expiry time of a GTD order; else 0"/>
    <field name="instrumentId" id="10" type="int32"/>
    <field name="trailingDeltaBasisPoints" id="11" type="int32" description="Trailing distance of a trailing stop; else 0"/>
    <field name="side" id="12" type="Side"/>
    <field name="orderType" id="13" type="OrderType"/>
    <field name="timeInForce" id="14" type="TimeInForce"/>
    <field name="selfTradePrevention" id="15" type="SelfTradePrevention"/>
    <field name="cancelOnDisconnect" id="16" type="uint8" description="1: cancel the order when its session ends"/>
    <field name="minimumQuantity" id="17" type="int64" sinceVersion="1" description="Minimum executed quantity of a LIMIT IOC order; else 0"/>
    <field name="pegOffsetLevels" id="18" type="int32" sinceVersion="1" description="Price levels behind the best price of a peg, up to 100; else 0"/>
    <field name="pricing" id="19" type="Pricing" sinceVersion="1" description="With a peg, price is 0 or a cap. OrderAccepted has the resulting price"/>
    <field name="strategyId" id="20" type="int64" sinceVersion="3" description="A label of the client, which Bourse stores and reports; 0 for none"/>
    <field name="strategyType" id="21" type="int64" sinceVersion="3" description="A label of the client; 0 for none"/>
    <field name="deadlineNs" id="22" type="int64" sinceVersion="4" description="After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
    <field name="flags" id="30" type="uint8" sinceVersion="5" description="For perpetuals. 1: reduce-only; 2: close-position; 4: triggered by the mark price; 8, in reports: sent by a liquidation; 16: ends with the position; 32: price protection"/>
  </sbe:message>
  <sbe:message name="CancelOrder" id="11" description="Cancels an order, by order id or by client order id">
    <field name="request" id="1" type="int64"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="orderId" id="3" type="int64" description="0 to go by clientOrderId"/>
    <field name="clientOrderId" id="4" type="int64"/>
    <field name="deadlineNs" id="5" type="int64" sinceVersion="4" description="After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
  </sbe:message>
  <sbe:message name="AmendOrder" id="12" description="Changes the limit price and the total quantity of a resting order. The order keeps its time priority if the price is the same and the quantity is not higher">
    <field name="request" id="1" type="int64"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="orderId" id="3" type="int64" description="0 to go by clientOrderId"/>
    <field name="clientOrderId" id="4" type="int64"/>
    <field name="price" id="5" type="int64"/>
    <field name="quantity" id="6" type="int64" description="Total quantity, including the executed part"/>
    <field name="deadlineNs" id="7" type="int64" sinceVersion="4" description="After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
  </sbe:message>
  <sbe:message name="ReplaceOrder" id="13" description="Cancels an order and enters a new one on the same instrument and side: both or neither">
    <field name="request" id="1" type="int64"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="originalOrderId" id="3" type="int64" description="0 to go by originalClientOrderId"/>
    <field name="originalClientOrderId" id="4" type="int64"/>
    <field name="clientOrderId" id="5" type="int64" description="Client order id of the new order; 0 for none"/>
    <field name="price" id="6" type="int64"/>
    <field name="quantity" id="7" type="int64" description="Open quantity of the new order"/>
    <field name="expireTimeNs" id="8" type="int64" description="Expiry time of a GTD order; else 0"/>
    <field name="orderType" id="9" type="OrderType" description="LIMIT or LIMIT_MAKER"/>
    <field name="timeInForce" id="10" type="TimeInForce"/>
    <field name="selfTradePrevention" id="11" type="SelfTradePrevention"/>
    <field name="cancelOnDisconnect" id="12" type="uint8"/>
    <field name="minimumQuantity" id="13" type="int64" sinceVersion="1" description="Minimum executed quantity of a LIMIT IOC order; else 0"/>
    <field name="pegOffsetLevels" id="14" type="int32" sinceVersion="1" description="Price levels behind the best price of a peg, up to 100; else 0"/>
    <field name="pricing" id="15" type="Pricing" sinceVersion="1" description="With a peg, price is 0 or a cap. OrderAccepted has the resulting price"/>
    <field name="mode" id="16" type="uint8" sinceVersion="1" description="Bit set. 1: cancel even if the new order is rejected; 2: subtract the executed quantity of the original; 4: only if the original has not traded"/>
    <field name="strategyId" id="17" type="int64" sinceVersion="3"/>
    <field name="strategyType" id="18" type="int64" sinceVersion="3"/>
    <field name="deadlineNs" id="19" type="int64" sinceVersion="4" description="After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
    <field name="flags" id="30" type="uint8" sinceVersion="5" description="For perpetuals. 1: reduce-only; 2: close-position; 4: triggered by the mark price; 8, in reports: sent by a liquidation; 16: ends with the position; 32: price protection"/>
  </sbe:message>
  <sbe:message name="MassCancel" id="14" description="Cancels the open orders of one side, or of both if side is 255. Prefer CancelAllOrders for both, because a side that is left at 0 means only bids">
    <field name="request" id="1" type="int64"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="instrumentId" id="3" type="int32" description="0 forevery instrument"/>
    <field name="side" id="4" type="Side" description="255 for both"/>
    <field name="onlySession" id="5" type="uint8" description="1: only orders of this session"/>
    <field name="deadlineNs" id="6" type="int64" sinceVersion="4" description="After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
  </sbe:message>
  <sbe:message name="CancelAllOrders" id="43" sinceVersion="6" description="Cancels open orders of both sides. With its optional fields left at 0, it cancels all orders of the account">
    <field name="request" id="1" type="int64"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="deadlineNs" id="3" type="int64" description="As in NewOrder"/>
    <field name="instrumentId" id="4" type="int32" description="0 for every instrument"/>
    <field name="onlySession" id="5" type="uint8" description="1: only orders of this session"/>
  </sbe:message>
  <sbe:message name="MassQuote" id="15" description="Replaces up to 15 two-sided quotes of a market maker. Each side is a post-only order with cancelOnDisconnect. A new side is reported with OrderAccepted. A changed side is usually reported with OrderAmended and keeps its orderId. If it has traded, it may be replaced instead: OrderClosed, then OrderAccepted. An unchanged side keeps its time priority. For each rejected side there is a QuoteRejected before the RequestDone. The request counts as one request per quote towards the limit of LogonAck">
    <field name="request" id="1" type="int64"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="quoteSetId" id="3" type="int32" description="Set up by ResetProtection"/>
    <field name="deadlineNs" id="6" type="int64" sinceVersion="4" description="After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
    <group name="quotes" id="4" dimensionType="groupSizeEncoding" description="It has 1 to 15 entries">
      <field name="bidPrice" id="1" type="int64"/>
      <field name="bidQuantity" id="2" type="int64" description="Open quantity; 0: the side is cancelled"/>
      <field name="askPrice" id="3" type="int64"/>
      <field name="askQuantity" id="4" type="int64" description="Open quantity; 0: the side is cancelled"/>
      <field name="instrumentId" id="5" type="int32"/>
    </group>
  </sbe:message>
  <sbe:message name="ResetProtection" id="16" description="Sets the limits of a quote set: before its first quote, and after a fill has reached a limit. In that case there was a ProtectionTriggered, all quotes of the set were cancelled (OrderClosed, reason PROTECTION), and MassQuote is rejected with QUOTE_SET_DISABLED 65 until the next ResetProtection">
    <field name="request" id="1" type="int64"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="windowNs" id="3" type="int64" description="1 ns to 1 h. A window begins with the first fill after the previous one"/>
    <field name="maxQuantity" id="4" type="int64" description="Traded quantity per window that triggers the protection; 0: no limit"/>
    <field name="maxFills" id="5" type="int32" description="Number of fills per window that triggers the protection; 0: no limit"/>
    <field name="quoteSetId" id="6" type="int32" description="Chosen by the client, at least 1. An account has at most 16 quote sets"/>
    <field name="deadlineNs" id="7" type="int64" sinceVersion="4" description="After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
    <field name="maxNetQuantity" id="8" type="int64" sinceVersion="6" description="Difference between the quantities bought and sold in a window that triggers the protection; 0: no limit"/>
  </sbe:message>

  <sbe:message name="NewOrderList" id="17" sinceVersion="2" description="Enters orders that depend on each other: all or none. The working order comes first; in a pair, the limit order comes before the stop. The fields of an order are those of NewOrder. The orders are accepted from the last to the first, and each OrderAccepted has the orderListId. RequestDone describes the first order; after a rejection its clientOrderId names the order at fault. A number of orders that does not fit the type is rejected with INVALID_ORDER_LIST 64. Each order counts towards the limit of LogonAck. A list has ended when all its orders have">
    <field name="request" id="1" type="int64"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="clientListId" id="3" type="int64" description="0 for none. REST shows the same number as a string"/>
    <field name="quoteAmount" id="4" type="int64" description="Of a first order that is a MARKET BUY by amount; else 0"/>
    <field name="instrumentId" id="5" type="int32"/>
    <field name="listType" id="6" type="OrderListType"/>
    <field name="cancelOnDisconnect" id="7" type="uint8" description="For all orders of the list"/>
    <field name="deadlineNs" id="14" type="int64" sinceVersion="4" description="After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
    <group name="orders" id="8" dimensionType="groupSizeEncoding" description="It has 2 or 3 entries">
      <field name="clientOrderId" id="1" type="int64"/>
      <field name="price" id="2" type="int64"/>
      <field name="quantity" id="3" type="int64"/>
      <field name="stopPrice" id="4" type="int64"/>
      <field name="displayQuantity" id="5" type="int64"/>
      <field name="expireTimeNs" id="6" type="int64"/>
      <field name="trailingDeltaBasisPoints" id="7" type="int32"/>
      <field name="side" id="8" type="Side"/>
      <field name="orderType" id="9" type="OrderType"/>
      <field name="timeInForce" id="10" type="TimeInForce"/>
      <field name="selfTradePrevention" id="11" type="SelfTradePrevention"/>
      <field name="strategyId" id="12" type="int64" sinceVersion="3"/>
      <field name="strategyType" id="13" type="int64" sinceVersion="3"/>
      <field name="flags" id="30" type="uint8" sinceVersion="6" description="As in NewOrder. The exits of a perpetual must be reduce-only"/>
    </group>
  </sbe:message>

  <sbe:message name="CancelOrderList" id="18" sinceVersion="2" description="Cancels the open orders of a list. count of RequestDone is their number">
    <field name="request" id="1" type="int64"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="orderListId" id="3" type="int64" description="From OrderAccepted or OpenOrder"/>
    <field name="deadlineNs" id="4" type="int64" sinceVersion="4" description="After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
  </sbe:message>

  <sbe:message name="NewOrderBatch" id="40" sinceVersion="2" description="Enters up to 100 independent orders. Each entry is a NewOrder request of its own: it has its own number, counts towards the limit, and gets its own RequestDone or RequestRefused. The entries are executed in order; requests of others may come between them. After a loss of the connection, lastRequest may lie within a batch. Send the unanswered entries above it again with their numbers, singly or as a batch">
    <field name="request" id="1" type="int64" description="Number of the first entry; the others have the following numbers"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="deadlineNs" id="20" type="int64" sinceVersion="4" description="Applies to every entry. After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
    <group name="orders" id="3" dimensionType="groupSizeEncoding" description="It has 1 to 100 entries">
      <field name="clientOrderId" id="1" type="int64"/>
      <field name="price" id="2" type="int64"/>
      <field name="quantity" id="3" type="int64"/>
      <field name="quoteAmount" id="4" type="int64"/>
      <field name="stopPrice" id="5" type="int64"/>
      <field name="displayQuantity" id="6" type="int64"/>
      <field name="expireTimeNs" id="7" type="int64"/>
      <field name="instrumentId" id="8" type="int32"/>
      <field name="trailingDeltaBasisPoints" id="9" type="int32"/>
      <field name="side" id="10" type="Side"/>
      <field name="orderType" id="11" type="OrderType"/>
      <field name="timeInForce" id="12" type="TimeInForce"/>
      <field name="selfTradePrevention" id="13" type="SelfTradePrevention"/>
      <field name="cancelOnDisconnect" id="14" type="uint8"/>
      <field name="minimumQuantity" id="15" type="int64"/>
      <field name="pegOffsetLevels" id="16" type="int32"/>
      <field name="pricing" id="17" type="Pricing"/>
      <field name="strategyId" id="18" type="int64" sinceVersion="3"/>
      <field name="strategyType" id="19" type="int64" sinceVersion="3"/>
      <field name="flags" id="30" type="uint8" sinceVersion="5" description="For perpetuals. 1: reduce-only; 2: close-position; 4: triggered by the mark price; 8, in reports: sent by a liquidation; 16: ends with the position; 32: price protection"/>
    </group>
  </sbe:message>

  <sbe:message name="CancelOrderBatch" id="41" sinceVersion="2" description="Cancels up to 100 orders. Each entry is a CancelOrder request of its own, as described for NewOrderBatch">
    <field name="request" id="1" type="int64" description="Number of the first entry; the others have the following numbers"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="deadlineNs" id="4" type="int64" sinceVersion="4" description="Applies to every entry. After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
    <group name="cancels" id="3" dimensionType="groupSizeEncoding" description="It has 1 to 100 entries">
      <field name="orderId" id="1" type="int64" description="0 to use clientOrderId"/>
      <field name="clientOrderId" id="2" type="int64"/>
    </group>
  </sbe:message>
  <sbe:message name="AmendOrderBatch" id="42" sinceVersion="4" description="Amends up to 100 orders. Each entry is an AmendOrder request of its own, as described for NewOrderBatch">
    <field name="request" id="1" type="int64" description="Number of the first entry; the others have the following numbers"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="deadlineNs" id="4" type="int64" sinceVersion="4" description="Applies to every entry. After this time of the replicated log the request is rejected with DEADLINE_EXCEEDED; 0 for no deadline"/>
    <group name="amends" id="3" dimensionType="groupSizeEncoding" description="1 to 100">
      <field name="orderId" id="1" type="int64" description="0 to use clientOrderId"/>
      <field name="clientOrderId" id="2" type="int64"/>
      <field name="price" id="3" type="int64"/>
      <field name="quantity" id="4" type="int64" description="Total quantity, including the executed part"/>
    </group>
  </sbe:message>

  <!-- ======== queries ======== -->

  <sbe:message name="OpenOrdersRequest" id="20" description="The response is an OpenOrder for each open order of the account, and a QueryDone">
    <field name="queryId" id="1" type="int64" description="Echoed"/>
  </sbe:message>
  <sbe:message name="BalancesRequest" id="21" description="The response is a Balance for each asset that the account has, and a QueryDone">
    <field name="queryId" id="1" type="int64"/>
  </sbe:message>
  <sbe:message name="InstrumentsRequest" id="22" description="The response is an Instrument for each instrument, and a QueryDone. From then on, each change of state is sent as an InstrumentStatus, and each change of rules as InstrumentRules">
    <field name="queryId" id="1" type="int64"/>
  </sbe:message>
  <sbe:message name="ProtectionRequest" id="26" sinceVersion="6" description="The response is a ProtectionStatus for each quote set of the account, and a QueryDone">
    <field name="queryId" id="1" type="int64"/>
  </sbe:message>
  <sbe:message name="RetransmitRequest" id="23" sinceVersion="1" description="The response is earlier reports and a QueryDone. New reports continue meanwhile. A Logon needs no RetransmitRequest to resume">
    <field name="queryId" id="1" type="int64"/>
    <field name="firstReport" id="2" type="int64" description="At least 1"/>
    <field name="count" id="3" type="int32" description="At least 1. The range must end before the next new report of this connection"/>
  </sbe:message>

  <!-- ======== market data ======== -->

  <sbe:message name="Subscribe" id="30" description="The response is a snapshot or the missed updates, then with every change of the book and every trade">
    <field name="instrumentId" id="1" type="int32"/>
    <field name="nextTrade" id="2" type="int64" description="Id of the first requested trade; 0 for new trades only"/>
    <field name="nextUpdateId" id="3" type="int64" sinceVersion="1" description="updateId of the last BestPrices received + 1; 0 for a snapshot"/>
    <field name="depth" id="4" type="BookDepth" sinceVersion="1"/>
  </sbe:message>
  <sbe:message name="Unsubscribe" id="31" description="Ends the subscription to an instrument">
    <field name="instrumentId" id="1" type="int32"/>
  </sbe:message>

  <!-- ======== reports: numbered without gaps over all sessions of the account ======== -->

  <sbe:message name="OrderAccepted" id="110" description="The engine has accepted an order">
    <field name="report" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64" description="Timestamp in the replicated log"/>
    <field name="orderId" id="3" type="int64"/>
    <field name="clientOrderId" id="4" type="int64" description="0 if absent or not numeric"/>
    <field name="price" id="5" type="int64"/>
    <field name="quantity" id="6" type="int64"/>
    <field name="quoteAmount" id="7" type="int64"/>
    <field name="stopPrice" id="8" type="int64"/>
    <field name="displayQuantity" id="9" type="int64"/>
    <field name="expireTimeNs" id="10" type="int64"/>
    <field name="instrumentId" id="11" type="int32"/>
    <field name="trailingDeltaBasisPoints" id="12" type="int32"/>
    <field name="side" id="13" type="Side"/>
    <field name="orderType" id="14" type="OrderType"/>
    <field name="timeInForce" id="15" type="TimeInForce"/>
    <field name="selfTradePrevention" id="16" type="SelfTradePrevention"/>
    <field name="cancelOnDisconnect" id="17" type="uint8"/>
    <field name="quoteSetId" id="18" type="int32" description="Quote set of a quote; 0 for other orders"/>
    <field name="orderListId" id="19" type="int64" sinceVersion="2" description="0: the order belongs to no list"/>
    <field name="isPending" id="20" type="uint8" sinceVersion="2" description="1: it waits for the working order of its list; an OrderAmended reports its entry"/>
    <field name="strategyId" id="21" type="int64" sinceVersion="3"/>
    <field name="strategyType" id="22" type="int64" sinceVersion="3"/>
    <field name="flags" id="30" type="uint8" sinceVersion="5" description="For perpetuals. 1: reduce-only; 2: close-position; 4: triggered by the mark price; 8, in reports: sent by a liquidation; 16: ends with the position; 32: price protection"/>
  </sbe:message>
  <sbe:message name="Fill" id="111" description="A trade of an order. If both orders of a trade belong to the account, each has its own Fill.">
    <field name="report" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="orderId" id="3" type="int64"/>
    <field name="tradeId" id="4" type="int64" description="1, 2, 3 ... per instrument; from 3,000,000,000,000,000 for a fill outside the book"/>
    <field name="price" id="5" type="int64"/>
    <field name="quantity" id="6" type="int64"/>
    <field name="quoteAmount" id="7" type="int64"/>
    <field name="fee" id="8" type="int64" description="In minor units of feeAssetId; negative: a rebate"/>
    <field name="remaining" id="9" type="int64" description="Still open; 0 when the order is filled, and for one by quoteAmount"/>
    <field name="instrumentId" id="10" type="int32"/>
    <field name="side" id="11" type="Side"/>
    <field name="isMaker" id="12" type="uint8" description="1: the order was resting"/>
    <field name="feeAssetId" id="13" type="int32" sinceVersion="1" description="Base or quote asset"/>
    <field name="clientOrderId" id="14" type="int64" sinceVersion="6" description="0 if absent or not numeric, and in a report that release 0.11 or earlier has recorded"/>
    <field name="quoteSetId" id="15" type="int32" sinceVersion="6" description="Quote set of a quote; 0 for other orders"/>
    <field name="triggersProtection" id="16" type="uint8" sinceVersion="6" description="1: this fill has reached a limit of its quote set"/>
  </sbe:message>
  <sbe:message name="OrderAmended" id="112" description="The price or quantity of an order has changed, or a pending order of a list has entered the market">
    <field name="report" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="orderId" id="3" type="int64"/>
    <field name="clientOrderId" id="4" type="int64"/>
    <field name="price" id="5" type="int64"/>
    <field name="quantity" id="6" type="int64" description="New total"/>
    <field name="remaining" id="7" type="int64"/>
    <field name="executed" id="8" type="int64"/>
    <field name="instrumentId" id="9" type="int32"/>
    <field name="side" id="10" type="Side"/>
    <field name="keepsPriority" id="11" type="uint8"/>
  </sbe:message>
  <sbe:message name="OrderTriggered" id="113" description="A stop order was triggered and enters the market">
    <field name="report" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="orderId" id="3" type="int64"/>
    <field name="clientOrderId" id="4" type="int64"/>
    <field name="stopPrice" id="5" type="int64"/>
    <field name="lastPrice" id="6" type="int64" description="Price of the trade that triggered the order"/>
    <field name="instrumentId" id="7" type="int32"/>
    <field name="side" id="8" type="Side"/>
  </sbe:message>
  <sbe:message name="OrderClosed" id="114" description="An order was cancelled or has expired. A filled order has no OrderClosed; its last Fill has remaining 0">
    <field name="report" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="orderId" id="3" type="int64"/>
    <field name="clientOrderId" id="4" type="int64"/>
    <field name="price" id="5" type="int64"/>
    <field name="remaining" id="6" type="int64" description="Quantity that was still open"/>
    <field name="executed" id="7" type="int64"/>
    <field name="instrumentId" id="8" type="int32"/>
    <field name="side" id="9" type="Side"/>
    <field name="status" id="10" type="OrderStatus" description="CANCELLED or EXPIRED"/>
    <field name="reason" id="11" type="uint8" description="Why the order ended; the error reference lists the close reasons"/>
  </sbe:message>
  <sbe:message name="MatchPrevented" id="115" description="Self-trade prevention kept the order from trading with another order of the same owner">
    <field name="report" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="orderId" id="3" type="int64"/>
    <field name="price" id="4" type="int64"/>
    <field name="prevented" id="5" type="int64" description="Quantity removed from the order"/>
    <field name="remaining" id="6" type="int64"/>
    <field name="instrumentId" id="7" type="int32"/>
    <field name="side" id="8" type="Side"/>
    <field name="isMaker" id="9" type="uint8"/>
  </sbe:message>
  <sbe:message name="RequestDone" id="116" description="The exchange has executed or rejected a request. Each request has one RequestDone, after the reports of its effects">
    <field name="report" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64" description="Timestamp in the replicated log"/>
    <field name="request" id="3" type="int64"/>
    <field name="orderId" id="4" type="int64" description="Order that the request refers to; 0 if there is none"/>
    <field name="clientOrderId" id="5" type="int64"/>
    <field name="executed" id="6" type="int64" description="Cumulative executed quantity of the order"/>
    <field name="executedQuote" id="7" type="int64" description="Quote minor units"/>
    <field name="remaining" id="8" type="int64"/>
    <field name="sendTimeNs" id="9" type="int64" description="Echoed where the request came in on this connection; else 0"/>
    <field name="receivedTimeNs" id="10" type="int64" description="Time at which this gateway received the request, if it arrived on this connection; else 0"/>
    <field name="sentTimeNs" id="11" type="int64" description="When this gateway sent the report"/>
    <field name="sessionId" id="12" type="int32" description="Session that sent the request"/>
    <field name="count" id="13" type="int32" description="Orders cancelled by MassCancel; sides rejected by MassQuote"/>
    <field name="code" id="14" type="uint16" description="0: executed"/>
    <field name="status" id="15" type="OrderStatus" description="Order status; 255 if there is no order"/>
  </sbe:message>

  <sbe:message name="QuoteRejected" id="117" description="A side of a quote was rejected. If it had an order, that was cancelled">
    <field name="report" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="quoteSetId" id="3" type="int32"/>
    <field name="instrumentId" id="4" type="int32"/>
    <field name="code" id="5" type="uint16"/>
    <field name="side" id="6" type="Side"/>
  </sbe:message>

  <!-- ======== responses without a report number ======== -->

  <sbe:message name="RequestRefused" id="120" description="This copy of the request was not executed. After its first transmission, send it again with a new number. After a resend, or with NUMBER_TOO_LOW, an earlier copy may have been executed: look for its RequestDone, or log on again and compare lastRequest, before you use a new number">
    <field name="request" id="1" type="int64"/>
    <field name="sendTimeNs" id="2" type="int64" description="Echoed"/>
    <field name="retryAfterMs" id="3" type="int32" description="Time to wait before a new attempt; 0: waiting does not help"/>
    <field name="code" id="4" type="uint16"/>
  </sbe:message>
  <sbe:message name="ProtectionTriggered" id="139" sinceVersion="6" description="Directly follows the Fill that has reached a limit of a quote set. The other quotes of the set are cancelled, and it accepts none until the next ResetProtection. Only a client whose Logon has version 6 or later receives it">
    <field name="fillReport" id="1" type="int64" description="The number of that Fill"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="quoteSetId" id="3" type="int32"/>
  </sbe:message>
  <sbe:message name="ProtectionStatus" id="138" sinceVersion="6" description="One quote set, in response to a ProtectionRequest. The sums are those of its present window, or of the one that has triggered the protection">
    <field name="queryId" id="1" type="int64"/>
    <field name="windowNs" id="2" type="int64"/>
    <field name="maxQuantity" id="3" type="int64"/>
    <field name="maxNetQuantity" id="4" type="int64"/>
    <field name="quantity" id="5" type="int64"/>
    <field name="netQuantity" id="6" type="int64" description="Negative if more was sold than bought"/>
    <field name="fills" id="7" type="int64"/>
    <field name="maxFills" id="8" type="int32"/>
    <field name="quoteSetId" id="9" type="int32"/>
    <field name="isTriggered" id="10" type="uint8" description="1: quotes are rejected until the next ResetProtection"/>
  </sbe:message>
  <sbe:message name="OpenOrder" id="121" description="One open order, in response to an OpenOrdersRequest">
    <field name="queryId" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64" description="Time of entry"/>
    <field name="orderId" id="3" type="int64"/>
    <field name="clientOrderId" id="4" type="int64"/>
    <field name="price" id="5" type="int64"/>
    <field name="quantity" id="6" type="int64"/>
    <field name="remaining" id="7" type="int64"/>
    <field name="executed" id="8" type="int64"/>
    <field name="stopPrice" id="9" type="int64"/>
    <field name="instrumentId" id="10" type="int32"/>
    <field name="sessionId" id="11" type="int32" description="Session that entered the order; 0 if it was entered in another way"/>
    <field name="side" id="12" type="Side"/>
    <field name="orderType" id="13" type="OrderType"/>
    <field name="timeInForce" id="14" type="TimeInForce"/>
    <field name="cancelOnDisconnect" id="15" type="uint8"/>
    <field name="orderListId" id="16" type="int64" sinceVersion="2" description="0: the order belongs to no list"/>
    <field name="isPending" id="17" type="uint8" sinceVersion="2" description="1: it waits for the working order of its list; an OrderAmended reports its entry"/>
    <field name="displayQuantity" id="18" type="int64" sinceVersion="3" description="Of an iceberg; else 0"/>
    <field name="quoteSetId" id="19" type="int32" sinceVersion="3" description="0 unless it is a quote"/>
    <field name="strategyId" id="20" type="int64" sinceVersion="3"/>
    <field name="strategyType" id="21" type="int64" sinceVersion="3"/>
    <field name="flags" id="30" type="uint8" sinceVersion="5" description="For perpetuals. 1: reduce-only; 2: close-position; 4: triggered by the mark price; 8, in reports: sent by a liquidation; 16: ends with the position; 32: price protection"/>
  </sbe:message>
  <sbe:message name="Balance" id="122" description="One balance, in response to a BalancesRequest">
    <field name="queryId" id="1" type="int64"/>
    <field name="available" id="2" type="int64"/>
    <field name="locked" id="3" type="int64" description="Reserved by orders and withdrawals"/>
    <field name="assetId" id="4" type="int32"/>
    <field name="decimals" id="5" type="int32" description="A whole unit has 10^decimals minor units"/>
    <field name="symbol" id="6" type="Symbol"/>
  </sbe:message>
  <sbe:message name="Instrument" id="123" description="One instrument, in response to an InstrumentsRequest. The decimal price is price x tickSize / 10^quoteDecimals, and the decimal quantity is quantity x lotSize / 10^baseDecimals">
    <field name="queryId" id="1" type="int64"/>
    <field name="tickSize" id="2" type="int64" description="Minor units of the quote asset for a whole unit of the base asset"/>
    <field name="lotSize" id="3" type="int64" description="Minor units of the base asset"/>
    <field name="quotePerTickLot" id="4" type="int64" description="Quote amount of one lot at one tick, minor units"/>
    <field name="minQuantity" id="5" type="int64"/>
    <field name="maxQuantity" id="6" type="int64"/>
    <field name="maxPrice" id="7" type="int64"/>
    <field name="minNotional" id="8" type="int64" description="Smallest price x quantity, quote minor units"/>
    <field name="maxNotional" id="9" type="int64"/>
    <field name="instrumentId" id="10" type="int32"/>
    <field name="baseAssetId" id="11" type="int32"/>
    <field name="quoteAssetId" id="12" type="int32"/>
    <field name="baseDecimals" id="13" type="int32"/>
    <field name="quoteDecimals" id="14" type="int32"/>
    <field name="makerFeePpm" id="15" type="int32" description="Parts per million of the amount received; negative: a rebate"/>
    <field name="takerFeePpm" id="16" type="int32"/>
    <field name="state" id="17" type="InstrumentState"/>
    <field name="symbol" id="18" type="Symbol"/>
    <field name="priceStep" id="19" type="int64" sinceVersion="1" description="Prices are multiples of this many ticks"/>
    <field name="quantityStep" id="20" type="int64" sinceVersion="1" description="Quantities are multiples of this many lots"/>
  </sbe:message>
  <sbe:message name="InstrumentStatus" id="124" description="The state of an instrument has changed">
    <field name="timeNs" id="1" type="int64"/>
    <field name="instrumentId" id="2" type="int32"/>
    <field name="state" id="3" type="InstrumentState"/>
  </sbe:message>

  <sbe:message name="InstrumentRules" id="126" sinceVersion="2" description="The rules that an operator can change. It follows each Instrument, and is sent after each change or announcement to the subscribers of the instrument and to connections that have sent an InstrumentsRequest. The current rules come first and void any earlier announcement. If a change is announced, a second message follows. The same rules may be sent more than once">
    <field name="effectiveNs" id="1" type="int64" description="0: the current rules; else the time at which these take effect"/>
    <field name="priceStep" id="2" type="int64" description="Prices are multiples of this many ticks"/>
    <field name="quantityStep" id="3" type="int64" description="Quantities are multiples of this many lots"/>
    <field name="minQuantity" id="4" type="int64"/>
    <field name="maxQuantity" id="5" type="int64"/>
    <field name="minNotional" id="6" type="int64" description="Quote minor units"/>
    <field name="maxNotional" id="7" type="int64"/>
    <field name="makerFeePpm" id="8" type="int64" description="Of fee tier 0; negative: a rebate"/>
    <field name="takerFeePpm" id="9" type="int64"/>
    <field name="priceRangeBasisPoints" id="10" type="int64" description="Bounds market orders and stops; 0: none"/>
    <field name="priceBandBasisPoints" id="11" type="int64" description="Bounds limit prices; 0: none"/>
    <field name="priceBandMode" id="12" type="int64" description="0: an order outside the band is rejected; 1: its unfilled part expires"/>
    <field name="referenceWindowMs" id="13" type="int64" description="Time over which the reference price is averaged"/>
    <field name="interruptionMs" id="14" type="int64" description="Length of a volatility auction; 0: none"/>
    <field name="instrumentId" id="15" type="int32"/>
  </sbe:message>
  <sbe:message name="QueryDone" id="125" description="Ends the response to a query">
    <field name="queryId" id="1" type="int64"/>
    <field name="newestReport" id="2" type="int64" description="The response includes every report up to this one, and no later one; 0 for instruments"/>
    <field name="count" id="3" type="int32" description="Number of preceding response messages"/>
    <field name="code" id="4" type="uint16" description="0, or the reason why there are no responses"/>
  </sbe:message>

  <sbe:message name="BookBegin" id="130" description="Begins a snapshot of the book, which replaces everything received before. BestPrices ends it. BookLevels come bids first, best price first">
    <field name="updateId" id="1" type="int64" description="Id of the newest change in the snapshot"/>
    <field name="instrumentId" id="2" type="int32"/>
    <field name="levelCount" id="3" type="int32" description="Number of BookLevels that follow"/>
    <field name="code" id="4" type="uint16" description="0, or the reason why there is no book"/>
  </sbe:message>
  <sbe:message name="BookLevel" id="131" description="One price level of a snapshot">
    <field name="price" id="1" type="int64"/>
    <field name="quantity" id="2" type="int64"/>
    <field name="instrumentId" id="3" type="int32"/>
    <field name="side" id="4" type="Side"/>
  </sbe:message>
  <sbe:message name="BookChange" id="132" description="New total quantity at one price">
    <field name="updateId" id="1" type="int64" description="1, 2, 3 ... per instrument; only a restore leaves a gap"/>
    <field name="timeNs" id="2" type="int64" description="Timestamp in the replicated log"/>
    <field name="price" id="3" type="int64"/>
    <field name="quantity" id="4" type="int64" description="0: nothing is left at this price"/>
    <field name="orderCount" id="5" type="int32"/>
    <field name="instrumentId" id="6" type="int32"/>
    <field name="side" id="7" type="Side"/>
  </sbe:message>
  <sbe:message name="PublicTrade" id="133" description="A trade of the instrument">
    <field name="tradeId" id="1" type="int64" description="1, 2, 3 ... per instrument. A gap means that the client was too slow"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="price" id="3" type="int64"/>
    <field name="quantity" id="4" type="int64"/>
    <field name="instrumentId" id="5" type="int32"/>
    <field name="takerSide" id="6" type="Side"/>
  </sbe:message>
  <sbe:message name="BookOrder" id="134" sinceVersion="1" description="A change of one displayed order, or an order of a snapshot">
    <field name="orderId" id="1" type="int64"/>
    <field name="price" id="2" type="int64"/>
    <field name="quantity" id="3" type="int64" description="Displayed after the change; 0: the order leaves the book"/>
    <field name="tradeId" id="4" type="int64" description="With EXECUTE; else 0"/>
    <field name="instrumentId" id="5" type="int32"/>
    <field name="side" id="6" type="Side"/>
    <field name="action" id="7" type="BookAction"/>
  </sbe:message>
  <sbe:message name="BestPrices" id="135" sinceVersion="1" description="Ends a snapshot or an update. The book is consistent here">
    <field name="updateId" id="1" type="int64" description="Id of the newest change of the book"/>
    <field name="previousUpdateId" id="2" type="int64" description="Before this update; in a snapshot equal to updateId"/>
    <field name="timeNs" id="3" type="int64" description="Timestamp in the replicated log"/>
    <field name="bidPrice" id="4" type="int64" description="0: no bid"/>
    <field name="bidQuantity" id="5" type="int64"/>
    <field name="askPrice" id="6" type="int64" description="0: no ask"/>
    <field name="askQuantity" id="7" type="int64"/>
    <field name="instrumentId" id="8" type="int32"/>
    <field name="isChanged" id="9" type="uint8" description="0: the update has changed neither the best prices nor their quantities"/>
  </sbe:message>
  <sbe:message name="BookCurrent" id="140" sinceVersion="6" description="Ends the catching up of a subscription: the book now has every change that the gateway had when it received the Subscribe. It is sent again after each later snapshot. Only a client whose Logon has version 6 or later receives it">
    <field name="updateId" id="1" type="int64" description="Id of the newest change that was sent"/>
    <field name="instrumentId" id="2" type="int32"/>
  </sbe:message>
  <sbe:message name="AuctionIndication" id="136" sinceVersion="1" description="What an auction would trade if it ended now. Sent at most every 100 ms, after a change of the book, and never retransmitted. During an auction the book may be crossed. At its end, each trade is an EXECUTE for both orders, and the PublicTrade has the price">
    <field name="price" id="1" type="int64" description="0: the book is not crossed"/>
    <field name="quantity" id="2" type="int64"/>
    <field name="surplus" id="3" type="int64" description="Unmatched at that price: positive for buyers, negative for sellers"/>
    <field name="endNs" id="4" type="int64" description="0: the operator ends the auction"/>
    <field name="instrumentId" id="5" type="int32"/>
  </sbe:message>

  <!-- Perpetual futures, since version 5 -->
  <sbe:message name="ChangeMargin" id="19" description="Sets the leverage or the margin mode in a perpetual, or moves money in its quote asset">
    <field name="request" id="1" type="int64"/>
    <field name="sendTimeNs" id="2" type="int64"/>
    <field name="value" id="3" type="int64" description="The leverage, or an amount in minor units; 0 for a margin mode"/>
    <field name="instrumentId" id="4" type="int32"/>
    <field name="action" id="5" type="MarginAction"/>
    <field name="deadlineNs" id="6" type="int64" description="As in NewOrder"/>
  </sbe:message>
  <sbe:message name="PositionsRequest" id="24" description="Asks for all futures wallets and positions. From then on, the connection receives every PositionUpdate of the account">
    <field name="queryId" id="1" type="int64"/>
  </sbe:message>
  <sbe:message name="PerpetualsRequest" id="25" description="Asks for the Instrument of each perpetual. From then on, the connection receives every MarkPrice">
    <field name="queryId" id="1" type="int64"/>
  </sbe:message>
  <sbe:message name="FuturesWallet" id="127" description="A futures wallet with its cross positions, in response to a PositionsRequest">
    <field name="queryId" id="1" type="int64"/>
    <field name="eventSequence" id="2" type="int64" description="The response includes every PositionUpdate up to this one"/>
    <field name="balance" id="3" type="int64"/>
    <field name="equity" id="4" type="int64"/>
    <field name="available" id="5" type="int64" description="For new orders"/>
    <field name="withdrawable" id="6" type="int64"/>
    <field name="assetId" id="7" type="int32"/>
  </sbe:message>
  <sbe:message name="Position" id="128" description="A position, or only its settings, in response to a PositionsRequest">
    <field name="queryId" id="1" type="int64"/>
    <field name="eventSequence" id="2" type="int64"/>
    <field name="quantity" id="3" type="int64" description="Negative for a short"/>
    <field name="cost" id="4" type="int64" description="The quote amount of the entry, with the sign of the quantity"/>
    <field name="markPrice" id="5" type="int64"/>
    <field name="liquidationPrice" id="6" type="int64" description="Rounded down; 0 if there is none"/>
    <field name="isolatedBalance" id="7" type="int64"/>
    <field name="initialMargin" id="8" type="int64" description="Of the position and its orders"/>
    <field name="maintenanceMargin" id="9" type="int64"/>
    <field name="instrumentId" id="10" type="int32"/>
    <field name="leverage" id="11" type="int32"/>
    <field name="isIsolated" id="12" type="uint8"/>
  </sbe:message>
  <sbe:message name="PositionUpdate" id="129" description="A change of a futures wallet or position, with the state after it. It is not repeated after a reconnect">
    <field name="eventSequence" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="orderId" id="3" type="int64"/>
    <field name="filledQuantity" id="4" type="int64" description="Negative for a sale"/>
    <field name="price" id="5" type="int64"/>
    <field name="amount" id="6" type="int64" description="The realised profit, funding or transfer that the account has received"/>
    <field name="fee" id="7" type="int64"/>
    <field name="walletBalance" id="8" type="int64"/>
    <field name="isolatedBalance" id="9" type="int64"/>
    <field name="quantity" id="10" type="int64"/>
    <field name="cost" id="11" type="int64"/>
    <field name="maintenanceMargin" id="12" type="int64"/>
    <field name="assetId" id="13" type="int32"/>
    <field name="instrumentId" id="14" type="int32" description="0 for a transfer"/>
    <field name="leverage" id="15" type="int32"/>
    <field name="isIsolated" id="16" type="uint8"/>
    <field name="cause" id="17" type="PositionCause"/>
  </sbe:message>
  <sbe:message name="MarkPrice" id="137" description="The prices of a perpetual, once a second">
    <field name="timeNs" id="1" type="int64"/>
    <field name="markPrice" id="2" type="int64"/>
    <field name="indexPrice" id="3" type="int64"/>
    <field name="fundingRate" id="4" type="int64" description="The estimate for the next round, in units of 10^-8"/>
    <field name="nextFundingTimeNs" id="5" type="int64"/>
    <field name="openInterest" id="6" type="int64"/>
    <field name="instrumentId" id="7" type="int32"/>
    <field name="isStale" id="8" type="uint8"/>
  </sbe:message>
  <sbe:message name="Codes" id="199" description="Never sent. It makes a generator emit the enumerations of the fields code and reason, which stay numbers so that a program can read a code that is newer than itself" sinceVersion="6">
    <field name="code" id="1" type="ResultCode"/>
    <field name="reason" id="2" type="CloseReason"/>
  </sbe:message>
</sbe:messageSchema>

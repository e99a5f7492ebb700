<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The messages that gateways, cluster members and consumers exchange. Internal: the public protocol of market makers
  is a schema of its own.

  Units: prices are ticks, quantities lots, money minor units of its asset, times nanoseconds since the epoch.
  Ids start at 1; 0 is "none". Symbols and client order ids are packed 7-bit ASCII, nine characters to an int64
  (io.bourse.wire.PackedAscii).

  Evolution: fields are appended at the end of a message with sinceVersion, template ids are never reused, and an old
  log or event recording stays readable for ever.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.bourse.schema"
                   id="501" version="2" semanticVersion="0.2" byteOrder="littleEndian"
                   description="Bourse internal commands, replies and events">
  <types>
    <composite name="messageHeader" description="Precedes every message">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="groupSizeEncoding" description="Precedes a repeating group">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16"/>
    </composite>

    <composite name="commandHeader" description="Identifies the sender and the command's sequence number">
      <type name="inSequence" primitiveType="int64" description="1, 2, 3 ... per gateway epoch; 0 for queries, which are not sequenced"/>
      <type name="correlationId" primitiveType="int64" description="Chosen by the gateway, echoed in the response; the number of a request of a client session"/>
      <type name="accountId" primitiveType="int64" description="Account for which the command is executed; 0 for the operator"/>
      <type name="gatewayId" primitiveType="int32" description="Must be that of the authenticated principal"/>
      <type name="clientSessionId" primitiveType="int32" description="Client session that sent the request, see OpenSession; 0 for none"/>
    </composite>

    <composite name="eventHeader" description="Begins every event; a frame ends with a uint32 chain hash behind the block">
      <type name="eventSequence" primitiveType="int64" description="1, 2, 3 ...; only a restore leaves a gap"/>
      <type name="epoch" primitiveType="int64" description="Identifies the stream; changes only when the history is reset"/>
      <type name="timestampNs" primitiveType="int64" description="Engine time of the command"/>
      <type name="logPosition" primitiveType="int64" description="Raft log position of the command"/>
      <type name="indexInCommand" primitiveType="int32" description="0, 1, 2 ... within the command"/>
      <type name="reserved" primitiveType="int32"/>
    </composite>

    <composite name="bytes" description="A message of the module accounts, see io.bourse.accounts.data.Codec">
      <type name="length" primitiveType="uint16"/>
      <type name="varData" primitiveType="uint8" length="0"/>
    </composite>
    <type name="sourcePrices" primitiveType="int64" length="8"/>
    <type name="rowPiece" primitiveType="uint8" length="124"/>

    <composite name="packed2" description="Up to 18 characters">
      <type name="word0" primitiveType="int64"/>
      <type name="word1" primitiveType="int64"/>
    </composite>
    <composite name="packed4" description="Up to 36 characters">
      <type name="word0" primitiveType="int64"/>
      <type name="word1" primitiveType="int64"/>
      <type name="word2" primitiveType="int64"/>
      <type name="word3" primitiveType="int64"/>
    </composite>
    <composite name="id128" description="A UUID or another 128-bit id chosen by the client">
      <type name="high" primitiveType="int64"/>
      <type name="low" primitiveType="int64"/>
    </composite>

    <type name="labels" primitiveType="int64" length="4" description="The fields of OrderLabels"/>
    <composite name="listedOrder" description="An order of a NewOrderList; the fields of NewOrder">
      <type name="clientOrderId0" primitiveType="int64" description="First of four words; zeros for none"/>
      <type name="clientOrderId1" primitiveType="int64"/>
      <type name="clientOrderId2" primitiveType="int64"/>
      <type name="clientOrderId3" primitiveType="int64"/>
      <type name="priceTicks" primitiveType="int64"/>
      <type name="quantityLots" primitiveType="int64"/>
      <type name="stopPriceTicks" primitiveType="int64"/>
      <type name="displayLots" primitiveType="int64"/>
      <type name="expireTimeNs" primitiveType="int64"/>
      <type name="trailingDeltaBasisPoints" primitiveType="int32"/>
      <type name="side" primitiveType="uint8" description="Side"/>
      <type name="orderType" primitiveType="uint8" description="OrderType"/>
      <type name="timeInForce" primitiveType="uint8" description="TimeInForce"/>
      <type name="selfTradePrevention" primitiveType="uint8" description="SelfTradePrevention"/>
    </composite>
    <composite name="instrumentRules" description="The rules of an instrument that can change, in the order of InstrumentRule">
      <type name="priceStepTicks" primitiveType="int64"/>
      <type name="quantityStepLots" primitiveType="int64"/>
      <type name="minQuantityLots" primitiveType="int64"/>
      <type name="maxQuantityLots" primitiveType="int64"/>
      <type name="minNotional" primitiveType="int64"/>
      <type name="maxNotional" primitiveType="int64"/>
      <type name="makerFeePpm" primitiveType="int64"/>
      <type name="takerFeePpm" primitiveType="int64"/>
      <type name="priceRangeBasisPoints" primitiveType="int64"/>
      <type name="priceBandBasisPoints" primitiveType="int64"/>
      <type name="priceBandMode" primitiveType="int64"/>
      <type name="referenceWindowMs" primitiveType="int64"/>
      <type name="interruptionMs" primitiveType="int64"/>
    </composite>

    <enum name="OrderListType" encodingType="uint8">
      <validValue name="OCO">1</validValue>
      <validValue name="OTO">2</validValue>
      <validValue name="OTOCO">3</validValue>
    </enum>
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
    <enum name="TimeInForce" encodingType="uint8">
      <validValue name="GTC">1</validValue>
      <validValue name="IOC">2</validValue>
      <validValue name="FOK">3</validValue>
      <validValue name="GTD">4</validValue>
      <validValue name="DAY">5</validValue>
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
    <enum name="SelfTradePrevention" encodingType="uint8" description="The taker's mode decides">
      <validValue name="NONE" description="In a request, the default of the account. In a report, no prevention">0</validValue>
      <validValue name="EXPIRE_TAKER">1</validValue>
      <validValue name="EXPIRE_MAKER">2</validValue>
      <validValue name="EXPIRE_BOTH">3</validValue>
      <validValue name="DECREMENT">4</validValue>
      <validValue name="ALLOW" description="Only in a request: no prevention, even if the account has a default">5</validValue>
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
    <enum name="CloseReason" encodingType="uint8" description="Why an order was cancelled or has expired">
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
    <enum name="BalanceCause" encodingType="uint8">
      <validValue name="DEPOSIT">1</validValue>
      <validValue name="WITHDRAWAL_REQUESTED">2</validValue>
      <validValue name="WITHDRAWAL_SETTLED">3</validValue>
      <validValue name="WITHDRAWAL_REJECTED">4</validValue>
      <validValue name="ORDER_LOCKED">5</validValue>
      <validValue name="ORDER_RELEASED">6</validValue>
      <validValue name="TRADE">7</validValue>
      <validValue name="FEE_COLLECTED">8</validValue>
      <validValue name="REBATE_PAID">9</validValue>
      <validValue name="TRANSFER_OUT">10</validValue>
      <validValue name="TRANSFER_IN">11</validValue>
    </enum>
    <enum name="WithdrawalOutcome" encodingType="uint8">
      <validValue name="SETTLED">1</validValue>
      <validValue name="REJECTED">2</validValue>
    </enum>
    <enum name="Limit" encodingType="uint8">
      <validValue name="ACCOUNTS">1</validValue>
      <validValue name="ASSETS">2</validValue>
      <validValue name="INSTRUMENTS">3</validValue>
      <validValue name="OPEN_ORDERS">4</validValue>
      <validValue name="OPEN_ORDERS_PER_ACCOUNT">5</validValue>
      <validValue name="LEVELS">6</validValue>
      <validValue name="GATEWAYS">7</validValue>
      <validValue name="REMEMBERED_TRANSFERS">8</validValue>
      <validValue name="REMEMBERED_TRANSFERS_PER_ACCOUNT">9</validValue>
      <validValue name="TRANSFER_IDS">10</validValue>
      <validValue name="TRANSFER_IDS_PER_ACCOUNT">11</validValue>
      <validValue name="PENDING_WITHDRAWALS">12</validValue>
      <validValue name="BLOCKED_SESSIONS">13</validValue>
      <validValue name="TRAILING_ORDERS">14</validValue>
      <validValue name="EXPIRIES_PER_COMMAND">15</validValue>
      <validValue name="TRIGGERS_PER_COMMAND">16</validValue>
      <validValue name="SUB_ACCOUNTS">17</validValue>
      <validValue name="PENDING_WITHDRAWALS_PER_ACCOUNT">18</validValue>
      <validValue name="TRAILING_ORDERS_PER_ACCOUNT">19</validValue>
      <validValue name="SUPPLY_SHARES">20</validValue>
      <validValue name="NONCES">21</validValue>
      <validValue name="NONCES_PER_ACCOUNT">22</validValue>
      <validValue name="CLIENT_SESSIONS">23</validValue>
      <validValue name="QUOTE_SETS">24</validValue>
      <validValue name="CLIENT_SESSIONS_PER_ACCOUNT">25</validValue>
      <validValue name="QUOTE_SETS_PER_ACCOUNT">26</validValue>
    </enum>
    <enum name="ExchangeKind" encodingType="uint8" description="Whether the money of the exchange is real">
      <validValue name="UNDECIDED">0</validValue>
      <validValue name="DEMO">1</validValue>
      <validValue name="REAL">2</validValue>
    </enum>
    <enum name="ResultCode" encodingType="uint16" description="0 or the reject reason; codes never change">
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
    </enum>
    <type name="tradeBlock" primitiveType="uint8" length="126" description="The block of a Trade of version 2 without its event header"/>
    <enum name="EventFormat" encodingType="uint8">
      <validValue name="EXPANDED" description="An EventPacket for each command">0</validValue>
      <validValue name="COMPACT" description="A CompactPacket for each log entry">1</validValue>
      <validValue name="PACKED" description="A PackedPacket for each log entry. Only under the rules of 0.12 and later">2</validValue>
    </enum>
    <enum name="OrderStage" encodingType="uint8">
      <validValue name="WORKING">0</validValue>
      <validValue name="PENDING" description="It waits for the end of the working order of its list">1</validValue>
      <validValue name="UNTRIGGERED" description="It is a stop that waits for its trigger">2</validValue>
    </enum>
    <enum name="TradeParty" encodingType="uint8">
      <validValue name="MAKER">0</validValue>
      <validValue name="TAKER">1</validValue>
      <validValue name="FEE_ACCOUNT">2</validValue>
    </enum>
    <type name="definitionBlock" primitiveType="uint8" length="142" description="The block of a DefineInstrument of version 2, whose header is ignored"/>
    <enum name="PositionCause" encodingType="uint8" description="Why a futures wallet or a position has changed">
      <validValue name="TRANSFER">0</validValue>
      <validValue name="TRADE">1</validValue>
      <validValue name="FUNDING">2</validValue>
      <validValue name="LIQUIDATION" description="A fill of a liquidation order; the fee goes to the insurance fund">3</validValue>
      <validValue name="TAKEOVER" description="Lots of a liquidated position have changed hands outside the book">4</validValue>
      <validValue name="DELEVERAGING" description="Lots were closed against somebody else's liquidated position">5</validValue>
      <validValue name="SETTLEMENT" description="The market was delisted">6</validValue>
      <validValue name="INSURANCE" description="A payment of or to an insurance fund, or lots that it or a backstop maker has taken">7</validValue>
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
    <composite name="perpetualTerms" description="The configuration of a perpetual">
      <type name="values" primitiveType="int64" length="13" description="In the order of io.bourse.derivatives.Term"/>
      <type name="weights" primitiveType="int32" length="8" description="By index source"/>
      <type name="floors" primitiveType="int64" length="16"/>
      <type name="leverages" primitiveType="int32" length="16"/>
      <type name="maintenancePpms" primitiveType="int32" length="16"/>
      <type name="bracketCount" primitiveType="int32"/>
    </composite>
    <composite name="perpetualSafeguards" description="The terms that protect the customers of a perpetual">
      <type name="values" primitiveType="int64" length="8" description="In the order of io.bourse.derivatives.Safeguard"/>
      <type name="keyIds" primitiveType="int64" length="8" description="By index source: the only key that may report it; 0 for any"/>
    </composite>
    <enum name="PerpetualAction" encodingType="uint8">
      <validValue name="ALLOW_OPENING">0</validValue>
      <validValue name="REDUCE_ONLY">1</validValue>
      <validValue name="SCHEDULE_DELISTING" description="The subject is its time, or 0 to withdraw it. The value is its price, or 0 for the mean index">2</validValue>
      <validValue name="SHARE_DEFICIT">3</validValue>
      <validValue name="LIMIT_CUSTOMER" description="The subject is an account. The value is the largest notional of its family, or 0 for any">4</validValue>
      <validValue name="OFFER_BACKSTOP" description="For a user. The value is the notional up to which it takes liquidated lots, or 0 for none">5</validValue>
      <validValue name="SET_COUNTDOWN" description="For a user. The value is the duration in ns after which its orders other than stops are cancelled, or 0 for never">6</validValue>
    </enum>
    <composite name="perpetualState" description="The prices and the risk of a perpetual. The premium and the rates are multiples of 10^-8">
      <type name="markTicks" primitiveType="int64"/>
      <type name="indexTicks" primitiveType="int64"/>
      <type name="premium" primitiveType="int64"/>
      <type name="lastRate" primitiveType="int64"/>
      <type name="nextRate" primitiveType="int64"/>
      <type name="nextRoundNs" primitiveType="int64"/>
      <type name="openInterestLots" primitiveType="int64"/>
      <type name="fundBalance" primitiveType="int64"/>
      <type name="fundLots" primitiveType="int64"/>
      <type name="fundEquity" primitiveType="int64"/>
      <type name="instrumentId" primitiveType="int32"/>
      <type name="holderCount" primitiveType="int32"/>
      <type name="unsafeCount" primitiveType="int32" description="The margins of all markets that are below their maintenance margin"/>
      <type name="isStale" primitiveType="uint8"/>
      <type name="isInDeficit" primitiveType="uint8"/>
    </composite>
    <enum name="MarketPart" encodingType="uint8" description="What a MarketPiece holds. The parts from PENDING to BOOK are the open orders of an instrument, in the order in which an order can pass through them">
      <validValue name="ASSETS">0</validValue>
      <validValue name="INSTRUMENTS">1</validValue>
      <validValue name="LEVELS">2</validValue>
      <validValue name="PENDING">3</validValue>
      <validValue name="ENTERING">4</validValue>
      <validValue name="STOPS">5</validValue>
      <validValue name="MARK_STOPS">6</validValue>
      <validValue name="PROTECTED_STOPS">7</validValue>
      <validValue name="PROTECTED_MARK_STOPS">8</validValue>
      <validValue name="RISING_STOPS">9</validValue>
      <validValue name="FALLING_STOPS">10</validValue>
      <validValue name="TRIGGERED">11</validValue>
      <validValue name="BOOK">12</validValue>
      <validValue name="END">13</validValue>
    </enum>
  </types>

  <!-- ======== commands: gateway to cluster ======== -->

  <sbe:message name="GatewayLogon" id="1" description="First message of a gateway process; the response is GatewayLogonReply">
    <field name="header" id="1" type="commandHeader"/>
    <field name="gatewayEpoch" id="2" type="int64" description="Increases with each gateway restart; a higher epoch restarts the sequence at 1"/>
  </sbe:message>
  <sbe:message name="NewOrder" id="2" description="Enters an order">
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientOrderId" id="2" type="packed4" description="Unique among the open orders of the account; zeros for none"/>
    <field name="priceTicks" id="3" type="int64" description="Limit; 0 for MARKET"/>
    <field name="quantityLots" id="4" type="int64" description="0 when quoteAmount is used"/>
    <field name="quoteAmount" id="5" type="int64" description="Amount of the quote asset to spend or receive with a MARKET order; else 0"/>
    <field name="instrumentId" id="6" type="int32"/>
    <field name="side" id="7" type="Side"/>
    <field name="orderType" id="8" type="OrderType"/>
    <field name="timeInForce" id="9" type="TimeInForce"/>
    <field name="stopPriceTicks" id="10" type="int64" sinceVersion="1" description="Trigger of a stop, or activation price of a trailing stop; else 0"/>
    <field name="displayLots" id="11" type="int64" sinceVersion="1" description="Display quantity of an iceberg; else 0"/>
    <field name="expireTimeNs" id="12" type="int64" sinceVersion="1" description="Expiry time of a GTD order; else 0"/>
    <field name="sessionId" id="13" type="int64" sinceVersion="1" description="The client's session, opaque; 0 for none"/>
    <field name="trailingDeltaBasisPoints" id="14" type="int32" sinceVersion="1"/>
    <field name="selfTradePrevention" id="15" type="SelfTradePrevention" sinceVersion="1"/>
    <field name="cancelOnDisconnect" id="16" type="uint8" sinceVersion="1" description="1: cancel the order when its session ends; 2: it has no session, and may be a retry"/>
    <field name="minimumLots" id="17" type="int64" sinceVersion="2" description="Minimum executed quantity of a LIMIT IOC order; else 0"/>
    <field name="pegOffsetLevels" id="18" type="int32" sinceVersion="2" description="Price levels behind the best price of a peg; else 0"/>
    <field name="pricing" id="19" type="Pricing" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="CancelOrder" id="3" description="Cancels an order, by order id or by client order id">
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientOrderId" id="2" type="packed4"/>
    <field name="orderId" id="3" type="int64"/>
  </sbe:message>
  <sbe:message name="CancelAll" id="4" description="Cancels all open orders of the account, or those that match the fields below">
    <field name="header" id="1" type="commandHeader"/>
    <field name="instrumentId" id="2" type="int32" description="0 forevery instrument"/>
    <field name="sessionId" id="3" type="int64" sinceVersion="1" description="0 forevery session"/>
    <field name="side" id="4" type="Side" sinceVersion="1" description="255 (null) for both"/>
  </sbe:message>
  <sbe:message name="ReplaceOrder" id="5" description="Cancels an order and enters a new one on the same instrument and side. The new order is entered only if the cancel succeeds. Time priority is lost">
    <field name="header" id="1" type="commandHeader"/>
    <field name="originalClientOrderId" id="2" type="packed4"/>
    <field name="clientOrderId" id="3" type="packed4" description="Client order id of the new order"/>
    <field name="originalOrderId" id="4" type="int64" description="0 to go by originalClientOrderId"/>
    <field name="priceTicks" id="5" type="int64"/>
    <field name="quantityLots" id="6" type="int64" description="Open quantity of the new order"/>
    <field name="orderType" id="7" type="OrderType"/>
    <field name="timeInForce" id="8" type="TimeInForce"/>
    <field name="quoteAmount" id="9" type="int64" sinceVersion="1"/>
    <field name="stopPriceTicks" id="10" type="int64" sinceVersion="1" description="Trigger of a stop, or activation price of a trailing stop; else 0"/>
    <field name="displayLots" id="11" type="int64" sinceVersion="1" description="Display quantity of an iceberg; else 0"/>
    <field name="expireTimeNs" id="12" type="int64" sinceVersion="1" description="Expiry time of a GTD order; else 0"/>
    <field name="sessionId" id="13" type="int64" sinceVersion="1" description="The client's session, opaque; 0 for none"/>
    <field name="trailingDeltaBasisPoints" id="14" type="int32" sinceVersion="1"/>
    <field name="selfTradePrevention" id="15" type="SelfTradePrevention" sinceVersion="1"/>
    <field name="cancelOnDisconnect" id="16" type="uint8" sinceVersion="1" description="1: cancel the order when its session ends; 2: it has no session, and may be a retry"/>
    <field name="mode" id="17" type="uint8" sinceVersion="1" description="Bit set. 1: cancel even if the new order is rejected; 2: subtract the executed quantity of the original; 4: only if the original has not traded"/>
    <field name="minimumLots" id="18" type="int64" sinceVersion="2" description="Minimum executed quantity of a LIMIT IOC order; else 0"/>
    <field name="pegOffsetLevels" id="19" type="int32" sinceVersion="2" description="Price levels behind the best price of a peg; else 0"/>
    <field name="pricing" id="20" type="Pricing" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="AmendOrder" id="6" description="Changes the limit price and the total quantity of a resting order. The order keeps its time priority if the price is the same and the quantity is not higher">
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientOrderId" id="2" type="packed4"/>
    <field name="orderId" id="3" type="int64" description="0 to go by clientOrderId"/>
    <field name="priceTicks" id="4" type="int64"/>
    <field name="quantityLots" id="5" type="int64" description="Total quantity, including the executed part"/>
  </sbe:message>
  <sbe:message name="EndSession" id="7" description="Cancels the orders of a session that have cancelOnDisconnect set">
    <field name="header" id="1" type="commandHeader"/>
    <field name="sessionId" id="2" type="int64"/>
  </sbe:message>
  <sbe:message name="SetDeadManTimer" id="8" description="Starts a timer that cancels all orders of the account unless it is set again in time">
    <field name="header" id="1" type="commandHeader"/>
    <field name="timeoutNs" id="2" type="int64" description="0 stops it; at most a day"/>
  </sbe:message>
  <sbe:message name="OpenSession" id="9" description="A client of the account has connected to this gateway. Its requests are numbered, and each is executed once">
    <field name="header" id="1" type="commandHeader"/>
    <field name="sessionId" id="2" type="int32" description="Chosen by the client, at least 1"/>
  </sbe:message>
  <sbe:message name="Deposit" id="10" description="Credits an amount to the account">
    <field name="header" id="1" type="commandHeader"/>
    <field name="idempotencyId" id="2" type="id128" description="A repeated id has no further effect and gets the same response"/>
    <field name="amount" id="3" type="int64"/>
    <field name="assetId" id="4" type="int32"/>
  </sbe:message>
  <sbe:message name="RequestWithdrawal" id="11" description="Locks the amount until the withdrawal is settled or rejected">
    <field name="header" id="1" type="commandHeader"/>
    <field name="idempotencyId" id="2" type="id128"/>
    <field name="amount" id="3" type="int64"/>
    <field name="assetId" id="4" type="int32"/>
    <field name="settleAtOnce" id="5" type="uint8" description="1: request and settlement in one step, for play money"/>
  </sbe:message>
  <sbe:message name="FinishWithdrawal" id="12" description="Operator only. Settles or rejects a withdrawal">
    <field name="header" id="1" type="commandHeader"/>
    <field name="withdrawalId" id="2" type="int64"/>
    <field name="outcome" id="3" type="WithdrawalOutcome"/>
  </sbe:message>
  <sbe:message name="CreateAccount" id="13" description="Idempotent by external id">
    <field name="header" id="1" type="commandHeader"/>
    <field name="externalId" id="2" type="id128"/>
    <field name="masterAccountId" id="3" type="int64" sinceVersion="2" description="Master of a sub-account; else 0"/>
  </sbe:message>
  <sbe:message name="DefineAsset" id="14" description="Operator only. Defines an asset">
    <field name="header" id="1" type="commandHeader"/>
    <field name="symbol" id="2" type="packed2"/>
    <field name="decimals" id="3" type="int32" description="0 to 18"/>
  </sbe:message>
  <sbe:message name="DefineInstrument" id="15" description="Operator only. Defines an instrument">
    <field name="header" id="1" type="commandHeader"/>
    <field name="symbol" id="2" type="packed2"/>
    <field name="tickQuoteUnits" id="3" type="int64" description="Price of one whole base unit at one tick, in quote minor units"/>
    <field name="lotBaseUnits" id="4" type="int64" description="One lot, in base minor units"/>
    <field name="minQuantityLots" id="5" type="int64"/>
    <field name="maxQuantityLots" id="6" type="int64"/>
    <field name="maxPriceTicks" id="7" type="int64"/>
    <field name="minNotional" id="8" type="int64" description="Quote minor units"/>
    <field name="maxNotional" id="9" type="int64" description="Quote minor units"/>
    <field name="baseAssetId" id="10" type="int32"/>
    <field name="quoteAssetId" id="11" type="int32"/>
    <field name="makerFeePpm" id="12" type="int32" description="-100,000 to 1,000,000 parts per million of the received amount; negative: a rebate"/>
    <field name="takerFeePpm" id="13" type="int32"/>
    <field name="priceRangeBasisPoints" id="14" type="int32" description="Largest distance from the reference price at which a market order trades; 0: unlimited"/>
    <field name="initialState" id="15" type="InstrumentState"/>
    <field name="referencePriceTicks" id="16" type="int64" sinceVersion="1" description="Reference of the price band before the first trade; 0: no band until then"/>
    <field name="priceBandBasisPoints" id="17" type="int32" sinceVersion="1" description="0: no band"/>
    <field name="priceBandMode" id="18" type="uint8" sinceVersion="1" description="0: orders with a limit outside the band are rejected; 1: they trade within the band, and the unfilled part expires"/>
    <field name="referenceWindowMs" id="19" type="int32" sinceVersion="2" description="Time over which the reference price is averaged; 0: it is the last trade"/>
  </sbe:message>
  <sbe:message name="SetInstrumentState" id="16" description="Operator only">
    <field name="header" id="1" type="commandHeader"/>
    <field name="instrumentId" id="2" type="int32"/>
    <field name="state" id="3" type="InstrumentState"/>
  </sbe:message>

  <sbe:message name="Transfer" id="17" description="Transfers money from the account in the header to another account">
    <field name="header" id="1" type="commandHeader"/>
    <field name="idempotencyId" id="2" type="id128"/>
    <field name="toAccountId" id="3" type="int64"/>
    <field name="amount" id="4" type="int64"/>
    <field name="assetId" id="5" type="int32"/>
  </sbe:message>
  <sbe:message name="BlockAccount" id="18" description="Operator only. Kill switch of an account: cancels all its orders and rejects new ones">
    <field name="header" id="1" type="commandHeader"/>
    <field name="targetAccountId" id="2" type="int64"/>
    <field name="blocked" id="3" type="uint8" description="0: not blocked; 1: frozen; 2: only trading is blocked"/>
  </sbe:message>
  <sbe:message name="BlockSession" id="19" description="Operator only. Kill switch of one session of an account">
    <field name="header" id="1" type="commandHeader"/>
    <field name="targetAccountId" id="2" type="int64"/>
    <field name="sessionId" id="3" type="int64"/>
    <field name="blocked" id="4" type="uint8" description="1 or 0"/>
  </sbe:message>
  <sbe:message name="SetAccountSettings" id="20" description="Operator only">
    <field name="header" id="1" type="commandHeader"/>
    <field name="targetAccountId" id="2" type="int64"/>
    <field name="tradeGroup" id="3" type="int64" description="0: none"/>
    <field name="maxOpenNotional" id="4" type="int64" description="Per instrument, quote minor units; 0: no limit"/>
    <field name="maxOpenOrders" id="5" type="int32" description="0: the limit of the engine"/>
    <field name="feeTier" id="6" type="int32" description="0 to 7"/>
  </sbe:message>
  <sbe:message name="SetFeeRates" id="21" description="Operator only">
    <field name="header" id="1" type="commandHeader"/>
    <field name="instrumentId" id="2" type="int32"/>
    <field name="feeTier" id="3" type="int32"/>
    <field name="makerFeePpm" id="4" type="int32" description="-100,000 to 1,000,000; negative: a rebate"/>
    <field name="takerFeePpm" id="5" type="int32"/>
  </sbe:message>
  <sbe:message name="NewOrderList" id="22" description="Orders that depend on each other: all are entered, or none">
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientListId" id="2" type="packed4" description="Chosen by the client and not interpreted; zeros for none"/>
    <field name="first" id="3" type="listedOrder" description="The working order; without one the first of the pair"/>
    <field name="second" id="4" type="listedOrder"/>
    <field name="third" id="5" type="listedOrder" description="Third order of an OTOCO; otherwise ignored"/>
    <field name="quoteAmount" id="6" type="int64" description="Amount of the first order if it is a MARKET BUY by amount; else 0"/>
    <field name="sessionId" id="7" type="int64" description="As in NewOrder; applies to all orders"/>
    <field name="instrumentId" id="8" type="int32"/>
    <field name="listType" id="9" type="OrderListType"/>
    <field name="cancelOnDisconnect" id="10" type="uint8" description="As in NewOrder; applies to all orders"/>
  </sbe:message>
  <sbe:message name="CancelOrderList" id="23" description="Cancels all open orders of a list">
    <field name="header" id="1" type="commandHeader"/>
    <field name="orderListId" id="2" type="int64"/>
  </sbe:message>
  <sbe:message name="MassQuote" id="24" description="Replaces quotes of a market maker. Both sides of a quote are post-only orders">
    <field name="header" id="1" type="commandHeader"/>
    <field name="sessionId" id="2" type="int64" description="As in NewOrder; its end cancels the quotes"/>
    <field name="quoteSetId" id="3" type="int32" description="Set up by ResetProtection"/>
    <group name="quotes" id="4" dimensionType="groupSizeEncoding" description="It has 1 to 15 entries">
      <field name="bidPriceTicks" id="1" type="int64"/>
      <field name="bidQuantityLots" id="2" type="int64" description="Open quantity; 0: the side is cancelled"/>
      <field name="askPriceTicks" id="3" type="int64"/>
      <field name="askQuantityLots" id="4" type="int64" description="Open quantity; 0: the side is cancelled"/>
      <field name="instrumentId" id="5" type="int32"/>
    </group>
  </sbe:message>
  <sbe:message name="ResetProtection" id="25" description="Sets the limits of a quote set and lets it accept quotes">
    <field name="header" id="1" type="commandHeader"/>
    <field name="windowNs" id="2" type="int64" description="1 ns to 1 h"/>
    <field name="maxLots" id="3" type="int64" description="Traded quantity per window that triggers the protection; 0: no limit"/>
    <field name="maxFills" id="4" type="int32" description="Number of fills per window that triggers the protection; 0: no limit"/>
    <field name="quoteSetId" id="5" type="int32" description="Chosen by the market maker, at least 1"/>
  </sbe:message>
  <sbe:message name="SetFeeAsset" id="26" sinceVersion="2" description="Chooses the asset in which the account pays fees">
    <field name="header" id="1" type="commandHeader"/>
    <field name="inQuote" id="2" type="uint8" description="1: the quote asset; 0: the asset that it receives"/>
  </sbe:message>
  <sbe:message name="SetReferencePrice" id="27" sinceVersion="2" description="Operator only">
    <field name="header" id="1" type="commandHeader"/>
    <field name="priceTicks" id="2" type="int64"/>
    <field name="instrumentId" id="3" type="int32"/>
  </sbe:message>
  <sbe:message name="ChangeInstrument" id="28" sinceVersion="2" description="Operator only">
    <field name="header" id="1" type="commandHeader"/>
    <field name="effectiveNs" id="2" type="int64" description="A time in the past takes effect immediately"/>
    <field name="rules" id="3" type="instrumentRules" description="The null value keeps a rule"/>
    <field name="instrumentId" id="4" type="int32"/>
  </sbe:message>
  <sbe:message name="UseNonce" id="29" sinceVersion="2" description="Accepts a request of the account once, at any gateway">
    <field name="header" id="1" type="commandHeader"/>
    <field name="nonce" id="2" type="int64" description="Hash that identifies the request"/>
    <field name="timestampMs" id="3" type="int64" description="Time that the client gave the request"/>
  </sbe:message>

  <!-- Commands from id 60 on exist only by the rules of 0.9. -->

  <sbe:message name="DeclareExchangeKind" id="60" description="Operator only. The first declaration holds forever">
    <field name="header" id="1" type="commandHeader"/>
    <field name="kind" id="2" type="ExchangeKind" description="DEMO or REAL"/>
  </sbe:message>
  <sbe:message name="DepositPlayMoney" id="61" description="A Deposit that a real exchange rejects">
    <field name="header" id="1" type="commandHeader"/>
    <field name="idempotencyId" id="2" type="id128"/>
    <field name="amount" id="3" type="int64"/>
    <field name="assetId" id="4" type="int32"/>
  </sbe:message>

  <sbe:message name="ChangeMaxPrice" id="62" description="Operator only. A ChangeInstrument that takes effect at once, with a new maximum price">
    <field name="header" id="1" type="commandHeader"/>
    <field name="maxPriceTicks" id="2" type="int64"/>
    <field name="rules" id="3" type="instrumentRules" description="The null value keeps a rule"/>
    <field name="instrumentId" id="4" type="int32"/>
  </sbe:message>
  <sbe:message name="AccountsCommand" id="63" description="Changes users or custody. A rejection of those rules is a result with the code NOT_AUTHORISED and the number of the rejection as count. An admin-N may send it too, as gateway 0 and without a sequence number; it gets an AccountsReply">
    <field name="header" id="1" type="commandHeader"/>
    <data name="command" id="2" type="bytes"/>
  </sbe:message>
  <sbe:message name="RemoveInstrument" id="64" description="Operator only. It must never have accepted an order">
    <field name="header" id="1" type="commandHeader"/>
    <field name="instrumentId" id="2" type="int32"/>
  </sbe:message>
  <sbe:message name="SetLimit" id="65" description="Operator only">
    <field name="header" id="1" type="commandHeader"/>
    <field name="value" id="2" type="int32"/>
    <field name="which" id="3" type="Limit" description="Code of an io.bourse.engine.Limit"/>
  </sbe:message>

  <sbe:message name="Batch" id="66" description="All messages that wait in a gateway, as one log entry of up to 8,128 bytes. Each follows its length (uint16), and is handled like an entry of its own, 1 ns later than the one before it. A batch whose lengths do not add up is dropped. A single message is sent without a batch">
    <field name="messageCount" id="1" type="uint16"/>
  </sbe:message>
  <sbe:message name="WithNonce" id="67" description="Followed by a command with the same header. If UseNonce would accept the nonce, the command is executed; otherwise its result is that rejection">
    <field name="header" id="1" type="commandHeader"/>
    <field name="nonceAccountId" id="2" type="int64"/>
    <field name="nonce" id="3" type="int64" description="As in UseNonce"/>
    <field name="timestampMs" id="4" type="int64"/>
  </sbe:message>
  <sbe:message name="CancelUnfilledOrder" id="68" description="As CancelOrder, unless the order has traded">
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientOrderId" id="2" type="packed4"/>
    <field name="orderId" id="3" type="int64"/>
  </sbe:message>
  <sbe:message name="AmendAndRenameOrder" id="69" description="As AmendOrder, and gives the order a new client order id">
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientOrderId" id="2" type="packed4"/>
    <field name="orderId" id="3" type="int64"/>
    <field name="priceTicks" id="4" type="int64"/>
    <field name="quantityLots" id="5" type="int64"/>
    <field name="newClientOrderId" id="6" type="packed4"/>
  </sbe:message>

  <!-- Messages from id 70 on exist only by the rules of 0.10. -->

  <sbe:message name="WithDeadline" id="70" description="Followed by a command or a WithNonce with the same header, which is executed only until the deadline">
    <field name="header" id="1" type="commandHeader"/>
    <field name="deadlineNs" id="2" type="int64" description="The last engine time at which the command may be executed"/>
  </sbe:message>
  <sbe:message name="EngineTime" id="71" description="Follows a GatewayLogonReply, and the OrdersReply to a QueryOrder, in the same egress message">
    <field name="timestampNs" id="1" type="int64" description="No command with an earlier deadline is executed after this reply"/>
  </sbe:message>
  <sbe:message name="SetSelfTradePrevention" id="72" description="Sets the mode of the account's orders that name none">
    <field name="header" id="1" type="commandHeader"/>
    <field name="mode" id="2" type="SelfTradePrevention"/>
  </sbe:message>
  <sbe:message name="SkipWhileConnected" id="73" description="Consumes a request number, unless the client session is no longer connected to this gateway. The result is MALFORMED in both cases, and only a consumed number gets a report">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>

  <!-- ======== queries: through the log, so that they see everything acknowledged before; change nothing ======== -->

  <sbe:message name="QueryBalances" id="30">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="QueryOrder" id="31" description="Returns one open order of the account, by order id or by client order id">
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientOrderId" id="2" type="packed4"/>
    <field name="orderId" id="3" type="int64"/>
  </sbe:message>
  <sbe:message name="QueryOpenOrders" id="32" description="The response is a page of open orders in order of id">
    <field name="header" id="1" type="commandHeader"/>
    <field name="afterOrderId" id="2" type="int64"/>
    <field name="instrumentId" id="3" type="int32" description="0 forevery instrument"/>
  </sbe:message>
  <sbe:message name="QueryAssetTotals" id="33" description="Operator only. Returns the totals of an asset, to check that they balance">
    <field name="header" id="1" type="commandHeader"/>
    <field name="assetId" id="2" type="int32"/>
  </sbe:message>
  <sbe:message name="QueryStateHash" id="34" description="Operator only. Returns a hash of the engine state">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="QueryExchangeKind" id="35">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="QueryAccounts" id="36" description="Reads rows of users or custody, for a gateway or an admin-N">
    <field name="header" id="1" type="commandHeader"/>
    <data name="find" id="2" type="bytes"/>
  </sbe:message>
  <sbe:message name="QueryLimit" id="37">
    <field name="header" id="1" type="commandHeader"/>
    <field name="which" id="2" type="Limit" description="As in SetLimit"/>
  </sbe:message>
  <sbe:message name="QueryPriceCheck" id="38" description="Whether the price band rejects a limit">
    <field name="header" id="1" type="commandHeader"/>
    <field name="priceTicks" id="2" type="int64"/>
    <field name="instrumentId" id="3" type="int32"/>
  </sbe:message>

  <!-- ======== messages of other principals: attributed to the session, without a sequence number or a response ======== -->

  <sbe:message name="ConsumerProgress" id="40" description="Sent by market-data and persistence: the events before this position are stored and not needed again">
    <field name="nextPosition" id="1" type="int64" description="Event stream position behind the newest event that is stored"/>
  </sbe:message>
  <sbe:message name="StorageReport" id="42" description="Sent by a member to report whether its disk is nearly full">
    <field name="memberCount" id="1" type="int32" description="Number of cluster members"/>
    <field name="freePercent" id="2" type="int32" description="Informational only"/>
    <field name="isLow" id="3" type="uint8" description="1 or 0"/>
  </sbe:message>
  <sbe:message name="RequestMarketSnapshot" id="41" description="Sent by market-data or a gateway. The engine writes all books into the event stream in one step, during which it executes no command">
    <field name="reserved" id="1" type="int64" description="0, or MarketPieces.ONLY_WITHOUT_PIECES for a request that the rules of 0.11 and later ignore"/>
  </sbe:message>
  <sbe:message name="QueryMarketPiece" id="46" description="Sent by market-data or a gateway. The reply is a MarketPiece. Rules before 0.11 drop it">
    <field name="key" id="1" type="int64" description="Where to begin: the id of an asset or instrument, the negated price of a bid, or the price of an ask"/>
    <field name="afterOrderId" id="2" type="int64" description="The last order with this key that the sender has; 0 for none"/>
    <field name="instrumentId" id="3" type="int32" description="0 for assets and instruments"/>
    <field name="entriesMax" id="4" type="int32" description="At least 1. A piece never has more than fit one reply"/>
    <field name="part" id="5" type="MarketPart"/>
  </sbe:message>
  <sbe:message name="FollowEvents" id="43" description="Subscribes the session of a gateway to the live feed, and may be repeated. The response is an empty LivePacket">
    <field name="reserved" id="1" type="int64"/>
  </sbe:message>
  <sbe:message name="SetEventFormat" id="44" description="An operator chose the format of events; only in the logs of releases before 0.13">
    <field name="correlationId" id="1" type="int64"/>
    <field name="format" id="2" type="EventFormat" description="The format of later events; 255 (null) changes nothing"/>
  </sbe:message>
  <sbe:message name="StateReport" id="45" description="Sent by a member: hash of its state at a log position. Accepted only from the member itself">
    <field name="logPosition" id="1" type="int64" description="Log position at which the hash was computed"/>
    <field name="hash" id="2" type="int64"/>
    <field name="hashVersion" id="3" type="int32" description="Version of the hashed format; only reports of the same version are compared"/>
    <field name="kind" id="4" type="uint8" description="0: hash of all events so far; 1: hash of the events and the whole state, at a snapshot"/>
  </sbe:message>

  <!-- ======== replies: cluster to gateway, egress only, never recorded ======== -->

  <sbe:message name="GatewayLogonReply" id="50">
    <field name="correlationId" id="1" type="int64"/>
    <field name="gatewayEpoch" id="2" type="int64"/>
    <field name="lastInSequence" id="3" type="int64" description="Highest sequence number executed in this gateway epoch"/>
    <field name="eventSequence" id="4" type="int64" description="Sequence number of the newest event"/>
    <field name="eventPosition" id="5" type="int64" description="End of the newest event in the event stream"/>
    <field name="resultCode" id="6" type="ResultCode"/>
  </sbe:message>
  <sbe:message name="SequenceReply" id="51" description="Response to a command that does not have the next number of its gateway. The command was not executed">
    <field name="correlationId" id="1" type="int64" description="Correlation id of the message that was not executed"/>
    <field name="inSequence" id="2" type="int64"/>
    <field name="lastInSequence" id="3" type="int64"/>
  </sbe:message>
  <sbe:message name="BalancesReply" id="52">
    <field name="correlationId" id="1" type="int64"/>
    <field name="accountId" id="2" type="int64"/>
    <field name="eventSequence" id="3" type="int64" description="Newest event reflected in this reply"/>
    <field name="resultCode" id="4" type="ResultCode"/>
    <field name="reportNumber" id="6" type="int64" description="Newest report of the account"/>
    <group name="balances" id="5" dimensionType="groupSizeEncoding">
      <field name="available" id="1" type="int64"/>
      <field name="locked" id="2" type="int64"/>
      <field name="assetId" id="3" type="int32"/>
    </group>
  </sbe:message>
  <sbe:message name="OrdersReply" id="53" description="Response to QueryOrder and QueryOpenOrders">
    <field name="correlationId" id="1" type="int64"/>
    <field name="accountId" id="2" type="int64"/>
    <field name="eventSequence" id="3" type="int64"/>
    <field name="resultCode" id="4" type="ResultCode"/>
    <field name="more" id="5" type="uint8" description="1 when another page follows the last order id"/>
    <field name="reportNumber" id="7" type="int64" description="Newest report of the account"/>
    <group name="orders" id="6" dimensionType="groupSizeEncoding">
      <field name="orderId" id="1" type="int64"/>
      <field name="clientOrderId" id="2" type="packed4"/>
      <field name="priceTicks" id="3" type="int64"/>
      <field name="quantityLots" id="4" type="int64"/>
      <field name="executedLots" id="5" type="int64"/>
      <field name="executedQuote" id="6" type="int64"/>
      <field name="timestampNs" id="7" type="int64" description="Time of entry"/>
      <field name="instrumentId" id="8" type="int32"/>
      <field name="side" id="9" type="Side"/>
      <field name="orderType" id="10" type="OrderType"/>
      <field name="timeInForce" id="11" type="TimeInForce"/>
      <field name="stopPriceTicks" id="12" type="int64" sinceVersion="1" description="Current trigger price of a stop; else 0"/>
      <field name="displayLots" id="13" type="int64" sinceVersion="1" description="Display quantity of an iceberg; else 0"/>
      <field name="expireTimeNs" id="14" type="int64" sinceVersion="1" description="Expiry time of a GTD order; else 0"/>
      <field name="sessionId" id="15" type="int64" sinceVersion="1" description="The client's session, opaque; 0 for none"/>
      <field name="trailingDeltaBasisPoints" id="16" type="int32" sinceVersion="1"/>
      <field name="selfTradePrevention" id="17" type="SelfTradePrevention" sinceVersion="1"/>
      <field name="cancelOnDisconnect" id="18" type="uint8" sinceVersion="1" description="1: cancel the order when its session ends"/>
      <field name="preventedLots" id="19" type="int64" sinceVersion="1"/>
      <field name="remainingLots" id="20" type="int64" sinceVersion="1"/>
      <field name="orderListId" id="21" type="int64" description="0 for none"/>
      <field name="isPending" id="22" type="uint8" description="1: it waits for the end of the working order of its list; 2: for its trigger"/>
      <field name="quoteSetId" id="23" type="int32" description="0 unless it is a quote"/>
      <field name="updatedNs" id="24" type="int64" description="Time of the last event about the order"/>
      <field name="labels" id="25" type="labels"/>
    </group>
  </sbe:message>
  <sbe:message name="AssetTotalsReply" id="54" description="The totals balance if accounts + fees = deposits - withdrawals">
    <field name="correlationId" id="1" type="int64"/>
    <field name="accountsTotal" id="2" type="int64" description="Available and locked of all accounts"/>
    <field name="feesCollected" id="3" type="int64"/>
    <field name="depositsTotal" id="4" type="int64"/>
    <field name="withdrawalsTotal" id="5" type="int64"/>
    <field name="eventSequence" id="6" type="int64"/>
    <field name="resultCode" id="7" type="ResultCode"/>
  </sbe:message>
  <sbe:message name="StateHashReply" id="55">
    <field name="correlationId" id="1" type="int64"/>
    <field name="stateHash" id="2" type="int64"/>
    <field name="eventSequence" id="3" type="int64"/>
    <field name="logPosition" id="4" type="int64"/>
    <field name="openOrderCount" id="5" type="int64"/>
    <field name="accountCount" id="6" type="int64"/>
  </sbe:message>
  <sbe:message name="ExchangeKindReply" id="56">
    <field name="correlationId" id="1" type="int64"/>
    <field name="kind" id="2" type="ExchangeKind" description="UNDECIDED 0, DEMO 1 or REAL 2"/>
  </sbe:message>
  <sbe:message name="AccountsReply" id="57" description="To a QueryAccounts, and to the AccountsCommand of an operator's tool">
    <field name="correlationId" id="1" type="int64"/>
    <field name="eventSequence" id="2" type="int64"/>
    <field name="subjectId" id="3" type="int64"/>
    <field name="count" id="4" type="int32"/>
    <field name="resultCode" id="5" type="ResultCode"/>
    <data name="page" id="6" type="bytes"/>
  </sbe:message>
  <sbe:message name="LimitReply" id="58">
    <field name="correlationId" id="1" type="int64"/>
    <field name="value" id="2" type="int32" description="0: there is no such limit"/>
    <field name="used" id="3" type="int32" description="-1: it has no single count"/>
    <field name="max" id="4" type="int32" description="Highest value that can be set"/>
  </sbe:message>
  <sbe:message name="PriceCheckReply" id="59">
    <field name="correlationId" id="1" type="int64"/>
    <field name="resultCode" id="2" type="ResultCode" description="OK, PRICE_OUTSIDE_BAND or UNKNOWN_INSTRUMENT"/>
  </sbe:message>
  <sbe:message name="LivePacket" id="80" description="A packet that the leader has just recorded">
    <field name="startPosition" id="1" type="int64" description="End of the packet before it in the event stream"/>
    <field name="endPosition" id="2" type="int64"/>
    <data name="packet" id="3" type="bytes" description="Empty if the message only says where the stream ends"/>
  </sbe:message>
  <!-- The id 81 is retired. -->
  <sbe:message name="MarketPiece" id="88" description="A bounded part of the markets as they are after an event. It repeats the cursor of its query">
    <field name="eventSequence" id="1" type="int64"/>
    <field name="timestampNs" id="2" type="int64" description="Engine time"/>
    <field name="updateId" id="3" type="int64" description="Of the instrument's newest BookDelta"/>
    <field name="key" id="4" type="int64"/>
    <field name="afterOrderId" id="5" type="int64"/>
    <field name="nextKey" id="6" type="int64"/>
    <field name="nextAfterOrderId" id="7" type="int64"/>
    <field name="instrumentId" id="8" type="int32"/>
    <field name="part" id="9" type="MarketPart"/>
    <field name="nextPart" id="10" type="MarketPart" description="END after the last piece. The next cursor equals that of the query if its order has left"/>
    <group name="orders" id="11" dimensionType="groupSizeEncoding" description="As in MarketSnapshotOrder">
      <field name="orderId" id="12" type="int64"/>
      <field name="priceTicks" id="13" type="int64"/>
      <field name="remainingLots" id="14" type="int64"/>
      <field name="displayLots" id="15" type="int64"/>
      <field name="shownLots" id="16" type="int64"/>
      <field name="side" id="17" type="Side"/>
    </group>
    <group name="levels" id="18" dimensionType="groupSizeEncoding" description="As in BookDelta">
      <field name="priceTicks" id="19" type="int64"/>
      <field name="quantityLots" id="20" type="int64"/>
      <field name="side" id="21" type="Side"/>
    </group>
    <data name="definitions" id="22" type="bytes" description="MarketSnapshotAsset or MarketSnapshotInstrument messages with empty event headers"/>
  </sbe:message>

  <!-- ======== events: recorded in packets, which the leader also sends to gateways ======== -->

  <sbe:message name="CommandStart" id="93" description="A record that gives the header of the next event. Without it, an event after a CommandResult is 1 ns later and has the index 0. The descriptions of that event follow these fields, see OrderDescription">
    <field name="timestampNs" id="1" type="int64"/>
    <field name="indexInCommand" id="2" type="int32"/>
  </sbe:message>
  <sbe:message name="Posting" id="94" description="Has no header. A BalanceChanged event that settles the trade of a FillRecord">
    <field name="available" id="1" type="int64"/>
    <field name="locked" id="2" type="int64"/>
    <field name="availableDelta" id="3" type="int64"/>
    <field name="lockedDelta" id="4" type="int64"/>
    <field name="assetId" id="5" type="int32"/>
    <field name="party" id="6" type="TradeParty"/>
    <field name="cause" id="7" type="BalanceCause"/>
  </sbe:message>
  <sbe:message name="FillRecord" id="95" description="A record of a Trade event. It continues with a Posting for each BalanceChanged event">
    <field name="trade" id="1" type="tradeBlock"/>
  </sbe:message>
  <sbe:message name="OrderRecord" id="96" description="A record of up to four events: OrderAccepted or OrderCancelled, BalanceChanged, BookDelta and CommandResult. It ends after the fields of its last event">
    <field name="orderId" id="1" type="int64"/>
    <field name="accountId" id="2" type="int64"/>
    <field name="clientOrderId" id="3" type="packed4"/>
    <field name="priceTicks" id="4" type="int64"/>
    <field name="openLots" id="5" type="int64" description="The quantity that was placed or cancelled"/>
    <field name="executedLots" id="6" type="int64"/>
    <field name="sessionId" id="7" type="int64"/>
    <field name="reportNumber" id="8" type="int64"/>
    <field name="instrumentId" id="9" type="int32"/>
    <field name="side" id="10" type="Side"/>
    <field name="orderType" id="11" type="OrderType"/>
    <field name="timeInForce" id="12" type="TimeInForce"/>
    <field name="selfTradePrevention" id="13" type="SelfTradePrevention"/>
    <field name="cancelOnDisconnect" id="14" type="uint8"/>
    <field name="closeReason" id="15" type="CloseReason" description="255 (null) if the order was placed"/>
    <field name="available" id="16" type="int64" description="The first field of BalanceChanged"/>
    <field name="locked" id="17" type="int64"/>
    <field name="lockedDelta" id="18" type="int64" description="The available balance changes by the opposite amount"/>
    <field name="assetId" id="19" type="int32"/>
    <field name="cause" id="20" type="BalanceCause"/>
    <field name="updateId" id="21" type="int64" description="The first field of BookDelta, which concerns the price level of the order"/>
    <field name="levelLots" id="22" type="int64"/>
    <field name="levelOrderCount" id="23" type="int32"/>
    <field name="correlationId" id="24" type="int64" description="The first field of CommandResult"/>
    <field name="inSequence" id="25" type="int64"/>
    <field name="executedQuote" id="26" type="int64"/>
    <field name="gatewayId" id="27" type="int32"/>
    <field name="clientSessionId" id="28" type="int32" description="If it is not 0, the result has the next report number"/>
    <field name="commandTemplateId" id="29" type="uint16"/>
  </sbe:message>
  <sbe:message name="CompactPacket" id="97" description="Begins a frame of the recorded stream, see io.bourse.wire.CompactPacketWriter">
    <field name="header" id="1" type="eventHeader" description="Header of the first event in the packet"/>
    <field name="previousChainHash" id="2" type="uint32" description="Chain hash of the preceding event; 0 at the start of the stream"/>
    <field name="eventCount" id="3" type="uint32" description="Events in the records that follow"/>
  </sbe:message>
  <sbe:message name="OrderLabels" id="98" description="Has no header. If any order has labels, the block of NewOrder, ReplaceOrder, NewOrderList or OrderAccepted ends with this block for each order">
    <field name="strategyId" id="1" type="int64"/>
    <field name="strategyType" id="2" type="int64"/>
    <field name="reserved1" id="3" type="int64"/>
    <field name="flags" id="4" type="int64" description="Not a label, but the bits of io.bourse.wire.OrderFlag"/>
  </sbe:message>
  <sbe:message name="EventPacket" id="99" description="Begins a frame of the recorded stream, see io.bourse.wire.EventPacketWriter">
    <field name="header" id="1" type="eventHeader" description="Header of the first event in the packet"/>
    <field name="previousChainHash" id="2" type="uint32" description="Chain hash of the preceding event; 0 at the start of the stream"/>
    <field name="eventCount" id="3" type="uint32" description="Events that follow"/>
  </sbe:message>
  <sbe:message name="GatewayLoggedOn" id="100">
    <field name="header" id="1" type="eventHeader"/>
    <field name="gatewayEpoch" id="2" type="int64"/>
    <field name="lastInSequence" id="3" type="int64"/>
    <field name="gatewayId" id="4" type="int32"/>
  </sbe:message>
  <sbe:message name="AssetDefined" id="101">
    <field name="header" id="1" type="eventHeader"/>
    <field name="symbol" id="2" type="packed2"/>
    <field name="assetId" id="3" type="int32"/>
    <field name="decimals" id="4" type="int32"/>
  </sbe:message>
  <sbe:message name="InstrumentDefined" id="102">
    <field name="header" id="1" type="eventHeader"/>
    <field name="symbol" id="2" type="packed2"/>
    <field name="tickQuoteUnits" id="3" type="int64"/>
    <field name="lotBaseUnits" id="4" type="int64"/>
    <field name="quoteUnitsPerTickLot" id="5" type="int64"/>
    <field name="minQuantityLots" id="6" type="int64"/>
    <field name="maxQuantityLots" id="7" type="int64"/>
    <field name="maxPriceTicks" id="8" type="int64"/>
    <field name="minNotional" id="9" type="int64"/>
    <field name="maxNotional" id="10" type="int64"/>
    <field name="instrumentId" id="11" type="int32"/>
    <field name="baseAssetId" id="12" type="int32"/>
    <field name="quoteAssetId" id="13" type="int32"/>
    <field name="makerFeePpm" id="14" type="int32"/>
    <field name="takerFeePpm" id="15" type="int32"/>
    <field name="priceRangeBasisPoints" id="16" type="int32"/>
    <field name="state" id="17" type="InstrumentState"/>
    <field name="referencePriceTicks" id="18" type="int64" sinceVersion="1"/>
    <field name="priceBandBasisPoints" id="19" type="int32" sinceVersion="1"/>
    <field name="priceBandMode" id="20" type="uint8" sinceVersion="1"/>
    <field name="referenceWindowMs" id="21" type="int32" sinceVersion="2" description="Time over which the reference price is averaged; 0: it is the last trade"/>
  </sbe:message>
  <sbe:message name="InstrumentStateChanged" id="103">
    <field name="header" id="1" type="eventHeader"/>
    <field name="instrumentId" id="2" type="int32"/>
    <field name="state" id="3" type="InstrumentState"/>
  </sbe:message>
  <sbe:message name="AccountCreated" id="104">
    <field name="header" id="1" type="eventHeader"/>
    <field name="externalId" id="2" type="id128"/>
    <field name="accountId" id="3" type="int64"/>
    <field name="masterAccountId" id="4" type="int64" sinceVersion="2" description="Master of a sub-account; else 0"/>
  </sbe:message>
  <sbe:message name="OrderAccepted" id="105">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="int64"/>
    <field name="accountId" id="3" type="int64"/>
    <field name="clientOrderId" id="4" type="packed4"/>
    <field name="priceTicks" id="5" type="int64"/>
    <field name="quantityLots" id="6" type="int64"/>
    <field name="quoteAmount" id="7" type="int64"/>
    <field name="instrumentId" id="8" type="int32"/>
    <field name="side" id="9" type="Side"/>
    <field name="orderType" id="10" type="OrderType"/>
    <field name="timeInForce" id="11" type="TimeInForce"/>
    <field name="stopPriceTicks" id="12" type="int64" sinceVersion="1" description="Trigger price of a stop order, for a trailing stop the current one; 0 for all others"/>
    <field name="displayLots" id="13" type="int64" sinceVersion="1" description="Display quantity of an iceberg; else 0"/>
    <field name="expireTimeNs" id="14" type="int64" sinceVersion="1" description="Expiry time of a GTD order; else 0"/>
    <field name="sessionId" id="15" type="int64" sinceVersion="1" description="The client's session, opaque; 0 for none"/>
    <field name="trailingDeltaBasisPoints" id="16" type="int32" sinceVersion="1"/>
    <field name="selfTradePrevention" id="17" type="SelfTradePrevention" sinceVersion="1"/>
    <field name="cancelOnDisconnect" id="18" type="uint8" sinceVersion="1" description="1: cancel the order when its session ends"/>
    <field name="reportNumber" id="19" type="int64" description="Report sequence number within the account, see io.bourse.engine.Order"/>
    <field name="orderListId" id="20" type="int64" description="0 for none"/>
    <field name="isPending" id="21" type="uint8" description="1: it waits for the end of the working order of its list, and then for its price"/>
    <field name="quoteSetId" id="22" type="int32" description="Quote set of a quote; 0 for other orders"/>
  </sbe:message>
  <sbe:message name="OrderCancelled" id="106">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="int64"/>
    <field name="accountId" id="3" type="int64"/>
    <field name="clientOrderId" id="4" type="packed4"/>
    <field name="priceTicks" id="5" type="int64"/>
    <field name="remainingLots" id="6" type="int64" description="Open quantity that was cancelled"/>
    <field name="executedLots" id="7" type="int64"/>
    <field name="instrumentId" id="8" type="int32"/>
    <field name="side" id="9" type="Side"/>
    <field name="reason" id="10" type="CloseReason"/>
    <field name="preventedLots" id="11" type="int64" sinceVersion="1" description="Lost to self-trade prevention"/>
    <field name="reportNumber" id="12" type="int64" description="Report sequence number within the account, see io.bourse.engine.Order"/>
  </sbe:message>
  <sbe:message name="OrderExpired" id="107" description="An order has expired. If the block continues with an OffBookFill that has an asset, the order was filled instead">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="int64"/>
    <field name="accountId" id="3" type="int64"/>
    <field name="clientOrderId" id="4" type="packed4"/>
    <field name="priceTicks" id="5" type="int64"/>
    <field name="remainingLots" id="6" type="int64"/>
    <field name="executedLots" id="7" type="int64"/>
    <field name="instrumentId" id="8" type="int32"/>
    <field name="side" id="9" type="Side"/>
    <field name="reason" id="10" type="CloseReason"/>
    <field name="preventedLots" id="11" type="int64" sinceVersion="1" description="Lost to self-trade prevention"/>
    <field name="reportNumber" id="12" type="int64" description="Report sequence number within the account, see io.bourse.engine.Order"/>
  </sbe:message>
  <sbe:message name="Trade" id="108">
    <field name="header" id="1" type="eventHeader"/>
    <field name="tradeId" id="2" type="int64" description="1, 2, 3 ... per instrument"/>
    <field name="priceTicks" id="3" type="int64" description="Price of the resting order"/>
    <field name="quantityLots" id="4" type="int64"/>
    <field name="quoteAmount" id="5" type="int64"/>
    <field name="makerOrderId" id="6" type="int64"/>
    <field name="takerOrderId" id="7" type="int64"/>
    <field name="makerAccountId" id="8" type="int64"/>
    <field name="takerAccountId" id="9" type="int64"/>
    <field name="makerFee" id="10" type="int64" description="In minor units of makerFeeAssetId"/>
    <field name="takerFee" id="11" type="int64" description="In minor units of takerFeeAssetId"/>
    <field name="makerRemainingLots" id="12" type="int64" description="0 when the maker is filled"/>
    <field name="takerRemainingLots" id="13" type="int64" description="0 when the taker is filled; not known (0) for orders by quote amount"/>
    <field name="instrumentId" id="14" type="int32"/>
    <field name="takerSide" id="15" type="Side"/>
    <field name="makerReportNumber" id="16" type="int64" description="Report sequence number within the account, see io.bourse.engine.Order"/>
    <field name="takerReportNumber" id="17" type="int64" description="Report sequence number within the account, see io.bourse.engine.Order"/>
    <field name="makerFeeAssetId" id="18" type="int32" sinceVersion="2" description="Before version 2 the asset that the maker received"/>
    <field name="takerFeeAssetId" id="19" type="int32" sinceVersion="2" description="Before version 2 the asset that the taker received"/>
    <field name="isAuction" id="20" type="uint8" sinceVersion="2" description="1: both orders rested in the book, and the price is that of the auction"/>
  </sbe:message>
  <sbe:message name="BalanceChanged" id="109" description="One ledger entry. The balance of an account is the sum of its deltas">
    <field name="header" id="1" type="eventHeader"/>
    <field name="accountId" id="2" type="int64" description="0 for the fee account"/>
    <field name="available" id="3" type="int64" description="After the change"/>
    <field name="locked" id="4" type="int64" description="After the change"/>
    <field name="availableDelta" id="5" type="int64"/>
    <field name="lockedDelta" id="6" type="int64"/>
    <field name="referenceId" id="7" type="int64" description="Order id, trade id or withdrawal id, depending on the cause; 0 for deposits"/>
    <field name="assetId" id="8" type="int32"/>
    <field name="instrumentId" id="9" type="int32" description="0 if the change is not related to an instrument"/>
    <field name="cause" id="10" type="BalanceCause"/>
  </sbe:message>
  <sbe:message name="BookDelta" id="110" description="New total quantity of a price level. Each command has at most one per level, after its other events">
    <field name="header" id="1" type="eventHeader"/>
    <field name="updateId" id="2" type="int64" description="1, 2, 3 ... per instrument; only a restore leaves a gap"/>
    <field name="priceTicks" id="3" type="int64"/>
    <field name="quantityLots" id="4" type="int64" description="Open quantity at the price now; 0: the level is gone"/>
    <field name="orderCount" id="5" type="int32"/>
    <field name="instrumentId" id="6" type="int32"/>
    <field name="side" id="7" type="Side"/>
  </sbe:message>
  <sbe:message name="DepositApplied" id="111">
    <field name="header" id="1" type="eventHeader"/>
    <field name="idempotencyId" id="2" type="id128"/>
    <field name="accountId" id="3" type="int64"/>
    <field name="amount" id="4" type="int64"/>
    <field name="assetId" id="5" type="int32"/>
  </sbe:message>
  <sbe:message name="WithdrawalRequested" id="112">
    <field name="header" id="1" type="eventHeader"/>
    <field name="idempotencyId" id="2" type="id128"/>
    <field name="withdrawalId" id="3" type="int64"/>
    <field name="accountId" id="4" type="int64"/>
    <field name="amount" id="5" type="int64"/>
    <field name="assetId" id="6" type="int32"/>
  </sbe:message>
  <sbe:message name="WithdrawalFinished" id="113">
    <field name="header" id="1" type="eventHeader"/>
    <field name="withdrawalId" id="2" type="int64"/>
    <field name="accountId" id="3" type="int64"/>
    <field name="amount" id="4" type="int64"/>
    <field name="assetId" id="5" type="int32"/>
    <field name="outcome" id="6" type="WithdrawalOutcome"/>
  </sbe:message>
  <sbe:message name="OrderAmended" id="114">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="int64"/>
    <field name="accountId" id="3" type="int64"/>
    <field name="clientOrderId" id="4" type="packed4"/>
    <field name="priceTicks" id="5" type="int64"/>
    <field name="quantityLots" id="6" type="int64" description="New total"/>
    <field name="remainingLots" id="7" type="int64"/>
    <field name="executedLots" id="8" type="int64"/>
    <field name="instrumentId" id="9" type="int32"/>
    <field name="side" id="10" type="Side"/>
    <field name="keepsPriority" id="11" type="uint8"/>
    <field name="reportNumber" id="12" type="int64" description="Report sequence number within the account, see io.bourse.engine.Order"/>
  </sbe:message>
  <sbe:message name="OrderTriggered" id="115" description="A stop order was triggered and enters the market">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="int64"/>
    <field name="accountId" id="3" type="int64"/>
    <field name="clientOrderId" id="4" type="packed4"/>
    <field name="stopPriceTicks" id="5" type="int64" description="Trigger price; the final value for a trailing stop"/>
    <field name="lastTradePriceTicks" id="6" type="int64"/>
    <field name="instrumentId" id="7" type="int32"/>
    <field name="side" id="8" type="Side"/>
    <field name="reportNumber" id="9" type="int64" description="Report sequence number within the account, see io.bourse.engine.Order"/>
  </sbe:message>
  <sbe:message name="PreventedMatch" id="116" description="Self-trade prevention kept two orders from trading with each other">
    <field name="header" id="1" type="eventHeader"/>
    <field name="preventedMatchId" id="2" type="int64" description="1, 2, 3 ... per instrument"/>
    <field name="priceTicks" id="3" type="int64" description="Price of the resting order"/>
    <field name="makerOrderId" id="4" type="int64"/>
    <field name="takerOrderId" id="5" type="int64"/>
    <field name="makerAccountId" id="6" type="int64"/>
    <field name="takerAccountId" id="7" type="int64"/>
    <field name="makerPreventedLots" id="8" type="int64" description="Quantity removed from the maker"/>
    <field name="takerPreventedLots" id="9" type="int64"/>
    <field name="makerRemainingLots" id="10" type="int64"/>
    <field name="takerRemainingLots" id="11" type="int64"/>
    <field name="instrumentId" id="12" type="int32"/>
    <field name="takerSide" id="13" type="Side"/>
    <field name="selfTradePrevention" id="14" type="SelfTradePrevention"/>
    <field name="makerReportNumber" id="15" type="int64" description="Report sequence number within the account, see io.bourse.engine.Order"/>
    <field name="takerReportNumber" id="16" type="int64" description="Report sequence number within the account, see io.bourse.engine.Order"/>
  </sbe:message>
  <sbe:message name="TransferApplied" id="117">
    <field name="header" id="1" type="eventHeader"/>
    <field name="idempotencyId" id="2" type="id128"/>
    <field name="accountId" id="3" type="int64" description="The payer"/>
    <field name="toAccountId" id="4" type="int64"/>
    <field name="amount" id="5" type="int64"/>
    <field name="assetId" id="6" type="int32"/>
  </sbe:message>
  <sbe:message name="AccountChanged" id="118" description="The settings of an account or its kill switch have changed">
    <field name="header" id="1" type="eventHeader"/>
    <field name="accountId" id="2" type="int64"/>
    <field name="tradeGroup" id="3" type="int64"/>
    <field name="maxOpenNotional" id="4" type="int64"/>
    <field name="maxOpenOrders" id="5" type="int32"/>
    <field name="feeTier" id="6" type="int32"/>
    <field name="blocked" id="7" type="uint8" description="As in BlockAccount"/>
    <field name="paysFeesInQuote" id="8" type="uint8" sinceVersion="2" description="1 or 0"/>
  </sbe:message>
  <sbe:message name="SessionBlocked" id="119">
    <field name="header" id="1" type="eventHeader"/>
    <field name="accountId" id="2" type="int64"/>
    <field name="sessionId" id="3" type="int64"/>
    <field name="blocked" id="4" type="uint8" description="1 or 0"/>
  </sbe:message>
  <sbe:message name="DeadManTimerSet" id="121">
    <field name="header" id="1" type="eventHeader"/>
    <field name="accountId" id="2" type="int64"/>
    <field name="deadlineNs" id="3" type="int64" description="0: stopped, or it has fired"/>
  </sbe:message>
  <sbe:message name="FeeRatesChanged" id="122">
    <field name="header" id="1" type="eventHeader"/>
    <field name="instrumentId" id="2" type="int32"/>
    <field name="feeTier" id="3" type="int32"/>
    <field name="makerFeePpm" id="4" type="int32"/>
    <field name="takerFeePpm" id="5" type="int32"/>
  </sbe:message>
  <sbe:message name="MarketSnapshotBegin" id="123" description="Begins a snapshot of the public market state at this point of the stream. It ends with MarketSnapshotEnd. A snapshot changes nothing">
    <field name="header" id="1" type="eventHeader"/>
    <field name="assetCount" id="2" type="int32"/>
    <field name="instrumentCount" id="3" type="int32"/>
  </sbe:message>
  <sbe:message name="MarketSnapshotAsset" id="124">
    <field name="header" id="1" type="eventHeader"/>
    <field name="symbol" id="2" type="packed2"/>
    <field name="assetId" id="3" type="int32"/>
    <field name="decimals" id="4" type="int32"/>
  </sbe:message>
  <sbe:message name="MarketSnapshotInstrument" id="125" description="An instrument. The levels of its book follow">
    <field name="header" id="1" type="eventHeader"/>
    <field name="symbol" id="2" type="packed2"/>
    <field name="tickQuoteUnits" id="3" type="int64"/>
    <field name="lotBaseUnits" id="4" type="int64"/>
    <field name="quoteUnitsPerTickLot" id="5" type="int64"/>
    <field name="minQuantityLots" id="6" type="int64"/>
    <field name="maxQuantityLots" id="7" type="int64"/>
    <field name="maxPriceTicks" id="8" type="int64"/>
    <field name="minNotional" id="9" type="int64"/>
    <field name="maxNotional" id="10" type="int64"/>
    <field name="updateId" id="11" type="int64" description="Update id of the newest BookDelta; 0 before the first"/>
    <field name="instrumentId" id="12" type="int32"/>
    <field name="baseAssetId" id="13" type="int32"/>
    <field name="quoteAssetId" id="14" type="int32"/>
    <field name="makerFeePpm" id="15" type="int32"/>
    <field name="takerFeePpm" id="16" type="int32"/>
    <field name="priceRangeBasisPoints" id="17" type="int32"/>
    <field name="state" id="18" type="InstrumentState"/>
    <field name="rules" id="19" type="instrumentRules" sinceVersion="2"/>
    <field name="announcedRules" id="20" type="instrumentRules" sinceVersion="2"/>
    <field name="announcedNs" id="21" type="int64" sinceVersion="2" description="When announcedRules take effect; 0: no change is announced"/>
  </sbe:message>
  <sbe:message name="MarketSnapshotLevel" id="126" description="A price level of the preceding instrument. Bids come first, best price first">
    <field name="header" id="1" type="eventHeader"/>
    <field name="priceTicks" id="2" type="int64"/>
    <field name="quantityLots" id="3" type="int64" description="As in BookDelta"/>
    <field name="orderCount" id="4" type="int32"/>
    <field name="instrumentId" id="5" type="int32"/>
    <field name="side" id="6" type="Side"/>
  </sbe:message>
  <sbe:message name="MarketSnapshotOrder" id="140" description="An open order. Those of one price are in the order of their priority">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="int64"/>
    <field name="priceTicks" id="3" type="int64"/>
    <field name="remainingLots" id="4" type="int64"/>
    <field name="displayLots" id="5" type="int64" description="Slice of an iceberg; else 0"/>
    <field name="shownLots" id="6" type="int64" description="Displayed now; 0 if the order is not in the book"/>
    <field name="instrumentId" id="7" type="int32"/>
    <field name="side" id="8" type="Side"/>
  </sbe:message>
  <sbe:message name="MarketSnapshotEnd" id="127">
    <field name="header" id="1" type="eventHeader"/>
    <field name="levelCount" id="2" type="int64"/>
  </sbe:message>
  <sbe:message name="OrderListAccepted" id="128" description="The OrderAccepted events of its orders follow, from the last order to the first, with the ids orderListId, orderListId + 1 and so on">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderListId" id="2" type="int64"/>
    <field name="accountId" id="3" type="int64"/>
    <field name="clientListId" id="4" type="packed4" description="Zeros for none"/>
    <field name="instrumentId" id="5" type="int32"/>
    <field name="listType" id="6" type="OrderListType"/>
  </sbe:message>
  <sbe:message name="QuoteRejected" id="129" description="A side of a quote was rejected. Its order, if there was one, has been cancelled">
    <field name="header" id="1" type="eventHeader"/>
    <field name="accountId" id="2" type="int64"/>
    <field name="reportNumber" id="3" type="int64" description="Report sequence number within the account, see io.bourse.engine.Order"/>
    <field name="quoteSetId" id="4" type="int32"/>
    <field name="instrumentId" id="5" type="int32"/>
    <field name="side" id="6" type="Side"/>
    <field name="reason" id="7" type="ResultCode"/>
  </sbe:message>
  <sbe:message name="InstrumentChanged" id="130" sinceVersion="2" description="New rules are announced or take effect">
    <field name="header" id="1" type="eventHeader"/>
    <field name="effectiveNs" id="2" type="int64"/>
    <field name="rules" id="3" type="instrumentRules"/>
    <field name="instrumentId" id="4" type="int32"/>
    <field name="isEffective" id="5" type="uint8" description="0: an announcement"/>
  </sbe:message>
  <sbe:message name="AuctionIndicated" id="131" sinceVersion="2" description="The result of an auction if it ended now; zeros if nothing would trade">
    <field name="header" id="1" type="eventHeader"/>
    <field name="priceTicks" id="2" type="int64"/>
    <field name="quantityLots" id="3" type="int64"/>
    <field name="surplusLots" id="4" type="int64" description="Unmatched at that price; positive for buyers"/>
    <field name="endNs" id="5" type="int64" description="0: the operator ends the auction"/>
    <field name="instrumentId" id="6" type="int32"/>
  </sbe:message>
  <sbe:message name="MaxPriceChanged" id="132" description="InstrumentChanged follows. Only by the rules of 0.9">
    <field name="header" id="1" type="eventHeader"/>
    <field name="maxPriceTicks" id="2" type="int64"/>
    <field name="instrumentId" id="3" type="int32"/>
  </sbe:message>
  <sbe:message name="RowChanged" id="133" description="A piece of a row of users or custody. The pieces of a row are consecutive events; io.bourse.wire.RowEvents joins them">
    <field name="header" id="1" type="eventHeader"/>
    <field name="isFirst" id="2" type="uint8"/>
    <field name="isLast" id="3" type="uint8"/>
    <field name="isRemoved" id="4" type="uint8"/>
    <field name="length" id="5" type="uint8" description="Bytes of the piece that are used"/>
    <field name="piece" id="6" type="rowPiece"/>
  </sbe:message>
  <sbe:message name="AssetRemoved" id="134" description="It was never used. Only by the rules of 0.9">
    <field name="header" id="1" type="eventHeader"/>
    <field name="assetId" id="2" type="int32"/>
  </sbe:message>
  <sbe:message name="InstrumentRemoved" id="135" description="It was never used. Only by the rules of 0.9">
    <field name="header" id="1" type="eventHeader"/>
    <field name="instrumentId" id="2" type="int32"/>
  </sbe:message>
  <sbe:message name="SelfTradePreventionSet" id="136" description="An account has set the mode of its orders that name none">
    <field name="header" id="1" type="eventHeader"/>
    <field name="accountId" id="2" type="int64"/>
    <field name="mode" id="3" type="SelfTradePrevention"/>
  </sbe:message>
  <sbe:message name="CommandResult" id="120" description="The last event of every sequenced command, accepted or rejected. Each command has exactly one">
    <field name="header" id="1" type="eventHeader"/>
    <field name="clientOrderId" id="2" type="packed4"/>
    <field name="correlationId" id="3" type="int64"/>
    <field name="inSequence" id="4" type="int64"/>
    <field name="accountId" id="5" type="int64"/>
    <field name="subjectId" id="6" type="int64" description="Id of the order, account, withdrawal, asset or instrument that the command refers to; 0 if none was created"/>
    <field name="executedLots" id="7" type="int64"/>
    <field name="executedQuote" id="8" type="int64"/>
    <field name="remainingLots" id="9" type="int64"/>
    <field name="available" id="10" type="int64" description="Deposits and withdrawals: the balance after it"/>
    <field name="locked" id="11" type="int64"/>
    <field name="gatewayId" id="12" type="int32"/>
    <field name="clientSessionId" id="13" type="int32"/>
    <field name="count" id="14" type="int32" description="CancelAll: number of cancelled orders; MassQuote: number of rejected sides; OpenSession: id of the session"/>
    <field name="commandTemplateId" id="15" type="uint16"/>
    <field name="resultCode" id="16" type="ResultCode"/>
    <field name="orderStatus" id="17" type="OrderStatus" description="255 (null) if the command does not refer to an order"/>
    <field name="reportNumber" id="18" type="int64" description="Requests of client sessions: number of this event among the reports of the account; OpenSession: number of the newest report; else 0"/>
  </sbe:message>

  <!-- Perpetual futures -->
  <sbe:message name="ListPerpetual" id="74" description="Defines a perpetual; for the operator">
    <field name="header" id="1" type="commandHeader"/>
    <field name="definition" id="2" type="definitionBlock"/>
    <field name="terms" id="3" type="perpetualTerms"/>
  </sbe:message>
  <sbe:message name="SetPerpetualTerms" id="75" description="Replaces the terms of a perpetual; for the operator">
    <field name="header" id="1" type="commandHeader"/>
    <field name="terms" id="2" type="perpetualTerms"/>
    <field name="instrumentId" id="3" type="int32"/>
  </sbe:message>
  <sbe:message name="ObserveIndex" id="76" description="Records the price of an index source; for the operator">
    <field name="header" id="1" type="commandHeader"/>
    <field name="priceTicks" id="2" type="int64"/>
    <field name="timeNs" id="3" type="int64"/>
    <field name="instrumentId" id="4" type="int32"/>
    <field name="source" id="5" type="int32" description="0 to 7"/>
  </sbe:message>
  <sbe:message name="PayFund" id="77" description="Pays into an insurance fund, or out of it if the amount is negative; for the operator">
    <field name="header" id="1" type="commandHeader"/>
    <field name="idempotencyId" id="2" type="id128"/>
    <field name="otherAccountId" id="3" type="int64" description="0 for the collected fees"/>
    <field name="amount" id="4" type="int64"/>
    <field name="instrumentId" id="5" type="int32"/>
  </sbe:message>
  <sbe:message name="ChangeMargin" id="78" description="Changes a futures wallet or the settings of a position">
    <field name="header" id="1" type="commandHeader"/>
    <field name="idempotencyId" id="2" type="id128" description="Only for a transfer"/>
    <field name="value" id="3" type="int64" description="The amount or the leverage"/>
    <field name="subjectId" id="4" type="int32" description="The asset of a transfer, and otherwise the instrument"/>
    <field name="action" id="5" type="MarginAction"/>
  </sbe:message>
  <sbe:message name="ListPerpetualWithSafeguards" id="79" description="ListPerpetual with chosen safeguards">
    <field name="header" id="1" type="commandHeader"/>
    <field name="definition" id="2" type="definitionBlock"/>
    <field name="terms" id="3" type="perpetualTerms"/>
    <field name="safeguards" id="4" type="perpetualSafeguards"/>
  </sbe:message>
  <sbe:message name="ChangePerpetualTerms" id="89" description="Replaces the terms and the safeguards of a perpetual at a time; for the operator">
    <field name="header" id="1" type="commandHeader"/>
    <field name="terms" id="2" type="perpetualTerms"/>
    <field name="safeguards" id="3" type="perpetualSafeguards"/>
    <field name="effectiveNs" id="4" type="int64"/>
    <field name="instrumentId" id="5" type="int32"/>
  </sbe:message>
  <sbe:message name="ControlPerpetual" id="90" description="Restricts or ends a perpetual for the operator, or sets a user's backstop offer or countdown">
    <field name="header" id="1" type="commandHeader"/>
    <field name="subject" id="2" type="int64"/>
    <field name="value" id="3" type="int64"/>
    <field name="instrumentId" id="4" type="int32"/>
    <field name="action" id="5" type="PerpetualAction"/>
  </sbe:message>
  <sbe:message name="ObserveIndexWithKey" id="91" description="ObserveIndex with the id of the feeder's key">
    <field name="header" id="1" type="commandHeader"/>
    <field name="priceTicks" id="2" type="int64"/>
    <field name="timeNs" id="3" type="int64"/>
    <field name="keyId" id="4" type="int64"/>
    <field name="instrumentId" id="5" type="int32"/>
    <field name="source" id="6" type="int32"/>
  </sbe:message>
  <sbe:message name="QueryPositions" id="82" description="Asks for the futures wallets and positions of the account">
    <field name="header" id="1" type="commandHeader"/>
    <field name="withQuantiles" id="2" type="uint8"/>
  </sbe:message>
  <sbe:message name="QueryPerpetual" id="83" description="Asks for the terms and the state of a perpetual">
    <field name="header" id="1" type="commandHeader"/>
    <field name="instrumentId" id="2" type="int32"/>
  </sbe:message>
  <sbe:message name="QueryAtRisk" id="84" description="Asks for the margins that have had a margin call; for the operator">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="PositionsReply" id="85">
    <field name="correlationId" id="1" type="int64"/>
    <field name="eventSequence" id="2" type="int64"/>
    <field name="reportNumber" id="3" type="int64"/>
    <group name="wallets" id="4" dimensionType="groupSizeEncoding">
      <field name="balance" id="5" type="int64"/>
      <field name="equity" id="6" type="int64"/>
      <field name="available" id="7" type="int64"/>
      <field name="withdrawable" id="8" type="int64"/>
      <field name="assetId" id="9" type="int32"/>
    </group>
    <group name="positions" id="10" dimensionType="groupSizeEncoding">
      <field name="lots" id="11" type="int64"/>
      <field name="cost" id="12" type="int64"/>
      <field name="markTicks" id="13" type="int64"/>
      <field name="isolatedBalance" id="14" type="int64"/>
      <field name="bids" id="15" type="int64"/>
      <field name="asks" id="16" type="int64"/>
      <field name="positionMargin" id="17" type="int64"/>
      <field name="orderMargin" id="18" type="int64"/>
      <field name="maintenance" id="19" type="int64"/>
      <field name="liquidationMicroTicks" id="20" type="int64"/>
      <field name="instrumentId" id="21" type="int32"/>
      <field name="leverage" id="22" type="int32"/>
      <field name="isIsolated" id="23" type="uint8"/>
      <field name="quantile" id="24" type="uint8"/>
    </group>
  </sbe:message>
  <sbe:message name="PositionCourses" id="141" description="Follows each PositionsReply, with an entry for each position that has lots">
    <group name="courses" id="1" dimensionType="groupSizeEncoding">
      <field name="filledNs" id="2" type="int64" description="The time of the last fill"/>
      <field name="breakEvenValue" id="3" type="int64" description="The cost, plus the fees and less the realised profit since the position was opened"/>
      <field name="instrumentId" id="4" type="int32"/>
    </group>
  </sbe:message>
  <sbe:message name="PerpetualReply" id="86" description="Everything after the correlation id is 0 if there is no such perpetual">
    <field name="correlationId" id="1" type="int64"/>
    <field name="timestampNs" id="2" type="int64"/>
    <field name="terms" id="3" type="perpetualTerms"/>
    <field name="state" id="4" type="perpetualState"/>
    <field name="defaultLeverage" id="5" type="int32"/>
    <group name="sources" id="6" dimensionType="groupSizeEncoding">
      <field name="priceTicks" id="7" type="int64"/>
      <field name="timeNs" id="8" type="int64"/>
    </group>
  </sbe:message>
  <sbe:message name="PerpetualControls" id="92" description="Follows each PerpetualReply. What does not apply is 0">
    <field name="safeguards" id="1" type="perpetualSafeguards"/>
    <field name="announcedTerms" id="2" type="perpetualTerms"/>
    <field name="announcedSafeguards" id="3" type="perpetualSafeguards"/>
    <field name="effectiveNs" id="4" type="int64"/>
    <field name="reopenedNs" id="5" type="int64"/>
    <field name="delistingNs" id="6" type="int64"/>
    <field name="settlementTicks" id="7" type="int64"/>
    <field name="isReduceOnly" id="8" type="uint8"/>
    <field name="sharesDeficit" id="9" type="uint8"/>
    <group name="backstops" id="10" dimensionType="groupSizeEncoding">
      <field name="accountId" id="11" type="int64"/>
      <field name="notionalMax" id="12" type="int64"/>
    </group>
  </sbe:message>
  <sbe:message name="AtRiskReply" id="87">
    <field name="correlationId" id="1" type="int64"/>
    <field name="totalCount" id="2" type="int32"/>
    <group name="margins" id="3" dimensionType="groupSizeEncoding">
      <field name="accountId" id="4" type="int64"/>
      <field name="equity" id="5" type="int64"/>
      <field name="maintenance" id="6" type="int64"/>
      <field name="assetId" id="7" type="int32"/>
      <field name="instrumentId" id="8" type="int32" description="0 for a cross wallet"/>
    </group>
  </sbe:message>
  <sbe:message name="PositionChanged" id="137" description="An entry of the futures ledger, with the state after it; see io.bourse.derivatives.PositionChange">
    <field name="header" id="1" type="eventHeader"/>
    <field name="accountId" id="2" type="int64"/>
    <field name="referenceId" id="3" type="int64"/>
    <field name="orderId" id="4" type="int64"/>
    <field name="filledLots" id="5" type="int64"/>
    <field name="priceTicks" id="6" type="int64"/>
    <field name="amount" id="7" type="int64"/>
    <field name="fee" id="8" type="int64"/>
    <field name="walletBalance" id="9" type="int64"/>
    <field name="isolatedBalance" id="10" type="int64"/>
    <field name="lots" id="11" type="int64"/>
    <field name="cost" id="12" type="int64"/>
    <field name="markTicks" id="13" type="int64"/>
    <field name="maintenance" id="14" type="int64"/>
    <field name="assetId" id="15" type="int32"/>
    <field name="instrumentId" id="16" type="int32"/>
    <field name="leverage" id="17" type="int32"/>
    <field name="isIsolated" id="18" type="uint8"/>
    <field name="cause" id="19" type="PositionCause"/>
  </sbe:message>
  <sbe:message name="MarkSet" id="138" description="The state of a perpetual, once a second and at its delisting. Under the rules of 0.11 and later, the block ends with a SourcePrices">
    <field name="header" id="1" type="eventHeader"/>
    <field name="state" id="2" type="perpetualState"/>
  </sbe:message>
  <sbe:message name="FundingRound" id="139" description="A funding round was fixed. Its payments follow as PositionChanged">
    <field name="header" id="1" type="eventHeader"/>
    <field name="rate" id="2" type="int64" description="A multiple of 10^-8"/>
    <field name="markTicks" id="3" type="int64"/>
    <field name="instrumentId" id="4" type="int32"/>
    <field name="round" id="5" type="int32"/>
  </sbe:message>

  <!-- ======== tails: they have no header, and follow the fields of another message, whose block length tells whether they are there ======== -->

  <sbe:message name="OffBookFill" id="142" description="Follows the fields of an OrderExpired. The order has had one fill of its executed lots at its price, which is no trade">
    <field name="quoteAmount" id="1" type="int64"/>
    <field name="quoteAssetId" id="2" type="int32" description="0 if this tail only keeps the place before an OrderDescription, and the order has expired"/>
  </sbe:message>
  <sbe:message name="PositionTail" id="143" description="Follows the fields of a PositionChanged under the rules of 0.11 and later. It counts from the fill that opened the position">
    <field name="realised" id="1" type="int64" description="The realised profit before fees"/>
    <field name="breakEvenValue" id="2" type="int64" description="The cost, plus the fees and less the realised profit"/>
  </sbe:message>
  <sbe:message name="SourcePrices" id="144" description="Follows the fields of a MarkSet">
    <field name="pricesTicks" id="1" type="sourcePrices" description="By index source; 0 if its price is not fresh"/>
  </sbe:message>
  <sbe:message name="OrderDescription" id="145" description="An order after an event. Under the rules of 0.12 and later, it follows the fields of OrderAmended, OrderTriggered and OrderCancelled, and the OffBookFill of an OrderExpired. Trade and PreventedMatch have that of the maker and then that of the taker. Its zero bytes are left out, see io.bourse.wire.OrderDescriptions">
    <field name="timestampNs" id="1" type="int64" description="Time of entry"/>
    <field name="sessionId" id="2" type="int64"/>
    <field name="quoteSetId" id="3" type="int32"/>
    <field name="orderType" id="4" type="OrderType"/>
    <field name="timeInForce" id="5" type="TimeInForce"/>
    <field name="selfTradePrevention" id="6" type="SelfTradePrevention"/>
    <field name="cancelOnDisconnect" id="7" type="uint8"/>
    <field name="priceTicks" id="8" type="int64"/>
    <field name="quantityLots" id="9" type="int64"/>
    <field name="clientOrderId" id="10" type="packed4"/>
    <field name="executedLots" id="11" type="int64"/>
    <field name="executedQuote" id="12" type="int64"/>
    <field name="preventedLots" id="13" type="int64"/>
    <field name="quoteAmount" id="14" type="int64"/>
    <field name="stopPriceTicks" id="15" type="int64" description="Current trigger price of a stop; else 0"/>
    <field name="displayLots" id="16" type="int64"/>
    <field name="expireTimeNs" id="17" type="int64"/>
    <field name="orderListId" id="18" type="int64"/>
    <field name="labels" id="19" type="labels"/>
    <field name="formerClientOrderId" id="20" type="packed4" description="Only if isRenamed is 1"/>
    <field name="trailingDeltaBasisPoints" id="21" type="int32"/>
    <field name="stage" id="22" type="OrderStage" description="PENDING also in the OrderAmended with which a pending order enters"/>
    <field name="isRenamed" id="23" type="uint8" description="1: this event has changed the client order id"/>
    <field name="triggersProtection" id="24" type="uint8" description="1: this trade has reached a limit of the quote set"/>
  </sbe:message>
  <sbe:message name="NetLimit" id="146" description="May follow the fields of a ResetProtection. Rules before 0.12 ignore it">
    <field name="maxNetLots" id="1" type="int64" description="The difference between the lots bought and sold in a window that triggers the protection; 0: no limit"/>
  </sbe:message>

  <!-- ======== messages that exist only under the rules of 0.12 and later ======== -->

  <sbe:message name="PackedPacket" id="147" description="Like CompactPacket, but each record has only the bytes that differ from the previous record of its kind, see io.bourse.wire.RecordPacking">
    <field name="header" id="1" type="eventHeader" description="Header of the first event in the packet"/>
    <field name="previousChainHash" id="2" type="uint32" description="Chain hash of the preceding event; 0 at the start of the stream"/>
    <field name="eventCount" id="3" type="uint32" description="Events in the records that follow"/>
  </sbe:message>
  <sbe:message name="RulesInForce" id="148" description="Follows the EngineTime of a GatewayLogonReply, in the same egress message">
    <field name="ruleLevel" id="1" type="int32" description="The second number of the release, such as 12"/>
  </sbe:message>
  <sbe:message name="QueryQuotes" id="149" description="Like QueryOpenOrders, but only for the sides of quotes">
    <field name="header" id="1" type="commandHeader"/>
    <field name="afterOrderId" id="2" type="int64"/>
    <field name="instrumentId" id="3" type="int32" description="0 for every instrument"/>
  </sbe:message>
  <sbe:message name="QueryProtection" id="150" description="Asks for the quote sets of the account">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="ProtectionReply" id="151">
    <field name="correlationId" id="1" type="int64"/>
    <field name="reportNumber" id="2" type="int64" description="Newest report of the account"/>
    <group name="quoteSets" id="3" dimensionType="groupSizeEncoding" description="The sums are those of the present window, or of the one that has triggered the protection">
      <field name="windowNs" id="4" type="int64"/>
      <field name="maxLots" id="5" type="int64"/>
      <field name="maxNetLots" id="6" type="int64"/>
      <field name="lots" id="7" type="int64"/>
      <field name="netLots" id="8" type="int64" description="Negative if more was sold than bought"/>
      <field name="fills" id="9" type="int64"/>
      <field name="maxFills" id="10" type="int32"/>
      <field name="quoteSetId" id="11" type="int32"/>
      <field name="isTriggered" id="12" type="uint8"/>
    </group>
  </sbe:message>

  <!-- ======== messages that exist only under the rules of 0.13 and later ======== -->

  <sbe:message name="SetExits" id="152" description="Sets the take profit and the stop loss of a whole position: both or neither">
    <field name="header" id="1" type="commandHeader"/>
    <field name="positionLots" id="2" type="int64" description="The signed position that the sender has seen; the lowest int64 for any"/>
    <field name="takeProfitTicks" id="3" type="int64" description="0 for none; the lowest int64 leaves it as it is"/>
    <field name="stopLossTicks" id="4" type="int64" description="0 for none; the lowest int64 leaves it as it is"/>
    <field name="instrumentId" id="5" type="int32"/>
  </sbe:message>
  <sbe:message name="QueryOrderPreview" id="153" description="Asks what an order in a spot market or a perpetual would cost, and how large it can be">
    <field name="header" id="1" type="commandHeader"/>
    <field name="priceTicks" id="2" type="int64" description="Limit; 0 for none"/>
    <field name="stopPriceTicks" id="3" type="int64" description="Trigger of a stop; else 0"/>
    <field name="quantityLots" id="4" type="int64" description="0 asks only for the largest quantity"/>
    <field name="instrumentId" id="5" type="int32"/>
    <field name="side" id="6" type="Side"/>
    <field name="isReduceOnly" id="7" type="uint8"/>
    <field name="quoteAmount" id="8" type="int64" description="What a market buy in a spot market spends, in place of a quantity; else 0"/>
  </sbe:message>
  <sbe:message name="OrderPreviewReply" id="154">
    <field name="correlationId" id="1" type="int64"/>
    <field name="maxLots" id="2" type="int64"/>
    <field name="cost" id="3" type="int64" description="The part of the available balance or margin that the order would take"/>
    <field name="liquidationMicroTicks" id="4" type="int64" description="Of the position after the order; 0 for none"/>
    <field name="resultCode" id="5" type="ResultCode" description="Why the order or one of its fills would be refused; else OK"/>
    <field name="fee" id="6" type="int64" description="Of a spot order, at the higher of the account's two rates"/>
    <field name="isFeeInQuote" id="7" type="uint8" description="0 if that fee is in the base asset"/>
  </sbe:message>
</sbe:messageSchema>

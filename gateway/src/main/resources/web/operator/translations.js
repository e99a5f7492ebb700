// The German and Chinese texts of the operator's page. {0} is the first value in a text.

/** @type {Record<string, [de: string, zh: string]>} By their English text. */
export const TEXTS = {
  // The frame
  Operations: ['Betrieb', '运营后台'], 'Log in as an operator': ['Als Operator anmelden', '运营人员登录'], Name: ['Name', '名称'],
  Password: ['Passwort', '密码'], Code: ['Code', '验证码'], 'Log in': ['Anmelden', '登录'], 'Log out': ['Abmelden', '退出'],
  'Name or password is wrong.': ['Name oder Passwort ist falsch.', '名称或密码错误。'],
  'The page was not used for a while. Log in again.': [
    'Die Seite wurde eine Weile nicht benutzt. Melden Sie sich neu an.',
    '页面长时间未使用，请重新登录。'],
  'Your session has ended. Log in again.': ['Ihre Sitzung ist beendet. Melden Sie sich neu an.', '会话已结束，请重新登录。'],
  'This is the state of {0}.': ['Dies ist der Stand von {0}.', '当前显示的是 {0} 的状态。'],
  'Your login is older than 10 minutes. Log in again to change this.': [
    'Ihre Anmeldung ist älter als 10 Minuten. Melden Sie sich für diese Änderung neu an.',
    '登录已超过 10 分钟，请重新登录后再修改。'],
  'The gateway does not respond.': ['Das Gateway antwortet nicht.', '网关没有响应。'],
  '{0} can have at most {1} decimals.': ['{0} darf höchstens {1} Nachkommastellen haben.', '{0}最多可有 {1} 位小数。'],
  'The outcome is not known. Look at the audit log before you repeat this.': [
    'Das Ergebnis ist unbekannt. Sehen Sie im Audit-Log nach, bevor Sie dies wiederholen.',
    '结果未知。重试前请先查看审计日志。'],
  'The audit log records this under your name.': ['Das Audit-Log hält dies unter Ihrem Namen fest.', '此操作将以您的名义记入审计日志。'],
  'This waits for a second operator.': ['Dies wartet auf einen zweiten Operator.', '正在等待第二位运营人员批准。'],
  'Done.': ['Erledigt.', '已完成。'], Close: ['Schließen', '关闭'], Cancel: ['Abbrechen', '取消'],
  Propose: ['Vorschlagen', '生成建议'], Review: ['Prüfen', '核对'], Back: ['Zurück', '返回'], Confirm: ['Bestätigen', '确认'],
  'None.': ['Keine.', '无。'], Actions: ['Aktionen', '操作'], Older: ['Ältere', '更早'], Later: ['Spätere', '更晚'],
  'Only the first {0} are shown.': ['Nur die ersten {0} werden gezeigt.', '仅显示前 {0} 条。'],
  'Only the newest {0} are shown.': ['Nur die neuesten {0} werden gezeigt.', '仅显示最新的 {0} 条。'],
  'Only the oldest {0} are shown.': ['Nur die ältesten {0} werden gezeigt.', '仅显示最早的 {0} 条。'],

  // Cluster, sessions and operators
  Cluster: ['Cluster', '集群'], Members: ['Mitglieder', '节点'], Member: ['Mitglied', '节点'], Host: ['Host', '主机'],
  State: ['Zustand', '状态'], leader: ['Leader', '主节点'], follower: ['Follower', '从节点'],
  'no leader': ['kein Leader', '无主节点'], 'down: {0}': ['ausgefallen: {0}', '故障：{0}'],
  'Recorded events in bytes': ['Aufgezeichnete Ereignisse in Bytes', '已记录事件（字节）'], 'Term {0}': ['Term {0}', '任期 {0}'],
  Consumers: ['Konsumenten', '消费者'], Consumer: ['Konsument', '消费者'], Writes: ['Schreibt in', '写入'],
  'At event': ['Bei Ereignis', '当前事件'], 'Events behind': ['Rückstand in Ereignissen', '落后事件数'],
  Gateways: ['Gateways', '网关'], Address: ['Adresse', '地址'], 'this one': ['dieses', '本网关'],
  'no response': ['keine Antwort', '无响应'], Sessions: ['Sitzungen', '会话'],
  'FIX and binary sessions at gateway {0}': ['FIX- und Binärsitzungen an Gateway {0}', '网关 {0} 上的 FIX 和二进制会话'],
  Account: ['Konto', '账户'], Session: ['Sitzung', '会话'], Protocol: ['Protokoll', '协议'],
  'Logins at all gateways': ['Anmeldungen an allen Gateways', '所有网关上的登录'], Client: ['Client', '客户端'],
  Opened: ['Begonnen', '开始时间'], 'Last used': ['Zuletzt benutzt', '最近使用'], 'Audit log': ['Audit-Log', '审计日志'],
  'Audit log ({0})': ['Audit-Log ({0})', '审计日志（{0}）'], Time: ['Zeit', '时间'], Who: ['Wer', '操作人'], From: ['Von', '自'],
  Action: ['Aktion', '操作'], Request: ['Anfrage', '请求'], Before: ['Vorher', '修改前'], Outcome: ['Ergebnis', '结果'],
  unknown: ['unbekannt', '未知'], Operators: ['Operatoren', '运营人员'], Role: ['Rolle', '角色'],
  'Log-in': ['Anmeldung', '登录方式'], 'password only': ['nur Passwort', '仅密码'],
  'password and code': ['Passwort und Code', '密码和验证码'],
  'Change them on a host with this command:': ['Zum Ändern auf einem Host:', '请在主机上用此命令修改：'],
  'Your logins': ['Ihre Anmeldungen', '您的登录'], 'Change password': ['Passwort ändern', '修改密码'],
  'New password': ['Neues Passwort', '新密码'],
  'All your sessions end. Log in with the new password.': [
    'Alle Ihre Sitzungen enden. Melden Sie sich mit dem neuen Passwort an.',
    '您的所有会话都将结束，请用新密码登录。'],
  'Add authenticator app': ['Authenticator-App hinzufügen', '添加验证器应用'],
  'Remove authenticator app': ['Authenticator-App entfernen', '移除验证器应用'],
  'Enter this key in the app:': ['Geben Sie diesen Schlüssel in der App ein:', '请在应用中输入此密钥：'],
  'Every login will need a code.': ['Jede Anmeldung braucht dann einen Code.', '此后每次登录都需要验证码。'],
  'Your password alone will be enough to log in.': ['Zur Anmeldung genügt dann Ihr Passwort.', '此后仅凭密码即可登录。'],

  // Markets and assets
  Markets: ['Märkte', '市场'], Market: ['Markt', '市场'], Maker: ['Maker', '挂单'], Taker: ['Taker', '吃单'],
  'Price step': ['Preisschritt', '价格步长'], 'Quantity step': ['Mengenschritt', '数量步长'], Quantity: ['Menge', '数量'],
  Value: ['Wert', '金额'], '{0} to {1}': ['{0} bis {1}', '{0} 至 {1}'], '{0} or more': ['ab {0}', '{0} 起'],
  'Price range': ['Preisspanne', '市价范围'], 'Price band': ['Preisband', '限价范围'],
  'A market needs two assets.': ['Ein Markt braucht zwei Assets.', '一个市场需要两种资产。'], Auctions: ['Auktionen', '集合竞价'],
  'Indicative price': ['Indikativer Preis', '参考价'], 'Surplus of buyers': ['Kaufüberhang', '买方剩余'],
  Ends: ['Ende', '结束时间'], 'Announced changes': ['Angekündigte Änderungen', '已公告的变更'], Rules: ['Regeln', '规则'],
  'Fees of other tiers': ['Gebühren anderer Stufen', '其他等级的费率'], Tier: ['Stufe', '等级'],
  'Change the state of {0}': ['Zustand von {0} ändern', '修改 {0} 的状态'],
  'Orders are accepted and matched. An auction ends with its trades.': [
    'Orders werden angenommen und ausgeführt. Eine Auktion endet mit ihren Umsätzen.',
    '接受并撮合订单。集合竞价成交后结束。'],
  'New orders are rejected and nothing is matched. Open orders stay.': [
    'Neue Orders werden abgelehnt, nichts wird ausgeführt. Offene Orders bleiben.',
    '拒绝新订单，停止撮合。未成交订单保留。'],
  'Orders can only be cancelled.': ['Orders können nur storniert werden.', '只能撤单。'],
  'Orders gather without trading, until you set TRADING or CLOSED.': [
    'Orders sammeln sich ohne Handel, bis Sie TRADING oder CLOSED setzen.',
    '只收集订单而不成交，直到设为 TRADING 或 CLOSED。'],
  'New orders are rejected until the market opens.': ['Neue Orders werden abgelehnt, bis der Markt öffnet.', '开市前拒绝新订单。'],
  'An auction ends with its trades. New orders are rejected, and orders for the day expire.': [
    'Eine Auktion endet mit ihren Umsätzen. Neue Orders werden abgelehnt, Tagesorders verfallen.',
    '集合竞价成交后结束。拒绝新订单，当日订单失效。'],
  'All orders are cancelled. The market can never be opened again.': [
    'Alle Orders werden storniert. Der Markt kann nie wieder öffnen.',
    '所有订单将被撤销。该市场永远无法重新开放。'],
  Fees: ['Gebühren', '费率'], 'Set the fees of {0}': ['Gebühren von {0} festlegen', '设置 {0} 的费率'],
  'Fee tier': ['Gebührenstufe', '费率等级'], 'Maker fee': ['Maker-Gebühr', '挂单费率'], 'Taker fee': ['Taker-Gebühr', '吃单费率'],
  'Makers of this tier pay {0} % and takers {1} %.': [
    'Maker dieser Stufe zahlen {0} %, Taker {1} %.',
    '该等级的挂单方支付 {0} %，吃单方支付 {1} %。'],
  'A fee of {0} % takes {1} of every 100 that a customer trades. Usual fees are below {2} %.': [
    'Eine Gebühr von {0} % nimmt {1} von je 100, die ein Kunde handelt. Üblich sind weniger als {2} %.',
    '{0} % 的费率意味着客户每交易 100 就收取 {1}。通常的费率低于 {2} %。'],
  'Without price protection, one mistyped order can trade at any price.': [
    'Ohne Preisschutz kann eine vertippte Order zu jedem Preis handeln.',
    '没有价格保护时，一笔输错的订单可能以任意价格成交。'],
  Filters: ['Filter', '交易限制'], 'Change the filters of {0}': ['Filter von {0} ändern', '修改 {0} 的交易限制'],
  'An empty field changes nothing. Without a time the change applies at once.': [
    'Ein leeres Feld ändert nichts. Ohne Zeitpunkt gilt die Änderung sofort.',
    '留空的项不变。不填时间则立即生效。'],
  'Market orders trade within': ['Market-Orders handeln innerhalb von', '市价单成交范围'],
  'Limits must be within': ['Limits müssen liegen innerhalb von', '限价允许范围'],
  'Smallest quantity': ['Kleinste Menge', '最小数量'], 'Largest quantity': ['Größte Menge', '最大数量'],
  'Smallest value': ['Kleinster Wert', '最小金额'], 'Largest value': ['Größter Wert', '最大金额'],
  'Volatility auction in ms': ['Volatilitätsauktion in ms', '波动性竞价时长（毫秒）'],
  'From, in your time zone': ['Ab, in Ihrer Zeitzone', '生效时间（您的时区）'],
  'Open orders that do not fit new steps are cancelled. This replaces an announced change.': [
    'Offene Orders, die nicht zu neuen Schritten passen, werden storniert. Dies ersetzt eine angekündigte Änderung.',
    '不符合新步长的未成交订单将被撤销。此操作会取代已公告的变更。'],
  Assets: ['Assets', '资产'], Asset: ['Asset', '资产'], Decimals: ['Nachkommastellen', '小数位'],
  'Withdrawals of a user in 24 hours': ['Auszahlungen je Nutzer in 24 Stunden', '每位用户 24 小时提现额'],
  'Two approvals above': ['Zwei Freigaben über', '超过此额需两人批准'],
  'Deposits: two operators above': ['Einzahlungen: zwei Operatoren über', '充值超过此额需两人批准'], Limits: ['Limits', '限额'],
  'Limit withdrawals and deposits of {0}': ['Aus- und Einzahlungen von {0} begrenzen', '限制 {0} 的提现和充值'],
  'For one user in 24 hours': ['Für einen Nutzer in 24 Stunden', '每位用户 24 小时内'],
  'The limits apply to withdrawals and deposits that are requested from now on.': [
    'Die Limits gelten für Aus- und Einzahlungen, die ab jetzt beantragt werden.',
    '限额适用于此后发起的提现和充值。'],
  'New asset': ['Neues Asset', '新资产'], 'New asset {0}': ['Neues Asset {0}', '新资产 {0}'],
  'Symbol, such as USDC': ['Symbol, etwa USDC', '代码，例如 USDC'],
  'Decimals on its chain, or of the currency': ['Nachkommastellen auf der Chain oder der Währung', '链上或该货币的小数位'],
  'Most coins that the exchange will hold, such as the whole supply': [
    'Höchster Bestand der Börse, etwa der gesamte Umlauf',
    '交易所最多持有的数量，例如总发行量'],
  'The supply must be above zero and below {0}. List a multiple of a coin with more.': [
    'Der Bestand muss über null und unter {0} liegen. Listen Sie sonst ein Vielfaches des Coins.',
    '数量须大于零且小于 {0}。若超出，请以该币的倍数为单位上架。'],
  'More decimals allow finer prices and quantities. These leave room for ten times the supply.': [
    'Mehr Nachkommastellen erlauben feinere Preise und Mengen. Diese lassen Platz für den zehnfachen Bestand.',
    '小数位越多，价格和数量越精细。此设置可容纳十倍的发行量。'],
  'Decimals in the ledger': ['Nachkommastellen im Hauptbuch', '账本中的小数位'],
  'The decimals cannot be changed. The asset can be removed until it has a deposit or a market.': [
    'Die Nachkommastellen sind endgültig. Das Asset lässt sich entfernen, bis es eine Einzahlung oder einen Markt hat.',
    '小数位无法更改。在有充值或市场之前可以移除该资产。'],
  'The asset is listed. Give it a market under Markets.': [
    'Das Asset ist gelistet. Geben Sie ihm unter Märkte einen Markt.',
    '资产已上架。请在“市场”中为它创建市场。'],
  'New market': ['Neuer Markt', '新市场'], 'New market {0}/{1}': ['Neuer Markt {0}/{1}', '新市场 {0}/{1}'],
  'What is traded': ['Was gehandelt wird', '交易资产'], 'What it is paid with': ['Womit bezahlt wird', '计价资产'],
  'About its price': ['Ungefährer Preis', '大致价格'],
  'Choose two different assets, and a price above zero.': [
    'Wählen Sie zwei verschiedene Assets und einen Preis über null.',
    '请选择两种不同的资产，并输入大于零的价格。'],
  'The percentages are measured from the first price, and later from the average of the last minute.': [
    'Die Prozente zählen vom ersten Preis, später vom Durchschnitt der letzten Minute.',
    '百分比先以初始价格为基准，之后以最近一分钟的均价为基准。'],
  Symbol: ['Symbol', '代码'], 'First price': ['Erster Preis', '初始价格'],
  'Everybody sees the market at once. It can be removed until it has had an order.': [
    'Alle sehen den Markt sofort. Er lässt sich bis zur ersten Order entfernen.',
    '所有人都会立即看到该市场。在有订单之前可以移除。'],
  'The market is listed. It takes orders when you set its state to TRADING.': [
    'Der Markt ist gelistet. Er nimmt Orders an, sobald Sie den Zustand TRADING setzen.',
    '市场已上架。将状态设为 TRADING 后即可接受订单。'],
  Remove: ['Entfernen', '移除'], 'Remove {0}': ['{0} entfernen', '移除 {0}'],
  'This undoes the listing. The exchange rejects it if it was ever used.': [
    'Dies nimmt das Listing zurück. Die Börse lehnt das ab, wenn es je benutzt wurde.',
    '此操作撤销上架。若曾被使用，交易所将拒绝。'],

  // Customers
  Users: ['Nutzer', '用户'], User: ['Nutzer', '用户'], 'User {0}': ['Nutzer {0}', '用户 {0}'],
  'Name, id, order id, address, transaction or API key': [
    'Name, ID, Order, Adresse, Transaktion oder API-Schlüssel',
    '名称、ID、订单号、地址、交易哈希或 API 密钥'],
  Search: ['Suchen', '搜索'], 'trading blocked': ['Handel gesperrt', '禁止交易'], blocked: ['gesperrt', '已冻结'],
  active: ['aktiv', '正常'], Id: ['ID', 'ID'], Entries: ['Einträge', '记录'], Balances: ['Guthaben', '余额'],
  Available: ['Verfügbar', '可用'], Locked: ['Gebunden', '冻结'], 'Order with this id': ['Order mit dieser ID', '此编号的订单'],
  Orders: ['Orders', '订单'], Order: ['Order', '订单'], 'Open orders': ['Offene Orders', '当前订单'],
  'All orders': ['Alle Orders', '全部订单'], Side: ['Seite', '方向'], Type: ['Art', '类型'], Trigger: ['Auslöser', '触发价'],
  Price: ['Preis', '价格'], Filled: ['Ausgeführt', '已成交'], Status: ['Status', '状态'], open: ['offen', '正常'],
  'Cancel order': ['Stornieren', '撤单'],
  'Cancel order {0}: {1} {2} in {3}': ['Order {0} stornieren: {1} {2} in {3}', '撤销订单 {0}：在 {3} {1} {2}'],
  'The order ends, and its money is available to the customer again.': [
    'Die Order endet, und ihr Geld steht dem Kunden wieder zur Verfügung.',
    '订单结束，其资金重新可供客户使用。'],
  Trades: ['Umsätze', '成交'], 'Trades in {0}': ['Umsätze in {0}', '{0} 的成交'], Fee: ['Gebühr', '手续费'],
  Ledger: ['Hauptbuch', '账本'], Cause: ['Ursache', '原因'], 'Id of the cause': ['ID der Ursache', '来源编号'],
  'Available changes by': ['Änderung verfügbar', '可用变动'], 'Locked changes by': ['Änderung gebunden', '冻结变动'],
  Transfers: ['Transfers', '资金往来'], Amount: ['Betrag', '金额'], Withdrawal: ['Auszahlung', '提现'],
  'On networks': ['Auf Netzwerken', '链上记录'], Network: ['Netzwerk', '网络'], Transaction: ['Transaktion', '交易哈希'],
  'API keys': ['API-Schlüssel', 'API 密钥'], Key: ['Schlüssel', '密钥'], Scopes: ['Rechte', '权限'],
  Networks: ['Netze', '允许的网络'], all: ['alle', '全部'], Created: ['Erstellt', '创建时间'], Expires: ['Läuft ab', '到期时间'],
  'Logins': ['Anmeldungen', '登录'], 'Credit a deposit': ['Einzahlung gutschreiben', '手动入账'],
  'Reference of the payment': ['Referenz der Zahlung', '付款凭证号'],
  'The user can use the money at once. This cannot be undone. Each reference is credited once.': [
    'Der Nutzer kann das Geld sofort verwenden. Das ist endgültig. Jede Referenz wird einmal gutgeschrieben.',
    '用户可立即使用该资金。此操作无法撤销。每个凭证号只入账一次。'],
  '{0} {1} credited to {2}.': ['{0} {1} an {2} gutgeschrieben.', '已为 {2} 入账 {0} {1}。'],
  'Nothing was moved: this reference credited {0} {1} to {2} before ({3}).': [
    'Nichts gebucht: Diese Referenz hat {2} schon {0} {1} gutgeschrieben ({3}).',
    '未发生变动：此凭证号已为 {2} 入账 {0} {1}（{3}）。'],
  Correction: ['Korrektur', '调账'],
  'Nothing moves until a second operator approves it under Corrections.': [
    'Gebucht wird erst, wenn ein zweiter Operator dies unter Korrekturen freigibt.',
    '第二位运营人员在“调账”中批准后才会生效。'],
  Direction: ['Richtung', '方向'], Reason: ['Grund', '原因'],
  'Reference, such as a ticket number': ['Referenz, etwa eine Ticketnummer', '凭证号，例如工单号'],
  Settings: ['Einstellungen', '设置'], 'The settings apply at once.': ['Die Einstellungen gelten sofort.', '设置立即生效。'],
  'Trade group': ['Handelsgruppe', '交易组'], 'Most open orders': ['Höchstzahl offener Orders', '未成交订单数上限'],
  'Largest open value in minor units': ['Größter offener Wert in kleinsten Einheiten', '未成交金额上限（最小单位）'],
  'Reset password': ['Passwort zurücksetzen', '重置密码'],
  'The user gets a random password, and all sessions end.': [
    'Der Nutzer erhält ein zufälliges Passwort, und alle Sitzungen enden.',
    '用户将获得随机密码，所有会话结束。'],
  'Authenticator app and passkeys': ['Authenticator-App und Passkeys', '验证器应用和通行密钥'],
  'The new password is shown only now:': ['Das neue Passwort wird nur jetzt gezeigt:', '新密码仅显示这一次：'],
  'Revoke keys': ['Schlüssel widerrufen', '吊销密钥'],
  'All API keys and sessions of the user end. Open orders stay.': [
    'Alle API-Schlüssel und Sitzungen des Nutzers enden. Offene Orders bleiben.',
    '该用户的所有 API 密钥和会话失效。未成交订单保留。'],
  Block: ['Sperren', '冻结账户'],
  'All orders of the user are cancelled. The user cannot log in, trade or withdraw.': [
    'Alle Orders des Nutzers werden storniert. Er kann sich nicht anmelden, nicht handeln und nicht auszahlen.',
    '该用户的所有订单将被撤销，且无法登录、交易或提现。'],
  'Blocked. Cancelled orders: {0}.': ['Gesperrt. Stornierte Orders: {0}.', '已冻结。撤销订单数：{0}。'],
  Unblock: ['Entsperren', '解除冻结'],
  'The user can log in, trade and withdraw again.': [
    'Der Nutzer kann sich wieder anmelden, handeln und auszahlen.',
    '该用户可以重新登录、交易和提现。'],

  // Payments
  Payments: ['Zahlungen', '充提'], 'Withdrawals are paused': ['Auszahlungen sind angehalten', '提现已暂停'],
  Since: ['Seit', '开始时间'], 'End the pause': ['Fortsetzen', '恢复提现'],
  'Confirm only after you have compared the withdrawals since the restore with the wallets.': [
    'Bestätigen Sie erst, wenn Sie die Auszahlungen seit der Wiederherstellung mit den Wallets verglichen haben.',
    '请先将恢复以来的提现与钱包核对，再确认。'],
  Wallets: ['Wallets', '钱包'], 'Block height': ['Blockhöhe', '区块高度'], 'On the chain': ['Auf der Chain', '链上余额'],
  'Net deposits': ['Nettoeinzahlungen', '净充值'], "Operator's coins": ['Coins des Betreibers', '运营方资金'],
  Difference: ['Differenz', '差额'],
  'Wallet status': ['Zustand der Wallets', '钱包状态'], 'Last report': ['Letzter Bericht', '最近报告'], Problems: ['Probleme', '问题'],
  closed: ['geschlossen', '已关闭'], paused: ['pausiert', '已暂停'], 'works with problems': ['arbeitet mit Problemen', '运行中，但有问题'],
  'the wallet is silent': ['die Wallet meldet sich nicht', '钱包无响应'], Pause: ['Pausieren', '暂停'], Rescan: ['Neu einlesen', '重新扫描'],
  'The wallet credits and pays on {0} again.': ['Die Wallet schreibt auf {0} wieder gut und zahlt wieder.', '钱包将恢复 {0} 上的入账和付款。'],
  'The wallet credits and pays nothing on {0} until the pause ends.': [
    'Bis zum Ende der Pause schreibt die Wallet auf {0} nichts gut und zahlt nichts.', '暂停结束前，钱包不会在 {0} 上入账或付款。'],
  'The wallet reads all blocks of {0} again, and credits what it has missed.': [
    'Die Wallet liest alle Blöcke von {0} erneut und schreibt gut, was sie übersehen hat.', '钱包将重新读取 {0} 的所有区块，并为遗漏的充值入账。'],
  'It needs the approval of two operators.': ['Zwei Operatoren müssen sie freigeben.', '需要两名运营人员批准。'],
  'The network is paused, or withdrawals are paused after a restore.': [
    'Das Netzwerk ist pausiert, oder Auszahlungen sind nach einer Wiederherstellung pausiert.', '网络已暂停，或提现在恢复后处于暂停状态。'],
  'The network is closed.': ['Das Netzwerk ist geschlossen.', '网络已关闭。'],
  'Its asset is closed on this network.': ['Ihr Asset ist auf diesem Netzwerk geschlossen.', '该资产在此网络上已关闭。'],
  'The user is blocked.': ['Der Nutzer ist gesperrt.', '该用户已被冻结。'],
  "It would exceed the wallet's limit per_day.": ['Sie würde das Limit per_day der Wallet überschreiten.', '将超出钱包的 per_day 限额。'],
  'The hot wallet is short of the asset or of coins for fees.': [
    'Der Hot Wallet fehlt das Asset oder Guthaben für Gebühren.', '热钱包中的该资产或手续费余额不足。'],
  'The wallet has the coins, but they are being swept, consolidated or confirmed.': [
    'Die Wallet hat die Coins, aber sie werden gerade eingesammelt, zusammengelegt oder bestätigt.', '钱包余额充足，但正在归集、合并或等待确认。'],
  'Too many earlier payments are not mined yet.': ['Zu viele frühere Zahlungen sind noch in keinem Block.', '尚未上链的先前付款过多。'],
  'The node has rejected it.': ['Der Node hat sie abgelehnt.', '节点拒绝了该交易。'],
  "The exchange has rejected the wallet's request for it.": ['Die Börse hat die Anfrage der Wallet dazu abgelehnt.', '交易所拒绝了钱包的相关请求。'],
  'Its transaction is not mined yet.': ['Ihre Transaktion ist noch in keinem Block.', '交易尚未上链。'],
  'Its transaction is not mined, and its fee cannot be raised.': [
    'Ihre Transaktion ist in keinem Block, und ihre Gebühr kann nicht erhöht werden.', '交易尚未上链，且手续费无法再提高。'],
  'Its transaction needs more confirmations.': ['Ihre Transaktion braucht weitere Bestätigungen.', '交易需要更多确认。'],
  'The chain does not show yet whether it was paid.': ['Die Chain zeigt noch nicht, ob sie bezahlt wurde.', '链上尚无法确定是否已付款。'],
  'differs from the ledger': ['weicht von den Büchern ab', '与账本不符'],
  'silent since {0}': ['still seit {0}', '自 {0} 起无响应'], 'Pending deposits': ['Wartende Einzahlungen', '待处理的充值'],
  'Pending withdrawals': ['Wartende Auszahlungen', '待处理的提现'], Confirmations: ['Bestätigungen', '确认数'],
  'needs an approval': ['braucht eine Freigabe', '需要批准'],
  'has left the chain: debit it by a correction': ['nicht mehr auf der Chain: per Korrektur belasten', '已不在链上：请通过调账扣除'],
  'stuck: {0} for over an hour': ['hängt seit über einer Stunde: {0}', '卡住超过一小时：{0}'], Approve: ['Freigeben', '批准'],
  'Approve {0} {1} for {2}': ['{0} {1} für {2} freigeben', '批准 {2} 的 {0} {1}'],
  'The user can use the money at once. This cannot be undone.': [
    'Der Nutzer kann das Geld sofort verwenden. Das ist endgültig.',
    '用户可立即使用该资金。此操作无法撤销。'],
  Approvals: ['Freigaben', '审批'],
  'A payment that is signed is replaced first, and may still be made.': [
    'Eine signierte Zahlung wird zuerst ersetzt und kann trotzdem noch erfolgen.',
    '已签名的付款会先被替换，仍有可能完成。'],
  'Credited deposits': ['Gutgeschriebene Einzahlungen', '已入账的充值'],
  'Ended withdrawals': ['Beendete Auszahlungen', '已结束的提现'], Withdrawals: ['Auszahlungen', '提现'],
  'To approve': ['Freizugeben', '待批准'], 'To pay': ['Zu zahlen', '待付款'], Requested: ['Beantragt', '申请时间'],
  'To address': ['An Adresse', '收款地址'], 'Approved by': ['Freigegeben von', '批准人'],
  '{0} {1} {2} of {3} to {4}': ['{0}: {1} {2} von {3} an {4}', '{0}：{3} 的 {1} {2}，至 {4}'],
  'no address': ['keine Adresse', '无地址'],
  'It may be paid when two different operators have approved it.': [
    'Sie darf gezahlt werden, wenn zwei verschiedene Operatoren sie freigegeben haben.',
    '两位不同的运营人员批准后方可付款。'],
  Settle: ['Abschließen', '结算'],
  'Confirm only if the payment has been made. The money leaves the account for good.': [
    'Bestätigen Sie nur, wenn die Zahlung erfolgt ist. Das Geld verlässt das Konto endgültig.',
    '仅在已付款时确认。资金将永久离开账户。'],
  Reject: ['Ablehnen', '拒绝'],
  'Confirm only if no payment has been made. The money is available to the user again.': [
    'Bestätigen Sie nur, wenn keine Zahlung erfolgt ist. Das Geld steht dem Nutzer wieder zur Verfügung.',
    '仅在未付款时确认。资金将重新可供用户使用。'],
  Corrections: ['Korrekturen', '调账'], Proposed: ['Vorgeschlagen', '提出时间'], Reference: ['Referenz', '凭证号'],
  'Approve: {0} {1} {2}, user {3}': ['Freigeben: {0} {1} {2}, Nutzer {3}', '批准：{0} {1} {2}，用户 {3}'],
  'The balance changes at once, if you are not the one who has proposed it.': [
    'Das Guthaben ändert sich sofort, wenn der Vorschlag nicht von Ihnen stammt.',
    '只要不是由您提出，余额将立即变动。'],
  'Propose one on the page of a user.': ['Schlagen Sie eine auf der Seite eines Nutzers vor.', '请在用户页面上提出调账。'],

  // Reports
  Reports: ['Berichte', '报表'], 'By asset': ['Nach Asset', '按资产'], 'By market': ['Nach Markt', '按市场'],
  '{0} by day': ['{0} nach Tag', '{0} 每日数据'], Day: ['Tag', '日期'], Revenue: ['Ertrag', '收入'], Volume: ['Volumen', '成交量'],
  Deposits: ['Einzahlungen', '充值'], Liabilities: ['Verbindlichkeiten', '负债'],
  'Revenue in the base': ['Ertrag im Basis-Asset', '交易资产收入'],
  'Revenue in the quote': ['Ertrag im Kurs-Asset', '计价资产收入'], 'From, UTC': ['Von, UTC', '起始（UTC）'],
  'Until, UTC': ['Bis, UTC', '截止（UTC）'], 'Charts of': ['Diagramme für', '图表资产'],
  'Show the days of': ['Tage zeigen für', '按日显示'], '{0} chart': ['Diagramm: {0}', '{0}图表'],
  'at most {0} {1}': ['höchstens {0} {1}', '最高 {0} {1}'],
  '{0} by day, as in the table': ['{0} nach Tag, wie in der Tabelle', '每日{0}，与表格相同'],
  'Related accounts': ['Verbundene Konten', '关联账户'],
  'Accounts that mostly trade with each other': ['Konten, die vor allem miteinander handeln', '主要相互交易的账户'],
  With: ['Mit', '对手方'], itself: ['sich selbst', '自身'],
  'Of all that each has traded': ['Anteil am Handel beider', '占各自交易的比例'],
  '{0} % and {1} %': ['{0} % und {1} %', '{0} % 和 {1} %'],
  'Among the last {0} trades of the market until that day: pairs with three or more trades, which are more than half of what each has traded.': [
    'Unter den letzten {0} Umsätzen des Markts bis zu diesem Tag: Paare mit mindestens drei Umsätzen, die für beide mehr als die Hälfte ihres Handels sind.',
    '在该市场截至当日的最近 {0} 笔成交中：相互成交至少三笔，且超过各自交易一半的账户。'],
  'That is a reason to look, not a proof of wash trading.': [
    'Das ist ein Grund hinzusehen, kein Beweis für Scheinhandel.',
    '这是核查的理由，并非对敲交易的证据。'],
  // Proposals
  Proposals: ['Vorschläge', '提议'],
  'Strict controls': ['Strenge Kontrollen', '严格管控'],
  on: ['ein', '已开启'],
  off: ['aus', '已关闭'],
  'Turn on': ['Einschalten', '开启'],
  'Turn off': ['Ausschalten', '关闭'],
  Discard: ['Verwerfen', '撤回'],
  Due: ['Fällig', '到期时间'],
  'It is executed at once, unless you have proposed it and it is not due yet.': [
    'Er wird sofort ausgeführt, außer wenn Sie ihn vorgeschlagen haben und er noch nicht fällig ist.',
    '将立即执行，除非该提议由您提出且尚未到期。'],
  'The proposal ends, and nothing is executed.': [
    'Der Vorschlag endet, und nichts wird ausgeführt.',
    '该提议将结束，不会执行任何操作。'],
  'Under strict controls, loosening a control needs a second operator or a delay of 24 hours.': [
    'Bei strengen Kontrollen braucht jede Lockerung einen zweiten Operator oder eine Frist von 24 Stunden.',
    '在严格管控下，放宽任何管控都需要第二名运营人员同意或等待 24 小时。'],
};

/** @type {typeof TEXTS} The constants in answers. */
export const CONSTANTS = {
  OPEN: ['offen', '挂单中'], BUY: ['Kauf', '买入'], SELL: ['Verkauf', '卖出'], MAKER: ['Maker', '挂单'], TAKER: ['Taker', '吃单'],
  LIMIT: ['Limit', '限价'], MARKET: ['Market', '市价'], LIMIT_MAKER: ['nur Maker', '只挂单'], STOP_LOSS: ['Stop', '止损'],
  STOP_LOSS_LIMIT: ['Stop-Limit', '止损限价'], TAKE_PROFIT: ['Take-Profit', '止盈'], TAKE_PROFIT_LIMIT: ['Take-Profit-Limit', '止盈限价'],
  FILLED: ['ausgeführt', '已成交'], CANCELLED: ['storniert', '已撤销'], EXPIRED: ['verfallen', '已失效'], REJECTED: ['abgelehnt', '已拒绝'],
  EXPIRED_IN_MATCH: ['verfallen (eigene Order)', '已失效（自成交）'], REQUESTED: ['auf Wunsch', '主动撤单'], CANCEL_ALL: ['alle storniert', '全部撤单'],
  REPLACED: ['ersetzt', '已替换'], IMMEDIATE_OR_CANCEL: ['sofort oder nie', '立即成交否则撤销'], NO_LIQUIDITY: ['keine Liquidität', '无流动性'],
  PRICE_RANGE: ['Preisspanne', '市价范围'], FILL_OR_KILL: ['ganz oder gar nicht', '全部成交否则撤销'], EXPIRY_TIME: ['Zeit abgelaufen', '到期'],
  SESSION_END: ['Handelsschluss', '收市'], SELF_TRADE_PREVENTION: ['Eigenhandel verhindert', '防止自成交'], KILL_SWITCH: ['Notaus', '紧急停止'],
  DISCONNECT: ['Verbindung getrennt', '连接断开'], DEAD_MAN_TIMER: ['Totmannschalter', '超时撤单'], PRICE_BAND: ['Preisband', '限价范围'],
  AMENDED: ['geändert', '已修改'], CAPACITY: ['Kapazität', '容量不足'], ORDER_LIST: ['Orderliste', '订单组'], PROTECTION: ['Schutz', '做市保护'],
  INSUFFICIENT_BALANCE: ['zu wenig Guthaben', '余额不足'], MINIMUM_QUANTITY: ['Mindestmenge', '最小成交量'],
  INSTRUMENT_CHANGED: ['Regeln geändert', '规则变更'], DELISTED: ['eingestellt', '已下架'],
  DEPOSIT: ['Einzahlung', '充值'], WITHDRAWAL: ['Auszahlung', '提现'], WITHDRAWAL_REQUESTED: ['Auszahlung beantragt', '申请提现'],
  WITHDRAWAL_SETTLED: ['Auszahlung erfolgt', '提现完成'], WITHDRAWAL_REJECTED: ['Auszahlung abgelehnt', '提现被拒'],
  ORDER_LOCKED: ['für Order gebunden', '订单冻结'], ORDER_RELEASED: ['von Order frei', '订单解冻'], TRADE: ['Umsatz', '成交'],
  FEE_COLLECTED: ['Gebühr erhalten', '收取手续费'], REBATE_PAID: ['Rabatt gezahlt', '支付返佣'], TRANSFER_IN: ['Eingang', '转入'], TRANSFER_OUT: ['Ausgang', '转出'],
  CORRECTION_CREDIT: ['Korrektur, Gutschrift', '调账增加'], CORRECTION_DEBIT: ['Korrektur, Belastung', '调账扣除'],
  CREDIT: ['Gutschrift', '增加'], DEBIT: ['Belastung', '扣除'], CORRECTED: ['korrigiert', '已调账'], KEEP: ['behalten', '保留'], REMOVE: ['entfernen', '移除'],
  WAITS_FOR_ANOTHER_APPROVAL: ['wartet auf zweite Freigabe', '等待第二人批准'], PENDING: ['ausstehend', '处理中'], CREDITED: ['gutgeschrieben', '已入账'],
  HELD: ['in Prüfung', '审核中'], BELOW_MINIMUM: ['unter dem Minimum', '低于最小额'], DROPPED: ['nicht mehr auf der Chain', '已不在链上'],
  REVERSED: ['rückgängig', '已回滚'], WAITING: ['wartet', '等待中'], PAYING: ['wird gezahlt', '付款中'], CANCELLING: ['wird abgebrochen', '取消中'],
  SETTLED: ['abgeschlossen', '已完成'], OPERATOR: ['Operator', '运营'], CUSTODIAN: ['Verwahrer', '托管'], VIEWER: ['Betrachter', '只读'],
  OK: ['ok', '正常'], UNAVAILABLE: ['nicht verfügbar', '不可用'], CONNECTED: ['verbunden', '已连接'], NO_LEADER: ['kein Leader', '无主节点'],
  FRESH: ['aktuell', '最新'], STALE: ['im Rückstand', '落后'], AHEAD: ['voraus', '超前'], UNREACHABLE: ['nicht erreichbar', '无法访问'],
};

/**
 * The matching engine: a deterministic state machine without I/O or clock. The methods of {@link io.bourse.engine.Engine} are
 * the commands; {@link io.bourse.engine.EngineListener} is notified of every effect.
 *
 * <p>{@code CommandCycle} runs the due work before each command and reports its result. The other classes have five subjects:
 * <ul>
 * <li><b>Orders and matching.</b> {@code OrderCommands}, {@code OrderListCommands} and {@code QuoteCommands} ask
 * {@code OrderValidator}, and then {@code Matcher}, which calls {@code Trades}. {@code OrderLifecycle} opens and ends every
 * order. They reach money only through the {@code Clearing} of the instrument.
 * <li><b>Money.</b> {@code Ledger} holds all balances. Only {@code SpotClearing}, {@code Transfers} and {@code Extensions} have
 * it change them.
 * <li><b>Markets.</b> {@code Definitions} creates assets and instruments, {@code InstrumentCommands} changes them, and
 * {@code Auctions} uncrosses their books.
 * <li><b>Client sessions.</b> {@code Gateways}, {@code ClientSessions} and {@code Nonces} let each request be executed once.
 * They end orders through {@code MassCancels}.
 * <li><b>Snapshots.</b> {@code EngineState} asks each {@code StatePart}, such as {@code OrderRecords}, for its records.
 * </ul>
 *
 * <p>The subjects share one package, because they work on the fields of {@code Order}, {@code Account} and {@code Instrument},
 * which must not be public. {@code EngineSubjectsTest} lists the classes of each subject, and the subjects that it may use.
 * The classes follow today's rules. {@code EarlierRules} overrides them while the log of an earlier release is replayed.
 */
package io.bourse.engine;

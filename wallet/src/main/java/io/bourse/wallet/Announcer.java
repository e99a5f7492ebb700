package io.bourse.wallet;

import io.bourse.accounts.data.Row;
import io.bourse.wallet.NetworkAgent.Round;
import io.bourse.wallet.chain.ChainSettings;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.wallet.Custodian.text;

/** Tells the exchange the terms of the assets, which of them are open, and how the last round has ended. */
final class Announcer {
    private static final int PROBLEM_LENGTH_MAX = 256;
    private static final long UNITS_MAX = Long.MAX_VALUE / 2;

    private final ChainSettings settings;
    private final Custodian exchange;
    /** Whether each asset is open, as far as the exchange is known to have been told. */
    private final Map<String, Boolean> announced = new HashMap<>();
    /** The largest withdrawals that the exchange has not accepted yet. */
    private final Map<String, BigDecimal> limits = new TreeMap<>();
    private boolean hasBegun;
    private Round reported;
    private long reportedNs;

    Announcer(final ChainSettings settings, final Custodian exchange) {
        this.settings = settings;
        this.exchange = exchange;
    }

    /** Everything is told again, as after a restore of the exchange. */
    void forget() {
        announced.clear();
        hasBegun = false;
        reported = null;
    }

    /** Closes what an earlier process has left open, and delists the assets that the settings no longer have. */
    void begin() {
        if (hasBegun) {
            return;
        }
        for (final JsonNode terms : exchange.terms()) {
            final String asset = terms.get("asset").asString();
            final Map<String, Object> fields =
                Stream.of("asset", "address_format", "confirmations", "min_deposit", "min_withdrawal",
                "withdrawal_fee", "withdrawal_step").collect(Collectors.toMap(name -> name, terms::get));
            fields.put("is_open", false);
            exchange.post("", fields);
            if (!settings.assets().containsKey(asset)) {
                limits.put(asset, BigDecimal.ZERO);
            }
        }
        introduce(settings.ownCoin());
        hasBegun = true;
    }

    /** Announces the terms of an asset, which stays closed. */
    void introduce(final String asset) {
        announce(asset, false);
        final ChainSettings.Coin coin = settings.assets().get(asset);
        final int decimals = exchange.decimals(asset);
        limits.put(asset, coin.perDay().add(coin.withdrawalFee()).setScale(decimals, RoundingMode.DOWN)
            .min(BigDecimal.valueOf(UNITS_MAX, decimals)));
    }

    /** Opens some of the listed assets, and closes the others. */
    void open(final Collection<String> listed, final Collection<String> open) {
        for (final String asset : List.copyOf(limits.keySet())) {
            exchange.post("/withdrawal-limit", Map.of("asset", asset, "max_withdrawal", text(limits.get(asset))));
            limits.remove(asset);
        }
        for (final String asset : listed) {
            if (!Boolean.valueOf(open.contains(asset)).equals(announced.get(asset))) {
                announce(asset, open.contains(asset));
            }
        }
    }

    /** Sends a round if it differs from the last one, and regularly as a sign of life. */
    void report(final Round round) {
        final boolean isNews =
            reported == null || !reported.problems().equals(round.problems()) || !reported.waits().equals(round.waits());
        if (!isNews && System.nanoTime() - reportedNs < Row.WalletReport.INTERVAL.toNanos()) {
            return;
        }
        reported = null;
        exchange.post("/report", Map.of("height", round.height(), "statement_seconds", settings.statementSeconds(),
            "problems", round.problems().stream().map(problem -> Map.of("problem", shortened(problem))).toList(),
            "waits", round.waits().entrySet().stream().limit(Row.WalletReport.WAITS_MAX)
                .map(wait -> new TreeMap<>(Map.of("withdrawal_id", wait.getKey(), "wait_reason", wait.getValue().name())))
                .toList()));
        reported = round;
        reportedNs = System.nanoTime();
    }

    private void announce(final String asset, final boolean isOpen) {
        final ChainSettings.Coin coin = settings.assets().get(asset);
        announced.remove(asset);
        exchange.post("", Map.of("asset", asset, "address_format", settings.addressFormat(),
            "confirmations", settings.confirmations(), "min_deposit", text(coin.minDeposit()),
            "min_withdrawal", text(coin.minWithdrawal()), "withdrawal_fee", text(coin.withdrawalFee()), "is_open", isOpen,
            "withdrawal_step", text(BigDecimal.ONE.movePointLeft(Math.min(coin.decimals(), exchange.decimals(asset))))));
        announced.put(asset, isOpen);
    }

    /** A message may quote anything that a node has sent. */
    private static String shortened(final String problem) {
        return problem.substring(0, Math.min(problem.length(), PROBLEM_LENGTH_MAX)).replaceAll("[^ -~]", "?");
    }
}

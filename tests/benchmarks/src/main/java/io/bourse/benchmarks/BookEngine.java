package io.bourse.benchmarks;

import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Engines by their name on the command line. The others are compared with the first one. */
enum BookEngine {
    /** The production book with its pool and order index. */
    BOURSE("bourse", BourseContestant::new),
    /** exchange-core 0.5.3, OrderBookDirectImpl. */
    EXCHANGE_CORE("exchange-core", ExchangeCoreContestant::new),
    /** parity-match 0.7.0. */
    PARITY("parity", ParityContestant::new),
    /** A book made of JDK collections. */
    TREEMAP("treemap", TreeMapContestant::new),
    /** The whole engine, with accounts and balances. */
    BOURSE_ENGINE("bourse-engine", EngineContestant::new);

    private final String label;
    private final Function<ReportRing, Contestant> factory;

    BookEngine(final String label, final Function<ReportRing, Contestant> factory) {
        this.label = label;
        this.factory = factory;
    }

    String label() {
        return label;
    }

    Contestant newContestant(final ReportRing ring) {
        return factory.apply(ring);
    }

    static BookEngine of(final String label) {
        return Arrays.stream(values()).filter(engine -> engine.label.equals(label)).findFirst()
            .orElseThrow(() -> new BenchException("there is no engine " + label + "; there are " + labels()));
    }

    static String labels() {
        return Arrays.stream(values()).map(BookEngine::label).collect(Collectors.joining(", "));
    }
}

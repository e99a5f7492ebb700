package io.bourse.deploy.importing;

import picocli.CommandLine.Option;

import java.time.ZoneId;

/** The options that settle what a file leaves open. Each is null unless it is given. */
final class Spellings {
    /** What separates the decimals. */
    enum Mark { POINT, COMMA }

    /** How 01/02/2025 is meant. */
    enum DateOrder { DMY, MDY }

    @Option(names = "--decimal", paramLabel = "point|comma", description =
        "For a file in which 1.234 or 1,234 can be read two ways.")
    Mark decimal;

    @Option(names = "--date-order", paramLabel = "dmy|mdy", description = "For a file in which 01/02/2025 can be read two ways.")
    DateOrder dateOrder;

    @Option(names = "--time-zone", paramLabel = "ZONE", description = "Of times that have none, such as UTC or Europe/Berlin.")
    ZoneId zone;

    boolean isOfTimes() {
        return dateOrder != null || zone != null;
    }
}

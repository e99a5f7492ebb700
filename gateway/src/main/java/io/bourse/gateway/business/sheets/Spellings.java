package io.bourse.gateway.business.sheets;

import picocli.CommandLine.Option;

import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** The options that settle what a file leaves open. */
public final class Spellings {
    /** What separates the decimals. */
    public enum Mark { POINT, COMMA }

    /** How 01/02/2025 is meant. */
    public enum DateOrder { DMY, MDY }

    @Option(names = "--encoding", paramLabel = "NAME", description =
        "For a file that is not UTF-8 and does not declare its encoding, such as windows-1252 or GB18030.")
    public Charset encoding;

    @Option(names = "--decimal", paramLabel = "point|comma", description =
        "For a file in which 1.234 or 1,234 can be read two ways.")
    public Mark decimal;

    @Option(names = "--date-order", paramLabel = "dmy|mdy", description = "For a file in which 01/02/2025 can be read two ways.")
    public DateOrder dateOrder;

    @Option(names = "--time-zone", paramLabel = "ZONE", description = "Of times that have none, such as UTC or Europe/Berlin.")
    public ZoneId zone;

    @Option(names = "--column", paramLabel = "ROLE=HEADING",
        description = "Reads a column as a role, such as locked=in_orders. A heading may also be a position such as #3.")
    public List<String> columns = new ArrayList<>();

    @Option(names = "--ignore", paramLabel = "HEADING", split = ",", description = "Leaves a column out.")
    public List<String> ignored = new ArrayList<>();

    /** Whether an option about times is given. */
    public boolean isOfTimes() {
        return dateOrder != null || zone != null;
    }

    /** Whether any option about the cells is given. */
    public boolean isAny() {
        return isOfTimes() || decimal != null || !columns.isEmpty() || !ignored.isEmpty();
    }
}

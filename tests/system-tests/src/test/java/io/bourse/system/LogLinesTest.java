package io.bourse.system;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class LogLinesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        POSTGRES_FAILOVER | KILL_LEADER | o.f.c.i.jdbc.JdbcUtils Connection error: The connection attempt failed.
        POSTGRES_KILL     | REDIS_KILL  | o.f.c.i.jdbc.JdbcUtils Connection error: Connection to 198.18.0.40:5432 refused.
        ISOLATE_LEADER    | REDIS_KILL  | i.b.node.ClusterNode member 1: WARN - log disconnected from leader: eos=false
        KILL_LEADER       | REDIS_KILL  | response publication is closed: ControlSession{state=DONE, channel='aeron:udp?}
        """)
    void shouldExpectAWarningOnlyAfterAFaultThatExplainsIt(
        final FaultKind cause, final FaultKind other, final String warning, @TempDir final Path logs) throws IOException {
        final String line = "12:00:00.000 WARN  [main] " + warning;
        Files.writeString(logs.resolve("role.log"), line + "\n");

        assertEquals(List.of(), LogLines.unexpected(logs, Set.of(cause, other)));
        assertEquals(List.of("unexpected log line (1 times): role.log: " + line), LogLines.unexpected(logs, Set.of(other)));
    }
}

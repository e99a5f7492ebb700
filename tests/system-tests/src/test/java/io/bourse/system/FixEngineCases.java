package io.bourse.system;

import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.servers.RunFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** FIX engines that share no code with the gateway, unmodified and without tag 789, crash and resume at another gateway. */
abstract class FixEngineCases {
    private static final Path PROGRAMS = Path.of("src/test/resources/fix-engines").toAbsolutePath();
    private static final long REPORT_WAIT_NS = TimeUnit.SECONDS.toNanos(60);

    private final ExchangeProcess exchange = FailoverSystemTest.exchange();

    @TempDir
    private Path folder;

    @Test
    void shouldServeQuickFixOfCpp() throws Exception {
        assumeInstalled("QuickFIX C++", "command -v g++ && echo '#include <quickfix/Group.h>' | g++ -std=c++14 -E -x c++ -");
        final String program = folder.resolve("quickfix").toString();
        Shell.run("g++", "-std=c++14", "-w", "-o", program, PROGRAMS.resolve("quickfix.cpp").toString(), "-lquickfix");
        // The engine checks every message against this dictionary.
        Files.writeString(folder.resolve("FIX44.xml"), RestClient.anonymous(exchange.url()).get("/fix/FIX44.xml").ok().body());
        assertResumesAtAnotherGateway(program);
    }

    @Test
    void shouldServeJsPureFix() throws Exception {
        assumeInstalled("jspurefix", "command -v node && command -v npm");
        assertResumesAtAnotherGateway("node", Build.npm("fix-engines").folder().resolve("jspurefix.js").toString());
    }

    private void assertResumesAtAnotherGateway(final String... program) throws Exception {
        final RestClient buyer = funded("USDC", "300");
        final int port =
            Integer.parseInt(RunFile.require(DataFolder.at(exchange.data())).path("fixAddress").asString().split(":")[1]);
        runUntil("report first 0", program, port, buyer, "D");
        funded("SOL", "1").post("/api/v1/order", Map.of("market", "SOL_USDC", "side", "SELL", "price", "150", "quantity", "1"))
            .ok();

        final String resumed = runUntil("report cancel 4", program, port + 1, buyer, "F");

        assertTrue(resumed.contains("report first F"), "the fill during the crash is missing:\n" + resumed);
        assertEquals(0, buyer.get("/api/v1/orders").ok().json().size());
    }

    private RestClient funded(final String asset, final String quantity) {
        final RestClient user = RestClient.anonymous(exchange.url()).newUser();
        user.post("/api/v1/user/deposit", Map.of("asset", asset, "quantity", quantity, "idempotency_key", "first")).ok();
        return user;
    }

    /** Kills the program when it has printed a line. Returns its output, which has every message. */
    private String runUntil(final String line, final String[] program, final int port, final RestClient user, final String type)
        throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(program));
        command.addAll(List.of(Integer.toString(port), user.apiKey(), user.apiSecret(), folder.toString(), type));
        final Path log = folder.resolve(type + ".log");
        final Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            final long deadlineNs = System.nanoTime() + REPORT_WAIT_NS;
            String output;
            do {
                process.waitFor(200, TimeUnit.MILLISECONDS);
                output = Files.readString(log).replace('\u0001', '|');
                assertFalse(output.contains("|35=3|") || output.contains("|35=5|"), "a Reject or a Logout:\n" + output);
                assertTrue(process.isAlive() && System.nanoTime() - deadlineNs < 0, "no '" + line + "':\n" + output);
            } while (!output.contains(line));
            return output;
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static void assumeInstalled(final String engine, final String check) {
        final boolean isInstalled = Shell.attempt("sh", "-c", check).exitCode() == 0;
        if (!isInstalled) {
            Figures.note("SKIPPED: not tested with " + engine + ", its tools are not installed");
        }
        assumeTrue(isInstalled);
    }
}

package io.bourse.system;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Direct access to the Redis of an exchange under test, as for an operator with a shell. */
final class RedisPort {
    private final ExchangeProcess exchange;
    private final ProcessHandle process;
    private final String program;
    private final int port;

    private RedisPort(final ExchangeProcess exchange, final ProcessHandle process) {
        this.exchange = exchange;
        this.process = process;
        final List<String> title = title(process);
        program = title.get(0);
        port = Integer.parseInt(title.get(1).substring(title.get(1).lastIndexOf(':') + 1));
    }

    static RedisPort of(final ExchangeProcess exchange) {
        return exchange.processes().alive().stream()
            .filter(process -> title(process).size() > 1 && title(process).getFirst().matches(".*/(redis|valkey)-server"))
            .map(process -> new RedisPort(exchange, process)).findFirst()
            .orElseThrow(() -> new AssertionError("no redis-server in " + exchange.processes().descriptions()));
    }

    /** Total number of executed commands. */
    long commandCount() {
        return info("total_commands_processed");
    }

    /** Kills the server with SIGKILL and starts an empty one at the same address. */
    void restartEmpty() {
        process.destroyForcibly();
        Await.until("the end of Redis", Duration.ofSeconds(30), () -> !process.isAlive());
        try {
            new ProcessBuilder(program, "--bind", "127.0.0.1", "--port", Integer.toString(port), "--save", "",
                "--appendonly", "no", "--requirepass", password(), "--dir",
                exchange.data().resolve("redis").toString()).redirectErrorStream(true)
                .redirectOutput(exchange.data().resolve("log/redis-restarted.log").toFile()).start();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        Await.until("Redis to answer", Duration.ofSeconds(30), () -> info("total_commands_processed") >= 0);
    }

    private long info(final String name) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            final String commands = "AUTH " + password() + "\r\nINFO stats\r\nQUIT\r\n";
            socket.getOutputStream().write(commands.getBytes(StandardCharsets.US_ASCII));
            final BufferedReader reader =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            return reader.lines().filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.substring(name.length() + 1).trim())).findFirst().orElseThrow();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private String password() throws IOException {
        return Files.readString(exchange.data().resolve("secrets/redis-password")).trim();
    }

    /** Redis replaces its command line by a title with its program and {@code address:port}. */
    private static List<String> title(final ProcessHandle process) {
        try {
            final String text = Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
            return List.of(text.trim().split("[\\x00 ]+"));
        } catch (final IOException ex) {
            return List.of();
        }
    }
}

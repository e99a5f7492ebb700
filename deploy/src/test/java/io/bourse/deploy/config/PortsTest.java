package io.bourse.deploy.config;

import io.bourse.deploy.process.StartupException;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PortsTest {
    @Test
    void shouldNameTheHttpPortThatIsTakenAndTheOption() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            final int port = taken.getLocalPort();
            final String message =
                assertThrows(StartupException.class, () -> Ports.requireFreeHttpPort(port)).getMessage();
            assertTrue(message.contains("port " + port) && message.contains("--http-port"), message);
        }
    }

    @Test
    void shouldNoticeAPortThatIsTakenOnEveryAddress() throws IOException {
        try (ServerSocket taken = new ServerSocket(0)) {
            final int port = taken.getLocalPort();
            assertThrows(StartupException.class, () -> Ports.requireFreeHttpPort(port));
        }
    }

    @Test
    void shouldNameTheClusterPortThatIsTakenAndTheOption() throws IOException {
        final int base = Ports.clusterPortBase(0, 3);
        assertEquals(base, Ports.clusterPortBase(base, 3));
        try (DatagramSocket taken = new DatagramSocket(new InetSocketAddress("127.0.0.1", base + 203))) {
            final String message =
                assertThrows(StartupException.class, () -> Ports.clusterPortBase(base, 3)).getMessage();
            assertTrue(message.contains("port " + taken.getLocalPort()) && message.contains("--cluster-port-base"), message);
            assertNotEquals(base, Ports.clusterPortBase(0, 3));
        }
    }

    @Test
    void shouldNotChooseWhatAnotherProcessHasChosenButNotBoundYet() throws IOException {
        final int wished = FreePorts.http();
        final List<Integer> own = Chooser.choose(wished);
        final Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"), "-cp", System.getProperty("java.class.path"),
            Chooser.class.getName(), Integer.toString(wished)).start();
        final List<Integer> other = process.inputReader().lines().map(Integer::valueOf).toList();

        assertNotEquals(own.get(0), other.get(0));
        assertNotEquals(own.get(1), other.get(1));
        assertTrue(Math.abs(own.get(2) - other.get(2)) >=
            Ports.FIX_PORT_OFFSET - Ports.OPERATOR_PORT_OFFSET + Ports.GATEWAYS_MAX);
    }

    static final class Chooser {
        private Chooser() {
        }

        public static void main(final String[] args) {
            choose(Integer.parseInt(args[0])).forEach(System.out::println);
        }

        static List<Integer> choose(final int wished) {
            return List.of(Ports.clusterPortBase(0, 3), Ports.freeTcpPort(wished), Ports.binaryPort(0, wished));
        }
    }

    @Test
    void shouldKeepAWishedPortWhenItIsFree() throws IOException {
        final int free = FreePorts.tcp();
        assertEquals(free, Ports.freeTcpPort(free));
        try (ServerSocket taken = new ServerSocket(free, 1, InetAddress.getByName("127.0.0.1"))) {
            assertNotEquals(taken.getLocalPort(), Ports.freeTcpPort(free));
        }
    }
}

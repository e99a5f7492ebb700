package io.bourse.deploy.roles;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.process.JvmCommand;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.RestartPause;
import io.bourse.deploy.process.RoleExit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("tools")
final class SupervisorTest {
    private static final long PATIENCE_MS = 30_000;
    /** Long enough for several polls of the supervisor. */
    private static final long LOOKS_MS = 600;
    private static final int NICE_FIELD = 18;

    @TempDir
    private Path root;
    private DataFolder folder;
    private Thread supervisor;

    /** A role that exits immediately with the given code, or keeps running if none is given. */
    static final class Role {
        public static void main(final String[] arguments) throws InterruptedException {
            final String text = readArguments(arguments[0]);
            if (text.contains("exit=")) {
                System.out.println("these are its last words");
                System.exit(Integer.parseInt(text.substring(text.indexOf("exit=") + "exit=".length()).trim()));
            }
            new CountDownLatch(1).await();
        }

        private static String readArguments(final String argument) {
            try {
                return Files.readString(Path.of(argument.substring(1)));
            } catch (final IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    @BeforeEach
    void start() {
        folder = DataFolder.at(root.resolve("data"));
        folder.prepare(3);
        supervise(true);
    }

    @AfterEach
    void stop() throws InterruptedException {
        supervisor.interrupt();
        supervisor.join();
        RoleProcess.all(folder).forEach(role -> role.process().ifPresent(ProcessHandle::destroyForcibly));
    }

    private void supervise(final boolean isRestarting) {
        supervisor = new Thread(new Supervisor(folder, isRestarting)::run, "supervisor");
        supervisor.start();
    }

    @Test
    void shouldStartAgainWhatWasKilledFromOutside() throws IOException {
        final RoleProcess gateway = role("gateway", "");
        final ProcessHandle first = awaitOther(gateway, 0);
        first.destroyForcibly();
        final ProcessHandle second = awaitOther(gateway, first.pid());
        assertTrue(gateway.end().isEmpty(), "it runs");

        gateway.dismiss();
        second.destroyForcibly();
        await("the end", () -> gateway.process().isEmpty());
        final RoleProcess other = role("market-data", "");
        awaitOther(other, 0);
        assertTrue(gateway.process().isEmpty(), "nobody wants it any more");
        gateway.want();
        awaitOther(gateway, second.pid());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldRunOnlyTheConsumersAtALowerPriority() throws IOException {
        final int usual = niceOf(ProcessHandle.current());
        for (final String name : List.of("member-0", "gateway", "persistence", "market-data")) {
            final ProcessHandle process = awaitOther(role(name, ""), 0);
            await("its JVM", () -> process.info().command().orElse("").endsWith("/java"));
            final boolean isConsumer = List.of("persistence", "market-data").contains(name);
            assertEquals(isConsumer ? Math.min(19, usual + 5) : usual, niceOf(process), name);
        }
    }

    /** During a restart, the start request can arrive before the process has exited. */
    @Test
    void shouldStartWhatIsRequestedWhileItEnds() throws IOException {
        final RoleProcess member = role("member-2", "");
        final ProcessHandle first = awaitOther(member, 0);
        member.dismiss();
        member.want();
        assertTrue(Processes.pause(LOOKS_MS));
        first.destroy();
        awaitOther(member, first.pid());
    }

    /** A rolling upgrade: the supervisor is of the old version, the command of the new one. */
    @Test
    void shouldStartTheProgramsOfWhoAsks() throws IOException {
        final RoleProcess gateway = role("gateway", "");
        final ProcessHandle first = awaitOther(gateway, 0);
        gateway.dismiss();
        first.destroy();
        await("the end", () -> gateway.process().isEmpty());
        final List<String> newer = new ArrayList<>(JvmCommand.common());
        newer.set(newer.size() - 1, newer.getLast() + ":/newer/version.jar");
        gateway.want(newer);
        final ProcessHandle second = awaitOther(gateway, first.pid());
        await("its command line", () -> Processes.commandLine(second).contains("/newer/version.jar"));
        second.destroyForcibly();
        final ProcessHandle third = awaitOther(gateway, second.pid());
        await("the same after it was killed", () -> Processes.commandLine(third).contains("/newer/version.jar"));
    }

    @Test
    void shouldLeaveToTheOperatorWhatANewStartDoesNotMend() throws IOException {
        final RoleProcess damaged = role("member-1", "exit=3");
        await("its end", () -> damaged.end().isPresent());
        final RoleExit end = damaged.end().orElseThrow();
        assertTrue(end.isLasting() && end.hasFailed(), end::toString);
        assertTrue(end.text().contains("exit code 3") && end.text().contains("these are its last words"), end::toString);

        final RoleProcess cutOff = role("persistence", "exit=3");
        await("three ends", () -> cutOff.end().filter(RoleExit::hasFailed).isPresent());
        assertFalse(cutOff.end().orElseThrow().isLasting(), "exit code 3 is something else there");
        assertEquals(end, damaged.end().orElseThrow());
    }

    @Test
    void shouldStartNothingAgainWhenToldSo() throws IOException, InterruptedException {
        supervisor.interrupt();
        supervisor.join();
        supervise(false);
        final RoleProcess gateway = role("gateway", "");
        final ProcessHandle first = awaitOther(gateway, 0);
        first.destroyForcibly();
        await("its end", () -> gateway.end().isPresent());
        assertTrue(gateway.end().orElseThrow().isLasting());
        gateway.want();
        awaitOther(gateway, first.pid());
    }

    @Test
    void shouldWaitLongerEachTimeUntilARoleRunsWell() {
        final RestartPause pause = new RestartPause();
        assertEquals(RestartPause.FIRST_MS, pause.after(10));
        assertEquals(2 * RestartPause.FIRST_MS, pause.after(10));
        for (int i = 0; i < 100; i++) {
            assertTrue(pause.after(10) <= RestartPause.LONGEST_MS);
        }
        assertEquals(RestartPause.LONGEST_MS, pause.after(10));
        assertEquals(RestartPause.FIRST_MS, pause.after(RestartPause.RAN_WELL_MS));
        assertEquals(1, pause.ends());
    }

    private RoleProcess role(final String name, final String argument) throws IOException {
        Files.writeString(folder.conf().resolve(name + ".conf"),
            "# Read with: java -Xmx64m " + Role.class.getName() + " @thisfile\n" + argument + "\n");
        final RoleProcess role = new RoleProcess(folder, name);
        role.want();
        return role;
    }

    private static ProcessHandle awaitOther(final RoleProcess role, final long pid) {
        await("a process of " + role.name(), () -> role.process().filter(process -> process.pid() != pid).isPresent());
        return role.process().orElseThrow();
    }

    private static int niceOf(final ProcessHandle process) throws IOException {
        return Integer.parseInt(Files.readString(Path.of("/proc/" + process.pid() + "/stat")).split(" ")[NICE_FIELD]);
    }

    private static void await(final String what, final BooleanSupplier condition) {
        assertTrue(Processes.await(condition, PATIENCE_MS), () -> "waited in vain for " + what);
    }
}

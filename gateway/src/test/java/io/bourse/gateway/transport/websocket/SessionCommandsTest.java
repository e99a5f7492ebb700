package io.bourse.gateway.transport.websocket;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** An order that is executed after the end of its connection would escape cancel on disconnect. */
final class SessionCommandsTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> calls = new ArrayList<>();
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    /** Each response finds that the client has gone, and that closes the channel at once. */
    private final SessionCommands commands = new SessionCommands(new WebSocketSession(channel, null, false, false)) {
        @Override
        protected void execute(final String text) {
            calls.add(text);
            await(result, (_, _) -> onClosed());
        }

        @Override
        protected void onEnd() {
            calls.add("end");
        }
    };

    @Test
    void shouldEndOnceAndAfterTheWaitingMessagesIfAResponseClosesTheConnection() {
        commands.onMessage("first");
        commands.onMessage("second");

        result.complete(null);
        channel.runPendingTasks();

        assertEquals(List.of("first", "second", "end"), calls);
    }

    @Test
    void shouldExecuteNoMessageThatIsDecodedAfterTheEnd() {
        commands.onClosed();
        commands.onMessage("late");

        assertEquals(List.of("end"), calls);
    }
}

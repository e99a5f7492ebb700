package io.bourse.media;

import io.aeron.CommonContext;
import io.aeron.driver.DefaultNameResolver;
import io.aeron.driver.NameResolverAgent;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Resolves names without waiting for a name server that does not respond, because a media driver resolves them on the thread
 * that also sends a leader's heartbeats. A known name gets its last address at once, and a new lookup serves the next call.
 */
public final class BackgroundResolver implements NameResolverAgent {
    /** Serves the drivers and agents of this process. */
    public static final BackgroundResolver SHARED = new BackgroundResolver(
        name -> DefaultNameResolver.INSTANCE.resolve(name, CommonContext.ENDPOINT_PARAM_NAME, false));

    static final int NAMES_MAX = 256;

    private static final Pattern LITERAL = Pattern.compile("[0-9.]+|.*:.*|localhost");
    /** The wait for a new name, which is far below the leader timeout. */
    private static final long FIRST_WAIT_MS = 50;

    private final Map<String, Name> names = new HashMap<>();
    private final Set<String> members = new HashSet<>();
    private final Function<String, InetAddress> lookUp;

    /** @param lookUp gives null for a name that does not resolve */
    BackgroundResolver(final Function<String, InetAddress> lookUp) {
        this.lookUp = lookUp;
    }

    /** Waits for the addresses of the hosts that it does not know yet. They are never forgotten. */
    public synchronized BackgroundResolver keep(final List<String> hosts) {
        for (final String host : hosts) {
            if (members.add(host)) {
                names.computeIfAbsent(host, absent -> new Name()).address = lookUp.apply(host);
            }
        }
        return this;
    }

    @Override
    public InetAddress resolve(final String host, final String uriParamName, final boolean isReResolution) {
        return address(host);
    }

    /** Returns null if no address is known. */
    public synchronized InetAddress address(final String host) {
        if (LITERAL.matcher(host).matches()) {
            return lookUp.apply(host);
        }
        final boolean isNew = !names.containsKey(host);
        if (isNew && names.size() >= NAMES_MAX) {
            names.entrySet().removeIf(each -> !members.contains(each.getKey()) && !each.getValue().isPending());
            if (names.size() >= NAMES_MAX) {
                return null;
            }
        }
        final Name name = names.computeIfAbsent(host, absent -> new Name());
        if (!name.isPending()) {
            name.refresh(host);
        }
        if (isNew) {
            name.awaitFirstAddress();
        }
        return name.address;
    }

    private final class Name {
        private volatile InetAddress address;
        private Thread thread;

        boolean isPending() {
            return thread != null && thread.isAlive();
        }

        void refresh(final String host) {
            thread = new Thread(() -> {
                final InetAddress found = lookUp.apply(host);
                if (found != null) {
                    address = found;
                }
            }, "name-resolver");
            thread.setDaemon(true);
            thread.start();
        }

        void awaitFirstAddress() {
            try {
                thread.join(FIRST_WAIT_MS);
            } catch (final InterruptedException closing) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

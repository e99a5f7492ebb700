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
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Resolves names without waiting for a name server that does not answer. A media driver has one thread for names and for new
 * channels, and an election waits for its channels. A name that no longer resolves keeps its last address.
 */
public final class BackgroundResolver implements NameResolverAgent {
    /** Serves the drivers and agents of this process. */
    public static final BackgroundResolver SHARED = new BackgroundResolver(
        name -> DefaultNameResolver.INSTANCE.resolve(name, CommonContext.ENDPOINT_PARAM_NAME, false));

    static final int NAMES_MAX = 256;

    private static final Pattern LITERAL = Pattern.compile("[0-9.]+|.*:.*|localhost");
    private static final long FIRST_WAIT_MS = TimeUnit.SECONDS.toMillis(1);
    /** Far below the leader timeout. A later answer serves the next call. */
    private static final long WAIT_MS = 50;

    private final Map<String, Name> names = new HashMap<>();
    private final Set<String> members = new HashSet<>();
    private final Function<String, InetAddress> lookUp;

    /** @param lookUp gives null for a name that does not resolve */
    BackgroundResolver(final Function<String, InetAddress> lookUp) {
        this.lookUp = lookUp;
    }

    /** Waits for the addresses of members that it does not know yet. They are never forgotten. */
    synchronized BackgroundResolver keep(final List<String> hosts) {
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
            name.refresh(host, isNew ? FIRST_WAIT_MS : WAIT_MS);
        }
        return name.address;
    }

    private final class Name {
        private volatile InetAddress address;
        private Thread thread;

        boolean isPending() {
            return thread != null && thread.isAlive();
        }

        void refresh(final String host, final long waitMs) {
            thread = new Thread(() -> {
                final InetAddress found = lookUp.apply(host);
                if (found != null) {
                    address = found;
                }
            }, "name-resolver");
            thread.setDaemon(true);
            thread.start();
            try {
                thread.join(waitMs);
            } catch (final InterruptedException closing) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

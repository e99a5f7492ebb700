package io.bourse.marketdata;

import io.bourse.net.Authorities;
import io.netty.channel.Channel;
import io.netty.resolver.DefaultAddressResolverGroup;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.DefaultNettyHook;
import org.redisson.client.codec.StringCodec;
import org.redisson.client.handler.CommandPubSubDecoder;
import org.redisson.client.handler.PingConnectionHandler;
import org.redisson.config.BaseConfig;
import org.redisson.config.BaseMasterSlaveServersConfig;
import org.redisson.config.Config;
import org.redisson.config.ConstantDelay;
import org.redisson.config.EqualJitterDelay;
import org.redisson.config.ReadMode;
import org.redisson.config.SubscriptionMode;
import org.redisson.connection.ConnectionListener;

import java.nio.file.Path;
import java.time.Duration;

/** Redisson configuration: string values, few threads and connections, short time-outs. */
final class RedisClient {
    /** Time-out of one request. */
    static final int TIMEOUT_MS = 1_500;
    /** Number of retries after the first attempt. */
    static final int RETRY_ATTEMPTS = 1;
    /** Delay before a retry. */
    static final int RETRY_DELAY_MS = 100;
    /** Time-out of a connection attempt. */
    static final int CONNECT_TIMEOUT_MS = 2_000;
    /** Maximum delay between reconnection attempts. */
    static final int RECONNECT_DELAY_MAX_MS = 1_000;
    /** Interval of keep-alive pings on idle connections. */
    static final int PING_INTERVAL_MS = 10_000;

    private static final int KEEP_ALIVE_SECONDS = 2;
    private static final int KEEP_ALIVE_PROBES = 4;
    private static final int THREADS = 2;
    private static final int CONNECTIONS = 2;
    private static final int TOPOLOGY_INTERVAL_MS = 1_000;
    private static final int DNS_INTERVAL_MS = 30_000;

    private RedisClient() {
    }

    /**
     * Creates a client that connects on first use.
     *
     * @param url      see {@link RedisUrl#FORMS}
     * @param name     name of the connection in {@code CLIENT LIST}
     * @param listener notified when connections are opened and closed
     * @throws IllegalArgumentException if the URL is malformed
     */
    static RedissonClient connect(final String url, final String name, final ConnectionListener listener) {
        return Redisson.create(config(url, name).setConnectionListener(listener));
    }

    static Config config(final String url, final String name) {
        final RedisUrl target = RedisUrl.parse(url);
        // The default codec, Kryo, would instantiate any class named by the data in Redis.
        final Config config = new Config().setCodec(StringCodec.INSTANCE).setThreads(THREADS).setNettyThreads(THREADS)
            .setLazyInitialization(true).setUseThreadClassLoader(false)
            // Uses the resolver of the system. The default one listens for DNS responses on all addresses of the host.
            .setAddressResolverGroupFactory((datagrams, sockets, nameServers) -> DefaultAddressResolverGroup.INSTANCE);
        config.setUsername(target.user()).setPassword(target.password());
        if (target.caFile() != null) {
            config.setSslTrustManagerFactory(Authorities.only(Path.of(target.caFile())));
        }
        config.setNettyHook(new NoPingsOnSubscriptions()).setTcpKeepAliveIdle(KEEP_ALIVE_SECONDS)
            .setTcpKeepAliveInterval(KEEP_ALIVE_SECONDS).setTcpKeepAliveCount(KEEP_ALIVE_PROBES);
        servers(config, target)
            .setTimeout(TIMEOUT_MS).setConnectTimeout(CONNECT_TIMEOUT_MS).setSubscriptionTimeout(TIMEOUT_MS)
            .setRetryAttempts(RETRY_ATTEMPTS).setRetryDelay(new ConstantDelay(Duration.ofMillis(RETRY_DELAY_MS)))
            .setReconnectionDelay(new EqualJitterDelay(
                Duration.ofMillis(RETRY_DELAY_MS), Duration.ofMillis(RECONNECT_DELAY_MAX_MS)))
            .setPingConnectionInterval(PING_INTERVAL_MS).setClientName(name);
        return config;
    }

    private static BaseConfig<?> servers(final Config config, final RedisUrl url) {
        final String[] addresses = url.addresses().toArray(String[]::new);
        return switch (url.topology()) {
            case SINGLE -> config.useSingleServer().setAddress(addresses[0]).setDatabase(url.database())
                .setConnectionMinimumIdleSize(1).setConnectionPoolSize(CONNECTIONS)
                .setSubscriptionConnectionMinimumIdleSize(1).setSubscriptionConnectionPoolSize(CONNECTIONS)
                .setDnsMonitoringInterval(DNS_INTERVAL_MS);
            case SENTINEL -> masterOnly(config.useSentinelServers().addSentinelAddress(addresses).setMasterName(url.master())
                .setDatabase(url.database()).setCheckSentinelsList(false).setScanInterval(TOPOLOGY_INTERVAL_MS));
            case CLUSTER -> masterOnly(config.useClusterServers().addNodeAddress(addresses)
                .setCheckSlotsCoverage(false).setScanInterval(TOPOLOGY_INTERVAL_MS));
        };
    }

    /** A replica may be behind: its snapshot of a book could be older than updates that a reader has dropped. */
    private static BaseConfig<?> masterOnly(final BaseMasterSlaveServersConfig<?> servers) {
        return servers.setReadMode(ReadMode.MASTER).setSubscriptionMode(SubscriptionMode.MASTER)
            .setMasterConnectionMinimumIdleSize(1).setMasterConnectionPoolSize(CONNECTIONS)
            .setSubscriptionConnectionMinimumIdleSize(1).setSubscriptionConnectionPoolSize(CONNECTIONS)
            .setDnsMonitoringInterval(DNS_INTERVAL_MS);
    }

    /**
     * Redisson 4.7 skips a published message if one read ends within it and also contains the reply to a ping. TCP keep-alive
     * detects a dead subscription instead.
     */
    private static final class NoPingsOnSubscriptions extends DefaultNettyHook {
        @Override
        public void afterChannelInitialization(final Channel channel) {
            if (channel.pipeline().get(CommandPubSubDecoder.class) != null) {
                channel.pipeline().remove(PingConnectionHandler.class);
            }
        }
    }
}

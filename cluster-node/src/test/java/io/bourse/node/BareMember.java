package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.DutyCycleTracker;
import io.bourse.media.EmbeddedDriver;
import org.agrona.CloseHelper;

import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Aeron's parts of a member with Bourse's settings, but without the guard, the steering of elections and the exchange. */
final class BareMember implements AutoCloseable {
    final EmbeddedDriver driver;
    final ConsensusModule.Context module;
    private final DataFolder folder;
    private final MemberContexts contexts;
    private final Archive archive;
    private final Aeron serviceClient;
    private final ConsensusModule consensus;
    private final ClusteredServiceContainer container;
    private volatile Runnable betweenCycles = () -> { };

    BareMember(final NodeOptions options, final Consumer<ConsensusModule.Context> settings) {
        folder = DataFolder.open(options.dataDir());
        contexts = new MemberContexts(options, folder, System.out::println, () -> { }, new SecurityCounters());
        driver = contexts.launchDriver();
        archive = contexts.launchArchive(driver);
        module = contexts.consensusModule(driver, archive, Aeron.connect(contexts.client(driver))).ownsAeronClient(true);
        settings.accept(module);
        consensus = ConsensusModule.launch(module.dutyCycleTracker(new DutyCycleTracker() {
            @Override
            public void reportMeasurement(final long durationNs) {
                betweenCycles.run();
            }
        }));
        serviceClient = Aeron.connect(contexts.client(driver));
        final ClusteredService idle = (ClusteredService) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {ClusteredService.class}, (_, method, _) -> method.getReturnType() == int.class ? (Object) 0 : null);
        container = ClusteredServiceContainer.launch(contexts.container(driver, serviceClient, consensus).clusteredService(idle));
    }

    /** Takes this step before each duty cycle of the consensus module, on its thread, until the step returns true. */
    void repeat(final String what, final Predicate<ConsensusModule.Context> step) {
        final CompletableFuture<Void> done = new CompletableFuture<>();
        betweenCycles = () -> {
            try {
                if (!done.isDone() && step.test(module)) {
                    done.complete(null);
                }
            } catch (final AssertionError | RuntimeException failure) {
                done.completeExceptionally(failure);
            }
        };
        TestCluster.await(what, done::isDone);
        done.join();
    }

    void once(final Consumer<ConsensusModule.Context> step) {
        repeat("a duty cycle", context -> {
            step.accept(context);
            return true;
        });
    }

    @Override
    public void close() {
        CloseHelper.closeAll(container, serviceClient, consensus, archive, driver, contexts, folder);
    }
}

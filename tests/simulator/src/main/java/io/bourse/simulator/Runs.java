package io.bourse.simulator;

import io.bourse.gateway.business.users.Users;
import io.bourse.simulator.custody.WalletSimulation;
import io.bourse.simulator.host.JdkCalls;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.loader.Run;
import io.bourse.simulator.loader.Simulator;
import io.bourse.simulator.loader.Subject;
import io.bourse.simulator.market.MarketSimulation;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** The way in for {@link Simulator#load}. It gives each run a scheduler and a temporary folder. */
public record Runs(Subject subject) implements Simulator {
    @Override
    public Run run(final long seed, final int faultCount, final Consumer<String> echo) {
        final Scheduler scheduler = new Scheduler(seed);
        scheduler.trace().echo(echo);
        JdkCalls.use(scheduler);
        TraceAppender.use(scheduler);
        try {
            final Path folder = Files.createTempDirectory("bourse-simulation");
            try {
                Users.createMasterKey(folder.resolve(Exchange.MASTER_KEY));
                return switch (subject) {
                    case PROTOCOLS -> new Simulation(scheduler, folder).run(seed, faultCount);
                    case MARKET -> MarketSimulation.run(scheduler, seed, faultCount);
                    case WALLET -> new WalletSimulation(scheduler, folder).run(seed, faultCount);
                };
            } finally {
                IoUtil.delete(folder.toFile(), true);
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException("cannot write the master key into a temporary folder", failure);
        }
    }
}

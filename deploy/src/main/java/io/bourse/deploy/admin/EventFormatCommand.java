package io.bourse.deploy.admin;

import io.bourse.client.ClusterOperator;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.RunFile;
import io.bourse.node.EventFormats;
import io.bourse.schema.EventFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.concurrent.Callable;

/** Shows or switches the format in which the members record events. */
@Command(
    name = "event-format", mixinStandardHelpOptions = true,
    description = "Shows or switches the format in which the members record events. The packed format needs the least " +
        "disk space and network. Switch to it only when every gateway, consumer and program that reads events has the " +
        "libraries of release 0.12.0 or later, because older ones stop at the first packed event. The compact format needs " +
        "those of 0.10.0.")
public final class EventFormatCommand implements Callable<Integer> {
    @Mixin
    private TargetOption target;

    @Parameters(arity = "0..1", paramLabel = "FORMAT",
        description = "The format of later events: packed, compact or expanded.")
    private String wanted;

    @Spec
    private CommandSpec spec;

    /** Whether it changes the exchange, and so belongs in the audit log. */
    public boolean isInstruction() {
        return wanted != null;
    }

    @Override
    public Integer call() {
        final EventFormat format = wantedFormat();
        try (ClusterOperator members = RunFile.connect(target)) {
            final String name = EventFormats.name(members.eventFormat(format));
            if (isInstruction() && !name.equals(wanted)) {
                throw new StartupException("The rules in force have no " + wanted + " format. Upgrade all members first.");
            }
            System.out.println("The members record events in the " + name + " format.");
            return 0;
        } catch (final IllegalStateException | IllegalArgumentException failure) {
            throw new StartupException(failure.getMessage(), failure);
        }
    }

    private EventFormat wantedFormat() {
        try {
            return EventFormats.parse("FORMAT", wanted);
        } catch (final IllegalArgumentException unknown) {
            throw new ParameterException(spec.commandLine(), unknown.getMessage());
        }
    }
}

package io.bourse.node.campaign;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Writes copies of some classes of Aeron that call the {@link Saboteur}, and otherwise work as before. */
final class Probes {
    private static final ClassDesc SABOTEUR = ClassDesc.of(Saboteur.class.getName());
    private static final String ELECTION = "io/aeron/cluster/Election";
    private static final List<String> SENDERS =
        List.of("SendChannelEndpoint", "MultiSndDestination", "ReceiveChannelEndpoint", "MultiRcvDestination");
    /** The parameter of {@code Election.logStateChange} that holds the new state. */
    private static final int NEW_STATE_SLOT = 3;

    private Probes() {
    }

    /** Returns the folder, which belongs before Aeron on the class path. */
    static Path write(final Path folder) throws IOException {
        write(folder, ELECTION, atStartOf("logStateChange", code -> code.aload(NEW_STATE_SLOT)
            .invokestatic(SABOTEUR, "onState", MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Enum))));
        for (final Step step : Step.values()) {
            if (step.name().startsWith("ON_")) {
                write(folder, ELECTION, atStartOf(step.name().replace("_", ""), code -> code.loadConstant(step.name())
                    .invokestatic(SABOTEUR, "onMessage", MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String))));
            }
        }
        final ClassDesc counter = ClassDesc.of("io.aeron.Counter");
        write(folder, "io/aeron/cluster/ConsensusModuleAgent", atStartOf("doWork", code -> code.aload(0)
            .getfield(ClassDesc.of("io.aeron.cluster.ConsensusModuleAgent"), "commitPosition", counter)
            .invokevirtual(counter, "get", MethodTypeDesc.of(ConstantDescs.CD_long))
            .invokestatic(SABOTEUR, "onDutyCycle", MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_long))));
        for (final String sender : SENDERS) {
            write(folder, "io/aeron/driver/media/" + sender, ClassTransform.transformingMethodBodies(Probes::divertPacket));
        }
        return folder;
    }

    private static ClassTransform atStartOf(final String methodName, final Consumer<CodeBuilder> call) {
        return ClassTransform.transformingMethodBodies(
            method -> method.methodName().stringValue().equalsIgnoreCase(methodName),
            new CodeTransform() {
                @Override
                public void atStart(final CodeBuilder code) {
                    call.accept(code);
                }

                @Override
                public void accept(final CodeBuilder code, final CodeElement element) {
                    code.with(element);
                }
            });
    }

    private static void divertPacket(final CodeBuilder code, final CodeElement element) {
        if (element instanceof InvokeInstruction call && call.owner().asInternalName().endsWith("/DatagramChannel") &&
            (call.name().equalsString("send") || call.name().equalsString("write"))) {
            code.invokestatic(
                SABOTEUR, call.name().stringValue(), call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol()));
        } else {
            code.with(element);
        }
    }

    private static void write(final Path folder, final String name, final ClassTransform transform) throws IOException {
        final Path file = folder.resolve(name + ".class");
        Files.createDirectories(file.getParent());
        if (Files.notExists(file)) {
            try (InputStream original = Probes.class.getResourceAsStream("/" + name + ".class")) {
                Files.copy(original, file);
            }
        }
        Files.write(file, ClassFile.of().transformClass(ClassFile.of().parse(file), transform));
    }
}

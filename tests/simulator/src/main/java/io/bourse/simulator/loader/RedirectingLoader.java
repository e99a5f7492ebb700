package io.bourse.simulator.loader;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Loads a copy of the exchange and its libraries in which each call of a method that is marked with {@link Replaces} goes to the
 * replacement. Netty, Agrona and QuickFIX/J read the clock too and cannot be given another one, which is why this is done in the
 * byte code and not by passing a clock to every class.
 */
public final class RedirectingLoader extends ClassLoader {
    private static final List<String> REDIRECTED = List.of("io.bourse.", "io.netty.", "org.agrona.concurrent.", "quickfix.");
    /** Aeron names types of Agrona in its interfaces, and each copy needs its own loggers. Other libraries are shared. */
    private static final List<String> LOADED_AGAIN =
        List.of("org.agrona.", "io.aeron.", "org.slf4j.", "ch.qos.logback.", "io.micrometer.");
    private static final List<String> REPLACEMENTS =
        List.of("io.bourse.simulator.host.JdkCalls", "io.bourse.simulator.net.NioSocket",
            "io.bourse.simulator.custody.WalletCalls");
    private static final String SIMULATOR = "io.bourse.simulator.";
    private static final String SHARED = RedirectingLoader.class.getPackageName() + ".";
    /** The replacements leave the operand stack as it was, so the stack maps of the originals stay valid. */
    private static final ClassFile CLASS_FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    /** The replacement of each original, which is named by its owner, name and descriptor. */
    private final Map<String, DirectMethodHandleDesc> replacements = new HashMap<>();
    private final Map<String, byte[]> replaced;

    /** Creates a loader in which some class files, by class name, take the place of those on the class path. */
    public RedirectingLoader(final Map<String, byte[]> replaced) throws ReflectiveOperationException {
        super("simulated", RedirectingLoader.class.getClassLoader());
        this.replaced = replaced;
        for (final String name : REPLACEMENTS) {
            for (final Method method : getParent().loadClass(name).getDeclaredMethods()) {
                if (method.isAnnotationPresent(Replaces.class)) {
                    add(method);
                }
            }
        }
    }

    private void add(final Method replacement) throws NoSuchMethodException {
        final Class<?> owner = replacement.getAnnotation(Replaces.class).value();
        final Class<?>[] parameters = replacement.getParameterTypes();
        final boolean hasInstance = parameters.length > 0 && parameters[0] == owner;
        final Method original =
            owner.getMethod(replacement.getName(), Arrays.copyOfRange(parameters, hasInstance ? 1 : 0, parameters.length));
        replacements.put(key(owner.describeConstable().orElseThrow(), original.getName(), type(original).descriptorString()),
            MethodHandleDesc.ofMethod(DirectMethodHandleDesc.Kind.STATIC,
                replacement.getDeclaringClass().describeConstable().orElseThrow(), replacement.getName(), type(replacement)));
    }

    private static MethodTypeDesc type(final Method method) {
        return MethodType.methodType(method.getReturnType(), method.getParameterTypes()).describeConstable().orElseThrow();
    }

    private static String key(final ClassDesc owner, final String name, final String descriptor) {
        return owner.descriptorString() + name + descriptor;
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
        if (name.startsWith(SHARED) || !isOwn(name)) {
            return super.loadClass(name, resolve);
        }
        final Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        final byte[] original = replaced.containsKey(name) ? replaced.get(name) : read(name);
        final byte[] bytes = isRedirected(name) ? redirect(original) : original;
        return defineClass(name, bytes, 0, bytes.length);
    }

    private static boolean isOwn(final String name) {
        return Stream.concat(REDIRECTED.stream(), LOADED_AGAIN.stream())
            .anyMatch(name::startsWith);
    }

    private static boolean isRedirected(final String name) {
        return !name.startsWith(SIMULATOR) && REDIRECTED.stream().anyMatch(name::startsWith);
    }

    private byte[] read(final String name) throws ClassNotFoundException {
        try (InputStream stream = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (stream == null) {
                throw new ClassNotFoundException(name);
            }
            return stream.readAllBytes();
        } catch (final IOException failure) {
            throw new ClassNotFoundException(name, failure);
        }
    }

    private byte[] redirect(final byte[] original) {
        final ClassModel model = CLASS_FILES.parse(original);
        for (final PoolEntry entry : model.constantPool()) {
            if (entry instanceof MemberRefEntry member && replacementOf(member) != null) {
                return CLASS_FILES.transformClass(model, ClassTransform.transformingMethods(this::redirectMethod));
            }
        }
        return original;
    }

    /** Returns null if the method has no replacement. */
    DirectMethodHandleDesc replacementOf(final MemberRefEntry member) {
        return replacements.get(key(member.owner().asSymbol(), member.name().stringValue(), member.type().stringValue()));
    }

    private void redirectMethod(final MethodBuilder method, final MethodElement element) {
        if (element instanceof CodeModel code) {
            method.transformCode(code, new CodeTransform() {
                @Override
                public void accept(final CodeBuilder builder, final CodeElement instruction) {
                    redirectInstruction(builder, instruction);
                }

                @Override
                public void atEnd(final CodeBuilder builder) {
                    code.findAttribute(Attributes.stackMapTable()).ifPresent(builder::with);
                }
            });
        } else {
            method.with(element);
        }
    }

    private void redirectInstruction(final CodeBuilder code, final CodeElement element) {
        final DirectMethodHandleDesc replacement =
            element instanceof InvokeInstruction call ? replacementOf(call.method()) : null;
        if (replacement != null) {
            code.invokestatic(replacement.owner(), replacement.methodName(), replacement.invocationType());
        } else if (element instanceof InvokeDynamicInstruction call) {
            code.invokedynamic(call.invokedynamic().asSymbol().withArgs(
                call.bootstrapArgs().stream().map(this::redirectReference).toArray(ConstantDesc[]::new)));
        } else {
            code.with(element);
        }
    }

    /** Redirects a method reference such as {@code System::currentTimeMillis}. */
    private ConstantDesc redirectReference(final ConstantDesc argument) {
        return argument instanceof DirectMethodHandleDesc handle ?
            replacements.getOrDefault(key(handle.owner(), handle.methodName(), handle.lookupDescriptor()), handle) : argument;
    }
}

package io.bourse.deploy.reference;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import io.bourse.gateway.transport.request.OrderField;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Reads from Java sources what the compiled classes do not tell: Javadoc, and the literals in calls. */
final class Sources {
    /** Stands for a part of a text that is only known at run time. */
    static final String UNKNOWN = "…";

    private static final Pattern CONSTANT = Pattern.compile("(?s)/\\*\\*((?:(?!\\*/).)*)\\*/\\s+([A-Z_]+)[(,;]");

    /**
     * A call of a method or constructor.
     *
     * @param target    what stands before the arguments, including the earlier calls of a chain
     * @param arguments each with {@link #UNKNOWN} in place of everything but literals
     */
    record Call(String target, List<String> arguments) {
    }

    private Sources() {
    }

    /** The Javadoc of each constant of an enum of the engine, as plain text. */
    static Map<String, String> javadoc(final Path root, final Class<? extends Enum<?>> type) throws IOException {
        final Map<String, String> texts = new HashMap<>();
        CONSTANT.matcher(Files.readString(root.resolve("engine/src/main/java/" + type.getName().replace('.', '/') + ".java")))
            .results().forEach(constant -> texts.put(constant.group(2), markdown(constant.group(1))));
        for (final Enum<?> constant : type.getEnumConstants()) {
            if (!texts.containsKey(constant.name())) {
                throw new IllegalStateException(type.getSimpleName() + "." + constant + " needs Javadoc for the reference");
            }
        }
        return texts;
    }

    /** Converts the inside of a Javadoc comment to one line, and leaves out the packages of class names. */
    static String markdown(final String javadoc) {
        return javadoc.replaceAll("\\s*\n\\s*\\*?\\s*", " ").replaceAll("\\{@\\w+ #?(?:[a-z0-9.]+\\.(?=[A-Z]))?([^}]*)}", "`$1`")
            .replace("<p>", "").strip();
    }

    /** The calls in those files below the folders that contain a text, in the order of the file names. */
    static List<Call> calls(final List<Path> folders, final String text) throws IOException {
        final List<Path> files = new ArrayList<>();
        for (final Path folder : folders) {
            try (Stream<Path> all = Files.walk(folder)) {
                for (final Path file : all.filter(path -> path.toString().endsWith(".java")).sorted().toList()) {
                    if (Files.readString(file).contains(text)) {
                        files.add(file);
                    }
                }
            }
        }
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final List<Call> calls = new ArrayList<>();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            final JavacTask task = (JavacTask) compiler.getTask(
                null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(files));
            for (final CompilationUnitTree unit : task.parse()) {
                unit.accept(new CallScanner(), calls);
            }
        }
        return calls;
    }

    private static String text(final ExpressionTree expression) {
        return switch (expression) {
            case final LiteralTree literal -> String.valueOf(literal.getValue());
            case final BinaryTree sum when sum.getKind() == Tree.Kind.PLUS ->
                text(sum.getLeftOperand()) + text(sum.getRightOperand());
            default -> Stream.of(OrderField.values()).filter(field -> field.name().equals(expression.toString()))
                .map(OrderField::toString).findFirst().orElse(UNKNOWN);
        };
    }

    private static final class CallScanner extends TreeScanner<Void, List<Call>> {
        @Override
        public Void visitMethodInvocation(final MethodInvocationTree call, final List<Call> calls) {
            calls.add(new Call(call.getMethodSelect().toString(), call.getArguments().stream().map(Sources::text).toList()));
            return super.visitMethodInvocation(call, calls);
        }

        @Override
        public Void visitNewClass(final NewClassTree call, final List<Call> calls) {
            calls.add(new Call(call.getIdentifier().toString(), call.getArguments().stream().map(Sources::text).toList()));
            return super.visitNewClass(call, calls);
        }
    }
}

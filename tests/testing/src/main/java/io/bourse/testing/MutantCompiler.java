package io.bourse.testing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles one changed source file in memory, against the classes of the unchanged rest. */
public final class MutantCompiler {
    private MutantCompiler() {
    }

    /** Replaces a text that occurs once in a file. Returns the class files by class name. */
    public static Map<String,
        byte[]> compile(final Path path, final String original, final String replacement) throws IOException {
        final String source = Files.readString(path);
        final int at = source.indexOf(original);
        if (at < 0 || source.indexOf(original, at + 1) >= 0) {
            throw new AssertionError(path + " has " + original + (at < 0 ? " no more" : " more than once"));
        }
        final String changed = source.replace(original, replacement);
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final Map<String, byte[]> classes = new TreeMap<>();
        final StringWriter messages = new StringWriter();
        try (JavaFileManager files = new InMemory(compiler.getStandardFileManager(null, null, null), classes)) {
            final List<String> options = List.of("-proc:none", "-nowarn", "-cp", System.getProperty("java.class.path"));
            final JavaFileObject file = new SimpleJavaFileObject(path.toUri(), JavaFileObject.Kind.SOURCE) {
                @Override
                public CharSequence getCharContent(final boolean ignoreEncodingErrors) {
                    return changed;
                }
            };
            if (!compiler.getTask(messages, files, null, options, null, List.of(file)).call()) {
                throw new AssertionError(replacement + " does not compile: " + messages);
            }
        }
        return classes;
    }

    private static final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, byte[]> classes;

        InMemory(final JavaFileManager files, final Map<String, byte[]> classes) {
            super(files);
            this.classes = classes;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
            final Location location, final String className, final JavaFileObject.Kind kind, final FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("bytes:///" + className.replace('.', '/') + ".class"), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return new ByteArrayOutputStream() {
                        @Override
                        public void close() {
                            classes.put(className, toByteArray());
                        }
                    };
                }
            };
        }
    }
}

package io.bourse.testing;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Finds the tier or stage of each test of a module from its sources, as Surefire and JUnit select them. */
final class Placements {
    private static final String GATE = "gate";
    private static final Set<String> TESTS =
        Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate", "FuzzTest", "ArchTest");
    /** The includes of Surefire in the parent pom. */
    private static final String INCLUDED = ".*(Test|Benchmark)";

    private final Set<String> stages;
    private final Map<String, ClassTree> classesByName = new HashMap<>();
    private final Map<Tree, String> unreached = new LinkedHashMap<>();
    private final Set<String> problems = new TreeSet<>();
    private final Set<String> places = new TreeSet<>();

    Placements(final Path sources, final Set<String> stages) throws IOException {
        this.stages = stages;
        final List<ClassTree> classes = parse(sources);
        for (final ClassTree type : classes) {
            classesByName.put(type.getSimpleName().toString(), type);
            collectTests(type);
        }
        for (final ClassTree type : classes) {
            final boolean isAbstract = type.getModifiers().getFlags().contains(Modifier.ABSTRACT);
            if (type.getSimpleName().toString().matches(INCLUDED) && !isAbstract) {
                place(type, List.of());
            }
        }
        unreached.values().forEach(test ->
            problems.add(test + " never runs: end the name of its class with Test, or extend the class by a @Nested one"));
    }

    /** What keeps a test from running in exactly one tier or stage. */
    Set<String> problems() {
        return problems;
    }

    /** The tiers and stages that have a test. */
    Set<String> places() {
        return places;
    }

    private void collectTests(final ClassTree outermost) {
        new TreeScanner<Void, String>() {
            @Override
            public Void visitClass(final ClassTree type, final String unused) {
                type.getMembers().stream().filter(Placements::isTest)
                    .forEach(test -> unreached.put(test, type.getSimpleName() + "#" + name(test)));
                return super.visitClass(type, unused);
            }
        }.scan(outermost, null);
    }

    /** @param outerTags those of the enclosing classes and of the subclass, outermost first */
    private void place(final ClassTree type, final List<String> outerTags) {
        final List<String> tags = with(outerTags, type.getModifiers());
        for (final Tree member : type.getMembers()) {
            if (isTest(member)) {
                unreached.remove(member);
                judge(type.getSimpleName() + "#" + name(member), with(tags, modifiers(member)));
            } else if (member instanceof final ClassTree inner && has(inner.getModifiers(), Set.of("Nested")) &&
                !inner.getModifiers().getFlags().contains(Modifier.STATIC)) {
                place(inner, tags);
            }
        }
        if (classesByName.get(String.valueOf(type.getExtendsClause())) instanceof final ClassTree superclass) {
            place(superclass, tags);
        }
    }

    private void judge(final String test, final List<String> tags) {
        final List<String> named = tags.stream().filter(tag -> !GATE.equals(tag)).distinct().toList();
        if (!stages.containsAll(named)) {
            problems.add(test + " has " + named + ": give it no tag, the tag gate, or that of a stage in .ci/stages.txt");
        } else if (named.size() > 1) {
            problems.add(test + " is in the stages " + named + ": tag each method of its class instead of the class");
        } else if (tags.contains(GATE) && !GATE.equals(tags.getLast())) {
            problems.add(test + " stays in the gate despite " + named + ": tag each method of its class instead of the class");
        } else {
            places.add(tags.isEmpty() ? "quick" : tags.getLast());
        }
    }

    /** A disabled test counts as one with a tag that no stage has. */
    private static List<String> with(final List<String> tags, final ModifiersTree modifiers) {
        final List<String> all = new ArrayList<>(tags);
        for (final AnnotationTree annotation : modifiers.getAnnotations()) {
            switch (name(annotation)) {
                case "Tag" -> all.add(annotation.getArguments().getFirst().toString().replaceAll("^(value = )?\"|\"$", ""));
                case "Disabled", "Tags" -> all.add("@" + name(annotation));
                default -> { }
            }
        }
        return all;
    }

    private static boolean isTest(final Tree member) {
        return (member instanceof MethodTree || member instanceof VariableTree) && has(modifiers(member), TESTS);
    }

    private static boolean has(final ModifiersTree modifiers, final Set<String> annotations) {
        return modifiers.getAnnotations().stream().map(Placements::name).anyMatch(annotations::contains);
    }

    private static ModifiersTree modifiers(final Tree test) {
        return test instanceof final MethodTree method ? method.getModifiers() : ((VariableTree) test).getModifiers();
    }

    private static String name(final Tree tree) {
        return switch (tree) {
            case AnnotationTree annotation -> annotation.getAnnotationType().toString().replaceFirst(".*\\.", "");
            case MethodTree method -> method.getName().toString();
            default -> ((VariableTree) tree).getName().toString();
        };
    }

    private static List<ClassTree> parse(final Path sources) throws IOException {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final List<ClassTree> classes = new ArrayList<>();
        try (Stream<Path> all = Files.walk(sources);
            StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            final JavacTask task = (JavacTask) compiler.getTask(null, files, null, List.of("-proc:none"), null,
                files.getJavaFileObjectsFromPaths(all.filter(file -> file.toString().endsWith(".java")).toList()));
            for (final CompilationUnitTree unit : task.parse()) {
                unit.getTypeDecls().stream().filter(ClassTree.class::isInstance).map(ClassTree.class::cast).forEach(classes::add);
            }
        }
        return classes;
    }
}

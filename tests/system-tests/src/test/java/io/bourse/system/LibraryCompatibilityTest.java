package io.bourse.system;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiHasAccessModifier;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtField;
import javassist.CtMethod;
import javassist.Modifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Programs that were compiled or written against the libraries of the previous release work with those of this build. */
@Tag("releases")
final class LibraryCompatibilityTest {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../.."));
    private static final String RELEASES = "tests/system-tests/src/test/resources/releases/";
    /** The libraries, and the types and codecs in their signatures. */
    private static final String JARS = "bourse-(engine|client|trading-client|runtime|sbe-schema)-[0-9.]+\\.jar";
    private static final String CLASSES = "io\\.bourse\\.(engine|client|config|trading)\\..*";
    private static final Set<AccessModifier> HIDDEN = Set.of(AccessModifier.PRIVATE, AccessModifier.PACKAGE_PROTECTED);

    @Test
    @Tag("gate")
    void shouldKeepThePublicClassesOfThePreviousRelease() throws IOException {
        assertEquals(String.join("\n", knownBreaks()), String.join("\n", breaks(jars(ROOT))));
    }

    @Test
    void shouldNoticeWhatIsRemovedOrHidden(@TempDir final Path folder) throws Exception {
        final ClassPool pool = new ClassPool(true);
        final CtClass engine = pool.get("io.bourse.engine.Engine");
        engine.removeMethod(engine.getDeclaredMethod("useNonce"));
        engine.getDeclaredField("REPLACE_KEEP_TOTAL").setModifiers(Modifier.STATIC | Modifier.FINAL);
        engine.getDeclaredMethod("accounts").setModifiers(0);
        final List<Path> planted = new ArrayList<>();
        for (final Path jar : jars(ROOT)) {
            planted.add(Files.copy(jar, folder.resolve(jar.getFileName())));
            try (FileSystem content = FileSystems.newFileSystem(planted.getLast())) {
                Files.deleteIfExists(content.getPath("io/bourse/client/WritePacer.class"));
                if (Files.exists(content.getPath("io/bourse/engine/Engine.class"))) {
                    Files.write(content.getPath("io/bourse/engine/Engine.class"), engine.toBytecode());
                }
            }
        }
        assertEquals(Set.of("io.bourse.client.WritePacer CLASS_REMOVED",
            "io.bourse.engine.Engine.useNonce(engine.CommandHeader,long,long) METHOD_REMOVED",
            "io.bourse.engine.Engine.REPLACE_KEEP_TOTAL FIELD_LESS_ACCESSIBLE",
            "io.bourse.engine.Engine.accounts() METHOD_LESS_ACCESSIBLE"), unknownBreaks(planted));
    }

    @Test
    void shouldNoticeANewComponentOfARecord(@TempDir final Path folder) throws Exception {
        final CtClass type = new ClassPool(true).get("io.bourse.client.perpetual.Perpetual");
        type.addField(CtField.make("private final long added;", type));

        assertEquals(Set.of(type.getName() + " RECORD_COMPONENTS_CHANGED"), breaksWith(type, folder));
    }

    @Test
    void shouldNoticeADefaultMethodThatBecomesAbstract(@TempDir final Path folder) throws Exception {
        final CtClass type = new ClassPool(true).get("io.bourse.engine.Margining");
        type.removeMethod(type.getDeclaredMethod("isPrefunded"));
        type.addMethod(CtMethod.make("public abstract boolean isPrefunded();", type));

        assertEquals(Set.of(type.getName() + ".isPrefunded() METHOD_ADDED_TO_INTERFACE"), breaksWith(type, folder));
    }

    private static Set<String> breaksWith(final CtClass type, final Path folder) throws Exception {
        final List<Path> planted = new ArrayList<>();
        for (final Path jar : jars(ROOT)) {
            planted.add(Files.copy(jar, folder.resolve(jar.getFileName())));
            try (FileSystem content = FileSystems.newFileSystem(planted.getLast())) {
                final Path file = content.getPath(type.getName().replace('.', '/') + ".class");
                if (Files.exists(file)) {
                    Files.write(file, type.toBytecode());
                }
            }
        }
        return unknownBreaks(planted);
    }

    private static List<String> knownBreaks() throws IOException {
        final Path known = ROOT.resolve(RELEASES + Release.previous() + "-library-breaks.txt");
        return !Files.exists(known) ? List.of() :
            Files.readAllLines(known).stream().filter(line -> !line.isBlank() && !line.startsWith("#")).sorted().toList();
    }

    private static Set<String> unknownBreaks(final List<Path> now) throws IOException {
        final Set<String> breaks = breaks(now);
        knownBreaks().forEach(breaks::remove);
        return breaks;
    }

    /** Every change that breaks binary or source compatibility. */
    private static Set<String> breaks(final List<Path> now) throws IOException {
        final List<Path> before = jars(Release.previous().tree());
        final JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        // Members that are no longer public must be compared, too.
        options.setAccessModifier(AccessModifier.PRIVATE);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(before.stream().map(Path::toString).toList());
        options.setNewClassPath(now.stream().map(Path::toString).toList());
        final List<JApiClass> types = new JarArchiveComparator(options).compare(libraries(before), libraries(now)).stream()
            .filter(type -> type.getFullyQualifiedName().matches(CLASSES) && type.getChangeStatus() != JApiChangeStatus.NEW)
            .filter(LibraryCompatibilityTest::isVisible).toList();
        assertTrue(types.size() > 30, "the classes of the libraries were not read");
        final Set<String> breaks = new TreeSet<>();
        for (final JApiClass type : types) {
            final String name = type.getFullyQualifiedName();
            if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
                breaks.add(name + " CLASS_REMOVED");
                continue;
            }
            if (changesComponents(type)) {
                breaks.add(name + " RECORD_COMPONENTS_CHANGED");
            }
            add(breaks, name, type);
            add(breaks, name, type.getSuperclass());
            type.getInterfaces().forEach(each -> add(breaks, name + " " + each.getFullyQualifiedName(), each));
            type.getFields().forEach(each -> add(breaks, name + "." + each.getName(), each));
            // japicmp does not report every field that is no longer public.
            type.getFields().stream()
                .filter(each -> isVisible(each) && each.getAccessModifier().getNewModifier().filter(HIDDEN::contains).isPresent())
                .forEach(each -> breaks.add(name + "." + each.getName() + " FIELD_LESS_ACCESSIBLE"));
            type.getConstructors().forEach(each -> add(breaks, name + parameters(each), each));
            type.getMethods().forEach(each -> add(breaks, name + "." + each.getName() + parameters(each), each));
        }
        return breaks;
    }

    /** A record pattern names all components in their order, so keeping the former constructor is not enough. */
    private static boolean changesComponents(final JApiClass type) {
        final CtClass before = type.getOldClass().orElseThrow();
        return Record.class.getName().equals(before.getClassFile2().getSuperclass()) &&
            !components(before).equals(components(type.getNewClass().orElseThrow()));
    }

    private static List<String> components(final CtClass type) {
        return Stream.of(type.getDeclaredFields()).filter(field -> !Modifier.isStatic(field.getModifiers()))
            .map(field -> field.getName() + field.getSignature()).toList();
    }

    private static void add(final Set<String> breaks, final String name, final JApiCompatibility part) {
        if (part instanceof final JApiHasAccessModifier member && !isVisible(member)) {
            return;
        }
        for (final JApiCompatibilityChange change : part.getCompatibilityChanges()) {
            if (!isHarmless(part, change.getType()) && !(change.isBinaryCompatible() && change.isSourceCompatible())) {
                breaks.add(name + " " + change.getType());
            }
        }
    }

    private static boolean isHarmless(final JApiCompatibility part, final JApiCompatibilityChangeType change) {
        return switch (change) {
            // A class that implements the interface has the method already.
            case METHOD_ABSTRACT_NOW_DEFAULT -> true;
            // japicmp also reports a new default method that overrides another new one.
            case METHOD_ADDED_TO_INTERFACE -> part instanceof final JApiMethod method &&
                !Modifier.isAbstract(method.getNewMethod().orElseThrow().getModifiers());
            default -> false;
        };
    }

    /** Whether programs could use it in the release or, if it is new, can now. */
    private static boolean isVisible(final JApiHasAccessModifier part) {
        return part.getAccessModifier().getOldModifier().or(part.getAccessModifier()::getNewModifier)
            .filter(access -> !HIDDEN.contains(access)).isPresent();
    }

    private static String parameters(final JApiBehavior behavior) {
        return behavior.getParameters().stream().map(JApiParameter::getType).map(type -> type.replace("io.bourse.", ""))
            .collect(Collectors.joining(",", "(", ")"));
    }

    private static List<JApiCmpArchive> libraries(final List<Path> jars) {
        return jars.stream().filter(jar -> jar.getFileName().toString().matches(JARS))
            .map(jar -> new JApiCmpArchive(jar.toFile(), "")).toList();
    }

    private static List<Path> jars(final Path tree) throws IOException {
        try (Stream<Path> files = Files.list(tree.resolve("deploy/target/lib"))) {
            return files.filter(file -> file.getFileName().toString().matches(JARS + "|(agrona|aeron|picocli|slf4j|jackson).*"))
                .toList();
        }
    }
}

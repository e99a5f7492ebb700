import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Runs the tests of a client library and reports its methods that no test has called. */
final class Harness {
    static final long LIMIT_MS = 20_000;

    private final TreeSet<String> called = new TreeSet<>();
    private final Map<String, String> reasons = new LinkedHashMap<>();
    private int failures;

    /** A test, which may throw any exception. */
    interface Test {
        void run() throws Exception;
    }

    void test(final String name, final Test test) {
        try {
            test.run();
            System.out.println("ok " + name);
        } catch (final Exception | AssertionError failure) {
            failures++;
            System.out.println("FAILED " + name + ": " + failure);
            failure.printStackTrace(System.out);
        }
    }

    /** Calls a method of the library and records its name. */
    <T> T call(final String name, final Callable<T> call) throws Exception {
        called.add(name);
        return call.call();
    }

    static void check(final boolean isRight, final Object otherwise) {
        if (!isRight) {
            throw new AssertionError(String.valueOf(otherwise));
        }
    }

    /** Excludes methods whose names match a pattern, with the reason. */
    Harness without(final String pattern, final String reason) {
        reasons.put(pattern, reason);
        return this;
    }

    /** Reports the results and ends the process. All public methods of these types must have been called or excluded. */
    void finish(final Class<?>... types) {
        final List<String> known = Stream.of(types).flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
            .filter(method -> java.lang.reflect.Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
            .map(method -> method.getName()).distinct().sorted().toList();
        final List<String> left = known.stream().filter(name -> !called.contains(name)).toList();
        for (final String name : left) {
            if (reasons.keySet().stream().noneMatch(name::matches)) {
                failures++;
                System.out.println("UNTESTED " + name);
            }
        }
        reasons.forEach((pattern, reason) ->
            System.out.println("not called (" + reason + "): " + left.stream().filter(name -> name.matches(pattern)).toList()));
        System.out.println("METHODS " + (known.size() - left.size()));
        System.exit(failures == 0 ? 0 : 1);
    }
}

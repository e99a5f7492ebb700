package io.bourse.system;

import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

import java.util.List;
import java.util.Map;

/** Runs the builds of later tests while earlier tests leave processors idle. JUnit finds this class as a service. */
public final class BuildsAhead implements TestExecutionListener {
    private static final Map<Class<?>, List<Build>> NEEDS = Map.of(
        ReleasedDataSystemTest.class, List.of(Release.BUILD),
        InstallationSystemTest.class, List.of(Packages.BUILD),
        PackageSystemTest.class, List.of(Release.BUILD));

    @Override
    public void testPlanExecutionStarted(final TestPlan plan) {
        final List<Build> builds = plan.getRoots().stream().flatMap(engine -> plan.getChildren(engine).stream())
            .flatMap(test -> test.getSource().stream()).filter(ClassSource.class::isInstance).map(ClassSource.class::cast)
            .flatMap(source -> NEEDS.getOrDefault(source.getJavaClass(), List.of()).stream()).toList();
        Thread.ofPlatform().daemon().name("builds").start(() -> builds.forEach(Build::run));
    }
}

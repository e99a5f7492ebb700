package io.bourse.testing;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** Loads a separate copy of a package and its tests, in which some classes are replaced. */
public final class MutantLoader extends ClassLoader {
    private final String prefix;
    private final Map<String, byte[]> exchanged;

    /** @param prefix of the names of the classes to load anew */
    public MutantLoader(final String prefix, final Map<String, byte[]> exchanged) {
        super(MutantLoader.class.getClassLoader());
        this.prefix = prefix;
        this.exchanged = exchanged;
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(prefix)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            final Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : define(name);
        }
    }

    private Class<?> define(final String name) throws ClassNotFoundException {
        final byte[] changed = exchanged.get(name);
        if (changed != null) {
            return defineClass(name, changed, 0, changed.length);
        }
        try (InputStream stream = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (stream == null) {
                throw new ClassNotFoundException(name);
            }
            final byte[] bytes = stream.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (final IOException failure) {
            throw new ClassNotFoundException(name, failure);
        }
    }
}

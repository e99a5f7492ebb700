package io.bourse.gateway.business.users;

import com.nulabinc.zxcvbn.StandardDictionaries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Set;

/** The passwords that are guessed first: the list of zxcvbn, which has the 30,000 most common of leaked ones. */
public final class CommonPasswords {
    private static final Set<String> ALL = load();

    private CommonPasswords() {
    }

    /** Whether it is in the list, in any case of its letters, or repeats one character. */
    public static boolean contains(final String password) {
        return ALL.contains(password.toLowerCase(Locale.ROOT)) || password.chars().distinct().count() == 1;
    }

    private static Set<String> load() {
        try {
            return Set.copyOf(StandardDictionaries.PASSWORDS_LOADER.load().getFrequencies());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}

package io.bourse.gateway.business.sheets;

import java.io.IOException;
import java.io.InputStream;

/** The bytes of a file, and the way to the person who has brought it. */
public interface Source {
    /** Opens it for another pass. */
    InputStream open() throws IOException;

    /** The most bytes that a statement of this source may have, also after unpacking. */
    default int lengthMax() {
        return 128 << 20;
    }

    /** Shows a line of text. */
    void print(String line);

    /** Begins a pass with a verb such as "checked". The result is called for each row. */
    default Runnable progress(final String verb) {
        return () -> { };
    }
}

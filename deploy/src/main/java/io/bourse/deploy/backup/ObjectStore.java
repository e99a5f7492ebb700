package io.bourse.deploy.backup;

import java.io.IOException;
import java.util.List;

/** Small objects by key. A key is a folder and a name, such as {@code chunks/1f}. */
sealed interface ObjectStore permits FolderObjects, S3Objects {
    /** Stores an object durably. Readers see all of it or nothing. */
    void put(String key, byte[] content) throws IOException;

    byte[] get(String key) throws IOException;

    /** Names of the objects in a folder, which ends with a slash. */
    List<String> list(String folder) throws IOException;

    void delete(String key) throws IOException;
}

package io.bourse.deploy.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The variables of the backup timers, in the folder of the host that runs them. Both systemd and a shell read that file. */
public record BackupSchedule(Map<String, String> variables) {
    public static final String FILE = "backup.env";
    public static final String KEY = "secrets/backup-key";
    public static final String STORE = "STORE";

    private static final Pattern LINE = Pattern.compile("(?m)^(\\w+)=(['\"]?)(.*)\\2 *$");

    /** Empty if the folder has no file that names a store. */
    public static Optional<BackupSchedule> in(final Path folder) throws IOException {
        final Map<String, String> variables = new LinkedHashMap<>();
        if (Files.exists(folder.resolve(FILE))) {
            LINE.matcher(Files.readString(folder.resolve(FILE))).results().forEach(it -> variables.put(it.group(1), it.group(3)));
        }
        return Optional.of(new BackupSchedule(variables)).filter(schedule -> !schedule.store().isEmpty());
    }

    public String store() {
        return variables.getOrDefault(STORE, "");
    }

    public Path keyFile(final Path folder) {
        return folder.resolve(variables.getOrDefault("KEY_FILE", KEY));
    }

    /** @throws IllegalArgumentException if a value cannot be quoted */
    public void write(final Path folder) throws IOException {
        variables.forEach((name, value) -> {
            if (!value.matches("[^'\\p{Cntrl}]*")) {
                throw new IllegalArgumentException("the value of " + name + " must have no quote or control character");
            }
        });
        DataFolder.writeAtomically(folder.resolve(FILE), variables.entrySet().stream()
            .map(it -> it.getKey() + "='" + it.getValue() + "'\n").collect(Collectors.joining()), "rw-------");
    }

    @Override
    public String toString() {
        return store();
    }
}

package io.bourse.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Optional;

/** What a member of a cluster on this machine shows of itself. */
record MemberFiles(ExchangeProcess exchange, int id) {
    String name() {
        return "member-" + id;
    }

    Optional<ProcessHandle> process() {
        return exchange.process(name());
    }

    /** Its snapshot writer, once that has become a JVM. */
    Optional<ProcessHandle> writer() {
        return process().flatMap(member -> member.children()
            .filter(child -> child.info().command().orElse("").endsWith("/java")).findFirst());
    }

    boolean hasSnapshot() {
        return !ClusterStatus.members(exchange, "snapshotPosition").get(id).isEmpty();
    }

    String log() {
        try {
            return Files.readString(exchange.data().resolve("log/" + name() + ".log"));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

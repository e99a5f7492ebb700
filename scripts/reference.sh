# shellcheck shell=bash
# ./bourse reference

run_reference() { # the generator belongs to the tests of deploy, and runs from source so that no test has to be compiled
  build
  exec "$JDK/bin/java" "${JVM_FLAGS[@]}" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx512m \
    -Dlogback.configurationFile=bourse-quiet-logback.xml -cp "$TARGET/classes:$TARGET/lib/*" \
    "$ROOT/deploy/src/test/java/io/bourse/deploy/reference/Reference.java" "$ROOT"
}

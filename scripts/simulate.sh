# shellcheck shell=bash
# ./bourse simulate

run_simulate() {
  select_module simulator
  build >&2
  # shellcheck disable=SC2086 # a list of options
  exec "$JDK/bin/java" "${JVM_FLAGS[@]}" "@$ROOT/simulator/jvm.options" -XX:+UseSerialGC -Xmx3g ${BOURSE_JAVA_OPTS:-} \
    -cp "$(echo "$TARGET"/bourse-simulator-*.jar):$TARGET/lib/*" io.bourse.simulator.SimulateCommand "$@"
}

# shellcheck shell=bash
# ./bourse simulate

run_simulate() {
  select_module tests/simulator
  build >&2
  # The optimising compiler needs more than a minute of one core, which only a long search gains back.
  [[ " $*" == *' --minutes'* ]] || JVM_FLAGS+=(-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m)
  # shellcheck disable=SC2086 # a list of options
  exec "$JDK/bin/java" "${JVM_FLAGS[@]}" "@$ROOT/tests/simulator/jvm.options" -XX:+UseSerialGC -Xmx3g ${BOURSE_JAVA_OPTS:-} \
    -cp "$(echo "$TARGET"/bourse-simulator-*.jar):$TARGET/lib/*" io.bourse.simulator.SimulateCommand "$@"
}

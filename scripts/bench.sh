# shellcheck shell=bash
# ./bourse bench

run_bench() { # a JVM tuned for speed: both compilers, a fixed heap with large pages, no GC threads
  select_module tests/benchmarks
  build >&2
  local main=io.bourse.benchmarks.Bench heap=(-Xms3g -Xmx3g -Xmn1500m)
  # Books are compared with the default inlining of the JVM, the whole exchange with the limits of jvm.options.
  [[ "${1:-}" =~ ^(cluster|interfaces|pauses|failover)$ ]] || JVM_FLAGS+=(-XX:FreqInlineSize=325 -XX:InlineSmallCode=2500)
  case "${1:-}" in
    cluster) heap=(-Xmx256m) ;;
    interfaces) heap=(-Xms512m -Xmx512m "-Dbourse.root=$ROOT") ;;
    pauses | failover) heap=(-Xms256m -Xmx256m -Xmn16m "-Dbourse.root=$ROOT") ;; # its own collections must be short
    jmh)
      shift
      main=org.openjdk.jmh.Main ;;
    embedded) # exchange-core's Chronicle needs them
      JVM_FLAGS+=(--add-opens=java.base/{java.lang,java.lang.reflect,java.io,java.util,jdk.internal.ref}"=ALL-UNNAMED") ;;
    wallet) heap=(-Xmx512m) ;; # the memory budget under test
    capacity) heap=(-Xms2g -Xmx2g) ;; # the memory budget under test
  esac
  [[ "$OSTYPE" != linux* ]] || heap+=(-XX:+UseTransparentHugePages)
  # shellcheck disable=SC2086 # a list of options
  exec "$JDK/bin/java" "${JVM_FLAGS[@]}" -XX:+UseSerialGC "${heap[@]}" -XX:+AlwaysPreTouch \
    -Dagrona.disable.bounds.checks=true -Dlogback.configurationFile=bench-logback.xml ${BOURSE_JAVA_OPTS:-} \
    -cp "$(echo "$TARGET"/bourse-benchmarks-*.jar):$TARGET/lib/*" "$main" "$@"
}

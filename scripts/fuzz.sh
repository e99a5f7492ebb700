# shellcheck shell=bash
# ./bourse fuzz

run_fuzz() { # engine against oracle; both are compiled when a source is newer than the class path file
  local list="$ROOT/engine/target/fuzz-class-path.txt"
  if [ ! -e "$list" ] || [ -n "$(cd "$ROOT" && find pom.xml {sbe-schema,engine}/{pom.xml,src} -newer "$list" -print -quit)" ]; then
    require_maven
    echo "compiling engine and oracle"
    rm -f "$list"
    maven -q test-compile dependency:build-classpath -pl engine -am -Dcheckstyle.skip=true \
      -Dmdep.outputFile=target/fuzz-class-path.txt
  fi
  cd "$ROOT/engine" || exit
  # shellcheck disable=SC2086 # a list of options
  exec "$JDK/bin/java" "${JVM_FLAGS[@]}" -XX:+UseSerialGC -Xmx1g ${BOURSE_JAVA_OPTS:-} \
    -cp "target/test-classes:target/classes:$(cat "$list")" io.bourse.engine.oracle.Fuzz "$@"
}

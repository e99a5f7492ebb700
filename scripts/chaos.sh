# shellcheck shell=bash
# ./bourse chaos: runs a campaign in namespaces of its own, or the campaign of elections on loopback.

skip_chaos() { # reason: why hosts cannot be simulated with namespaces here
  echo "SKIPPED chaos: needs root, iproute2 and util-linux ($1); 0 faults injected"
  exit 0
}

run_elections() {
  build_chaos >&2
  exec "$JDK/bin/java" "${JVM_FLAGS[@]}" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx1g \
    -cp "$TARGET/lib/*:$ROOT/tests/testing/target/classes:$ROOT/cluster-node/target/test-classes" \
    io.bourse.node.campaign.ElectionCampaign "$@"
}

run_chaos() {
  [ "${1:-}" != elections ] || run_elections "${@:2}"
  # Concurrent campaigns have the same process ids in their namespaces, so their perf data files would collide.
  HEAP=(-XX:+UseSerialGC -Xmx2g -XX:-UsePerfData)
  local tool jar_path classes="$ROOT/tests/system-tests/target/classes"
  case " $* " in
    *' --help '* | *' -h '*) ;;
    *)
      [ "$(id -u)" = 0 ] || skip_chaos "not root"
      for tool in ip unshare nsenter mount; do
        command -v "$tool" > /dev/null || skip_chaos "no $tool"
      done
      unshare --net --mount --pid --fork ip link add br0 type bridge 2> /dev/null \
        || skip_chaos "namespaces or bridges are not allowed here" ;;
  esac
  build_chaos >&2
  jar_path="$(echo "$TARGET"/bourse-deploy-*.jar):$TARGET/lib/*:$classes:$ROOT/tests/testing/target/classes:$ROOT/engine/target/test-classes:$ROOT/cluster-node/target/test-classes"
  use_aot_cache || true
  # All processes, mounts and networks in the namespace are removed when its init process exits. That process only
  # waits for Java and reaps orphans.
  # shellcheck disable=SC2016,SC2086 # the inner shell expands its own variables; a list of options
  BOURSE_CHAOS_OUTER_NET="$(readlink /proc/self/ns/net)" BOURSE_CHAOS_OUTER_MNT="$(readlink /proc/self/ns/mnt)" \
    BOURSE_CHAOS_OUTER_PID="$(readlink /proc/self/ns/pid)" \
    exec unshare --net --mount --pid --fork --kill-child=KILL --mount-proc bash -c '
      "$@" &
      java=$!
      trap "kill -TERM $java 2> /dev/null" INT TERM HUP
      result=143
      while kill -0 $java 2> /dev/null; do
        wait $java && result=0 || result=$?
      done
      exit $result' chaos \
    "$JDK/bin/java" "${JVM_FLAGS[@]}" "${HEAP[@]}" ${BOURSE_JAVA_OPTS:-} -Dbourse.root="$ROOT" \
    -Dbourse.commit="$(git -C "$ROOT" rev-parse --short HEAD 2> /dev/null || echo unknown)" \
    -cp "$jar_path" io.bourse.system.ChaosCommand "$@"
}

build_chaos() { # like build, plus system-tests and the test classes of the oracle
  local built="$ROOT/tests/system-tests/target/chaos.stamp"
  if [ -z "${BOURSE_SKIP_BUILD:-}" ]; then
    is_built && [ -e "$built" ] && [ ! "$TARGET/bourse.stamp" -nt "$built" ] \
      && [ -z "$(find "$ROOT"/tests/system-tests/{pom.xml,src/main} "$ROOT"/{engine,cluster-node}/src/test -newer "$built" -print -quit)" ] \
      && return
    require_maven
    mkdir -p "$TARGET"
    echo "building what is missing or has changed (Maven log: $BUILD_LOG)"
    touch "$STAMP.new"
    maven package -pl tests/system-tests -am -DskipTests -Dcheckstyle.skip=true > "$BUILD_LOG" 2>&1 \
      || fail "the build failed; the Maven log is $BUILD_LOG"
    mv "$STAMP.new" "$STAMP"
    touch "$built"
  fi
  [[ -d "$TARGET/lib" && -d "$ROOT/tests/system-tests/target/classes" ]] \
    || fail "BOURSE_SKIP_BUILD is set and nothing is built: run mvn package, or unset it"
}

# shellcheck shell=bash
# Prepares later tests while the first ones wait for timeouts. If that fails, the test that needs it says why.

in_background() { # commands: they run at the lowest priority, and end with this shell
  set -m
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" nice -n 19 bash -c "$1" < /dev/null > /dev/null 2>&1 &
  BACKGROUND=$!
  set +m
  disown
  trap 'kill -- "-$BACKGROUND" 2> /dev/null || true' EXIT
}

# shellcheck shell=bash
# ./bourse test: runs the linters and Maven, and sums up the reports.

SLOW_TESTS=-Pslow,publish
# Two modules at a time, because many tests wait for timeouts.
PARALLEL=(--threads 2)
# Tests for ./bourse test --fast: no processes, no servers and a short fuzz run.
FAST_TESTS=(-pl cluster-node -am -Dfuzz.seeds=100 -Dsurefire.failIfNoSpecifiedTests=false
  "-Dtest=io/bourse/wire/*Test,io/bourse/config/*Test,io/bourse/engine/**/*Test,io/bourse/accounts/**/*Test,io/bourse/derivatives/**/*Test,io/bourse/service/*Test,!PlantedDefectsTest")

built() { # a pattern: prints the paths that match it in the target folder of any module
  local module
  for module in $(modules); do
    compgen -G "$module/target/$1" || true
  done
}

count_of() { # names of elements, module: their number in its reports, whose totals leave out nested classes
  { grep -Ehs "^ *<($1)[ />]" "$2"/target/{surefire,failsafe}-reports/TEST-*.xml || true; } | awk 'END { print NR }'
}

show_errors() { # Maven log: in the list of failed tests, only the first line of a message has the prefix
  echo
  awk '/^\[/ { whole = /^\[ERROR\]   [^ ]/ } (whole || /^\[ERROR\]/) && ++lines <= 150' "$1"
}

unexpected_skips() { # prints the skipped tests that .ci/skipped.txt does not name
  built 'surefire-reports/TEST-*.xml' | xargs cat \
    | awk -F'"' '/^ *<testcase / { test = $4 "#" $2 } /^ *<skipped/ { print test }' \
    | { grep -vFf <(grep -v '^#' .ci/skipped.txt) || true; }
}

# The linters use the time in which tests wait. For a part of the tests, Maven checks the style of the modules that it builds.
lint() { # the arguments of ./bourse test
  [[ " $* " != *" -Dcheckstyle.skip "* ]] || return 0
  sh -c 'renice -n 10 -p "$PPID"' > /dev/null || true
  bash "$ROOT/scripts/lint.sh" || return
  [ "$#" -gt 0 ] || maven --quiet --fail-at-end checkstyle:check
}

run_test() {
  case "${1:-}" in
    --fast) set -- "${FAST_TESTS[@]}" "${@:2}" ;;
    --slow) set -- "$SLOW_TESTS" "${@:2}" ;;
  esac
  require_maven
  cd "$ROOT" || exit
  source scripts/background.sh
  [ "$*" != "$SLOW_TESTS" ] || in_background 'bash scripts/install-npm.sh chains clients fix-engines; bash scripts/build-releases.sh'
  local log="$ROOT/target/bourse-test.log" result=0 module
  mkdir -p "$ROOT/target"
  { built '*-reports'; built figures.txt; } | xargs rm -rf
  lint "$@" &
  local linting=$!
  [ "$#" -gt 0 ] || set -- -Dcheckstyle.skip
  echo "running the tests (Maven log: $log)"
  maven verify "$@" "${PARALLEL[@]}" 2>&1 | tee "$log" | SHOW_TESTS=1 show_progress || result=1
  local total=0 failed=0 skipped=0 t f s
  echo
  printf '%-20s %8s %8s %8s\n' module tests failed skipped
  for module in $(modules); do
    t=$(count_of testcase "$module")
    f=$(count_of 'failure|error' "$module")
    s=$(count_of skipped "$module")
    printf '%-20s %8d %8d %8d\n' "$module" "$t" "$f" "$s"
    total=$((total + t)) failed=$((failed + f)) skipped=$((skipped + s))
  done
  printf '%-20s %8d %8d %8d   in %d s\n' total "$total" "$failed" "$skipped" "$SECONDS"
  if [ -n "$(built 'figures.txt')" ]; then
    echo
    echo "counted and measured on the way:"
    # shellcheck disable=SC2016 # The dollar sign belongs to awk.
    built figures.txt | xargs awk '!seen[$0]++ { print "  " substr($0, 1, 158) }'
  fi
  if [ -n "$(built 'surefire-reports/TEST-*.xml')" ]; then
    echo
    echo "slowest classes:"
    built 'surefire-reports/TEST-*.xml' | xargs sed -n 's/.*<testsuite .* name="io.bourse.\([^"]*\)" time="\([0-9.]*\)".*/\2 \1/p' \
      | sort -rn | awk 'NR <= 15 { printf "%6d s  %s\n", $1, $2 }'
  fi
  [ "$result" -eq 0 ] || show_errors "$log"
  echo
  if [ "$result" -ne 0 ] && [ "$failed" -eq 0 ]; then
    echo "the build failed outside the tests: see $log"
  fi
  if [ "${CI:-}" = true ] && [ -n "$(unexpected_skips)" ]; then
    echo "These tests were skipped, which is a failure in CI. Install what they need; their reports say what that is."
    unexpected_skips
    result=1
  fi
  if ! wait "$linting"; then
    echo "The linters have found errors. Run scripts/lint.sh and mvn checkstyle:check to see them."
    result=1
  fi
  echo "$((total - failed - skipped)) passed, $failed failed, $skipped skipped"
  return "$result"
}

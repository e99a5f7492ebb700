# shellcheck shell=bash
# ./bourse test: runs the linters and Maven, and sums up the reports.

# The folders of this many failed runs are kept.
FAILURES_KEPT=10

built() { # a pattern: prints the paths that match it in the target folder of any module
  local module
  for module in $(modules); do
    compgen -G "$module/target/$1" || true
  done
}

count_of() { # names of elements, module: their number in its reports, whose totals leave out nested classes
  { grep -Ehs "^ *<($1)[ />]" "$2"/target/surefire-reports/TEST-*.xml || true; } | awk 'END { print NR }'
}

tests_with() { # names of elements, module: prints each test of its reports that has one, as package.Class#method
  { cat "$2"/target/surefire-reports/TEST-*.xml 2> /dev/null || true; } | awk -F'"' -v element="^ *<($1)[ />]" '
    /^ *<testcase / { method = $2; sub(/[^A-Za-z0-9_].*/, "", method); test = $4 (method ~ /^should/ ? "#" method : "") }
    $0 ~ element && !seen[test]++ { print test }'
}

unexpected_skips() { # prints the skipped tests that .ci/skipped.txt does not name
  local module
  for module in $(modules); do
    tests_with skipped "$module"
  done | { grep -vFf <(grep -v '^#' .ci/skipped.txt) || true; }
}

# The linters use the time in which tests wait.
lint() {
  sh -c 'renice -n 10 -p "$PPID"' > /dev/null || true
  bash "$ROOT/scripts/lint.sh" || return
  maven --quiet --fail-at-end checkstyle:check
}

show_counts() { # sets TOTAL, FAILED and SKIPPED
  local module t f s
  TOTAL=0 FAILED=0 SKIPPED=0
  printf '\n%-20s %8s %8s %8s\n' module tests failed skipped
  for module in $(modules); do
    t=$(count_of testcase "$module")
    f=$(count_of 'failure|error' "$module")
    s=$(count_of skipped "$module")
    [ "$t" -eq 0 ] || printf '%-20s %8d %8d %8d\n' "$module" "$t" "$f" "$s"
    TOTAL=$((TOTAL + t)) FAILED=$((FAILED + f)) SKIPPED=$((SKIPPED + s))
  done
  printf '%-20s %8d %8d %8d   in %d s\n' total "$TOTAL" "$FAILED" "$SKIPPED" "$SECONDS"
}

show_figures() {
  if [ -n "$(built 'figures.txt')" ]; then
    printf '\ncounted and measured on the way:\n'
    # shellcheck disable=SC2016 # The dollar sign belongs to awk.
    built figures.txt | xargs awk '!seen[$0]++ { print "  " substr($0, 1, 158) }'
  fi
  if [ -n "$(built 'surefire-reports/TEST-*.xml')" ]; then
    printf '\nslowest classes:\n'
    built 'surefire-reports/TEST-*.xml' | xargs sed -n 's/.*<testsuite .* name="io.bourse.\([^"]*\)" time="\([0-9.]*\)".*/\2 \1/p' \
      | sort -rn | awk 'NR <= 15 { printf "%6d s  %s\n", $1, $2 }'
  fi
}

show_errors() { # Maven log: in the list of failed tests, only the first line of a message has the prefix
  echo
  awk '/^\[/ { whole = /^\[ERROR\]   [^ ]/ } (whole || /^\[ERROR\]/) && ++lines <= 150' "$1"
}

show_repetitions() { # the command of the tier or stage, Maven log
  local module test seed
  seed="$(awk 'match($0, /-Dseed=-?[0-9]+/) { print " " substr($0, RSTART, RLENGTH); exit }' "$2")"
  printf '\nRepeat a failed test with:\n'
  for module in $(modules); do
    for test in $(tests_with 'failure|error' "$module"); do
      echo "  $1 -pl $module -am '-Dtest=${test##*.}'$seed"
    done
  done
}

keep_logs() { # name of the tier or stage, a file that is as old as the run
  local folder module
  folder="target/failures/$(date +%Y%m%d-%H%M%S)-$1"
  mkdir -p "$folder"
  {
    echo target/bourse-test.log
    for module in $(modules); do
      [ ! -d "$module/target" ] || find "$module/target" -name node_modules -prune -o -type f -newer "$2" \
        \( -path '*/surefire-reports/*' -o -path '*/fuzz/*' -o -name '*.log' -o -name '*.log.*' -o -name '*.png' \) -print
    done
  } | tar -cf - -T - | tar -xf - -C "$folder"
  printf '%s\n' target/failures/* | sort -r | tail -n "+$((FAILURES_KEPT + 1))" | xargs rm -rf
  echo "The reports and logs are kept in $ROOT/$folder."
}

select_tests() { # the arguments of ./bourse test: sets TIER, COMMAND that repeats it, SELECTION for Maven, and the other ARGUMENTS
  # Two modules at a time, because many tests wait. Those that start clusters depend on each other, so they never overlap.
  TIER=quick COMMAND='./bourse test' SELECTION=(--threads 2)
  case "${1:-}" in
    --gate)
      TIER=gate COMMAND=.ci/run SELECTION+=('-Dgroups=none(),gate')
      shift ;;
    --stage)
      awk '!/^#/ { print $1 }' .ci/stages.txt | grep -qxF -e "${2:-}" \
        || fail "there is no stage '${2:-}': .ci/release --list names them"
      TIER="$2" COMMAND=".ci/release $2" SELECTION=(-Ppublish "-Dgroups=$2" -DexcludedGroups=gate)
      shift 2 ;;
    --slow | --fast) fail "test has no option $1: run it without one, with --gate, with --stage NAME, or with -Dtest=CLASS" ;;
  esac
  ARGUMENTS=("$@")
}

run_test() {
  require_maven
  cd "$ROOT" || exit
  select_tests "$@"
  local log="$ROOT/target/bourse-test.log" begun="$ROOT/target/bourse-test.begun" result=0 linting=""
  mkdir -p "$ROOT/target"
  touch "$begun"
  { built surefire-reports; built figures.txt; } | xargs rm -rf
  if [ "${#ARGUMENTS[@]}" -eq 0 ] && [[ "$TIER" = quick || "$TIER" = gate ]]; then
    lint &
    linting=$!
  fi
  echo "running the tests (Maven log: $log)"
  # Maven goes on after a failed test, so that one run shows all failures. Its log and the reports decide the result.
  maven verify -Dcheckstyle.skip -Dmaven.test.failure.ignore --fail-at-end "${SELECTION[@]}" ${ARGUMENTS[@]+"${ARGUMENTS[@]}"} 2>&1 \
    | tee "$log" | SHOW_TESTS=1 show_progress || result=1
  show_counts
  show_figures
  if [ "$result" -ne 0 ] || [ "$FAILED" -gt 0 ] || grep -q '^\[ERROR\]' "$log"; then
    result=1
    show_errors "$log"
    if [ "$FAILED" -gt 0 ]; then
      show_repetitions "$COMMAND" "$log"
    else
      printf '\nThe build failed outside the tests.\n'
    fi
    keep_logs "$TIER" "$begun"
  elif [ "$TOTAL" -eq 0 ]; then
    echo "No test has run. Check the names after -Dtest and -pl."
    result=1
  fi
  echo
  if [ "${CI:-}" = true ] && [ -n "$(unexpected_skips)" ]; then
    echo "These tests were skipped, which is a failure in CI. Install what they need; their reports say what that is."
    unexpected_skips
    result=1
  fi
  if [ -n "$linting" ] && ! wait "$linting"; then
    echo "The linters have found errors. Run scripts/lint.sh and mvn checkstyle:check to see them."
    result=1
  fi
  echo "$((TOTAL - FAILED - SKIPPED)) passed, $FAILED failed, $SKIPPED skipped"
  return "$result"
}

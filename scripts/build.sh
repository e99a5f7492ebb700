# shellcheck shell=bash
# For ./bourse in a source tree: builds what has changed, and fetches what the exchange needs to run.

select_module() { # the module that is built, with those that it needs
  MODULE="$1"
  TARGET="$ROOT/$1/target"
  STAMP="$TARGET/bourse.stamp"
  BUILD_LOG="$TARGET/bourse-build.log"
}
select_module deploy

require_maven() {
  local advice="Install Maven 3.10 or later (macOS: brew install maven; SDKMAN: sdk install maven; by hand:" version
  advice+=" https://maven.apache.org/download.cgi) and run this again."
  command -v mvn > /dev/null || fail "Maven is needed to build, and there is no mvn on the PATH. $advice"
  version="$(maven --version | sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p')"
  case "$version" in
    [12].* | 3.?.*) fail "the mvn on the PATH is Maven $version, which is too old. $advice" ;;
  esac
}

maven() { # runs Maven and its child processes on the selected JDK
  # No JVM warnings about Maven, and no optimising compiler: a build ends before that has paid off.
  local options="--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED -XX:TieredStopAtLevel=1"
  JAVA_HOME="$JDK" PATH="$JDK/bin:$PATH" MAVEN_OPTS="$options -XX:ReservedCodeCacheSize=240m ${MAVEN_OPTS:-}" \
    mvn -B -f "$ROOT/pom.xml" "$@"
}

modules() {
  sed -n 's:.*<module>\(.*\)</module>.*:\1:p' "$ROOT/pom.xml"
}

is_built() { # the build output exists and no source is newer
  [ -e "$STAMP" ] && [ -d "$TARGET/lib" ] || return 1
  local module sources=(pom.xml)
  for module in $(modules); do
    case "$module" in tests/system-tests | tests/benchmarks | tests/simulator) [ "$module" = "$MODULE" ] || continue ;; esac
    sources+=("$module/pom.xml" "$module/src/main")
    [ ! -d "$ROOT/$module/src/build" ] || sources+=("$module/src/build")
    [ "$module" != tests/benchmarks ] || sources+=(tests/generated-history)
  done
  [ -z "$(cd "$ROOT" && find "${sources[@]}" -newer "$STAMP" -print -quit)" ]
}

show_progress() { # reads Maven's output from stdin and prints one line per module
  local line downloads=0 told=0
  while IFS= read -r line; do
    case "$line" in
      *'Building '*'['*/*']'*)
        line="${line##*Building }"
        line="$(tr -s " " <<< "$line")"
        printf '%6d s  building %s\n' "$SECONDS" "$line" ;;
      *'Downloaded from '*)
        downloads=$((downloads + 1))
        if [ $((SECONDS - told)) -ge 5 ]; then
          told=$SECONDS
          printf '%6d s  %d files downloaded so far\n' "$SECONDS" "$downloads"
        fi ;;
      *'Running io.bourse.'*)
        [ "${SHOW_TESTS:-}" ] && printf '%6d s    %s\n' "$SECONDS" "${line##*Running }" ;;
    esac
  done
}

build() { # more arguments for Maven
  # Tests call this script during a build, so it must not start a second Maven.
  if [ -n "${BOURSE_SKIP_BUILD:-}" ]; then
    [ -d "$TARGET/lib" ] || fail "BOURSE_SKIP_BUILD is set and nothing is built: run mvn package, or unset it"
    return
  fi
  # A service user may run what the tree's owner has built.
  if [ -d "$TARGET/lib" ] && [ ! -w "$TARGET" ]; then
    return
  fi
  is_built && return
  require_maven
  mkdir -p "$TARGET"
  exec 9> "$TARGET/bourse-build.lock"
  if command -v flock > /dev/null && ! flock -n 9; then
    echo "another ./bourse is building; waiting for it"
    flock 9
    if is_built; then
      exec 9>&-
      return
    fi
  fi
  echo "building what is missing or has changed (Maven log: $BUILD_LOG)"
  local begun=$SECONDS
  touch "$STAMP.new"
  # ./bourse test runs the tests and the style check.
  if ! maven package -pl "$MODULE" -am -Dmaven.test.skip=true -Dcheckstyle.skip=true "$@" 2>&1 9>&- | tee "$BUILD_LOG" \
    | show_progress; then
    rm -f "$STAMP.new"
    grep -E '^\[ERROR\]|^ERROR' "$BUILD_LOG" | head -n 20 >&2 || true
    fail "the build failed; the Maven log is $BUILD_LOG"
  fi
  mv "$STAMP.new" "$STAMP"
  exec 9>&-
  echo "built in $((SECONDS - begun)) s"
}

# Unless Valkey or Redis is installed, the first start downloads one. A failed download is not repeated.
use_maintained_redis() {
  local folder="$TARGET/redis" tool
  PATH="$PATH:$folder/bin"
  [ -z "${BOURSE_SKIP_BUILD:-}${BOURSE_REDIS_SERVER:-}" ] && ! command -v valkey-server redis-server > /dev/null || return 0
  if [ ! -e "$folder.log" ] && [ -w "$TARGET" ]; then
    for tool in micromamba apt-get; do
      command -v "$tool" > /dev/null || continue
      echo "downloading Valkey or Redis with $tool into $folder"
      rm -rf "$folder"
      bash "$ROOT/deploy/src/download-redis.sh" "$tool" "$folder" >> "$folder.log" 2>&1 && return
    done
  fi
  [ ! -e "$folder.log" ] || echo "the download of Valkey or Redis failed; see $folder.log, and delete it to try again"
  echo "the embedded Redis 7.0 runs, which gets no more updates; install Valkey for more than a trial"
}

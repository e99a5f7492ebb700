# shellcheck shell=bash
# For .ci/run and .ci/release: installs the programs without which tests would be skipped.

# A missing linter and a skipped test are then failures.
export CI=true
CACHE="${XDG_CACHE_HOME:-$HOME/.cache}/bourse"

# The compiler, libraries and linter of the examples in C++ and Rust.
OF_EXAMPLES=(g++ libssl-dev cppcheck librust-hmac-dev librust-sha2-dev librust-signal-hook-dev)

install_debian() { # names of packages
  if [ "$(id -u)" = 0 ] && command -v apt-get > /dev/null && ! dpkg -s "$@" > /dev/null 2>&1; then
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends "$@"
  fi
}

install_conda() { # the folder in the cache, a program that it gets, and names of packages
  [ -x "$CACHE/$1/bin/$2" ] || micromamba create -qy -p "$CACHE/$1" -c conda-forge "${@:3}"
}

use_crates_of_debian() { # so that a test needs no further registry
  export CARGO_HOME="$CACHE/cargo"
  mkdir -p "$CARGO_HOME"
  printf '%s\n' '[source.crates-io]' 'replace-with = "debian"' '[source.debian]' 'directory = "/usr/share/cargo/registry"' \
    > "$CARGO_HOME/config.toml"
}

install_common_tools() {
  # A proxy for the smuggling test, tools for simulated hosts, promtool, a linter, a browser, and a node for the wallet.
  install_debian nginx-light iproute2 nftables curl jq prometheus shellcheck chromium-headless-shell fonts-dejavu-core litecoind \
    "${OF_EXAMPLES[@]}" &
  local installing=$! server
  export BOURSE_TEST_REDIS="$CACHE/test-redis"
  for server in redis-server=7.2 redis-server=8.8 valkey-server=9.1; do
    install_conda "test-redis/${server/=/-}" "${server%=*}" "$server"
  done
  # The oldest and the newest supported PostgreSQL, with their tools.
  export BOURSE_TEST_POSTGRES="$CACHE/test-postgres"
  install_conda test-postgres/15 pg_dump postgresql=15
  install_conda test-postgres/18 pg_dump postgresql=18
  install_conda python-lint mypy ruff mypy
  export PATH="$PATH:$CACHE/python-lint/bin"
  wait "$installing"
  use_crates_of_debian
  scripts/lint.sh --install
  # Earlier releases are built from the history.
  if [ "$(git rev-parse --is-shallow-repository)" = true ]; then
    git fetch --unshallow
  fi
}

# shellcheck shell=bash
# For .ci/run and .ci/release: installs the programs without which tests would be skipped.

# A missing linter and a skipped test are then failures.
export CI=true
CACHE="${XDG_CACHE_HOME:-$HOME/.cache}/bourse"

install_debian() { # names of packages
  if [ "$(id -u)" = 0 ] && command -v apt-get > /dev/null && ! dpkg -s "$@" > /dev/null 2>&1; then
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends "$@"
  fi
}

install_conda() { # the folder in the cache, a program that it gets, and names of packages
  [ -x "$CACHE/$1/bin/$2" ] || micromamba create -qy -p "$CACHE/$1" -c conda-forge "${@:3}"
}

install_gate_tools() {
  # A proxy for the smuggling test, tools for simulated hosts, and a linter.
  install_debian nginx-light iproute2 nftables curl jq shellcheck
  scripts/lint.sh --install
  # Earlier releases are built from the history.
  if [ "$(git rev-parse --is-shallow-repository)" = true ]; then
    git fetch --unshallow
  fi
}

install_stores() { # the oldest and the newest supported servers, with their tools
  local server
  export BOURSE_TEST_REDIS="$CACHE/test-redis" BOURSE_TEST_POSTGRES="$CACHE/test-postgres"
  for server in redis-server=7.2 redis-server=8.8 valkey-server=9.1; do
    install_conda "test-redis/${server/=/-}" "${server%=*}" "$server"
  done
  install_conda test-postgres/15 pg_dump postgresql=15
  install_conda test-postgres/18 pg_dump postgresql=18
}

install_tools_of_examples() { # the compilers, libraries and linters for C++, Rust and Python
  install_debian g++ libssl-dev libquickfix-dev cppcheck librust-hmac-dev librust-sha2-dev librust-signal-hook-dev
  install_conda python-lint mypy ruff mypy
  export PATH="$PATH:$CACHE/python-lint/bin"
  # With the crates of Debian, a test needs no further registry.
  export CARGO_HOME="$CACHE/cargo"
  mkdir -p "$CARGO_HOME"
  printf '%s\n' '[source.crates-io]' 'replace-with = "debian"' '[source.debian]' 'directory = "/usr/share/cargo/registry"' \
    > "$CARGO_HOME/config.toml"
}

install_containers() { # podman, Docker Compose, the control plane of Kubernetes, and the base of the images
  install_debian podman runc catatonit netavark aardvark-dns iptables debootstrap
  install_conda test-containers helm docker-compose etcd kubernetes-helm kubernetes-client=1.34 kubernetes-server=1.34
  export PATH="$PATH:$CACHE/test-containers/bin" BOURSE_TEST_DEBIAN="$CACHE/test-debian.tar"
  if [ ! -e "$BOURSE_TEST_DEBIAN" ]; then
    rm -rf "$BOURSE_TEST_DEBIAN.new"
    mkdir -p "$BOURSE_TEST_DEBIAN.new"
    debootstrap --variant=minbase bookworm "$BOURSE_TEST_DEBIAN.new" > /dev/null
    tar -C "$BOURSE_TEST_DEBIAN.new" --exclude=./var/cache --exclude=./usr/share/{doc,locale} -cf "$BOURSE_TEST_DEBIAN.part" .
    mv "$BOURSE_TEST_DEBIAN.part" "$BOURSE_TEST_DEBIAN"
    rm -rf "$BOURSE_TEST_DEBIAN.new"
  fi
}

install_system_tools() {
  # A browser and its fonts, a node for the wallet, monitoring, a load balancer, WireGuard, PgBouncer, and faults of clocks and disks.
  install_debian chromium-headless-shell fonts-dejavu-core fonts-wqy-microhei litecoind prometheus prometheus-node-exporter \
    haproxy wireguard-tools wireguard-go tcpdump pgbouncer faketime fiu-utils
  install_stores
}

install_stage_tools() { # a stage; what its tests would build for themselves is built first, so that it uses none of their time
  install_gate_tools
  case "$1" in
    fuzzing | simulation | members | elections) ;;
    protocols) install_debian haproxy ;;
    stores) install_stores ;;
    tools)
      install_debian prometheus
      install_stores
      install_conda test-s3 weed seaweedfs=4.18
      export BOURSE_TEST_S3="$CACHE/test-s3/bin/weed" ;;
    *) install_system_tools ;;
  esac
  case "$1" in
    clients | operations)
      install_tools_of_examples
      bash scripts/install-npm.sh chains clients fix-engines ;;
    pages | wallet | restores | chaos) bash scripts/install-npm.sh chains clients ;;
    releases | old-releases) bash scripts/build-releases.sh > /dev/null ;;
    packages) install_containers ;;
  esac
}

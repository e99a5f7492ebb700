# The hosts of the guide, and another one with PostgreSQL and Redis. Each host has a network namespace and its own root folder, an in-memory
# overlay of this machine's. Guide.java runs this script, runbooks.sh and the steps inside namespaces that end with it.
# Environment: WORK, an empty folder; PACKAGE, a Debian package; POSTGRES, a folder with bin/postgres; REDIS, a program;
# JAVA_OPTIONS, for all JVMs of Bourse; STORES_TLS, on or off.
set -euo pipefail

# Substitutes for ssh and systemd. The latter follows the units of the package and of wireguard-tools.
write_tools() { # folder
  cat > "$1/ssh" <<'TOOL'
#!/bin/bash
# ssh OPTIONS -- 192.0.2.N COMMAND
shift $(($# - 2))
host=10.0.0.${1##*.}
exec nsenter --target 1 --mount --root nsenter --net="/run/netns/$host" chroot "/WORK/$host/root" sh -c "$2"
TOOL
  sed -i "s:/WORK:$WORK:" "$1/ssh"
  cat > "$1/systemctl" <<'TOOL'
#!/bin/bash
action=$1
for unit in "$@"; do
  case $action:$unit in
    enable:wg-quick@bourse) [ -e /run/wireguard/bourse.sock ] || wg-quick up bourse > /var/log/wg-quick.log 2>&1 < /dev/null || exit; continue ;;
    reload:wg-quick@bourse) wg syncconf bourse <(wg-quick strip bourse) || exit; continue ;;
    enable:bourse-*.timer) touch "/run/$unit"; continue ;;
    start:bourse-*) oneshot "$unit" || exit; continue ;;
    *:bourse@*) ;;
    *) continue ;;
  esac
  if [ -e "/run/$unit.pid" ]; then
    case $action in start | enable) continue ;; esac
    touch "/run/$unit.stop"
    while [ -e "/run/$unit.pid" ]; do
      kill "$(cat "/run/$unit.pid")" || true
      sleep 0.1
    done 2> /dev/null
    rm "/run/$unit.stop"
  elif [ "$action" = try-restart ]; then
    continue
  fi
  if [ "$action" != stop ]; then
    setsid supervise "$unit" >> "/var/log/$unit.log" 2>&1 < /dev/null &
  fi
done
TOOL
  cat > "$1/supervise" <<'TOOL'
#!/bin/bash
unit=/usr/lib/systemd/system/bourse@.service
command=$(sed -n "s/^ExecStart=//p" $unit)
forbidden=" 0 $(sed -n 's/^\(RestartPreventExitStatus\|SuccessExitStatus\)=//p' $unit | tr '\n' ' ')"
trap 'rm "/run/$1.pid"' EXIT
while true; do
  env -i PATH=/usr/bin:/bin HOME=/var/lib/bourse BOURSE_JAVA_OPTS="$BOURSE_JAVA_OPTS" setpriv --reuid=bourse --regid=bourse --clear-groups \
    ${command//%i/${1#bourse@}} &
  echo $! > "/run/$1.pid"
  wait $! && code=0 || code=$?
  echo "$1 ended with exit code $code"
  [ ! -e "/run/$1.stop" ] || exit
  case "$forbidden" in *" $code "*) exit ;; esac
  sleep 1
done
TOOL
  cat > "$1/oneshot" <<'TOOL'
#!/bin/bash -e
unit=/usr/lib/systemd/system/$1.service
eval "$(sed -n 's/^ExecCondition=//p' "$unit")" || exit 0
set -a
eval "$(sed -n 's/^Environment=//p; s/^EnvironmentFile=/. /p' "$unit")"
cd /var/lib/bourse
eval "HOME=$PWD setpriv --reuid=bourse --regid=bourse --clear-groups $(sed -n 's/^ExecStart=//p' "$unit")"
TOOL
  chmod +x "$1"/*
}

new_host() { # address in the tunnel
  add_folders "$1"
  add_network "$1"
}

add_folders() { # address
  local root="$WORK/$1/root"
  mkdir -p "$WORK/$1"/{upper,work,root}
  mount -t overlay overlay -o "lowerdir=/,upperdir=$WORK/$1/upper,workdir=$WORK/$1/work" "$root"
  mount --bind /proc "$root/proc"
  mount --rbind /dev "$root/dev"
  local folder
  for folder in dev/shm run tmp; do
    mount -t tmpfs -o mode=1777 "$1" "$root/$folder"
  done
  rm -rf "$root/home/admin" "$root/etc/bourse" "$root/var/lib/bourse"
  mkdir -p "$root/home/admin" "$root/usr/local/bin" "$root/var/lib/bourse" "$root/mnt/backups"
  mount -t tmpfs -o mode=755 backups "$root/mnt/backups"
  mount -t tmpfs -o size=1g data "$root/var/lib/bourse"
  write_tools "$root/usr/local/bin"
  cp "$WORK"/given/* "$root/home/admin"
  touch "$root/home/admin/${PACKAGE##*/}"
  mount --bind "$PACKAGE" "$root/home/admin/${PACKAGE##*/}"
}

add_network() { # address
  local port="p${1##*.}"
  ip netns add "$1"
  ip link add "$port" type veth peer name eth0 netns "$1"
  ip link set "$port" master br0 up
  ip -n "$1" link set eth0 address "02:00:00:00:00:${1##*.}"
  ip -n "$1" addr add "192.0.2.${1##*.}/24" dev eth0
  ip -n "$1" link set eth0 up
  ip -n "$1" link set lo up
  # The ports of the guide. Even an answer by UDP must come to one of them.
  nsenter --net="/run/netns/$1" nft -f - <<'RULES'
table inet firewall {
  chain input {
    type filter hook input priority 0; policy drop
    iif lo accept
    meta l4proto != udp ct state established,related accept
    iifname eth0 udp dport 51820 accept
    iifname bourse udp dport 9000-9299 accept
    iifname bourse tcp dport { 9006, 9106, 9206, 8080, 9401-9406, 9100, 5432, 6379 } accept
  }
}
RULES
}

power_off() { # address
  echo "== power off $1"
  # First the link, so that no connection is closed in good order.
  ip link del "p${1##*.}"
  ip netns pids "$1" | xargs kill -KILL || true
  ip netns del "$1"
  mv "$WORK/$1" "$WORK/$1.lost"
}

on() { # address: runs the script on standard input on that host, as root
  echo "== on $1, after $SECONDS s"
  cat > "$WORK/$1/root/home/admin/step.sh"
  # A trial restore runs PostgreSQL in a user namespace. Linux allows that only if the root is that of the mount namespace.
  nsenter --net="/run/netns/$1" env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/home/admin \
    BOURSE_JAVA_OPTS="$JAVA_OPTIONS" unshare --mount --wd="$WORK/$1/root" sh -c 'mount --no-mtab --move . / && exec chroot . "$@"' - \
    bash -c 'cd && exec bash -euo pipefail -x step.sh' < /dev/null 2>&1
}

make_secrets() { # of PostgreSQL and Redis
  mkdir "$WORK/given"
  openssl rand -hex 16 > "$WORK/given/postgres-password"
  openssl rand -hex 16 > "$WORK/given/redis-password"
  openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=stores -addext subjectAltName=IP:10.0.0.20,IP:10.0.0.21 \
    -keyout "$WORK/key.pem" -out "$WORK/given/ca.pem" 2> "$WORK/openssl.log"
}

start_stores() { # address: PostgreSQL and Redis with passwords
  local data="$WORK/data-$1"
  unshare -U "$POSTGRES/bin/initdb" -D "$data" --username=postgres --pwfile="$WORK/given/postgres-password" \
    --auth=scram-sha-256 --encoding=UTF8 --locale=C > "$WORK/initdb.log"
  echo 'host all all 10.0.0.0/24 scram-sha-256' > "$data/pg_hba.conf"
  printf '%s\n' "create user bourse createrole password '$(cat "$WORK/given/postgres-password")'" \
    'create database bourse owner bourse' | unshare -U "$POSTGRES/bin/postgres" --single -D "$data" postgres > "$WORK/initdb.log"
  start_postgres "$1"
  start_redis "$1"
}

start_postgres() { # address
  nsenter --net="/run/netns/$1" unshare -U "$POSTGRES/bin/postgres" -D "$WORK/data-$1" -c listen_addresses=0.0.0.0 \
    -c unix_socket_directories= -c shared_buffers=48MB -c "ssl=$STORES_TLS" -c "ssl_cert_file=$WORK/given/ca.pem" \
    -c "ssl_key_file=$WORK/key.pem" >> "$WORK/postgres.log" 2>&1 &
  stores[postgres]=$!
}

start_redis() { # address
  local ports=(--port 6379)
  [ "$STORES_TLS" = off ] || ports=(--port 0 --tls-port 6379)
  nsenter --net="/run/netns/$1" "$REDIS" --bind 0.0.0.0 "${ports[@]}" --tls-auth-clients no --save '' \
    --tls-cert-file "$WORK/given/ca.pem" --tls-key-file "$WORK/key.pem" --tls-ca-cert-file "$WORK/given/ca.pem" \
    --requirepass "$(cat "$WORK/given/redis-password")" >> "$WORK/redis.log" 2>&1 &
  stores[redis]=$!
}

declare -A stores
SECONDS=0
mount -t tmpfs hosts "$WORK"
mkdir -p /run/netns
mount -t tmpfs netns /run/netns
ip link set lo up
ip link add br0 address 02:00:00:00:00:01 type bridge
ip link set br0 up
ip addr add 192.0.2.1/24 dev br0
make_secrets
# This script is the host of the load balancer and of Prometheus.
ip netns attach 10.0.0.1 $$
add_folders 10.0.0.1
for address in 10.0.0.11 10.0.0.12 10.0.0.13 10.0.0.20; do
  new_host $address
done
start_stores 10.0.0.20
# Show the logs only if a step fails.
trap 'code=$?; [ $code = 0 ] || tail -n 30 "$WORK"/*/root/var/log/{bourse@*,wg-quick}.log "$WORK"/*.log; exit $code' EXIT

# Emulates a container engine for the services of compose.yaml: read-only programs, a non-root user, PID 1, and an address
# assigned at container start. InstallationSystemTest prepends a function for each service and runs this in temporary namespaces.
#
# Environment: WORK, an empty folder; ARCHIVE, the output of ./bourse package; POSTGRES, a folder with bin/postgres; REDIS, a
# program.

build() { # runs the steps of Containerfile on an overlay of the root folder of this machine
  mkdir -p "$WORK"/{upper,work,image,volumes}
  mount -t overlay overlay -o "lowerdir=/,upperdir=$WORK/upper,workdir=$WORK/work" "$IMAGE"
  rm -rf "$IMAGE"/{usr/bin,usr/lib,etc,var/lib}/bourse
  mkdir "$IMAGE/usr/lib/bourse"
  tar -xzf "$ARCHIVE" --strip-components=1 -C "$IMAGE/usr/lib/bourse"
  sed -n 's/^RUN //p' "$IMAGE/usr/lib/bourse/containers/Containerfile" | chroot "$IMAGE" bash -eu
  USER=$(sed -n 's/^USER //p' "$IMAGE/usr/lib/bourse/containers/Containerfile")
  mount --rbind /dev "$IMAGE/dev"
  mount -o remount,ro "$IMAGE"
}

connect() { # name: gives a container the next address
  address=$((address + 1))
  ip netns add "$1"
  ip link add "c$address" type veth peer name eth0 netns "$1"
  ip link set "c$address" master br0 up
  ip -n "$1" addr add "10.0.0.$address/24" dev eth0
  ip -n "$1" link set eth0 up
  ip -n "$1" link set lo up
  echo "10.0.0.$address $1" >> "$WORK/hosts"
}

container() { # name, volumes, words of a command: runs it in a container that is connected
  nsenter --net="/run/netns/$1" unshare --mount --uts --pid --fork --kill-child=KILL --mount-proc="$IMAGE/proc" bash -euc '
    hostname "$1"
    mount --bind "$WORK/hosts" "$IMAGE/etc/hosts"
    mount -t tmpfs -o mode=1777,noexec tmp "$IMAGE/tmp"
    mount -t tmpfs -o mode=1777,size=1g shm "$IMAGE/dev/shm"
    for volume in $2; do
      IFS=: read -r source target option <<< "$volume"
      if [ ! -e "$WORK/volumes/$source" ]; then
        mkdir "$WORK/volumes/$source"
        chown --reference="$IMAGE$target" "$WORK/volumes/$source"
      fi
      mount --bind "$WORK/volumes/$source" "$IMAGE$target"
      [ "$option" != ro ] || mount -o remount,bind,ro "$IMAGE$target"
    done
    shift 2
    exec chroot "$IMAGE" setpriv --reuid "${USER%:*}" --regid "${USER#*:}" --clear-groups --no-new-privs --bounding-set=-all \
      env -i PATH=/usr/bin:/bin BOURSE_JAVA_OPTS="$QUICK_STARTS" "$@"
  ' container "$@"
}

start() { # names of services
  local name
  for name in "$@"; do
    echo "== start $name, after $SECONDS s"
    connect "$name"
    "service_$name" > "$WORK/$name.log" 2>&1 &
    processes[$name]=$!
  done
}

remove() { # name: simulates the removal of a container or the loss of its machine
  echo "== remove $1, after $SECONDS s"
  ip netns pids "$1" | xargs kill -KILL
  wait "${processes[$1]}" || true
  ip netns del "$1"
  # Rewrite the file in place, because it is bind-mounted into all containers.
  sed "/ $1\$/d" "$WORK/hosts" > "$WORK/hosts.new"
  cat "$WORK/hosts.new" > "$WORK/hosts"
}

await_healthy() { # names of services
  local name tries
  for name in "$@"; do
    for tries in {1..100}; do
      ! container "$name" '' /usr/lib/bourse/containers/healthy || continue 2
      sleep 0.5
    done
    echo "$name is not healthy"
    return 1
  done
}

start_stores() { # PostgreSQL and Redis
  unshare -U "$POSTGRES/bin/initdb" -D "$WORK/data" --username=bourse --pwfile="$WORK/volumes/configuration/postgres-password" \
    --auth=scram-sha-256 --encoding=UTF8 --locale=C > "$WORK/initdb.log"
  echo 'host all all 10.0.0.0/24 scram-sha-256' > "$WORK/data/pg_hba.conf"
  echo 'create database bourse' | unshare -U "$POSTGRES/bin/postgres" --single -D "$WORK/data" postgres > "$WORK/create.log"
  connect postgres
  nsenter --net=/run/netns/postgres unshare -U "$POSTGRES/bin/postgres" -D "$WORK/data" -c 'listen_addresses=*' \
    -c unix_socket_directories= -c shared_buffers=48MB > "$WORK/postgres.log" 2>&1 &
  connect redis
  nsenter --net=/run/netns/redis "$REDIS" --bind 0.0.0.0 --protected-mode no --save '' > "$WORK/redis.log" 2>&1 &
}

set -euo pipefail
SECONDS=0
export WORK IMAGE="$WORK/image" USER
declare -A processes
address=10
mount -t tmpfs containers "$WORK"
mkdir -p /run/netns
mount -t tmpfs netns /run/netns
ip link set lo up
ip link add br0 type bridge
ip link set br0 up
echo 127.0.0.1 localhost > "$WORK/hosts"
trap 'code=$?; [ $code = 0 ] || tail -n 30 "$WORK"/*.log; exit $code' EXIT
build
connect configuration
service_configuration
start_stores
# Two members are enough, though the name of the third is not known yet.
start member-0 member-1 persistence market-data gateway
await_healthy member-0 member-1 gateway
start member-2
await_healthy member-2 persistence market-data
# A recreated container gets a new address.
remove member-2
start member-2
await_healthy member-2
container gateway configuration:/etc/bourse:ro bourse status --wait 60 --config /etc/bourse/hosts/gateway/bourse.conf

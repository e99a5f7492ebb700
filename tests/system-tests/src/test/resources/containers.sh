#!/usr/bin/env bash
# Builds the Containerfile and runs compose.yaml with Docker Compose, then the pods of the chart, on podman. InstallationSystemTest
# runs this in namespaces that end with it.
# No registry is used: the images of Debian, PostgreSQL and Valkey are made here, and those of monitoring are left out.
# Environment: WORK, an empty folder; ARCHIVE, from ./bourse package; DEBIAN, an archive from debootstrap; POSTGRES and VALKEY, folders
# with bin/postgres and bin/valkey-server; QUICK_STARTS, JVM options.
set -euo pipefail
WAIT_SECONDS_MAX=120
CONFIG=/etc/bourse/hosts/gateway/bourse.conf
GATEWAY=bourse-gateway-1
URL=http://gateway:8080
ROLES=(member-0 member-1 member-2 persistence market-data gateway)

await() { # a command that must succeed in time
  local deadline=$((SECONDS + WAIT_SECONDS_MAX))
  until "$@"; do
    [ $SECONDS -lt $deadline ] || { echo "timeout: $*"; return 1; }
    sleep 1
  done
}

start_podman() {
  local folder
  for folder in "$WORK" /run /dev/shm /var/lib/containers /etc/containers/networks; do
    mkdir -p "$folder"
    mount -t tmpfs containers "$folder"
  done
  ip link set lo up
  export CONTAINERS_CONF="$WORK/containers.conf" DOCKER_HOST=unix:///run/podman.sock
  cat > "$CONTAINERS_CONF" <<TEXT
[containers]
default_ulimits = ["nofile=$(ulimit -Hn):$(ulimit -Hn)", "nproc=4096:4096"]
env = ["BOURSE_JAVA_OPTS=$QUICK_STARTS"]
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
[network]
network_backend = "netavark"
TEXT
  podman import --quiet "$DEBIAN" localhost/debian
  podman system service --time 0 "$DOCKER_HOST" > "$WORK/podman.log" 2>&1 &
  await test -S /run/podman.sock
}

build_image() { # name, folder of programs, instructions
  printf 'FROM localhost/debian\nCOPY . /usr/local\nENV PATH=/usr/local/bin:/usr/bin:/bin\n%s\n' "$3" \
    | podman build --quiet --network none --layers=false --tag "$1" --file - "$2"
}

build_images() {
  mkdir "$WORK/bourse"
  tar -xzf "$ARCHIVE" --strip-components=1 -C "$WORK/bourse"
  cd "$WORK/bourse"
  podman build --quiet --network none --layers=false --format docker --build-arg BASE=localhost/debian \
    --tag "docker.io/library/$(sed -n 's/^  image: //p' containers/compose.yaml)" --file containers/Containerfile .
  cp -r "$POSTGRES" "$WORK/postgres"
  cat > "$WORK/postgres/bin/start" <<'TOOL'
#!/bin/bash -e
data=/var/lib/postgresql/data
as_nobody='setpriv --reuid nobody --regid nogroup --clear-groups'
if [ ! -e $data ]; then
  install -d -o nobody -m 700 $data
  install -o nobody "$POSTGRES_PASSWORD_FILE" /tmp/password
  $as_nobody initdb -D $data --username="$POSTGRES_USER" --pwfile=/tmp/password --auth=scram-sha-256 --encoding=UTF8 --locale=C
  echo 'host all all all scram-sha-256' > $data/pg_hba.conf
  echo "create database $POSTGRES_DB" | $as_nobody postgres --single -D $data postgres
fi
exec $as_nobody postgres -D $data -c 'listen_addresses=*' -c unix_socket_directories=
TOOL
  printf '#!/bin/bash\nexec 3<> /dev/tcp/127.0.0.1/5432\n' > "$WORK/postgres/bin/pg_isready"
  chmod -R a+rX "$WORK/postgres"
  chmod a+x "$WORK"/postgres/bin/*
  build_image docker.io/library/postgres:18 "$WORK/postgres" $'STOPSIGNAL SIGINT\nCMD ["start"]'
  build_image docker.io/library/redis:8.8 "$VALKEY" \
    'RUN rm -f /usr/local/bin/redis-server && echo '\''exec valkey-server "$@" --protected-mode no'\'' > /tmp/tool \
      && sed "1i #!/bin/sh" /tmp/tool > /usr/bin/redis-server && chmod +x /usr/bin/redis-server'
}

compose() {
  docker-compose --progress quiet --file containers/compose.yaml "$@"
}

up() {
  echo "== up, after $SECONDS s"
  compose up --detach --no-build --pull never "${ROLES[@]}" &
  # Without systemd, podman runs no health check by itself.
  await podman healthcheck run bourse-postgres-1 2> /dev/null
  wait $!
  await_healthy
}

await_healthy() {
  local role
  for role in "${ROLES[@]}"; do
    await podman healthcheck run "bourse-$role-1" > /dev/null
  done
  bourse status --wait 60 --config $CONFIG
}

bourse() { # in the container of the gateway
  podman exec $GATEWAY bourse "$@"
}

api() { # file of a key, method, path, JSON
  podman exec --interactive $GATEWAY bourse api "${@:2}" --key /dev/stdin --url $URL < "$WORK/$1"
}

open_market() {
  local asset user deposit
  for user in alice dave; do
    bourse operator add $user --out /tmp/$user.json --config $CONFIG
    podman exec $GATEWAY cat /tmp/$user.json > "$WORK/$user"
  done
  for user in seller buyer; do
    bourse api POST /api/v1/users '{}' --url $URL > "$WORK/$user"
  done
  for asset in SOL:seller USDC:buyer; do
    api alice POST /api/v1/admin/assets '{"symbol":"'"${asset%:*}"'","decimals":6}'
    deposit="/api/v1/admin/users/$(jq -r .user_id "$WORK/${asset#*:}")/deposit?asset=${asset%:*}&quantity=1000&reference=1"
    api alice POST "$deposit" || api dave POST "$deposit"
  done
  api alice POST /api/v1/admin/markets '{"symbol":"SOL_USDC","base":"SOL","quote":"USDC","tick_size":"0.01","step_size":"0.01"}'
  api seller POST /api/v1/order '{"market":"SOL_USDC","side":"SELL","price":"10","quantity":"9"}'
}

trade() {
  api buyer POST /api/v1/order '{"market":"SOL_USDC","side":"BUY","price":"10","quantity":"1"}' | jq -e '.order_status == "FILLED"'
}

addresses() { # containers
  podman inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$@"
}

has_restarted() { # container
  [ "$(podman inspect --format '{{.RestartCount}}' "$1")" -ge 1 ]
}

# podman 4.3 has no StatefulSets and no binary secrets, and shares an emptyDir between pods, so volumes become folders. It would also
# repeat the init container with the policy Always, publish all ports, and fail at the variable POD_IP.
pods_of_chart() {
  helm template bourse chart --set image="$(sed -n 's/^  image: //p' containers/compose.yaml)" \
    --set 'trustedProxies={10.244.0.0/16}' --set unsafeNoBackups=true \
    | kubectl label --local --filename - --output json podman=true \
    | jq -r 'select(.kind == "StatefulSet") | .metadata.name as $set | .spec as $spec
      | range(if $set == "bourse-member" then 3 else 1 end) | "\($set)-\(.)" as $pod
      | {apiVersion: "v1", kind: "Pod", metadata: {name: "\($pod).\($set)"}, spec: $spec.template.spec}
      | .spec += {hostname: $pod, restartPolicy: "OnFailure"}
      | .spec.volumes |= (. + [$spec.volumeClaimTemplates[]?.metadata]
        | map({name, hostPath: {path: "\(env.WORK)/\(.secret.secretName // "\($pod)/\(.name)")"}}))
      | del((.spec.initContainers[].env[] | select(.valueFrom)), (.spec.containers[] | .resources, .ports)) | "---", tojson'
}

play_chart() {
  local kind
  podman network create pods
  mkdir -m 755 "$WORK/given"
  openssl rand -hex 16 > "$WORK/given/password"
  podman run --detach --network pods --name postgres --volume "$WORK/given:/given" --env POSTGRES_USER=bourse \
    --env POSTGRES_DB=bourse --env POSTGRES_PASSWORD_FILE=/given/password postgres:18
  podman run --detach --network pods --name redis redis:8.8 redis-server --save ''
  ./bourse cluster init --members "$(echo bourse-member-{0,1,2}.bourse-member | tr ' ' ,)" --gateways bourse-gateway-0.bourse-gateway \
    --consumers bourse-consumer-0.bourse-consumer --postgres-url jdbc:postgresql://postgres/bourse \
    --postgres-password-file "$WORK/given/password" --redis-url redis://redis --out "$WORK/hosts" \
    --unsafe-no-tunnel --unsafe-plain-text --unsafe-no-backups
  for kind in member gateway consumer; do
    mkdir -m 755 "$WORK/bourse-$kind-hosts"
    (cd "$WORK/hosts" && tar -cz bourse-"$kind"-*) | install -m 644 /dev/stdin "$WORK/bourse-$kind-hosts/hosts.tar.gz"
  done
  install -d -o 10001 -g 10001 "$WORK"/bourse-{member-{0,1,2},gateway-0,consumer-0}/{configuration,temporary,memory,data}
  # In another folder, because podman would build the image from a folder of its name.
  pods_of_chart | env -C "$WORK/hosts" podman kube play --network pods -
  GATEWAY=bourse-gateway-0.bourse-gateway-gateway
  URL=http://bourse-gateway-0.bourse-gateway:8080
  CONFIG=/etc/bourse/bourse.conf
  bourse status --wait $WAIT_SECONDS_MAX
}

kill_leader() { # a format for the name of its container
  local leader
  # shellcheck disable=SC2059 # the format is the argument
  leader="$(printf "$1" "$(bourse status --json --config $CONFIG | jq .leader)")"
  echo "== kill $leader, after $SECONDS s"
  kill -KILL "$(podman inspect --format '{{.State.Pid}}' "$leader")"
  await has_restarted "$leader"
}

kill_leader_without_names() { # The name server is silent for longer than Java keeps an address.
  local leader server
  leader="bourse-member-$(bourse status --json --config $CONFIG | jq .leader)-1"
  server="$(cat /run/containers/networks/aardvark-dns/aardvark.pid)"
  kill -STOP "$server"
  sleep 31
  echo "== kill $leader without a name server, after $SECONDS s"
  kill -KILL "$(podman inspect --format '{{.State.Pid}}' "$leader")"
  URL="http://$(addresses $GATEWAY):8080" trade
  echo "== traded, after $SECONDS s"
  kill -CONT "$server"
  await_healthy
}

end() { # exit code
  [ "$1" = 0 ] || podman ps --all --quiet | xargs -rn 1 podman logs --names --tail 20 || true
  podman pod rm --all --force --time 0
  podman rm --all --force --time 0
}

SECONDS=0
trap 'end $?' EXIT
start_podman
build_images
up
curl --noproxy '*' -sf http://127.0.0.1:8080/api/v1/ready
compose exec -T gateway bourse status --config $CONFIG
test "$(podman exec bourse-persistence-1 stat -c %a /etc/bourse/postgres-password)" = 600
if podman exec $GATEWAY grep -rF "$(podman exec bourse-persistence-1 cat /etc/bourse/postgres-password)" /etc/bourse; then exit 1; fi
bourse sql 'select current_user' --config $CONFIG | grep bourse_gateway
podman exec $GATEWAY bash -c 'exec 3<> /dev/tcp/redis/6379; printf "PING\r\n" >&3; head -n 1 <&3' | grep NOAUTH
open_market
trade
kill_leader bourse-member-%s-1
trade
await_healthy
kill_leader_without_names
before="$(addresses bourse-member-{0,1,2}-1)"
compose stop
compose rm --force
up
if grep -Fx "$before" <(addresses bourse-member-{0,1,2}-1); then
  echo 'a member has kept its address'
  exit 1
fi
trade
echo "== replace member-1, after $SECONDS s"
compose stop member-1
compose run --rm --no-deps -T --use-aliases member-1 cluster replace --config /etc/bourse/hosts/member-1/bourse.conf
podman start bourse-member-1-1
await_healthy
trade
# The temporary folder is mounted noexec.
bourse export trades --out /tmp/trades.parquet --config $CONFIG
bourse sql 'select count(*) from trades' --config $CONFIG | grep -w 5
compose down
echo "== the pods of the chart, after $SECONDS s"
play_chart
open_market
trade
kill_leader bourse-member-%s.bourse-member-member
trade
bourse status --wait $WAIT_SECONDS_MAX
# The readiness probe of a member.
podman exec bourse-member-0.bourse-member-member /usr/lib/bourse/containers/healthy
bourse sql 'select count(*) from trades' | grep -w 2
echo "== done, after $SECONDS s"

#!/usr/bin/env bash
# Measures the time, disk space and memory of backup, verification, promotion and restore on one machine. It needs jq, curl and
# GNU time, and an otherwise idle disk with 60 GB for the default sizes.
#
#   scripts/measure-recovery.sh FOLDER [ACCOUNTS [EVENTS]]
#
# FOLDER must not exist. EVENTS is the backlog: the events after the export of PostgreSQL, which a restore has to apply.
set -euo pipefail
BOURSE="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)/bourse"
ACCOUNTS=${2:-999000}
BACKLOG=${3:-30000000}
POSTGRES_PORT=15432
REDIS_PORT=16379
HTTP_PORT=18080
WAIT_SECONDS_MAX=1200
HISTORY_MB=16384
SECOND_SITE=127.0.0.2
mkdir "$1"
cd "$1"
roles=()

used_mb() {
  df --output=used -m . | tail -n 1
}

measure() { # name, and a command
  local name=$1 start=$SECONDS before peak now pid
  shift
  sync
  before=$(used_mb)
  peak=$before
  /usr/bin/time --format %M --output memory "$@" >> commands.log 2>&1 &
  pid=$!
  while kill -0 $pid 2> /dev/null; do
    now=$(used_mb)
    peak=$((now > peak ? now : peak))
    sleep 0.2
  done
  wait $pid
  echo "$name: $((SECONDS - start)) s, $((peak - before)) MB of disk, $(($(cat memory) / 1024)) MB of memory"
}

last_event() {
  "$BOURSE" sql --data data 'select max(event_sequence) from consumer_checkpoint' | tr -d , | grep -Eo -m 1 '[0-9]+'
}

is_stored() { # the number of events that PostgreSQL may lack
  curl --noproxy '*' --silent "$(jq -r .httpUrl data/run.json)/api/v1/health" \
    | jq -e ".event_sequence - .persistence.event_sequence < $1" > /dev/null
}

newest_program() { # its name; the cache also keeps the servers of earlier releases
  find "${XDG_CACHE_HOME:-$HOME/.cache}"/bourse/{postgresql,redis}-* -type f -name "$1" | sort --version-sort | tail -n 1
}

# The standby follows the data folder as if that were the first site.
start_second_site() {
  local run=data/run.json host=127.0.0.1
  "$BOURSE" cluster init --members $host --cluster-port-base "$(jq -r .clusterPortBase $run)" --out first \
    --data-dir "$PWD/first-data" --unsafe-plain-text --unsafe-no-backups \
    --postgres-url "$(jq -r .postgresUrl $run)" --postgres-password-file data/secrets/postgres-password --redis-url redis://$host
  cp data/secrets/{cluster-key,master-key} first/$host/secrets
  unshare -U "$(newest_program initdb)" -D postgres --username=bourse --auth=trust --encoding=UTF8 --locale=C
  echo 'create database bourse' | unshare -U "$(newest_program postgres)" --single -D postgres postgres
  unshare -U "$(newest_program postgres)" -D postgres -p $POSTGRES_PORT -c unix_socket_directories= &
  roles+=($!)
  "$(newest_program redis-server)" --bind $host --port $REDIS_PORT --save '' &
  roles+=($!)
  "$BOURSE" cluster init --members $SECOND_SITE --standby-of first --cluster-port-base 19000 --http-port $HTTP_PORT --out second \
    --postgres-url jdbc:postgresql://$host:$POSTGRES_PORT/bourse --postgres-password-file data/secrets/postgres-password \
    --redis-url redis://$host:$REDIS_PORT --data-dir "$PWD/second-data" --unsafe-plain-text --unsafe-no-backups
  start_role member
  start_role standby
  await test -e second-data/standby/postgres.zip
}

# Only the member of an installation tells the standby how current its copy is.
confirm_copy() {
  mkdir first-data
  ln -s ../data/member-0 first-data/member
  "$BOURSE" run member --config first/127.0.0.1/bourse.conf &
  local member=$!
  await test -e second-data/standby/reach
  kill $member
  wait $member || true
}

await() { # a command that must succeed in time
  local deadline=$((SECONDS + WAIT_SECONDS_MAX))
  until "$@"; do
    [ $SECONDS -lt $deadline ]
    sleep 1
  done
}

start_role() { # and restart it, as systemd does
  (
    trap 'kill $!; wait $!; exit' TERM
    while true; do
      "$BOURSE" run "$1" --config second/$SECOND_SITE/bourse.conf &
      wait $! || sleep 1
    done
  ) >> "$1.log" 2>&1 &
  roles+=($!)
}

stop_second_site() {
  [ ${#roles[@]} = 0 ] || kill "${roles[@]}"
  roles=()
  wait
}

trap 'stop_second_site; "$BOURSE" down --data data >> commands.log 2>&1' EXIT
{
  # The members must keep the whole backlog, or the second backup would start again from a new export.
  "$BOURSE" cluster up --no-demo --members 1 --heap 6g --event-history $HISTORY_MB --log-history $HISTORY_MB --data data
  "$BOURSE" load fill --accounts "$ACCOUNTS" --data data
  await is_stored 1000
} >> commands.log 2>&1
backup=("$BOURSE" cluster backup --data data --to backup --store store --unsafe-unencrypted --full-after $((2 * BACKLOG)))
measure "first backup into a store" "${backup[@]}"
start_second_site >> commands.log 2>&1
first_event=$(last_event)
while [ $(($(last_event) - first_event)) -lt "$BACKLOG" ]; do
  # A full garbage collection of so large a member can end the session of the load.
  await "$BOURSE" load run --data data --accounts 20 --pending 256 --warm-up 0 --duration $((1 + BACKLOG / 1000000)) \
    >> commands.log 2>&1
  await is_stored 2000000
done
await is_stored 1000
echo "backlog: $(($(last_event) - first_event)) events"
measure "backup of the backlog" "${backup[@]}"
du -sm data backup store
"$BOURSE" down --data data >> commands.log 2>&1
confirm_copy >> commands.log 2>&1
measure "verification" "$BOURSE" check backups --data data --store store
measure "verification with --restore" "$BOURSE" check backups --data data --store store --restore --work-dir .

measure "promotion" "$BOURSE" cluster promote --config second/$SECOND_SITE/bourse.conf
start_role gateway
measure "then until a gateway is ready" curl --noproxy '*' --silent --fail --retry $WAIT_SECONDS_MAX --retry-delay 1 \
  --retry-all-errors http://$SECOND_SITE:$HTTP_PORT/api/v1/ready
stop_second_site
measure "restore" "$BOURSE" cluster restore --data restored --from store --work-dir .

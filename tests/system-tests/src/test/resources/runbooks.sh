# The faults and checks that the comments "test:" in docs/operate/runbooks.md call. It follows three-hosts.sh.
# Environment: JDK; CLIENT_CLASS_PATH, with GuideClients; SPANS, a file for the received spans; HAPROXY, its file.
ADMIN="$WORK/10.0.0.11/root/home/admin"
MONITORING="$WORK/10.0.0.11/root/usr/lib/bourse/monitoring"
GATEWAY=http://10.0.0.11:8080/api/v1
DATABASE_HOST=10.0.0.20
WAIT_SECONDS_MAX=120
SITE_GAP_MS_MAX=60000
SITE_LOSS_MS_MAX=2000
declare -A expected

fail() {
  echo "FAILED: $*"
  return 1
}

await() { # a command that must succeed in time
  local deadline=$((SECONDS + WAIT_SECONDS_MAX))
  until "$@"; do
    [ $SECONDS -lt $deadline ] || fail "timeout: $*" || return
    sleep 0.5
  done
}

http() {
  curl --noproxy '*' --silent --fail-with-body --max-time 60 "$@"
}

sql() { # statement, database: prints the first column
  http --data-binary "$1" "http://10.0.0.1:4318/sql/$DATABASE_HOST/${2:-bourse}"
}

configure_hosts() { # The wallet service answers every report with 404.
  local file
  for file in "$ADMIN"/hosts/*/bourse.conf; do
    printf '%s\n' '[all]' 'address-delay = 0' 'housekeeping-interval = 1' 'orders-per-10-seconds = 100000' \
      'traces-url = http://10.0.0.1:4318/v1/traces' 'traces-ratio = 0.1' \
      'custody-webhook = http://10.0.0.1:4318/wallet' 'custody-webhook-secret-file = wallet-secret' >> "$file"
    install -m 600 "$WORK/given/redis-password" "${file%/*}/wallet-secret"
  done
}

start_orders() {
  touch "$WORK/acknowledged" "$WORK/balanced"
  "$JDK/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xmx128m -cp "$CLIENT_CLASS_PATH" \
    io.bourse.system.GuideClients "$WORK" "$ADMIN/bob.json" "$SPANS" > "$WORK/clients.log" 2>&1 &
  await_order
}

start_balancer() { # with the file of this build, without TLS for users
  sed 's/bind :443 .*/bind 127.0.0.1:8000/' "$HAPROXY" > "$WORK/haproxy.cfg"
  haproxy -f "$WORK/haproxy.cfg" > "$WORK/haproxy.log" 2>&1 &
}

start_clients() {
  start_balancer
  start_orders
  start_prometheus
}

capture() { # filter, then HOST/INTERFACE: writes the packets of some orders, of their history and of a scrape to a file
  local place pids=()
  rm -f "$WORK"/capture-*
  for place in "${@:2}"; do
    nsenter --net="/run/netns/${place%/*}" tcpdump -i "${place#*/}" -n -A --immediate-mode -l "$1" \
      > "$WORK/capture-${place%/*}" 2> "$WORK/tcpdump-${place%/*}" &
    pids+=($!)
    await grep -q listening "$WORK/tcpdump-${place%/*}"
  done
  await_order
  cp "$WORK/acknowledged" "$WORK/captured"
  await is_stored captured
  http http://10.0.0.13:9401/metrics > /dev/null
  kill "${pids[@]}"
  wait "${pids[@]}" || true
  rm "$WORK"/tcpdump-*
  cat "$WORK"/capture-* > "$WORK/capture"
}

assert_encrypted() { # The same traffic is readable inside the tunnel, and each host sends nothing but WireGuard.
  capture 'port 8080 or port 9401' 10.0.0.1/bourse
  grep -aq load-10 "$WORK/capture" || fail 'the capture finds no order even inside the tunnel'
  grep -aq bourse_member "$WORK/capture" || fail 'the capture finds no metric even inside the tunnel'
  if [ "$STORES_TLS" = off ]; then
    capture 'port 5432 or port 6379' 10.0.0.20/bourse
    grep -aq load-10 "$WORK/capture" || fail 'the capture finds no order for PostgreSQL even inside the tunnel'
    grep -aq '10.0.0.20.6379' "$WORK/capture" || fail 'Redis is not reached through the tunnel'
  fi
  capture ip 10.0.0.1/br0 10.0.0.{11,12,13,20}/eth0
  grep -aq '192.0.2.1[123].51820 > 192.0.2.1[123].51820' "$WORK/capture" || fail 'the capture has no packet between members'
  grep -aq '192.0.2.1[123].51820 > 192.0.2.20.51820' "$WORK/capture" || fail 'the capture has no packet for the stores'
  if grep -aE '^[0-9:.]{15} IP ' "$WORK/capture" | grep -av '\.51820 > .*\.51820: UDP'; then fail 'a packet avoids the tunnel'; fi
  if grep -aq -e load-10 -e SOL_USDC -e bourse_member "$WORK/capture"; then fail 'something is in clear'; fi
}

sql_as() { # role, file of its password on 10.0.0.11, statement
  http --header "User: $1" --header "Password: $(cat "$WORK/10.0.0.11/root/etc/bourse/secrets/$2")" --data-binary "$3" \
    "http://10.0.0.1:4318/sql/$DATABASE_HOST/bourse"
}

assert_no_warning() { # on any host. How long a sync takes, and where the backups' disk is, depends on this machine.
  local host
  for host in 10.0.0.11 10.0.0.12 10.0.0.13; do
    on $host <<'STEP'
bourse check setup | tee checked
if grep ^WARNING checked | grep -v -e 'a sync in' -e 'is on the disk of the member'; then exit 1; fi
STEP
  done
}

assert_harmless() { # in a market that is listed as in the guide: a lone operator, a retry, a self-trade, and a sale into an empty book
  on 10.0.0.11 <<'STEP'
both() { bourse api POST "/api/v1/admin/$1" "$2" --key alice.json || bourse api POST "/api/v1/admin/$1" "$2" --key dave.json; }
order() { bourse api POST /api/v1/order "{\"market\":\"TIN_USDC\",$2}" --key "$1.json" | tee response; }
both assets '{"symbol":"TIN","decimals":9}'
both markets '{"symbol":"TIN_USDC","base":"TIN","quote":"USDC","tick_size":"0.01","step_size":"0.001"}'
bourse api POST /api/v1/users '{"username":"eve@example.org","password":"a long password"}' > eve.json
eve=$(jq -r .user_id eve.json)
if bourse api POST "/api/v1/admin/users/$eve/deposit" '{"asset":"USDC","quantity":"1000000000","reference":"a"}' --key alice.json
then exit 1; fi
bourse api GET /api/v1/admin/proposals --key alice.json | jq -e 'length == 1'
both "users/$eve/deposit" '{"asset":"TIN","quantity":"100","reference":"b"}'
order bob '"side":"BUY","price":"150","quantity":"2"'
order eve '"side":"SELL","price":"150","quantity":"1","client_order_id":"once"'
grep FILLED response
order eve '"side":"SELL","price":"150","quantity":"1","client_order_id":"once"' || true
grep ALREADY_RECEIVED response
order eve '"side":"BUY","price":"151","quantity":"0.1"'
order eve '"side":"SELL","price":"151","quantity":"0.1","time_in_force":"IOC"'
jq -e '.executed_quantity == "0"' response
order bob '"side":"BUY","price":"110","quantity":"0.1"'
order eve '"side":"SELL","type":"MARKET","quantity":"99"'
jq -e '.executed_quantity == "1"' response

bourse api POST /api/v1/admin/markets/TIN_USDC/rules '{"price_range_bps":0,"unsafe_without_price_protection":true}' --key alice.json
bourse check stores
if bourse check setup > checked; then exit 1; fi
eval "$(sed -n 's/^FAILURE *markets .*: run \(.*\) FILE$/\1 alice.json/p' checked)"
STEP
}

assert_safe() { # against plain text, a neighbour of the hosts, a stolen password of a gateway, and the loss of all members
  local statement
  on 10.0.0.13 <<'STEP'
curl --noproxy '*' --silent --interface 192.0.2.13 --json '{"username":"bob@example.org","password":"a long password"}' \
  http://10.0.0.13:8080/api/v1/session | jq -e '.code == "TLS_REQUIRED"'
if grep -rF "$(cat postgres-password)" /etc/bourse; then exit 1; fi
bourse check stores
bourse export database --out read-only.zip
if bourse rebuild postgres 2> refusal; then exit 1; fi
grep 'on a host with persistence' refusal
STEP
  nsenter --net=/run/netns/10.0.0.13 nft insert rule inet firewall input iifname eth0 tcp dport 9401 accept
  if http --interface br0 --max-time 3 http://10.0.0.13:9401/metrics; then fail 'a neighbour reaches the address in the tunnel'; fi
  nsenter --net=/run/netns/10.0.0.13 nft delete table ip bourse
  http --interface br0 http://10.0.0.13:9401/metrics > /dev/null || fail 'the neighbour fails even without the guard'

  [ "$(sql_as bourse_gateway postgres-gateway-password 'select count(*) from audit_log')" -gt 0 ]
  for statement in 'delete from audit_log' 'update audit_log set action = action' 'truncate audit_log' 'delete from balances'; do
    [[ "$(sql_as bourse_gateway postgres-gateway-password "$statement")" == *'permission denied'* ]] || fail "allowed: $statement"
  done
  [[ "$(sql_as bourse_reader postgres-reader-password 'select * from users')" == *'permission denied'* ]]
  [ "$(sql "select count(*) from pg_stat_activity where client_addr = '10.0.0.13' and usename <> 'bourse_gateway'")" = 0 ]

  on 10.0.0.11 <<'STEP'
test -e /run/bourse-backup.timer -a -e /run/bourse-backup-verify.timer -a -e /run/bourse-reconcile.timer
systemctl start bourse-backup bourse-backup-verify bourse-reconcile
grep ^bourse_reconcile_timestamp_seconds /var/lib/bourse/bourse.prom
bourse check backups --store /mnt/backups/bourse --key-file hosts/*.11/secrets/backup-key
bourse check setup | tee checked || echo "the markets of an upgraded exchange may still be unsafe"
grep -E '^OK +backup +the store was last verified' checked
if grep -E '^(WARNING|FAILURE) +(tunnel|plain text|backup|Redis|PostgreSQL)' checked; then exit 1; fi
mv /etc/bourse/backup.env .
if bourse check setup > checked; then exit 1; fi
grep '^FAILURE *backup .*cluster secure' checked
mv backup.env /etc/bourse
STEP
}

assert_unfragmented() { # with the usual MTU of WireGuard, also by long entries of the log and by replays
  local host
  for host in 10.0.0.11 10.0.0.12 10.0.0.13; do
    ip -n $host link set bourse mtu 1420
  done
  on 10.0.0.11 <<'STEP'
bourse api POST /api/v1/orders --key bob.json "$(jq -cn '{market: "SOL_USDC",
  orders: [range(100) | {side: "BUY", price: "100", quantity: "0.01", time_in_force: "IOC"}]}')" > batch.json
jq -e '[.orders[] | select(.code | not)] | length == 100' batch.json
bourse check stores
STEP
  for host in 10.0.0.11 10.0.0.12 10.0.0.13; do
    ip netns exec $host nstat -asz IpFragCreates | grep -E 'IpFragCreates +0 ' || fail "$host has fragmented packets"
  done
}

# ---- Alerts

start_prometheus() { # with the files of the package, scaled to seconds and to 15 orders per second on a slow machine
  promtool check config "$MONITORING/prometheus.yml"
  sed -E 's/for: .*/for: 0s/; s/\[1m\]/[8s]/g; s/\[5m\]/[40s]/g; s/\b10m\b/10s/g; s/> 2 \* 3600 /> 20 /; s/> 3$/> 0/
    s/> 67108864$/> 20000/; s/> 10000$/> 200/; s/> 100$/> 0.5/; s/< 300$/< 40/; s/> 0\.25/> 2/; s/> 600\)$/> 0)/' \
    "$MONITORING/bourse-alerts.yml" > "$WORK/bourse-alerts.yml"
  cp "$MONITORING/optional-alerts.yml" "$WORK"
  sed 's/: 10s/: 2s/' "$MONITORING/prometheus.yml" > "$WORK/prometheus.yml"
  nsenter --net=/run/netns/10.0.0.11 prometheus-node-exporter --collector.disable-defaults --collector.textfile \
    --collector.textfile.directory="$ADMIN" > "$WORK/node-exporter.log" 2>&1 &
  prometheus --config.file="$WORK/prometheus.yml" --storage.tsdb.path="$WORK/prometheus" > "$WORK/prometheus.log" 2>&1 &
  await has_result 'sum(up{job="bourse"}) == 10'
}

has_result() { # query
  [[ "$(http --data-urlencode "query=$1" http://127.0.0.1:9090/api/v1/query)" == *'"result":[{'* ]]
}

expect() { # alerts: they are not firing, and the next fault must raise them
  local alert
  for alert in "$@"; do
    await has_result "absent(ALERTS{alertname='Bourse$alert'})"
    expected[$alert]=$EPOCHSECONDS
  done
}

firing() { # an alert whose fault is there from the start
  expected[$1]=0
  fired "$1"
}

fired() { # alerts; by default all expected ones
  local alert
  for alert in ${*:-${!expected[@]}}; do
    await has_result "max_over_time(timestamp(ALERTS{alertname='Bourse$alert',alertstate='firing'})[2m:2s]) > ${expected[$alert]}"
    echo "== fired Bourse$alert, after $SECONDS s"
    unset "expected[$alert]"
  done
}

show_targets_that_are_down() {
  http http://127.0.0.1:9090/api/v1/targets | jq -r '.data.activeTargets[] | select(.health != "up") | .lastError'
}

cleared() { # alerts
  local alert
  for alert in "$@"; do
    await has_result "absent(ALERTS{alertname='Bourse$alert'})" || { show_targets_that_are_down; return 1; }
    echo "== cleared Bourse$alert, after $SECONDS s"
  done
}

assert_monitoring() {
  local query
  jq -r '.panels[].targets[].expr' "$MONITORING/bourse-dashboard.json" | while read -r query; do
    has_result "last_over_time(($query)[30m:10s])" || fail "the dashboard has no data for $query"
  done
  has_result 'max_over_time(bourse_gateway_connections{port="http"}[30m]) > 0' || fail 'no connection was counted'
  has_result 'max_over_time(bourse_commands_seconds_bucket{code="OK",le="1.0"}[30m]) > 0' || fail 'no command was measured'
}

# ---- Orders. The file "acknowledged" has a line with the time in ms and the client order id of each.

has_orders() { # count
  [ "$(wc -l < "$WORK/acknowledged")" -ge "$1" ]
}

await_order() {
  await has_orders $(($(wc -l < "$WORK/acknowledged") + 10))
}

begin_gap() {
  first_line=$(wc -l < "$WORK/acknowledged")
}

end_gap() { # name
  await_order
  tail -n "+$first_line" "$WORK/acknowledged" | awk -v name="$1" '
    NR > 1 && $1 - last > gap { gap = $1 - last } { last = $1 }
    END { print "figure: " name ": " NR " orders acknowledged, longest gap " gap " ms" }'
}

remember_orders() {
  cp "$WORK/acknowledged" "$WORK/before-backup"
}

stop_orders() {
  await_order
  touch "$WORK/stop"
  assert_stored acknowledged
}

is_stored() { # file of orders
  sql "select client_order_id from orders where client_order_id like 'load-%'" | sort > "$WORK/stored"
  [ -z "$(cut -d ' ' -f 2 "$WORK/$1" | sort | comm -23 - "$WORK/stored")" ]
}

assert_stored() { # file of orders
  await is_stored "$1"
  [ -z "$(uniq -d "$WORK/stored")" ] || fail 'an order was executed twice'
  echo "figure: orders $1: $(wc -l < "$WORK/$1"), none lost, none doubled"
}

# ---- Faults

is_writing() { # address
  [ "$(sql "select host(client_addr) from pg_locks join pg_stat_activity using (pid)
    where locktype = 'advisory' and application_name = 'bourse-persistence'")" = "$1" ]
}

let_persistence_stand_by() { # address
  on "$1" <<< 'systemctl stop bourse@persistence; rm /var/log/bourse@persistence.log'
  await is_writing 10.0.0.12
  on "$1" <<< 'systemctl start bourse@persistence'
  await grep -q 'standing by' "$WORK/$1/root/var/log/bourse@persistence.log"
}

await_takeover() {
  local start=${EPOCHREALTIME/./}
  await is_writing 10.0.0.11
  echo "figure: persistence takes over from a silent host after $(((${EPOCHREALTIME/./} - start) / 1000)) ms"
}

remove_shared_memory() { # address: as logind does
  on "$1" <<< 'rm -r /dev/shm/*'
  await grep -q 'ended with exit code 1' "$WORK/$1/root/var/log/bourse@member.log"
  await grep -q 'ended with exit code 3' "$WORK/$1/root/var/log/bourse@gateway.log"
  on "$1" <<< 'bourse status --wait 120'
}

has_balanced() { # count of orders and cancels through the load balancer
  [ "$(wc -l < "$WORK/balanced")" -ge "$1" ]
}

lose_store() { # redis or postgres: for longer than the load balancer needs to take a gateway out
  expect StoreDown
  await has_balanced $(($(wc -l < "$WORK/balanced") + 2))
  local first
  first=$(($(wc -l < "$WORK/balanced") + 1))
  kill -INT "${stores[$1]}"
  wait "${stores[$1]}"
  fired StoreDown
  if http "$GATEWAY/health"; then fail "healthy without $1"; fi
  http --max-time 1 http://10.0.0.11:9402/metrics | grep -c "^bourse_store_up{.*\"$1\"} 0"
  if on 10.0.0.13 <<< 'bourse check setup' > "$WORK/doctor.log"; then fail "check setup does not miss $1"; fi
  grep -i "^FAILURE *$1" "$WORK/doctor.log"
  await has_balanced $((first + 50))
  "start_$1" 10.0.0.20
  if tail -n "+$first" "$WORK/balanced" | grep -v '^ok$'; then fail "refused without $1"; fi
  echo "figure: without $1: $(tail -n "+$first" "$WORK/balanced" | wc -l) orders and their cancels through haproxy, none refused"
}

use_wrong_key() {
  on 10.0.0.14 <<'STEP'
cp -a /etc/bourse wrong
echo "admin-4 $(openssl rand -hex 32)" > wrong/secrets/admin-4-key
if bourse cluster kill-leader --config wrong/bourse.conf 2> refusal; then exit 1; fi
grep 'not an admin-N key of this cluster' refusal
STEP
}

damage_member() { # address: overwrites bytes in the first frame of each recording
  on "$1" <<'STEP'
systemctl stop bourse@member
for file in /var/lib/bourse/member/archive/*-0.rec; do
  printf damage | dd of="$file" bs=1 seek=40 conv=notrunc status=none
done
systemctl start bourse@member
STEP
}

fill_disks() { # of two members, to 4 % of free space
  local disk
  for disk in "$WORK"/10.0.0.1[12]/root/var/lib/bourse; do
    fallocate --length "$(($(df -k --output=avail "$disk" | tail -n 1) - 42000))K" "$disk/member.replaced-1"
  done
  await has_result 'bourse_commands_seconds_count{code="STORAGE_LOW"} > 0'
}

lock_orders() { # as the owner, who may not end the session of a superuser
  sql_as bourse postgres-owner-password 'begin; lock table orders in share mode; select pg_sleep(600)' > "$WORK/lock.log" &
}

falsify_balance() {
  sql 'update balances set available = available + 1 where account_id = (select max(account_id) from balances)'
}

drop_packets() { # percent of the UDP packets to 10.0.0.13
  nsenter --net=/run/netns/10.0.0.13 nft -f - <<RULES
table ip faults
delete table ip faults
table ip faults {
  chain input { type filter hook input priority 0; udp dport 9000-9299 numgen random mod 100 offset 1 <= $1 drop; }
}
RULES
}

lose_quorum() { # a network that first loses packets and then isolates one member, while another member is stopped
  expect PacketsLost
  drop_packets 20
  fired PacketsLost
  expect MemberBehind GatewayDisconnected NoLeader OrdersSlow
  drop_packets 100
  fired MemberBehind
  on 10.0.0.12 <<< 'systemctl stop bourse@member'
  fired
  nsenter --net=/run/netns/10.0.0.13 nft delete table ip faults
}

keep_master_key() {
  on 10.0.0.13 <<< 'cp -a /etc/bourse/secrets/master-key former-key'
}

names_master_key() { # beside the other gateways, it keeps its port closed
  grep -q 'until it is ready: .*another master key' "$WORK/10.0.0.13/root/var/log/bourse@gateway.log" &&
    ! http http://10.0.0.13:8080/api/v1/time
}

start_with_former_master_key() {
  on 10.0.0.13 <<< 'mv /etc/bourse/secrets/master-key present-key; mv former-key /etc/bourse/secrets/master-key
    systemctl restart bourse@gateway'
  await names_master_key
  on 10.0.0.13 <<< 'mv present-key /etc/bourse/secrets/master-key; bourse status --wait 120'
  on 10.0.0.11 <<< 'bourse api GET /api/v1/user/balances --key bob.json --url http://10.0.0.13:8080'
}

damage_store() { # and repair it as the manual says
  expect BackupDamaged
  on 10.0.0.11 <<'STEP'
truncate --size 10 /mnt/backups/bourse/chunks/*
runuser -u bourse -- bourse check backups --store /mnt/backups/bourse --key-file /etc/bourse/secrets/backup-key && exit 1 || [ $? = 4 ]
STEP
  fired BackupDamaged
  on 10.0.0.11 <<'STEP'
systemctl start bourse-backup
runuser -u bourse -- bourse check backups --store /mnt/backups/bourse --key-file /etc/bourse/secrets/backup-key --remove-damaged
STEP
}

restore_too_early() {
  on 10.0.0.11 <<'STEP'
if bourse cluster restore --from /mnt/backups/bourse --key-file /etc/bourse/secrets/backup-key --only members 2> refusal; then exit 1; fi
grep 'stop all roles but the members' refusal
STEP
  # Member 2 stands for a new host.
  on 10.0.0.13 <<< 'systemctl stop bourse@member; rm -r /var/lib/bourse/member /var/log/bourse@member.log'
  on 10.0.0.13 <<< 'systemctl start bourse@member'
  await grep -q 'member 2 started in' "$WORK/10.0.0.13/root/var/log/bourse@member.log"
}

start_gateway_too_early() {
  on 10.0.0.11 <<< 'systemctl start bourse@gateway'
  fired
  if http "$GATEWAY/health"; then fail 'healthy although PostgreSQL is ahead of the members'; fi
  on 10.0.0.11 <<< 'systemctl stop bourse@gateway'
}

to_redis() {
  if [ "$STORES_TLS" = on ]; then
    openssl s_client -quiet -ignore_unexpected_eof -connect 10.0.0.20:6379
  else
    (exec 3<> /dev/tcp/10.0.0.20/6379 && cat >&3 && cat <&3)
  fi
}

empty_stores() {
  sql 'drop database bourse with (force)' postgres
  sql 'create database bourse owner bourse' postgres
  printf 'AUTH %s\r\nFLUSHALL\r\nQUIT\r\n' "$(cat "$WORK/given/redis-password")" \
    | to_redis
}

# ---- A second user

as_carol() { # path, JSON to post
  http --header 'Content-Type: application/json' ${token:+--header "Authorization: Bearer $token"} ${2:+--data "$2"} "$GATEWAY$1"
}

request_withdrawal() {
  local login='{"username":"carol@example.org","password":"another long password"}' address
  as_carol /users "$login" > "$ADMIN/carol.json"
  on 10.0.0.11 <<'STEP'
for request in "users/$(jq -r .user_id carol.json)/deposit?asset=USDC&quantity=50&reference=2" \
  'assets/USDC/withdrawal-limit?approval_above=100'; do
  bourse api POST "/api/v1/admin/$request" --key alice.json || bourse api POST "/api/v1/admin/$request" --key dave.json
done
STEP
  token=$(as_carol /session "$login" | jq -r .token)
  address=$(as_carol /user/addresses '{"asset":"USDC","address":"wallet-of-carol"}' | jq .address_id)
  expect WithdrawalUnreported
  as_carol /user/withdraw '{"asset":"USDC","quantity":"20","idempotency_key":"1","address_id":'"$address}"
  fired WithdrawalUnreported
}

assert_refunded() {
  as_carol /user/balances | jq -e '.. | objects | select(.asset == "USDC") | .available | tonumber == 50'
  cleared WithdrawalUnreported
}

is_refused() { # key file, path
  [[ "$(on 10.0.0.11 <<< "bourse api GET /api/v1$2 --key $1")" == *'HTTP status 401'* ]]
}

assert_revoked() {
  await is_refused carol.json /user/balances
  await is_refused alice.json /admin/approvals
}

# ---- The second site

new_second_site() {
  new_host 10.0.0.21
  start_stores 10.0.0.21
}

redirect() { # address, peer, port of the relay in GuideClients
  on "$1" <<< "wg set bourse peer \$(wg show bourse allowed-ips | grep -F $2/32 | cut -f 1) endpoint 192.0.2.1:$3"
}

delay_second_site() {
  local n
  nsenter --net=/run/netns/10.0.0.21 nft insert rule inet firewall input ip saddr 192.0.2.11-192.0.2.20 drop
  for n in 11 12 13 20; do
    redirect 10.0.0.21 10.0.0.$n 520$n
    redirect 10.0.0.$n 10.0.0.21 520$n
  done
}

is_close_behind() { # address
  http "http://$1:9406/metrics" | grep -E '^bourse_standby_behind_seconds.* [01]\.[0-9]*$'
}

await_copy() { # address of the standby
  await test -e "$WORK/$1/root/var/lib/bourse/standby/postgres.zip"
  await is_close_behind "$1"
}

promote_too_early() {
  on 10.0.0.21 <<'STEP'
if bourse cluster promote 2> refusal; then exit 1; fi
grep 'the first site runs' refusal
STEP
}

is_at_full_rate() { # the last 10,000 orders were acknowledged within 10 s
  tail -n 10000 "$WORK/acknowledged" | awk 'NR == 1 { first = $1 } END { exit NR < 10000 || $1 - first > 10000 }'
}

lose_first_site() { # under load; its processes are only suspended, so that it can return
  local n
  http --data '' http://10.0.0.1:4318/load
  await has_orders 25000
  await is_at_full_rate
  for n in 11 12 13 20; do
    ip link set "p$n" down
  done
  lost_ms=$((${EPOCHREALTIME/./} / 1000))
  signal_first_site STOP
  touch "$WORK/lost"
  tail -n 10000 "$WORK/acknowledged" > "$WORK/before-loss"
}

signal_first_site() {
  local n
  for n in 11 12 13 20; do
    ip netns pids 10.0.0.$n | xargs kill "-$1" || true
  done
}

trades_at_second_site() {
  cp "$ADMIN"/{bob,alice}.json "$WORK/10.0.0.21/root/home/admin"
  http http://10.0.0.21:8080/api/v1/ready && on 10.0.0.21 <<'STEP'
bourse api POST /api/v1/order '{"market":"SOL_USDC","side":"BUY","price":"147","quantity":"0.1"}' --key bob.json
STEP
}

assert_promoted() {
  await trades_at_second_site
  local gap_ms=$((${EPOCHREALTIME/./} / 1000 - lost_ms))
  echo "figure: second site trades $gap_ms ms after the loss of the first"
  [ $gap_ms -le $SITE_GAP_MS_MAX ] || fail 'the second site trades too late'
  on 10.0.0.21 <<'STEP'
bourse status --wait 120
bourse check stores
bourse api GET /api/v1/admin/withdrawal-pause --key alice.json | grep paused_since
STEP
  DATABASE_HOST=10.0.0.21
  sql "select client_order_id from orders where client_order_id like 'load-%'" > "$WORK/stored"
  local promised
  promised=$(date -d "$(cut -d ' ' -f 1 "$WORK/10.0.0.21/root/var/lib/bourse/standby/reach")" +%s%3N)
  awk -v promised="$promised" -v most=$SITE_LOSS_MS_MAX 'NR == FNR { stored[$1]; next } FNR == 1 { first = $1 } { last = $1 }
    !($2 in stored) && !lost++ { since = $1 }
    END {
      printf "figure: second site at %d orders/s: %d orders lost, those of %d ms\n", FNR * 1000 / (last - first), lost, lost ? last - since : 0
      exit lost == FNR || lost && (since < promised || last - since > most)
    }' "$WORK/stored" "$WORK/before-loss" || fail 'too many orders are lost, or some that the promotion says it has'
}

has_stopped_first_site() {
  http http://10.0.0.21:9406/metrics | grep -E '^bourse_standby_stops_total.* [1-9]'
}

return_first_site() {
  local n
  for n in 11 12 13 20; do
    ip link set "p$n" up
  done
  signal_first_site CONT
  await has_stopped_first_site
  await eval "! http $GATEWAY/ready"
}

empty_first_site() { # and end the delay between the sites
  nsenter --net=/run/netns/10.0.0.21 nft insert rule inet firewall input iifname eth0 udp dport 51820 accept
  DATABASE_HOST=10.0.0.20
  empty_stores
}

note_last_order() {
  on 10.0.0.21 <<'STEP'
bourse api POST /api/v1/order '{"market":"SOL_USDC","side":"BUY","price":"146","quantity":"0.1","client_order_id":"last"}' --key bob.json
STEP
}

reaches() { # time in ms
  [ "$(date -d "$(cut -d ' ' -f 1 "$WORK/10.0.0.11/root/var/lib/bourse/standby/reach")" +%s%3N)" -gt "$1" ]
}

await_reach() {
  await reaches $((${EPOCHREALTIME/./} / 1000))
}

fail_promotion() { # first on a full disk, and then as if it had been killed before it started a member
  local disk="$WORK/10.0.0.13/root/var/lib/bourse"
  fallocate --length "$(($(df -k --output=avail "$disk" | tail -n 1) - 100))K" "$disk/filler"
  on 10.0.0.11 <<'STEP'
if bourse cluster promote 2> refusal; then exit 1; fi
grep 'member 2' refusal
test ! -e /var/lib/bourse/standby/promoted
touch /var/lib/bourse/standby/promoted
bourse cluster promote --undo
test ! -e /var/lib/bourse/standby/promoted
STEP
  rm "$disk/filler"
}

assert_returned() {
  [ "$(sql "select count(*) from orders where client_order_id = 'last'")" = 1 ] || fail 'the return has lost an order'
  on 10.0.0.11 <<'STEP'
bourse api POST /api/v1/order '{"market":"SOL_USDC","side":"BUY","price":"145","quantity":"0.1"}' --key bob.json
STEP
  echo 'figure: the first site trades again'
}

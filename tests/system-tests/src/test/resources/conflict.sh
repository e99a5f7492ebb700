# shellcheck shell=bash
# Gives the members conflicting histories without a race, for the runbook "Conflicting histories". It follows runbooks.sh.
GIVEN_UP="$WORK/10.0.0.13/root/home/admin/given-up.jsonl"

signal_member() { # signal, address
  kill "-$1" "$(cat "$WORK/$2/root/run/bourse@member.pid")"
}

crash_member() { # address: without a handover, and without a restart
  local run="$WORK/$1/root/run"
  touch "$run/bourse@member.stop"
  signal_member KILL "$1"
  await test ! -e "$run/bourse@member.pid"
  rm "$run/bourse@member.stop"
}

shows_status() { # pattern
  [[ "$(on 10.0.0.11 <<< 'bourse status')" =~ $1 ]]
}

split_history() { # Members 0 and 1 go back to an earlier copy and elect a leader, whom member 2 then meets.
  local host
  for host in 10.0.0.11 10.0.0.12; do
    signal_member STOP $host
    cp -a "$WORK/$host/root/var/lib/bourse/member"{,.outdated}
    signal_member CONT $host
  done
  await_order
  on 10.0.0.11 <<'STEP'
deposit="/api/v1/admin/users/$(jq -r .user_id bob.json)/deposit?asset=USDC&quantity=77&reference=late"
bourse api POST "$deposit" --key alice.json || bourse api POST "$deposit" --key dave.json
STEP
  await has_orders $(($(wc -l < "$WORK/acknowledged") + 100))
  stop_orders
  for host in 10.0.0.13 10.0.0.11 10.0.0.12; do
    crash_member $host
  done
  for host in 10.0.0.11 10.0.0.12; do
    on $host <<< 'cd /var/lib/bourse; rm -r member; mv member.outdated member; systemctl start bourse@member'
  done
  await shows_status 'member [01] leads'
  on 10.0.0.11 <<< 'bourse operator add erin --out erin.json'
  on 10.0.0.13 <<< 'systemctl start bourse@member'
}

await_cut() {
  await grep -q 'Truncating Cluster Log' "$WORK/10.0.0.13/root/var/log/bourse@member.log"
}

await_fault() {
  await shows_status 'FAULT: member 2 has recorded more events'
}

assert_conflict_waits() {
  await shows_status 'runbooks.md#conflicting-histories'
  on 10.0.0.11 <<'STEP'
if bourse cluster replace 2 2> refusal; then exit 1; fi
grep 'committed entries that the others lack' refusal
if bourse cluster resolve --keep 2 --out given-up.jsonl 2> refusal; then exit 1; fi
grep 'on the host of member 2' refusal
STEP
}

assert_accounted_for() { # Each acknowledged order is either stored or listed.
  sql "select client_order_id from orders where client_order_id like 'load-%'" > "$WORK/stored"
  jq -r 'select(.order_change == "ACCEPTED") | .client_order_id | select(startswith("load-")?)' "$GIVEN_UP" > "$WORK/listed"
  [ -z "$(sort "$WORK/stored" "$WORK/listed" | uniq -d)" ] || fail 'an order is both stored and listed, or listed twice'
  [ -z "$(cut -d ' ' -f 2 "$WORK/acknowledged" | sort | comm -23 - <(sort "$WORK/stored" "$WORK/listed"))" ] ||
    fail 'an acknowledged order is neither stored nor listed'
  echo "figure: $(wc -l < "$WORK/listed") orders and $(jq -s 'map(select(.payment_step == "DEPOSIT" and .quantity == "77")) | length' \
    "$GIVEN_UP") deposits given up"
  ls -d "$WORK"/10.0.0.1{1,2,3}/root/var/lib/bourse/member.replaced-*/archive
  on 10.0.0.11 <<'STEP'
bourse api POST /api/v1/order '{"market":"SOL_USDC","side":"BUY","price":"148","quantity":"0.1"}' --key bob.json
bourse api GET /api/v1/admin/withdrawal-pause --key alice.json | grep paused_since
STEP
}

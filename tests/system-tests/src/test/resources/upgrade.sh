# shellcheck shell=bash
# The checks of the runbook "Rolling upgrade". It follows runbooks.sh, and replaces its clients by those without monitoring.
# Environment: PACKAGE, the Debian package of the previous release; THIS_PACKAGE, that of this build.

configure_hosts() {
  printf '%s\n' '[all]' 'orders-per-10-seconds = 100000' | tee -a "$ADMIN"/hosts/*/bourse.conf
}

start_clients() {
  start_balancer
  start_orders
}

offer_this_version() {
  local host
  for host in 10.0.0.11 10.0.0.12 10.0.0.13; do
    mount --bind --mkdir "${THIS_PACKAGE%/*}" "$WORK/$host/root/home/admin/new"
  done
}

interrupt_upgrade() { # when one follower is upgraded and the other has just stopped
  on 10.0.0.11 <<'STEP'
touch restart.log
bourse cluster restart >> restart.log &
until [ "$(grep -c 'has stopped' restart.log)" -ge 2 ]; do
  kill -0 $!
  sleep 0.5
done
kill -KILL $!
STEP
}

assert_versions() { # of members 0, 1 and 2
  on 10.0.0.11 <<< "bourse status --wait 120 --json | jq -e '[.members[].version] == [\"$1\", \"$2\", \"$3\"]'"
}

assert_upgraded() {
  version=$(dpkg-deb --field "$THIS_PACKAGE" Version)
  assert_versions "$version" "$version" "$version"
  echo "figure: through haproxy: $(grep -cx ok "$WORK/balanced") orders with their cancels, $(grep -cvx ok "$WORK/balanced") failed"
  http http://127.0.0.1:8000/api/v1/ready
  grep -q ' load-balanced-' "$WORK/acknowledged"
  local host
  for host in 10.0.0.11 10.0.0.12 10.0.0.13; do
    http "http://$host:8080/api/v1/health" | jq -e ".version == \"$version\""
    http --json '{"username":"bob@example.org","password":"a long password"}' "http://$host:8080/api/v1/session" | jq -e .token
  done
  on 10.0.0.11 <<'STEP'
bourse api GET /api/v1/admin/state --key alice.json
bourse api GET /api/v1/user/balances --key bob.json | jq -e '.. | objects | select(.asset == "USDC") | .locked | tonumber >= 300'
bourse check stores
STEP
}

assert_unsafe() { # The files of the previous release are unchanged.
  on 10.0.0.13 <<'STEP'
if bourse check setup > checked; then exit 1; fi
test "$(grep -cE '^FAILURE +(plain text|PostgreSQL +the role of gateway|backup).*bourse cluster secure' checked)" = 3
STEP
}

upgrade_one_member_further() { # to a package whose version has 99 as its third number; this build becomes the previous package
  local next="$WORK/next" home="$WORK/10.0.0.13/root/home/admin"
  dpkg-deb --raw-extract "$THIS_PACKAGE" "$next"
  mkdir -p "$WORK/classes/io/bourse/config"
  echo "${version%.*}.99" > "$WORK/classes/io/bourse/config/version.txt"
  "$JDK/bin/jar" --update --file "$next"/usr/lib/bourse/lib/bourse-runtime-*.jar -C "$WORK/classes" io/bourse/config/version.txt
  sed -i 's/^Version: .*/&.99/' "$next/DEBIAN/control"
  dpkg-deb -Znone --build "$next" "$home/next.deb"
  mount --bind "$THIS_PACKAGE" "$home/${PACKAGE##*/}"
  on 10.0.0.13 <<< 'dpkg --install next.deb; bourse cluster restart 2'
  assert_versions "$version" "$version" "${version%.*}.99"
}

assert_rolled_back() {
  assert_versions "$version" "$version" "$version"
}

assert_secured() {
  grep -q 'orders-per-10-seconds = 100000' "$WORK/10.0.0.13/root/etc/bourse/bourse.conf"
  assert_safe
  stop_orders
}

#!/usr/bin/env bash
# After helm upgrade, replaces the outdated pods: followers, the leader, consumers, gateways. It can be repeated.
# Usage: upgrade.sh RELEASE [NAMESPACE]
set -euo pipefail
release="${1:?name the release}"
namespace="${2:-default}"
WAIT_SECONDS_MAX=900

k() {
  kubectl --namespace "$namespace" "$@"
}

await() { # what, a command that must succeed in time
  local deadline=$((SECONDS + WAIT_SECONDS_MAX))
  "${@:2}" && return
  echo "waiting for $1"
  until "${@:2}"; do
    [ $SECONDS -lt $deadline ] || { echo "gave up waiting for $1; mend that, and run this again" >&2; exit 1; }
    sleep 1
  done
}

field() { # kind, path in its StatefulSet
  k get statefulset "$release-$1" --output "jsonpath={$2}"
}

outdated() { # kind: prints the names of pods
  k get pods --output 'jsonpath={range .items[*]}{.metadata.name}{"\n"}{end}' --selector \
    "app.kubernetes.io/instance=$release,app.kubernetes.io/component=$1,controller-revision-hash!=$(field "$1" .status.updateRevision)"
}

is_observed() { # kind
  [ "$(field "$1" .metadata.generation)" = "$(field "$1" .status.observedGeneration)" ]
}

is_replaced() { # kind, pod
  [ "$(k get pod "$2" --ignore-not-found --output \
    'jsonpath={.metadata.labels.controller-revision-hash} {.status.conditions[?(@.type=="Ready")].status}')" \
    = "$(field "$1" .status.updateRevision) True" ]
}

evict() { # pod: the disruption budget refuses this while another pod of its kind is not ready
  k create --raw "/api/v1/namespaces/$namespace/pods/$1/eviction" --filename - > /dev/null 2>&1 \
    <<< "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}"
}

replace() { # kind, pod
  await "all other pods of the kind $1, before $2 is replaced" evict "$2"
  echo "replacing $2"
  await "the new $2" is_replaced "$@"
}

find_leader() {
  leader="$({ k exec "$release-gateway-0" --container gateway -- bourse status --json || true; } \
    | sed -n 's/^ *"leader" *: *\([0-9]\).*/\1/p')"
  [ -n "$leader" ]
}

for kind in member consumer gateway; do
  await "the StatefulSet of the kind $kind" is_observed $kind
done
# An older member ends under a newer leader.
while pods="$(outdated member)"; [ -n "$pods" ]; do
  await 'a leader' find_leader
  replace member "$({ grep -vx "$release-member-$leader" <<< "$pods" || echo "$pods"; } | head -n 1)"
done
# Together, because the first new one migrates the tables. Trading does not need them.
pods="$(outdated consumer)"
for pod in $pods; do
  k delete pod "$pod" --wait=false
done
for pod in $pods; do
  await "the new $pod" is_replaced consumer "$pod"
done
for pod in $(outdated gateway); do
  replace gateway "$pod"
done
echo 'all pods are up to date'

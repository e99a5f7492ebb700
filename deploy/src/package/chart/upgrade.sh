#!/usr/bin/env bash
# After helm upgrade, replaces the outdated pods: broken ones, followers, the leader, consumers, gateways. It can be repeated.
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
  until "${@:2}" 2> /dev/null; do
    [ $SECONDS -lt $deadline ] || "${@:2}" || { echo "gave up waiting for $1; mend that, and run this again" >&2; exit 1; }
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

are_ready() { # kind
  [ "$(field "$1" .status.readyReplicas)" = "$(field "$1" .spec.replicas)" ]
}

is_replaced() { # kind, pod
  [ "$(k get pod "$2" --ignore-not-found --output \
    'jsonpath={.metadata.labels.controller-revision-hash} {.status.conditions[?(@.type=="Ready")].status}')" \
    = "$(field "$1" .status.updateRevision) True" ]
}

evict() { # pod: the disruption budget refuses this while another pod of its kind is not ready
  k create --raw "/api/v1/namespaces/$namespace/pods/$1/eviction" --filename - > /dev/null \
    <<< "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}"
}

is_ready() { # pod
  [ "$(k get pod "$1" --output 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')" = True ]
}

replace_broken() { # kind: a pod that is not ready serves nobody, and the budget protects all others until it is replaced
  local pod
  for pod in $(outdated "$1"); do
    if ! is_ready "$pod"; then
      echo "replacing $pod"
      k delete pod "$pod" > /dev/null
    fi
  done
}

replace() { # kind, pod
  await "all other pods of the kind $1, before $2 is replaced" evict "$2"
  echo "replacing $2"
  await "the new $2" is_replaced "$@"
}

find_leader() { # any pod that runs can tell
  local kind
  for kind in gateway member; do
    leader="$({ k exec "$release-$kind-0" --container "$kind" -- bourse status --json || true; } \
      | sed -n 's/^ *"leader" *: *\([0-9]\).*/\1/p')"
    [ -z "$leader" ] || return 0
  done
  return 1
}

for kind in member consumer gateway; do
  await "the StatefulSet of the kind $kind" is_observed $kind
done
replace_broken member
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
replace_broken gateway
for pod in $(outdated gateway); do
  replace gateway "$pod"
done
for kind in member gateway; do
  await "all pods of the kind $kind" are_ready $kind
done
echo 'all pods are up to date'

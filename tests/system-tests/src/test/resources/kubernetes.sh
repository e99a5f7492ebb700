#!/usr/bin/env bash
# Installs and upgrades the chart at a real API server with real controllers. There is no node: this script reports the state of
# pods, and names the leader. InstallationSystemTest runs it in namespaces that end with it.
# Environment: WORK, an empty folder; CHART, its folder; HOSTS, the output of cluster init. The PATH has the programs of Kubernetes.
set -euo pipefail
WAIT_SECONDS_MAX=90

await() { # a command that must succeed in time
  local deadline=$((SECONDS + WAIT_SECONDS_MAX))
  until "$@"; do
    [ $SECONDS -lt $deadline ] || { echo "timeout: $*"; return 1; }
    sleep 0.5
  done
}

start_control_plane() {
  ip link set lo up
  openssl genrsa -out key.pem 2048
  echo 'token,admin,1,system:masters' > tokens.csv
  etcd --data-dir etcd > etcd.log 2>&1 &
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir . --bind-address 127.0.0.1 --advertise-address 192.0.2.1 \
    --token-auth-file tokens.csv --service-account-issuer test --service-account-key-file key.pem \
    --service-account-signing-key-file key.pem --service-cluster-ip-range 10.96.0.0/24 > apiserver.log 2>&1 &
  await test -s apiserver.crt
  kubectl config set-cluster test --server https://127.0.0.1:6443 --certificate-authority apiserver.crt
  kubectl config set-credentials admin --token token
  kubectl config set-context test --cluster test --user admin
  kubectl config use-context test
  await kubectl get namespace default 2> /dev/null
  kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
  kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 \
    --controllers statefulset,disruption,serviceaccount > controllers.log 2>&1 &
}

report() { # pod, whether it is ready
  kubectl patch pod "$1" --subresource status --type merge \
    --patch '{"status":{"phase":"Running","conditions":[{"type":"Ready","status":"'"$2"'"}]}}'
}

start_pods() {
  local pod
  while sleep 0.5; do
    for pod in $(kubectl get pods --field-selector status.phase=Pending --output 'jsonpath={.items[*].metadata.name}'); do
      [ -e "hold-$pod" ] || report "$pod" True || true
    done
  done
}

has() { # kind of object, path, value
  [ "$(kubectl get "$1" --output "jsonpath={$2}")" = "$3" ]
}

configure() { # kind, pod: runs the script of its first container
  rm -rf pod
  mkdir -p pod/{hosts,etc}
  kubectl get secret "bourse-$1-hosts" --output 'jsonpath={.data.hosts\.tar\.gz}' | base64 -d > pod/hosts/hosts.tar.gz
  kubectl get pod "$2" --output json | jq '.spec.initContainers[0]' > pod/first.json
  OPTIONS="$(jq -r '.env[1].value' pod/first.json)" bash -euc "HOSTNAME=$2; getent() { :; }
    $(jq -r '.command[2]' pod/first.json | sed "s:/etc/bourse:$WORK/pod/etc:g; s:cd /hosts:cd $WORK/pod/hosts:")"
}

mount -t tmpfs kubernetes "$WORK"
cd "$WORK"
export HOME="$WORK" KUBECONFIG="$WORK/kubeconfig"
trap '[ $? = 0 ] || tail -n 20 "$WORK"/*.log' EXIT
start_control_plane
for kind in member gateway consumer; do
  (cd "$HOSTS" && tar -cz bourse-"$kind"-*) | kubectl create secret generic "bourse-$kind-hosts" --from-file=hosts.tar.gz=/dev/stdin
done
cat > values.yaml <<'TEXT'
trustedProxies: [10.244.0.0/16, 10.245.0.0/16]
binaryPort: 9080
fixPort: 9090
options: {log-history: 16777216, drain-seconds: 40}
imagePullSecrets: [{name: registry}]
nodeSelector: {disk: ssd}
tolerations: [{key: exchange, operator: Exists}]
backup: {store: 's3://backups/bourse'}
TEXT
if helm template bourse "$CHART" --set unsafeNoBackups=true > /dev/null 2> refusal; then exit 1; fi
grep -q trustedProxies= refusal
if helm template bourse "$CHART" --set unsafeSharedClientAddress=true > /dev/null 2> refusal; then exit 1; fi
grep -q backup.store= refusal
helm template bourse "$CHART" --set unsafeSharedClientAddress=true,unsafeNoBackups=true | grep 'unsafe-plain-text = true'
helm template bourse "$CHART" --set service.type=LoadBalancer,unsafeNoBackups=true | grep 'externalTrafficPolicy: Local'
helm lint --strict "$CHART" --values values.yaml --set podMonitor.enabled=true
helm template bourse "$CHART" --values values.yaml | kubectl apply --dry-run=server --validate=strict --warnings-as-errors --filename -
helm install bourse "$CHART" --values values.yaml
start_pods > pods.log 2>&1 &
await has poddisruptionbudgets '.items[*].status.currentHealthy' '2 2 3'
has service/bourse '.spec.ports[*].port' '80 9080 9090'
has cronjobs '.items[*].spec.jobTemplate.spec.template.spec.containers[0].args[0]' 'cluster check'
has statefulset/bourse-gateway .spec.template.spec.terminationGracePeriodSeconds 110
has statefulset/bourse-member '.spec.template.spec.topologySpreadConstraints[?(@.whenUnsatisfiable=="DoNotSchedule")].minDomains' 3
configure gateway bourse-gateway-1
test "$(stat -c %a pod/etc/secrets/gw-2-key)" = 600
test "$(grep -cxE 'trusted-proxies = 10.244.0.0/16,10.245.0.0/16|fix-port = 9090|log-history = 16777216' pod/etc/bourse.conf)" = 3
test ! -e pod/etc/secrets/postgres-owner-password
# The job of a backup finds the key and the credentials in the files of the first consumer.
configure consumer bourse-consumer-0
bash -euc "exec() { echo \"\$AWS_SECRET_ACCESS_KEY\"; }; $(kubectl get cronjob bourse-backup --output \
  'jsonpath={.spec.jobTemplate.spec.template.spec.containers[0].command[2]}' | sed "s:/etc/bourse:pod/etc:g; s:/dev/shm:pod:g")" |
  grep -Fx "a \$ecret"
cmp pod/key pod/etc/secrets/backup-key

echo '== an upgrade while a member crashes in a loop'
report bourse-member-2 False
await has poddisruptionbudget/bourse-member .status.disruptionsAllowed 0
touch hold-bourse-member-2
helm upgrade bourse "$CHART" --values values.yaml --set image=bourse:next
mkdir tools
cat > tools/kubectl <<TOOL
#!/bin/bash
[ "\$3" != exec ] || exec echo '  "leader" : 1,'
exec $(command -v kubectl) "\$@"
TOOL
chmod +x tools/kubectl
PATH="$WORK/tools:$PATH" "$CHART/upgrade.sh" bourse > upgrade.log 2>&1 &
upgrade=$!
await grep -q 'waiting for all other pods' upgrade.log
await grep -q 'disruption budget' upgrade.log
has pods '.items[?(@.spec.containers[0].image=="bourse:next")].metadata.name' bourse-member-2
rm hold-bourse-member-2
wait $upgrade
cat upgrade.log
test "$(sed -n 's/^replacing bourse-//p' upgrade.log | xargs)" = 'member-2 member-0 member-1 gateway-0 gateway-1'
test "$(kubectl get pods --output 'jsonpath={..image}' | xargs -n 1 | sort -u)" = bourse:next

echo '== a chart with its hosts, as in release 0.8.0'
cp -r "$CHART" earlier
cp -r "$HOSTS" earlier/hosts
helm upgrade bourse earlier
has statefulset/bourse-member '.spec.template.spec.volumes[0].secret.secretName' bourse-member
kubectl get secret bourse-member

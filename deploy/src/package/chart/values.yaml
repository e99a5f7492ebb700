# See docs/operate/containers.md.
image: bourse:0.13.0
imagePullSecrets: []
# As many as bourse cluster init was given.
replicas: {member: 3, gateway: 2, consumer: 2}
# Existing secrets whose entry hosts.tar.gz has the folders that bourse cluster init wrote. Default: RELEASE-KIND-hosts
secrets: {member: null, gateway: null, consumer: null}
# Options of bourse.conf for all roles that know them, such as {leader-timeout: 2000}.
options: {}
# Networks of the ingress controller, such as [10.244.0.0/16]. A service of the type ClusterIP requires them.
trustedProxies: []
# For a trial, this does without them. All users then share the address of the ingress, and may send plain text from anywhere.
unsafeSharedClientAddress: false
# TCP ports of the binary protocol and of FIX, such as 9080 and 9090.
binaryPort: null
fixPort: null
service: {type: ClusterIP, annotations: {}}
# The volume of each member. Use the storage class with the lowest latency.
storage: {size: 100Gi, storageClassName: null}
# Heap sizes are set by bourse cluster init. A member needs its heap twice during a snapshot, and up to 1 GiB of shared memory.
resources:
  member: {requests: {cpu: '2', memory: 8Gi}, limits: {memory: 8Gi}}
  gateway: {requests: {cpu: '1', memory: 2560Mi}, limits: {memory: 2560Mi}}
  consumer: {requests: {cpu: 500m, memory: 2Gi}, limits: {memory: 2Gi}}
  backup: {requests: {cpu: 500m, memory: 2Gi}, limits: {memory: 5Gi}}
# Members need three nodes. For a trial, this lets them share fewer, and the failure of one node then stops the exchange.
allowMajorityOnOneNode: false
nodeSelector: {}
tolerations: []
# For a trial, this does without backup.store.
unsafeNoBackups: false
backup:
  # The bucket that bourse cluster init was given, such as s3://backups/bourse. It is required.
  store: null
  schedule: '17 * * * *'
  keepDays: 30
  # Reads every chunk of the store. With restore, it also starts the newest backup in its own pod, and reconciles it.
  verify: {schedule: '47 3 * * *', restore: false}
  # A secret with BACKUP_KEY and the AWS variables, in place of those from bourse cluster init. Default: RELEASE-backup, if it exists
  secret: null
# Needs the Prometheus operator.
podMonitor: {enabled: false, labels: {}}
# Labels of the namespace in which Prometheus runs.
monitoringNamespace: {kubernetes.io/metadata.name: monitoring}

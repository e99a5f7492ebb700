# The folder "hosts" of this chart defines the number and the options of members, gateways and consumers.
# Create it with bourse cluster init, see docs/OPERATIONS.md, Kubernetes.
image: bourse:0.9.0
# The volume of each member. Use the storage class with the lowest latency.
storage: {size: 100Gi, storageClassName: null}
# Heap sizes are set in "hosts". A member also needs up to 1 GiB of shared memory.
resources:
  member: {requests: {cpu: '2', memory: 5Gi}, limits: {memory: 5Gi}}
  gateway: {requests: {cpu: '1', memory: 2560Mi}, limits: {memory: 2560Mi}}
  consumer: {requests: {cpu: 500m, memory: 2Gi}, limits: {memory: 2Gi}}
# Labels of the namespace in which Prometheus runs.
monitoringNamespace: {kubernetes.io/metadata.name: monitoring}

# Kills one coordinator every two minutes until deleted. Expected: no robot stops.
# See docs/how_to/containers.md.
apiVersion: chaos-mesh.org/v1alpha1
kind: Schedule
metadata:
  name: random
  namespace: fleet-warehouse
spec:
  schedule: '*/2 * * * *'
  concurrencyPolicy: Forbid
  historyLimit: 5
  type: PodChaos
  podChaos:
    action: pod-kill
    gracePeriod: 0
    mode: one
    selector:
      namespaces: [fleet-warehouse]
      labelSelectors: {app.kubernetes.io/name: coordinator}

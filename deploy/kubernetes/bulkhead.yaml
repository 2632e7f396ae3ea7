# Resource limits for one site, so that it cannot starve other sites in the cluster.
apiVersion: v1
kind: Namespace
metadata:
  name: fleet
  labels:
    # Needed for hostNetwork; the pods use no other host privileges.
    pod-security.kubernetes.io/enforce: privileged
    pod-security.kubernetes.io/warn: privileged
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: site
spec:
  hard:
    requests.cpu: '8'
    limits.cpu: '20'
    requests.memory: 9Gi
    limits.memory: 17Gi
    requests.storage: 62Gi
    pods: '13'
---
# Defaults for containers without resource requests, such as an interactive `swarm` pod.
apiVersion: v1
kind: LimitRange
metadata:
  name: site
spec:
  limits:
    - type: Container
      defaultRequest: {cpu: 100m, memory: 256Mi}
      default: {cpu: '1', memory: 512Mi}
      max: {cpu: '4', memory: 4Gi}

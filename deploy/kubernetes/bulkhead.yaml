# What one site may take of the cluster, whatever happens in it: the others go on.
apiVersion: v1
kind: Namespace
metadata:
  name: fleet
  labels:
    # Pods that use the host's network and nothing else of it.
    pod-security.kubernetes.io/enforce: privileged
    pod-security.kubernetes.io/warn: privileged
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: site
spec:
  hard:
    requests.cpu: '6'
    limits.cpu: '12'
    requests.memory: 6Gi
    limits.memory: 12Gi
    requests.storage: 62Gi
    pods: '10'
---
# Of containers that ask for nothing, such as a `swarm` that somebody starts to look around.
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

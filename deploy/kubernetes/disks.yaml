# Disks of coordinators and gateways: once for the cluster, `kubectl apply -f disks.yaml`. Enter the
# names of your machines (kubectl get nodes). On each, mount a dedicated SSD at /srv/fleet; on the two
# for gateways, create the folder /srv/fleet-gateway.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: fleet-disk
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Retain                  # a restarted coordinator needs its votes and log
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: fleet-disk-1}
spec:
  storageClassName: fleet-disk
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  local: {path: /srv/fleet}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [machine-1]}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: fleet-disk-2}
spec:
  storageClassName: fleet-disk
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  local: {path: /srv/fleet}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [machine-2]}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: fleet-disk-3}
spec:
  storageClassName: fleet-disk
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  local: {path: /srv/fleet}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [machine-3]}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass                     # a class of its own: a gateway must not claim a coordinator's SSD
metadata:
  name: fleet-gateway-disk
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Retain
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: fleet-gateway-disk-1}
spec:
  storageClassName: fleet-gateway-disk
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  local: {path: /srv/fleet-gateway}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [machine-1]}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: fleet-gateway-disk-2}
spec:
  storageClassName: fleet-gateway-disk
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  local: {path: /srv/fleet-gateway}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [machine-2]}]

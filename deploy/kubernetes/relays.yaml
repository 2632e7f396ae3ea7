# Three relays for robots on Wi-Fi. Robots list the addresses of the machines, not a Service.
# They store nothing, but form a StatefulSet because relay-1 uses the key of c1, and so on.
apiVersion: v1
kind: Service
metadata:
  name: relay
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: relay}
  ports: [{name: metrics, port: 9403}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: relay
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: relay}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: relay
spec:
  serviceName: relay
  replicas: 3
  ordinals: {start: 1}
  podManagementPolicy: Parallel        # a failed machine must not keep the other relays from starting
  updateStrategy: {type: OnDelete}     # rollout.py, as in coordinators.yaml
  minReadySeconds: 5
  selector:
    matchLabels: {app.kubernetes.io/name: relay}
  template:
    metadata:
      labels: {app.kubernetes.io/name: relay}
      annotations: {prometheus.io/scrape: 'true', prometheus.io/port: '9403'}
    spec:
      hostNetwork: true                                    # as in coordinators.yaml
      dnsPolicy: ClusterFirstWithHostNet
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: relay}
      terminationGracePeriodSeconds: 15
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: relay
          image: robot_swarm_orch
          command: [relay_node]
          args:
            - --ros-args
            - --remap
            - __node:=relay_c$(ORDINAL)
            - --params-file
            - /etc/fleet/relay.yaml
            - --param
            - node_id:=c$(ORDINAL)
          env:
            - name: ORDINAL
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - {name: ROS_LOG_DIR, value: /tmp}
          envFrom: [{configMapRef: {name: domain}}]
          ports:
            - {name: metrics, containerPort: 9403}
            - {name: robots, containerPort: 7350, protocol: UDP}
          startupProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 2
            failureThreshold: 30
          livenessProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 3
          readinessProbe:
            httpGet: {path: /health/ready, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 3
          resources:
            requests: {cpu: 500m, memory: 256Mi}
            limits: {cpu: '2', memory: 1Gi}                # throttling would delay leases
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: fleet, mountPath: /etc/fleet, readOnly: true}
            - {name: keys, mountPath: /etc/fleet-keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: fleet
          configMap: {name: relay}
        - name: keys                   # with message authentication: as in coordinators.yaml
          secret: {secretName: coordinator-keys, optional: true, defaultMode: 288}   # 0440
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}

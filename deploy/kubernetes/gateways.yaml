# Two gateways for redundancy; either serves any request. Each has a small disk for its webhook
# delivery positions.
apiVersion: v1
kind: Service
metadata:
  name: gateway
spec:
  selector: {app.kubernetes.io/name: gateway}
  ports: [{name: http, port: 8080}]
  sessionAffinity: ClientIP  # a browser's session is on the gateway where it signed in
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gateway
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: gateway}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gateway
spec:
  serviceName: gateway
  replicas: 2
  ordinals: {start: 1}
  podManagementPolicy: Parallel        # a failed machine must not keep the other gateway from starting
  updateStrategy: {type: OnDelete}     # rollout.py, as in coordinators.yaml
  minReadySeconds: 5
  selector:
    matchLabels: {app.kubernetes.io/name: gateway}
  template:
    metadata:
      labels: {app.kubernetes.io/name: gateway}
      annotations: {prometheus.io/scrape: 'true', prometheus.io/port: '9401'}
    spec:
      hostNetwork: true                                    # as in coordinators.yaml
      dnsPolicy: ClusterFirstWithHostNet
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: gateway}
      terminationGracePeriodSeconds: 15
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: gateway
          image: robot_swarm_orch
          command: [gateway_node]
          args: [--ros-args, --params-file, /etc/fleet/gateway.yaml]
          env:
            - {name: ROS_LOG_DIR, value: /tmp}
          envFrom: [{configMapRef: {name: domain}}]
          ports:
            - {name: http, containerPort: 8080}
            - {name: metrics, containerPort: 9401}
          startupProbe:                                    # with certificates: scheme: HTTPS
            httpGet: {path: /health/live, port: http}
            periodSeconds: 2
            failureThreshold: 30
          livenessProbe:
            httpGet: {path: /health/live, port: metrics}   # checks the ROS thread
            periodSeconds: 5
            timeoutSeconds: 3
          # Not /health/ready, which fails without a leader: the Service must keep serving
          # /emergency-stop and the web UI then. Orders get 503 from the gateway itself.
          readinessProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 2
            timeoutSeconds: 3
          resources:
            requests: {cpu: 500m, memory: 512Mi}
            limits: {cpu: '2', memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: fleet, mountPath: /etc/fleet, readOnly: true}
            - {name: keys, mountPath: /etc/fleet-keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/fleet}
      volumes:
        - name: fleet
          configMap: {name: gateway}
        - name: keys                   # kubectl create secret generic gateway-keys --from-file=keys.json
          secret: {secretName: gateway-keys, defaultMode: 288}             # 0440
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        storageClassName: fleet-gateway-disk
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}

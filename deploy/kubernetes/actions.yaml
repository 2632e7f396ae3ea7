# Two servers of the ROS action for orders; one continues the goals of the other. They store
# nothing, but form a StatefulSet because each needs a ROS node name of its own.
apiVersion: v1
kind: Service
metadata:
  name: action
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: action}
  ports: [{name: metrics, port: 9402}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: action
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: action}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: action
spec:
  serviceName: action
  replicas: 2
  ordinals: {start: 1}
  podManagementPolicy: Parallel        # a failed machine must not keep the other server from starting
  updateStrategy: {type: OnDelete}     # rollout.py, as in coordinators.yaml
  minReadySeconds: 5
  selector:
    matchLabels: {app.kubernetes.io/name: action}
  template:
    metadata:
      labels: {app.kubernetes.io/name: action}
      annotations: {prometheus.io/scrape: 'true', prometheus.io/port: '9402'}
    spec:
      hostNetwork: true                                    # as in coordinators.yaml
      dnsPolicy: ClusterFirstWithHostNet
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: action}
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
        - name: action
          image: robot_swarm_orch
          command: [action_node]
          args: [--ros-args, --remap, '__node:=action_$(ORDINAL)', --params-file, /etc/fleet/action.yaml]
          env:
            - name: ORDINAL
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - {name: ROS_LOG_DIR, value: /tmp}
          envFrom: [{configMapRef: {name: domain}}]
          ports: [{name: metrics, containerPort: 9402}]
          startupProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 2
            failureThreshold: 30
          livenessProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 3
          readinessProbe:                                  # accepts goals, also without a leader
            httpGet: {path: /health/ready, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 3
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {cpu: '1', memory: 1Gi}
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
          configMap: {name: action}
        - name: keys                   # with message authentication: roster, action.key
          secret: {secretName: action-keys, optional: true, defaultMode: 288}   # 0440
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}

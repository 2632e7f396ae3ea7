# Three coordinators, each with its own machine and disk.
apiVersion: v1
kind: Service
metadata:
  name: coordinator
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: coordinator}
  ports: [{name: metrics, port: 9400}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget              # no drain or rollout evicts a coordinator while another is down
metadata:
  name: coordinator
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: coordinator}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: coordinator
spec:
  serviceName: coordinator
  replicas: 3
  ordinals: {start: 1}                 # coordinator-1 is c1
  podManagementPolicy: Parallel        # no pod is ready until there is a quorum
  # With Parallel, Kubernetes' own rolling update stops a pod while another one is down, which costs
  # the quorum. rollout.py replaces the pods by evictions, which the disruption budget guards.
  updateStrategy: {type: OnDelete}
  minReadySeconds: 20                  # time to catch up, before rollout.py stops the next one
  selector:
    matchLabels: {app.kubernetes.io/name: coordinator}
  template:
    metadata:
      labels: {app.kubernetes.io/name: coordinator}
      annotations: {prometheus.io/scrape: 'true', prometheus.io/port: '9400'}
    spec:
      # DDS discovers robots by multicast and announces its own interface addresses.
      # Pod networks block multicast and translate addresses.
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app.kubernetes.io/name: coordinator}
      terminationGracePeriodSeconds: 15                    # a leader hands over within 0.5 s
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch                # leaves the modes of the data files alone
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: coordinator
          image: robot_swarm_orch
          command: [coordinator_node]
          args:
            - --ros-args
            - --remap
            - __node:=coordinator_c$(ORDINAL)
            - --params-file
            - /etc/fleet/coordinator.yaml
            - --param
            - node_id:=c$(ORDINAL)
          env:
            - name: ORDINAL
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - {name: ROS_LOG_DIR, value: /tmp}
          envFrom: [{configMapRef: {name: domain}}]
          ports: [{name: metrics, containerPort: 9400}]
          startupProbe:                                    # a long log takes a while to read
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:                                   # passes with a full disk or without quorum
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 3
          readinessProbe:                                  # votes and knows the leader
            httpGet: {path: /health/ready, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 3
          resources:
            requests: {cpu: '1', memory: 1Gi}              # up to 500 MiB are the traffic planner's
            limits: {cpu: '2', memory: 2560Mi}             # one main thread, DDS threads and the planner
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/fleet}
            - {name: fleet, mountPath: /etc/fleet, readOnly: true}
            - {name: keys, mountPath: /etc/fleet-keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: fleet
          configMap: {name: coordinator}
        - name: keys                   # with message authentication: roster, c1.key, c2.key, c3.key
          secret: {secretName: coordinator-keys, optional: true, defaultMode: 288}   # 0440
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        storageClassName: fleet-disk   # local, because every commit waits for a majority of disks
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}

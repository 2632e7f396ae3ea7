# Kills two of three coordinators at once.
# Expected: all robots stop when their lease expires, and resume automatically.
# See docs/how_to/containers.md.
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: majority-loss
  namespace: fleet-warehouse
spec:
  entry: all
  templates:
    - name: all
      templateType: Serial
      deadline: 5m
      children: [killed, led]
    - name: killed
      templateType: PodChaos
      deadline: 20s
      podChaos:
        action: pod-kill
        gracePeriod: 0
        mode: fixed
        value: '2'
        selector:
          namespaces: [fleet-warehouse]
          labelSelectors: {app.kubernetes.io/name: coordinator}
    - name: led                          # it may take a minute until the pods are back
      templateType: StatusCheck
      abortWithStatusCheck: true         # inject no further faults if this check fails
      deadline: 180s
      statusCheck:
        mode: Synchronous
        type: HTTP
        intervalSeconds: 5
        successThreshold: 6
        failureThreshold: 24
        http:
          url: http://gateway.fleet-warehouse:8080/health/ready
          method: GET
          criteria: {statusCode: '200'}

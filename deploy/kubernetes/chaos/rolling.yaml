# Stops each coordinator gracefully, one at a time. Expected: no robot stops.
# See docs/how_to/containers.md.
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: rolling
  namespace: fleet-warehouse
spec:
  entry: all
  templates:
    - name: all
      templateType: Serial
      deadline: 10m
      children: [first, led, second, led, third, led]
    - name: first
      templateType: PodChaos
      deadline: 20s
      podChaos: &one
        action: pod-kill
        gracePeriod: 15                  # a leader hands over within 0.5 s
        mode: all
        selector:
          pods: {fleet-warehouse: [coordinator-1]}
    - name: second
      templateType: PodChaos
      deadline: 20s
      podChaos:
        <<: *one
        selector:
          pods: {fleet-warehouse: [coordinator-2]}
    - name: third
      templateType: PodChaos
      deadline: 20s
      podChaos:
        <<: *one
        selector:
          pods: {fleet-warehouse: [coordinator-3]}
    - name: led                          # lasts a minute, so the restarted pod can catch up
      templateType: StatusCheck
      abortWithStatusCheck: true         # inject no further faults if this check fails
      deadline: 120s
      statusCheck:
        mode: Synchronous
        type: HTTP
        intervalSeconds: 5
        successThreshold: 12
        failureThreshold: 3
        http:
          url: http://gateway.fleet-warehouse:8080/health/ready
          method: GET
          criteria: {statusCode: '200'}

# Loads the CPU of each coordinator in turn. Expected: no robot stops.
# See docs/how_to/containers.md.
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: starved
  namespace: fleet-warehouse
spec:
  entry: all
  templates:
    - name: all
      templateType: Serial
      deadline: 10m
      children: [first, led, second, led, third, led]
    - name: first
      templateType: StressChaos
      deadline: 30s
      stressChaos: &one
        mode: all
        stressors:
          cpu: {workers: 4, load: 100}   # within the pod's limit of two cores
        selector:
          pods: {fleet-warehouse: [coordinator-1]}
    - name: second
      templateType: StressChaos
      deadline: 30s
      stressChaos:
        <<: *one
        selector:
          pods: {fleet-warehouse: [coordinator-2]}
    - name: third
      templateType: StressChaos
      deadline: 30s
      stressChaos:
        <<: *one
        selector:
          pods: {fleet-warehouse: [coordinator-3]}
    - name: led
      templateType: StatusCheck
      abortWithStatusCheck: true         # inject no further faults if this check fails
      deadline: 60s
      statusCheck:
        mode: Synchronous
        type: HTTP
        intervalSeconds: 2
        successThreshold: 5
        failureThreshold: 3
        http:
          url: http://gateway.fleet-warehouse:8080/health/ready
          method: GET
          criteria: {statusCode: '200'}

# Partitions one coordinator: both directions, then outbound, then inbound.
# Expected: another coordinator leads.
# Affects all traffic between the machines, and needs allowHostNetworkTesting.
# See docs/how_to/containers.md.
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: partition
  namespace: fleet-warehouse
spec:
  entry: all
  templates:
    - name: all
      templateType: Serial
      deadline: 10m
      children: [cut, led, mute, led, deaf, led]
    - name: cut
      templateType: NetworkChaos
      deadline: 30s
      networkChaos: &one
        action: partition
        direction: both
        mode: all
        selector:
          pods: {fleet-warehouse: [coordinator-1]}
        target:
          mode: all
          selector:
            pods: {fleet-warehouse: [coordinator-2, coordinator-3]}
    - name: mute
      templateType: NetworkChaos
      deadline: 30s
      networkChaos:
        <<: *one
        direction: to
    - name: deaf
      templateType: NetworkChaos
      deadline: 30s
      networkChaos:
        <<: *one
        direction: from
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

# Delays one coordinator's messages by 0.3 s. Expected: another coordinator leads.
# Affects all traffic between the machines, and needs allowHostNetworkTesting.
# See docs/how_to/containers.md.
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: delayed
  namespace: fleet-warehouse
spec:
  entry: all
  templates:
    - name: all
      templateType: Serial
      deadline: 5m
      children: [late, led]
    - name: late
      templateType: NetworkChaos
      deadline: 60s
      networkChaos:
        action: delay
        delay: {latency: 300ms, jitter: 200ms, correlation: '50'}
        direction: to
        mode: all
        selector:
          pods: {fleet-warehouse: [coordinator-1]}
        target:
          mode: all
          selector:
            pods: {fleet-warehouse: [coordinator-2, coordinator-3]}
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

# The coordinators, relays, gateways and action servers of one site; see docs/how_to/containers.md. Copy this
# folder for each site, set the site here and in the parameter files, then run: kubectl apply -k .
# After a change, also run: python3 rollout.py
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: fleet-warehouse
labels:
  - pairs: {app.kubernetes.io/part-of: robot-swarm-orch}
images:
  - name: robot_swarm_orch
    newName: registry.example/robot_swarm_orch   # where you pushed the image
    newTag: 0.5.0
resources:
  - bulkhead.yaml
  - coordinators.yaml
  - relays.yaml
  - gateways.yaml
  - actions.yaml
configMapGenerator:                    # a change marks the pods that use it as outdated for rollout.py
  - name: coordinator
    files: [coordinator.yaml]          # add site.yaml if site_file names it
  - name: relay
    files: [relay.yaml]                # likewise
  - name: gateway
    files: [gateway.yaml]              # likewise
  - name: action
    files: [action.yaml]               # likewise
  - name: domain
    literals: [ROS_DOMAIN_ID=0]        # the ROS domain of this site's robots
patches:                               # machines in the network of the site's robots
  - target: {kind: StatefulSet}
    patch: |-
      - op: add
        path: /spec/template/spec/nodeSelector
        value: {robot-swarm-orch/site: warehouse}

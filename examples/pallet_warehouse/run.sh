#!/bin/bash
# Runs the pallet warehouse for an hour, or until Ctrl+C, and opens its web UI.
# Arguments go to `swarm demo`. The VDA 5050 pallet truck joins if mosquitto is installed.
set -eu
here=$(dirname "$(readlink -f "$0")")
port=${BROKER_PORT:-18830}
command -v swarm >/dev/null || eval "$("$here/../../swarm" env)"
export ROS_DOMAIN_ID=${SWARM_DOMAIN_ID:-77} ROS_AUTOMATIC_DISCOVERY_RANGE=LOCALHOST
PATH=$PATH:/usr/sbin
trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT

if command -v mosquitto >/dev/null; then
    mosquitto -p "$port" 2>/dev/null &
    python3 -m robot_swarm_orch.nodes.vda5050_node --ros-args -p site_file:="$here/site.yaml" \
        -p vehicles_file:="$here/vehicles.yaml" -p broker_port:="$port" &
    python3 -m robot_swarm_orch.nodes.vda5050.virtual_fleet "$here/vehicles.yaml" \
        --site "$here/site.yaml" --broker-port "$port" --at agv1=park_3 &
    vehicle=agv1
else
    echo 'Only the forklifts will run: install mosquitto for the VDA 5050 pallet truck.'
fi
python3 "$here/order_loop.py" "${vehicle:-}" &
swarm demo --site-file "$here/site.yaml" --robots 2 --real-time --backlog 0 --faults none \
    --coordinators 1 --duration 3600 --domain "$ROS_DOMAIN_ID" "$@"

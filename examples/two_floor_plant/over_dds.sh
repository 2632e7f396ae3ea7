#!/bin/bash
# Runs the plant as real processes over DDS and MQTT, through a site change and an alarm.
# Usage: over_dds.sh [SECONDS]. It needs mosquitto, and writes its report to ./swarm-report.
set -eu
here=$(dirname "$(readlink -f "$0")")
seconds=${1:-600}
port=${BROKER_PORT:-18830}
fleet=(--site plant --timeout 60)
export ROS_DOMAIN_ID=${ROS_DOMAIN_ID:-77} ROS_AUTOMATIC_DISCOVERY_RANGE=LOCALHOST
trap 'kill $(jobs -p) 2>/dev/null; wait' EXIT

# The demo runs the simulator, the four native robots, the coordinators and the checkers. It
# lasts longer than the orders are submitted, so that the last ones can end.
swarm demo --site-file "$here/site.yaml" --robots 4 --real-time --backlog 0 --faults none \
    --no-open --domain "$ROS_DOMAIN_ID" --duration $((seconds + 300)) &
demo=$!
mosquitto -p "$port" 2>/dev/null &
python3 -m robot_swarm_orch.nodes.vda5050_node --ros-args -p site_file:="$here/site.yaml" \
    -p vehicles_file:="$here/vehicles.yaml" -p broker_port:="$port" &
python3 -m robot_swarm_orch.nodes.vda5050.virtual_fleet "$here/vehicles.yaml" \
    --site "$here/site.yaml" --broker-port "$port" --at agv1=park_5 &
until swarm enrol agv1 park_5 --site-file "$here/site.yaml" "${fleet[@]}"; do
    kill -0 $demo
    sleep 2
done

python3 "$here/order_loop.py" "$seconds" &
orders=$!
sleep $((seconds / 4))
swarm site apply "$here/site_extended.yaml" "${fleet[@]}"
sleep $((seconds / 4))
swarm alarm smoke --area upper "${fleet[@]}"
sleep $((seconds / 10))
swarm alarm end --area upper "${fleet[@]}"
wait $orders
wait $demo

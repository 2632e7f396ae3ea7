# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
description: Place groups, a call button and confirmations, across a leader change.
site:
  warehouse: {columns: 6, blocks: 1, block_cells: 5, queue_cells: 1, spacing_m: 1.8}
  place_groups: {racks: 'storage_*', stations: 'station_*'}
  buttons:
    done: {confirms: station_01}
    more_parts: {order: {kind: move, pick: stations, drop: racks}}
robots: 2
robot: {speed_mps: 2.5, acceleration_mps2: 2.5, brake_mps2: 2.5}
coordinators: 3
duration_s: 240
orders:
  - order_id: parts
    kind: move
    pick: racks
    drop: station_01
    confirm: {at: drop, timeout_s: 120, prompt: Take the parts}
events:
  - {at_s: 1, occupy: storage_01_1_01}
  - {at_s: 2, press: done}  # too early: it confirms nothing
  - {at_s: 5, kill: leader, for_s: 5}
  - {at_s: 5, press: more_parts}
  - {at_s: 65, press: done}
expect:
  - {order: parts, why_contains: 'waits for confirmation 1 at station_01', from_s: 63, by_s: 64}
  - {order: parts, state: done, by_s: 75}

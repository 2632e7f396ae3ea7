# A loaded robot made way onto the charger of a very low one, which ran empty letting it out.
name: robot_trapped_on_a_charger
seed: 591860624
robots:
  r001: {at: f0xm1y1, battery: 0.87, vda5050: true}
  r002: {at: f0x0y2, battery: 0.33}
  r003: {at: f0xm2y0, battery: 0.34}
  r004: {at: f0x2y0, battery: 0.39}
duration_s: 793.0
robot:
  speed_mps: 2.0
  battery_drive_h: 0.055
world:
  pick_s: 3
  drop_s: 3
  charge_hours: 0.015
orders:
  - {order_id: o1, kind: go, drop: station_1}
  - {order_id: o2, kind: go, drop: station_1}
  - {order_id: o3, kind: move, pick: station_1, drop: station_2, load_id: L-o3}
  - {order_id: o4, kind: move, pick: station_1, drop: station_2, load_id: L-o4}
step_s: 0.05
pallets:
  readers: {r001: none, r002: none, r003: after_pick, r004: none}
checks: liveness
site:
  name: tree
  footprint_radius_m: 0.75
  pose_error_m: 0.1
  nodes:
    f0xm2y0: [0.0, 0.0]
    f0xm1y0: [3.54, 0.0]
    f0xm1y1: [3.54, 3.79]
    f0x0y0: [7.07, 0.0]
    f0x0y1: [7.07, 3.79]
    f0x0y2: [7.07, 7.84]
    f0x1y0: [10.61, 0.0]
    f0x2y0: [14.15, 0.0]
  edges:
    - [f0x0y0, f0x1y0]
    - [f0x0y0, f0xm1y0]
    - [f0x1y0, f0x2y0]
    - [f0xm1y0, f0xm2y0]
    - [f0x0y0, f0x0y1]
    - [f0x0y1, f0x0y2]
    - [f0xm1y0, f0xm1y1]
  places:
    station_1: [station, f0xm2y0]
    station_2: [station, f0x2y0]
    charger_1: [charger, f0x0y2]
    charger_2: [charger, f0xm1y1]
  devices:
    door_1: {kind: door, nodes: [f0x0y1], opens_s: 3}

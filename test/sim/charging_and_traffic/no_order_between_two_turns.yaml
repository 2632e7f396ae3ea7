# r003 gives its charger to the emptier r001, and gets no order until its next turn.
seed: 21308
robots:
  r001: {at: f0x2y0, battery: 0.13}
  r002: {at: f0xm1y2, battery: 0.977}
  r003: {at: f0xm1y0, battery: 0.12}
duration_s: 200
robot:
  speed_mps: 2.0
  battery_drive_h: 0.1
world:
  pick_s: 2
  drop_s: 2
  charge_hours: 0.0125
orders:
  - {order_id: o1, kind: move, pick: station_1, drop: station_2}
  - {order_id: o2, kind: move, pick: station_1, drop: station_2}
  - {order_id: o3, kind: move, pick: station_2, drop: station_1, load_id: L-o3}
  - {order_id: o4, kind: go, drop: station_1}
step_s: 0.05
pallets:
  readers: {r001: after_pick, r002: before_pick, r003: after_pick}
checks: liveness
site:
  name: one_way_loop
  footprint_radius_m: 0.75
  pose_error_m: 0.1
  nodes:
    f0xm1y0: [0.0, 2.78]
    f0xm1y2: [0.0, 7.39]
    f0x0ym1: [2.25, 0.0]
    f0x0y0: [2.25, 2.78]
    f0x0y1: [2.25, 5.09]
    f0x0y2: [2.25, 7.39]
    f0x1ym1: [4.49, 0.0]
    f0x1y0: [4.49, 2.78]
    f0x1y1: [4.49, 5.09]
    f0x1y2: [4.49, 7.39]
    f0x1y3: [4.49, 10.48]
    f0x2y0: [6.74, 2.78]
  edges:
    - [f0x0y0, f0x1y0, oneway]
    - [f0x1y0, f0x1y1, oneway]
    - [f0x1y1, f0x1y2, oneway]
    - [f0x1y2, f0x0y2, oneway]
    - [f0x0y2, f0x0y1, oneway]
    - [f0x0y1, f0x0y0, oneway]
    - [f0x1y0, f0x2y0]
    - [f0x0y0, f0xm1y0]
    - [f0x1y0, f0x1ym1]
    - [f0x1y2, f0x1y3]
    - [f0x0y2, f0xm1y2]
    - [f0x0y0, f0x0ym1]
  places:
    station_1: [station, f0x2y0]
    station_2: [station, f0xm1y0]
    charger_1: [charger, f0x1ym1]
    parking_1: [parking, f0x1y3]
    parking_2: [parking, f0xm1y2]
    parking_3: [parking, f0x0ym1]
  devices:
    door_1: {kind: door, nodes: [f0x1y1], opens_s: 3}
  areas:
    area_1: {nodes: [f0x1y0, f0x0y0], robots_max: 1}

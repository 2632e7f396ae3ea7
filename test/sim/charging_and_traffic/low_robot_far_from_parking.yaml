# small004 waits for the charger beside it, and has too little charge to park far away.
seed: 21234
robots:
  small001: {at: f0x1ym2, battery: 0.247}
  r002: {at: f0x1ym3, battery: 0.204}
  r003: {at: f0x1ym1, battery: 0.946}
  small004: {at: f0xm1ym2, battery: 0.289}
duration_s: 200
robot:
  speed_mps: 1.2
  battery_drive_h: 0.08
world:
  pick_s: 3
  drop_s: 3
  charge_hours: 0.01
orders:
  - {order_id: o1, kind: move, pick: station_3, drop: station_4, load_id: L-o1}
  - {order_id: o2, kind: move, pick: station_2, drop: station_3}
  - {order_id: o3, kind: go, drop: station_4, robot: r002}
  - {order_id: o4, kind: go, drop: station_1}
  - {order_id: o5, kind: move, pick: station_1, drop: station_4}
events:
  - {at_s: 17.9, for_s: 5.2, block: f0x2y0-f0x1y0}
  - {at_s: 25.0, for_s: 7.0, kill: leader}
network:
  loss_ratio: 0.3
coordinators: 1
step_s: 0.05
coordinator:
  schedule_robots_max: 0
pallets:
  readers: {small001: after_pick, r002: after_pick, r003: none, small004: after_pick}
checks: liveness
site:
  name: dead_ends
  footprint_radius_m: 0.75
  pose_error_m: 0.1
  nodes:
    f0xm1ym2: [0.0, 4.77]
    f0xm1ym1: [0.0, 7.16]
    f0x0ym4: [2.39, 0.0]
    f0x0ym3: [2.39, 2.39]
    f0x0ym2: [2.39, 4.77]
    f0x0ym1: [2.39, 7.16]
    f0x0y0: [2.39, 9.54]
    f0x1ym3: [4.77, 2.39]
    f0x1ym2: [4.77, 4.77]
    f0x1ym1: [4.77, 7.16]
    f0x1y0: [4.77, 9.54]
    f0x2ym4: [7.16, 0.0]
    f0x2ym3: [7.16, 2.39]
    f0x2ym2: [7.16, 4.77]
    f0x2ym1: [7.16, 7.16]
    f0x2y0: [7.16, 9.54]
    f0x2y1: [7.16, 11.93]
  edges:
    - [f0x0y0, f0x1y0]
    - [f0x1y0, f0x2y0]
    - [f0x2y0, f0x2ym1]
    - [f0x2ym1, f0x2ym2]
    - [f0x2ym2, f0x2ym3]
    - [f0x2ym3, f0x2ym4]
    - [f0x0y0, f0x0ym1]
    - [f0x0ym1, f0x0ym2]
    - [f0x0ym2, f0x0ym3]
    - [f0x0ym3, f0x0ym4]
    - [f0x0ym1, f0xm1ym1]
    - [f0x2y0, f0x2y1]
    - [f0x2ym3, f0x1ym3]
    - [f0x0ym1, f0x1ym1]
    - [f0x0ym2, f0xm1ym2]
    - [f0x0ym2, f0x1ym2]
  places:
    station_1: [station, f0x2ym4]
    station_2: [station, f0x0ym4]
    station_3: [station, f0xm1ym1]
    station_4: [station, f0x2y1]
    charger_1: [charger, f0x1ym3]
    parking_1: [parking, f0x1ym1]
    parking_2: [parking, f0xm1ym2]
    parking_3: [parking, f0x1ym2]
  areas:
    area_1: {nodes: [f0x0y0, f0x1y0], robots_max: 1}
    narrow: {nodes: [f0x2ym4, f0x1ym2], only: small}
    charging: {nodes: [f0x1ym3, f0x2ym3, f0x2ym4], robots_max: 2}
  robots:
    small: {names: 'small*', footprint_radius_m: 0.25}

# Three low robots share one fast charger. A second turn would cost more than the wait for the first.
name: three_low_robots_one_charger
seed: 20032
robots:
  r1: {at: f0xm1y0, battery: 0.12}
  r2: {at: f0x0ym2, battery: 0.845}
  r3: {at: f0x2y0, battery: 0.124}
  r4: {at: f0x1ym2, battery: 0.153}
duration_s: 881.0
robot:
  speed_mps: 2.0
  battery_drive_h: 0.08
world:
  pick_s: 2
  drop_s: 2
  charge_hours: 0.01
orders:
  - {order_id: o1, kind: move, pick: station_2, drop: station_1, load_id: L-o1}
  - {order_id: o2, kind: move, pick: station_1, drop: station_2}
  - {order_id: o3, kind: go, drop: station_2}
  - {order_id: o4, kind: move, pick: station_1, drop: station_2, load_id: L-o4}
  - {order_id: o5, kind: go, drop: station_2}
step_s: 0.05
pallets:
  readers: {r1: after_pick, r2: before_pick, r3: before_pick, r4: before_pick}
checks: liveness
site:
  name: tree
  footprint_radius_m: 0.75
  pose_error_m: 0.1
  nodes:
    f0xm1y0: [0.0, 4.33]
    f0x0ym2: [2.21, 0.0]
    f0x0ym1: [2.21, 2.16]
    f0x0y0: [2.21, 4.33]
    f0x0y1: [2.21, 6.49]
    f0x1ym2: [5.11, 0.0]
    f0x1ym1: [5.11, 2.16]
    f0x1y0: [5.11, 4.33]
    f0x1y1: [5.11, 6.49]
    f0x2ym2: [7.43, 0.0]
    f0x2ym1: [7.43, 2.16]
    f0x2y0: [7.43, 4.33]
  edges:
    - [f0x0y0, f0x1y0]
    - [f0x0y0, f0x0y1]
    - [f0x0y0, f0x0ym1]
    - [f0x1y0, f0x1y1]
    - [f0x0ym1, f0x1ym1]
    - [f0x1ym1, f0x2ym1]
    - [f0x2ym1, f0x2ym2]
    - [f0x1ym1, f0x1ym2]
    - [f0x0y0, f0xm1y0]
    - [f0x2ym1, f0x2y0]
    - [f0x0ym1, f0x0ym2]
  places:
    station_1: [station, f0x2ym2]
    station_2: [station, f0x1y1]
    charger_1: [charger, f0x1ym2]
    parking_1: [parking, f0xm1y0]
    parking_2: [parking, f0x2y0]
    parking_3: [parking, f0x0ym2]

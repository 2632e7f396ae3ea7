# Six robots share a charger that every order has to get past. A turn must still be worth its trip.
name: orders_cut_turns_short
seed: 22232
robots:
  r001: {at: f0x1y1, battery: 0.71}
  r002: {at: f0xm1ym1, battery: 0.255}
  r003: {at: f0xm1y1, battery: 0.185}
  r004: {at: f0xm1y2, battery: 0.29}
  r005: {at: f0x1ym1, battery: 0.15}
  r006: {at: f0xm2y0, battery: 0.22}
duration_s: 2102.0
robot:
  speed_mps: 2.0
  battery_drive_h: 0.088
world:
  pick_s: 1
  drop_s: 1
  charge_hours: 0.01
orders:
  - {order_id: o1, kind: move, pick: station_2, drop: station_1}
  - {order_id: o2, kind: move, pick: station_1, drop: station_2}
  - {order_id: o3, kind: go, drop: station_1}
  - {order_id: o4, kind: move, pick: station_2, drop: station_1, load_id: L-o4}
  - {order_id: o5, kind: go, drop: parking_2}
  - {order_id: o6, kind: move, pick: station_1, drop: station_2}
  - {order_id: o7, kind: move, pick: station_1, drop: station_2, at_s: 10}
  - {order_id: o8, kind: move, pick: station_1, drop: station_2, load_id: L-o8}
  - {order_id: o9, kind: go, drop: station_1}
step_s: 0.05
pallets:
  readers: {r001: none, r002: before_pick, r003: none, r004: before_pick, r005: before_pick, r006: none}
checks: liveness
site:
  name: tree
  footprint_radius_m: 0.75
  pose_error_m: 0.1
  nodes:
    f0xm2y0: [0.0, 10.44]
    f0xm1ym2: [3.48, 3.48]
    f0xm1ym1: [3.48, 6.96]
    f0xm1y0: [3.48, 10.44]
    f0xm1y1: [3.48, 29.34]
    f0xm1y2: [3.48, 32.82]
    f0x0ym3: [6.96, 0.0]
    f0x0ym2: [6.96, 3.48]
    f0x0ym1: [6.96, 6.96]
    f0x0y0: [6.96, 10.44]
    f0x0y1: [6.96, 29.34]
    f0x0y2: [6.96, 32.82]
    f0x1ym1: [10.44, 6.96]
    f0x1y0: [10.44, 10.44]
    f0x1y1: [10.44, 29.34]
    f0x2y0: [13.91, 10.44]
  edges:
    - [f0x0y0, f0x1y0]
    - [f0x0y0, f0x0ym1]
    - [f0x1y0, f0x2y0]
    - [f0x0y0, f0x0y1]
    - [f0x0y0, f0xm1y0]
    - [f0x0ym1, f0x0ym2]
    - [f0x0ym2, f0xm1ym2]
    - [f0x0y1, f0x0y2]
    - [f0x0ym2, f0x0ym3]
    - [f0xm1ym2, f0xm1ym1]
    - [f0x0ym1, f0x1ym1]
    - [f0x0y2, f0xm1y2]
    - [f0xm1y0, f0xm2y0]
    - [f0x0y1, f0xm1y1]
    - [f0x1y0, f0x1y1]
  places:
    station_1: [station, f0x2y0]
    station_2: [station, f0x0ym3]
    charger_1: [charger, f0xm1ym1]
    parking_1: [parking, f0x1ym1]
    parking_2: [parking, f0xm1y2]
    parking_3: [parking, f0xm2y0]
    parking_4: [parking, f0xm1y1]
    parking_5: [parking, f0x1y1]
  areas:
    charging: {nodes: [f0xm1ym1, f0xm1ym2, f0x0ym2], robots_max: 1}

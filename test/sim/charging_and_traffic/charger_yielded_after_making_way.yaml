# r003 has made way and is no longer low, so r001 gets the charger first.
seed: 21053
robots:
  r001: {at: f0x2y3, battery: 0.247}
  r002: {at: f0x3y1, battery: 0.203}
  r003: {at: f0xm1y1, battery: 0.29}
duration_s: 250
robot:
  speed_mps: 1.5
  battery_drive_h: 0.101
world:
  pick_s: 2
  drop_s: 2
  charge_hours: 0.01
orders:
  - {order_id: o1, kind: go, drop: station_1}
  - {order_id: o2, kind: go, drop: station_2}
  - {order_id: o3, kind: move, pick: station_1, drop: station_2, at_s: 2}
step_s: 0.1
pallets:
  readers: {r001: none, r002: before_pick, r003: none}
expect:
  - {state: done, by_s: 250}
checks: liveness
site:
  name: grid
  footprint_radius_m: 0.35
  pose_error_m: 0.1
  nodes:
    f0xm1y1: [0.0, 14.13]
    f0x0y0: [14.13, 0.0]
    f0x0y1: [14.13, 14.13]
    f0x0y2: [14.13, 28.27]
    f0x1y0: [28.27, 0.0]
    f0x1y1: [28.27, 14.13]
    f0x1y2: [28.27, 28.27]
    f0x2y0: [42.4, 0.0]
    f0x2y1: [42.4, 14.13]
    f0x2y2: [42.4, 28.27]
    f0x2y3: [42.4, 42.4]
    f0x3y1: [56.54, 14.13]
    f0x3y2: [56.54, 28.27]
  edges:
    - [f0x1y0, f0x2y0]
    - [f0x0y1, f0x1y1]
    - [f0x1y1, f0x2y1]
    - [f0x1y2, f0x2y2]
    - [f0x0y0, f0x0y1]
    - [f0x0y1, f0x0y2]
    - [f0x1y1, f0x1y2]
    - [f0x2y0, f0x2y1]
    - [f0x2y1, f0x2y2]
    - [f0x2y2, f0x3y2]
    - [f0x2y1, f0x3y1]
    - [f0x0y1, f0xm1y1]
    - [f0x2y2, f0x2y3]
  places:
    station_1: [station, f0x1y0]
    station_2: [station, f0x0y0]
    station_3: [station, f0x0y2]
    charger_1: [charger, f0x3y2]
    parking_1: [parking, f0x3y1]
    parking_2: [parking, f0xm1y1]
    parking_3: [parking, f0x2y3]
  areas:
    charging: {nodes: [f0x3y2, f0x2y2, f0x1y2, f0x1y1], robots_max: 1}

# r002 is not sent off after a few seconds of charging, although small001 is endangered.
seed: 21531
robots:
  small001: {at: f0x0y2, battery: 0.12}
  r002: {at: f0x1y2, battery: 0.133}
  r003: {at: f0x0ym1, battery: 0.981}
duration_s: 663.0
robot:
  speed_mps: 1.2
  battery_drive_h: 0.08
world:
  pick_s: 1
  drop_s: 1
  charge_hours: 0.01
orders:
  - {order_id: o1, kind: go, drop: station_2, robot: small001}
  - {order_id: o2, kind: move, pick: station_3, drop: station_2, load_id: L-o2}
  - {order_id: o3, kind: move, pick: station_1, drop: station_2}
  - {order_id: o4, kind: go, drop: station_1, robot: r003}
events:
  - {at_s: 7.7, for_s: 7.4, block: f0x0y0-f0x0ym1}
  - {at_s: 5.1, for_s: 10.8, kill: small001}
  - {at_s: 16.7, for_s: 19.2, pause: r003}
network:
  loss_ratio: 0.3
coordinators: 1
step_s: 0.05
pallets:
  readers: {small001: before_pick, r002: after_pick, r003: none}
checks: liveness
site:
  name: loop
  footprint_radius_m: 0.75
  pose_error_m: 0.1
  nodes:
    f0xm1y1: [0.0, 4.94]
    f0x0ym1: [2.12, 0.0]
    f0x0y0: [2.12, 2.5]
    f0x0y1: [2.12, 4.94]
    f0x0y2: [2.12, 7.38]
    f0x1ym1: [4.24, 0.0]
    f0x1y0: [4.24, 2.5]
    f0x1y1: [4.24, 4.94]
    f0x1y2: [4.24, 7.38]
    f0x2y0: [6.36, 2.5]
    f0x2y1: [6.36, 4.94]
    beside: [0.76, 1.25]
  edges:
    - [f0x0y0, f0x1y0]
    - [f0x1y0, f0x1y1]
    - [f0x1y1, f0x0y1]
    - [f0x0y1, f0x0y0]
    - [f0x1y0, f0x1ym1]
    - [f0x1y0, f0x2y0]
    - [f0x0y1, f0xm1y1]
    - [f0x0y0, f0x0ym1]
    - [f0x1y1, f0x2y1]
    - [f0x1y1, f0x1y2]
    - [f0x0y1, f0x0y2]
    - [f0x0y0, f0x1y1]
    - [f0x0y0, beside]
  places:
    station_1: [station, f0x1ym1]
    station_2: [station, f0x2y0]
    station_3: [station, f0xm1y1]
    charger_1: [charger, f0x0ym1]
    parking_1: [parking, f0x2y1]
    parking_2: [parking, f0x1y2]
    parking_3: [parking, f0x0y2]
    station_beside: [station, beside]
  areas:
    narrow: {nodes: [f0x2y0, f0x2y1], only: small}
  robots:
    small: {names: 'small*', footprint_radius_m: 0.25}

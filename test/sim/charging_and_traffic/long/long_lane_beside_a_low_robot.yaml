# r003 waits for the charger and has to make way. It could not come back from the lane to `far`.
checks: liveness
step_s: 0.05
duration_s: 450
seed: 12505133
site:
  name: grid
  footprint_radius_m: 0.6
  pose_error_m: 0.1
  nodes:
    f0xm1y1: [0.0, 3.0]
    f0x0ym1: [16.65, 0.0]
    f0x0y0: [16.65, 1.5]
    f0x0y1: [16.65, 3.0]
    f0x0y2: [16.65, 4.5]
    f0x1y0: [18.71, 1.5]
    f0x1y1: [18.71, 3.0]
    f0x1y2: [18.71, 4.5]
    f0x1y3: [18.71, 6.0]
    f0x2ym1: [20.35, 0.0]
    f0x2y0: [20.35, 1.5]
    f0x2y1: [20.35, 3.0]
    f0x2y2: [20.35, 4.5]
    f0x2y3: [20.35, 6.0]
    f0x3y2: [22.28, 4.5]
  edges:
  - [f0x0y0, f0x1y0]
  - [f0x1y0, f0x2y0]
  - [f0x0y1, f0x1y1]
  - [f0x0y2, f0x1y2]
  - [f0x1y2, f0x2y2]
  - [f0x0y0, f0x0y1]
  - [f0x1y0, f0x1y1]
  - [f0x1y1, f0x1y2]
  - [f0x2y1, f0x2y2]
  - [f0x0y0, f0x0ym1]
  - [f0x2y0, f0x2ym1]
  - [f0x1y2, f0x1y3]
  - [f0x2y2, f0x3y2]
  - [f0x2y2, f0x2y3]
  - [f0x0y1, f0xm1y1]
  - [f0x0y0, f0x1y1]
  - [f0x1y1, f0x2y0]
  - [f0x1y1, f0x2y2]
  places:
    station_1: [station, f0x2y1]
    station_2: [station, f0x0ym1]
    charger_1: [charger, f0x2ym1]
    parking_1: [parking, f0x1y3]
    parking_2: [parking, f0x3y2]
    parking_3: [parking, f0x2y3]
    far: [parking, f0xm1y1]
robot: {speed_mps: 0.3, battery_drive_h: 0.143}
world: {pick_s: 2, drop_s: 2, charge_hours: 0.01}
robots:
  r001: {at: f0xm1y1, battery: 0.247}
  r002: {at: f0x2y2, battery: 0.206}
  r003: {at: f0x3y2, battery: 0.288}
orders:
- {order_id: o1, kind: move, pick: station_2, drop: station_1}
- {order_id: o2, kind: move, pick: station_1, drop: station_2}
- {order_id: o3, kind: move, pick: station_1, drop: station_2}
- {order_id: o4, kind: move, pick: station_2, drop: station_1}

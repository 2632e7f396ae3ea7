# Without a schedule, the robot that frees the charger meets the slow one that needs it head-on.
name: mixed_20118
seed: 20118
site:
  name: mixed
  footprint_radius_m: 0.6
  pose_error_m: 0.1
  nodes:
    f0xm1y0: [0.0, 0.0]
    f0xm1y1: [0.0, 1.5]
    f0x0y0: [1.5, 0.0]
    f0x0y1: [1.5, 1.5]
    f0x1y0: [3.0, 0.0]
    f0x1y1: [3.0, 1.5]
    f0x2y0: [4.5, 0.0]
    f0x2y1: [4.5, 1.5]
    f0x3y1: [6.0, 1.5]
    f0x4y0: [10.71, 0.0]
    f0x4y1: [10.71, 1.5]
    f0x4y2: [10.71, 3.0]
    f0x5y1: [12.21, 1.5]
  edges:
  - [f0x0y0, f0x1y0]
  - [f0x2y0, f0x2y1]
  - [f0x1y1, f0x1y0, oneway]
  - [f0x0y1, f0x1y1, oneway]
  - [f0x0y1, f0x0y0]
  - [f0x2y1, f0x1y1]
  - [f0x2y1, f0x3y1]
  - [f0x3y1, f0x4y1]
  - [f0x4y1, f0x5y1]
  - [f0x0y0, f0xm1y0]
  - [f0x0y1, f0xm1y1]
  - [f0x4y1, f0x4y0]
  - [f0x4y1, f0x4y2]
  places:
    station_1: [station, f0x5y1]
    station_2: [station, f0x2y0]
    station_3: [station, f0xm1y0]
    charger_1: [charger, f0xm1y1]
    parking_1: [parking, f0x4y0]
    parking_2: [parking, f0x4y2]
robots:
  r1: {at: f0x4y0, battery: 0.277, speed_mps: 0.3}
  r2: {at: f0x1y1, battery: 0.234}
duration_s: 1362
robot: {speed_mps: 0.7, battery_drive_h: 0.115}
world: {pick_s: 3, drop_s: 3, charge_hours: 0.01}
orders:
- {order_id: o1, kind: go, drop: parking_1}
- {order_id: o2, kind: go, drop: station_1}
- {order_id: o3, kind: move, pick: station_1, drop: station_2, at_s: 1, load_id: L-o3}
events:
- {at_s: 41.7, for_s: 18.2, block: f0x4y1-f0x5y1}
- {at_s: 30.0, for_s: 16.2, kill: r2}
- {at_s: 14.6, for_s: 6.8, pause: r1}
- {at_s: 7.5, for_s: 16.8, kill: leader}
network: {loss_ratio: 0.3}
coordinators: 1
step_s: 0.05
coordinator: {schedule_robots_max: 0}
pallets:
  readers: {r1: before_pick, r2: before_pick}
checks: liveness

# Eleven robots on sixteen nodes. Sent to free chargers across the site all at once, one ran empty.
name: low_robots_on_a_dense_site
seed: 16505106
robots:
  r001: {at: f0x1y3, battery: 0.145}
  r002: {at: f0x2y0, battery: 0.901}
  r003: {at: f0x1ym1, battery: 0.218}
  r004: {at: f0x0y2, battery: 0.781}
  r005: {at: f0x1y0, battery: 0.145}
  r006: {at: f0xm1y2, battery: 0.218}
  r007: {at: f0xm1y3, battery: 0.666}
  r008: {at: f0x0y1, battery: 0.218}
  r009: {at: f0x0y0, battery: 0.29}
  r010: {at: f0x1y1, battery: 0.145}
  r011: {at: f0x0y3, battery: 0.29}
duration_s: 700
step_s: 0.1
coordinators: 1
coordinator: {schedule_robots_max: 0}
robot: {speed_mps: 1.2, battery_drive_h: 0.17}
world: {pick_s: 2, drop_s: 2, charge_hours: 0.015}
orders:
  - {order_id: o1, kind: move, pick: station_2, drop: station_4, load_id: L-o1}
  - {order_id: o2, kind: move, pick: station_1, drop: station_2, load_id: L-o2}
  - {order_id: o3, kind: move, pick: station_2, drop: station_4, load_id: L-o3}
checks: liveness
site:
  name: dead_ends
  footprint_radius_m: 0.5
  pose_error_m: 0.1
  nodes:
    f0xm1y2: [0.0, 24.5]
    f0xm1y3: [0.0, 26.02]
    f0x0y0: [1.52, 4.56]
    f0x0y1: [1.52, 6.08]
    f0x0y2: [1.52, 24.5]
    f0x0y3: [1.52, 26.02]
    f0x0y4: [1.52, 27.54]
    f0x1ym1: [3.04, 3.04]
    f0x1y0: [3.04, 4.56]
    f0x1y1: [3.04, 6.08]
    f0x1y3: [3.04, 26.02]
    f0x2ym3: [4.56, 0.0]
    f0x2ym2: [4.56, 1.52]
    f0x2ym1: [4.56, 3.04]
    f0x2y0: [4.56, 4.56]
    f0x3ym2: [6.08, 1.52]
  edges:
    - [f0x0y0, f0x1y0]
    - [f0x1y0, f0x2y0]
    - [f0x0y0, f0x0y1]
    - [f0x0y1, f0x0y2]
    - [f0x0y2, f0x0y3]
    - [f0x0y3, f0x0y4]
    - [f0x2y0, f0x2ym1]
    - [f0x2ym1, f0x2ym2]
    - [f0x2ym2, f0x3ym2]
    - [f0x1y0, f0x1y1]
    - [f0x2ym2, f0x2ym3]
    - [f0x0y3, f0xm1y3]
    - [f0x0y2, f0xm1y2]
    - [f0x0y3, f0x1y3]
    - [f0x2ym1, f0x1ym1]
    - [f0x1y0, f0x2ym1]
    - [f0x0y1, f0x1y0]
  places:
    station_1: [station, f0x0y4]
    station_2: [station, f0x3ym2]
    charger_1: [charger, f0x1y1]
    charger_2: [charger, f0x2ym3]
    charger_3: [charger, f0xm1y3]
    parking_1: [parking, f0xm1y2]
    parking_2: [parking, f0x1y3]
    parking_3: [parking, f0x1ym1]
    station_3: [station, f0x0y1]
    station_4: [station, f0x0y0]

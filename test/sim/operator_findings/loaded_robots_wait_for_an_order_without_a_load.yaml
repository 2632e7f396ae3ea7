# Both robots wait with loads for a place that o16 names, and o16 has nothing to pick.
seed: 100897169
duration_s: 1830.0
step_s: 0.1
robot:
  brake_mps2: 5.0
  jerk_mps3: 50.0
  yaw_rate_radps: 5.0
  yaw_acceleration_radps2: 20.0
world:
  pick_s: 1
robots:
  r2: {at: storage_2}
  r3: {}
check_log: true
expect:
  - {battery_never_below: 0}
actors:
  clean_up_from_s: 30
  checks_attention: true
events:
  - {at_s: 3.5, submit: {order_id: o7, kind: move, pick: station_1, drop: racks}}
  - {at_s: 8.7, submit: {order_id: o16, kind: sequence, legs: [{kind: move, pick: racks, drop: storage_1}, {kind: move, pick: storage_1, drop: racks}], robot: r2}}
  - {at_s: 9.5, submit: {order_id: o17, kind: sequence, legs: [{kind: go, drop: parking_2}, {kind: move, pick: station_1, drop: racks}], priority: 255}}
  - {at_s: 16.6, submit: {order_id: o18, kind: move, pick: storage_5, drop: racks}}
  - {at_s: 16.7, submit: {order_id: o19, kind: move, pick: storage_3, drop: racks}}
  - {at_s: 18.2, kill: r2}
  - {at_s: 20.0, submit: {order_id: o23, kind: move, pick: storage_2, drop: racks}}
  - {at_s: 20.9, submit: {order_id: o24, kind: move, pick: racks, drop: storage_4}}
site:
  name: corridor
  footprint_radius_m: 0.35
  nodes:
    f0x0y0: [0.0, 1.5]
    f0x1ym1: [1.75, 0.0]
    f0x1y0: [1.75, 1.5]
    f0x1y1: [1.75, 3.0]
    f0x2ym1: [3.46, 0.0]
    f0x2y0: [3.46, 1.5]
    f0x2y1: [3.46, 3.0]
    f0x3ym1: [5.16, 0.0]
    f0x3y0: [5.16, 1.5]
    f0x3y1: [5.16, 3.0]
    f0x4ym1: [6.75, 0.0]
    f0x4y0: [6.75, 1.5]
    f0x4y1: [6.75, 3.0]
    f0x5y0: [8.68, 1.5]
  edges:
    - [f0x0y0, f0x1y0]
    - [f0x1y0, f0x2y0]
    - [f0x2y0, f0x3y0]
    - [f0x3y0, f0x4y0]
    - [f0x4y0, f0x5y0]
    - [f0x4y0, f0x4y1]
    - [f0x4y0, f0x4ym1]
    - [f0x3y0, f0x3y1]
    - [f0x3y0, f0x3ym1]
    - [f0x1y0, f0x1y1]
    - [f0x2y0, f0x2ym1]
    - [f0x1y0, f0x1ym1]
    - [f0x2y0, f0x2y1]
  places:
    station_1: [station, f0x0y0]
    station_2: [station, f0x5y0]
    storage_1: [storage, f0x4y1]
    storage_2: [storage, f0x4ym1]
    storage_3: [storage, f0x3y1]
    storage_4: [storage, f0x3ym1]
    storage_5: [storage, f0x1y1]
    charger_1: [charger, f0x2ym1]
    parking_1: [parking, f0x1ym1]
    parking_2: [parking, f0x2y1]
  place_groups:
    racks: 'storage_*'

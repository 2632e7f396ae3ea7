# An order led to the parking place of a very low robot, which ran empty by making way for it.
name: order_to_the_place_of_a_low_robot
seed: 16205126
robots:
  r001: {at: f0x0y2, battery: 0.199}
  r002: {at: f0x3y0, battery: 0.131}
  r003: {at: f0xm1y0, battery: 0.165}
duration_s: 732.0
robot:
  speed_mps: 1.2
  battery_drive_h: 0.08
world:
  pick_s: 2
  drop_s: 2
  charge_hours: 0.01
orders:
  - {order_id: o1, kind: move, pick: station_1, drop: station_2, load_id: L-o1}
  - {order_id: o2, kind: go, drop: parking_1}
  - {order_id: o3, kind: move, pick: station_1, drop: station_2}
step_s: 0.05
pallets:
  readers: {r001: after_pick, r002: after_pick, r003: none}
checks: liveness
site:
  name: mixed
  footprint_radius_m: 0.5
  pose_error_m: 0.1
  nodes:
    f0xm1y0: [0.0, 0.0]
    f0x0y0: [1.6, 0.0]
    f0x0y1: [1.6, 1.99]
    f0x0y2: [1.6, 3.7]
    f0x1y0: [3.19, 0.0]
    f0x1y1: [3.19, 1.99]
    f0x2y0: [4.79, 0.0]
    f0x2y1: [4.79, 1.99]
    f0x2y2: [4.79, 3.7]
    f0x3y0: [6.39, 0.0]
    f0x3y1: [6.39, 1.99]
    f0x3y2: [6.39, 3.7]
    f0x4y1: [7.98, 1.99]
    f0x4y2: [7.98, 3.7]
    f0x5y1: [9.58, 1.99]
  edges:
    - [f0x0y0, f0x1y0]
    - [f0x1y0, f0x2y0]
    - [f0x0y1, f0x1y1, oneway]
    - [f0x1y1, f0x2y1, oneway]
    - [f0x0y1, f0x0y0]
    - [f0x2y1, f0x2y0, oneway]
    - [f0x2y1, f0x3y1]
    - [f0x3y1, f0x4y1]
    - [f0x4y1, f0x5y1]
    - [f0x4y1, f0x4y2]
    - [f0x0y1, f0x0y2]
    - [f0x0y0, f0xm1y0]
    - [f0x2y1, f0x2y2]
    - [f0x3y1, f0x3y2]
    - [f0x3y1, f0x3y0]
    - [f0x2y0, f0x3y1]
    - [f0x0y0, f0x1y1]
  places:
    station_1: [station, f0x5y1]
    station_2: [station, f0x4y2]
    charger_1: [charger, f0x0y2]
    parking_1: [parking, f0xm1y0]
    parking_2: [parking, f0x2y2]
    parking_3: [parking, f0x3y2]
    parking_4: [parking, f0x3y0]
  devices:
    door_1: {kind: door, nodes: [f0x1y0], opens_s: 3}
  areas:
    charging: {nodes: [f0x0y2, f0x0y1, f0x1y1, f0x2y1, f0x3y1, f0x4y1, f0x5y1], robots_max: 1}

# A small robot gets into the corner behind pad_1, and a truck that drives to pad_1 shuts it in.
name: shut_in_a_corner
seed: 22400029
duration_s: 1215.0
robot:
  speed_mps: 1.5
  battery_drive_h: 0.123
  acceleration_mps2: 2.0
  brake_mps2: 2.0
  jerk_mps3: 10.0
  yaw_rate_radps: 2.5
  yaw_acceleration_radps2: 6.0
  peer_radius_m: 4.0
world:
  pick_s: 1
  drop_s: 1
  charge_hours: 0.015
orders:
  - {order_id: small1_1, kind: move, robot: small1, pick: pad_2, drop: station_2, confirm: {at: drop}, load_id: L-small1_1}
  - {order_id: truck2_1, kind: move, robot: truck2, pick: pad_1, drop: station_4, confirm: {at: both}}
  - {order_id: truck3_1, kind: move, robot: truck3, pick: station_2, drop: pad_1, confirm: {at: drop}}
  - {order_id: new, at_s: 86, kind: move, pick: station_3, drop: station_2, load_id: L-new}
events:
  - {at_s: 37.5, for_s: 16.4, kill: leader}
  - {at_s: 12.9, for_s: 3.8, kill: truck2}
  - {at_s: 44.8, for_s: 7.0, disconnect: truck3}
  - {at_s: 5.9, for_s: 5.3, block: f0x2y2-f0x2y1}
  - {at_s: 17.9, for_s: 15.9, alarm: drill}
  - {at_s: 14.4, for_s: 14.3, alarm: {text: smoke, area: east}}
  - {at_s: 21.8, change_site: {name: loop, footprint_radius_m: 0.75, pose_error_m: 0.1, nodes: {f0xm1y0: [0.0, 2.01], f0xm1y1: [0.0, 4.03], f0x0ym1: [2.01, 0.0], f0x0y0: [2.01, 2.01], f0x0y1: [2.01, 4.03], f0x0y2: [2.01, 6.04], f0x1y0: [19.12, 2.01], f0x1y1: [19.12, 4.03], f0x1y2: [19.12, 6.04], f0x2ym1: [21.14, 0.0], f0x2y0: [21.14, 2.01], f0x2y1: [21.14, 4.03], f0x2y2: [21.14, 6.04], f0x3y0: [23.15, 2.01], f0x3y1: [23.15, 4.03], f0x3y2: [23.15, 6.04]}, edges: [[f0x0y0, f0x1y0], [f0x1y0, f0x2y0], [f0x2y0, f0x2y1], [f0x2y1, f0x1y1], [f0x1y1, f0x0y1], [f0x0y1, f0x0y0], [f0x2y1, f0x3y1], [f0x2y0, f0x3y0], [f0x2y1, f0x2y2], [f0x0y0, f0xm1y0], [f0x1y1, f0x1y2], [f0x2y0, f0x2ym1], [f0x0y1, f0xm1y1], [f0x0y0, f0x0ym1], [f0x0y1, f0x0y2], [f0x2y2, f0x3y2]], places: {station_1: [station, f0xm1y0], station_2: [station, f0x1y2], station_3: [station, f0x2ym1], charger_1: [charger, f0xm1y1], parking_1: [parking, f0x0ym1], parking_2: [parking, f0x0y2], station_4: [station, f0x3y2], pad_1: [station, hall, 29.24, 0.76], bay: [parking, hall, 29.24, 3.02], pad_2: [station, hall, 29.24, 5.28]}, devices: {door_1: {kind: door, nodes: [f0x2y2], opens_s: 2}}, robots: {small: {names: 'small*', footprint_radius_m: 0.3}, truck: {names: 'truck*', footprint: [[0.6, 0.35], [0.6, -0.35], [-0.6, -0.35], [-0.6, 0.35]], loaded_footprint: [[0.65, 0.4], [0.65, -0.4], [-0.65, -0.4], [-0.65, 0.4]], backwards_mps: 1.0}, agv: {names: 'agv*', footprint: [[0.6, 0.35], [0.6, -0.35], [-0.6, -0.35], [-0.6, 0.35]], loaded_footprint: [[0.65, 0.4], [0.65, -0.4], [-0.65, -0.4], [-0.65, 0.4]], backwards_mps: 1.0}}, no_turn: [{nodes: [f0xm1y0], only: [truck, agv]}], docking: {}, escape: {keep_clear: [f0x1y1]}, areas: {east: {nodes: [f0x1y0, f0x1y1, f0x1y2, f0x2ym1, f0x2y0, f0x2y1, f0x2y2, f0x3y0, f0x3y1, f0x3y2]}}, free_zones: {hall: {polygon: [[24.22, -0.31], [30.31, -0.31], [30.31, 6.35], [24.22, 6.35]], doors: [f0x3y1, f0x3y0], speed_mps: 1.0}}, place_groups: {}}}
  - {at_s: 6.1, for_s: 6.6, cut: {from: relay1, to: truck2}}
  - {at_s: 6.4, for_s: 1.5, stop: truck2}
  - {at_s: 9.1, for_s: 3.3, cut: {from: c1, to: relay1}}
  - {at_s: 14.5, for_s: 3.2, kill: truck2}
  - {at_s: 15.0, for_s: 10.5, stop: truck2}
  - {at_s: 15.5, for_s: 0.6, kill: relay2}
  - {at_s: 17.7, for_s: 4.0, message_loss: 0.0}
  - {at_s: 17.2, for_s: 4.5, cut: {from: c1, to: relay1}}
  - {at_s: 17.7, for_s: 0.5, cut: {from: truck2, to: relay1}}
  - {at_s: 27.4, for_s: 1.0, stop: truck3}
  - {at_s: 28.6, for_s: 6.2, stop: truck3}
  - {at_s: 28.6, for_s: 1.5, cut: {from: relay1, to: truck3}}
  - {at_s: 28.6, for_s: 1.5, cut: {from: relay2, to: truck3}}
  - {at_s: 29.6, for_s: 1.0, kill: truck3}
  - {at_s: 58.9, for_s: 1.2, stop: fleet}
network:
  loss_ratio: 0.3
coordinators: 1
step_s: 0.1
coordinator:
  allocation_period_s: 0.5
  lease_period_s: 0.2
  lease_s: 1.5
authentication: true
confirm_every_s: 3
robots:
  small1: {at: f0x0ym1, battery: 0.96, vda5050: false}
  truck2: {at: f0x1ym1, battery: 0.62, vda5050: false}
  truck3: {at: f0xm1y1, battery: 0.6, vda5050: false}
pallets:
  readers: {small1: after_pick, truck2: after_pick, truck3: after_pick}
relays: 2
checks: features
site:
  name: loop
  footprint_radius_m: 0.75
  pose_error_m: 0.1
  nodes:
    f0xm1y0: [0.0, 2.01]
    f0xm1y1: [0.0, 4.03]
    f0x0ym1: [2.01, 0.0]
    f0x0y0: [2.01, 2.01]
    f0x0y1: [2.01, 4.03]
    f0x0y2: [2.01, 6.04]
    f0x1ym1: [19.12, 0.0]
    f0x1y0: [19.12, 2.01]
    f0x1y1: [19.12, 4.03]
    f0x1y2: [19.12, 6.04]
    f0x2y0: [21.14, 2.01]
    f0x2y1: [21.14, 4.03]
    f0x2y2: [21.14, 6.04]
    f0x3y0: [23.15, 2.01]
    f0x3y1: [23.15, 4.03]
    f0x3y2: [23.15, 6.04]
  edges:
    - [f0x0y0, f0x1y0]
    - [f0x1y0, f0x2y0]
    - [f0x2y0, f0x2y1]
    - [f0x2y1, f0x1y1]
    - [f0x1y1, f0x0y1]
    - [f0x0y1, f0x0y0]
    - [f0x2y1, f0x3y1]
    - [f0x2y0, f0x3y0]
    - [f0x2y1, f0x2y2]
    - [f0x0y0, f0xm1y0]
    - [f0x1y1, f0x1y2]
    - [f0x0y1, f0xm1y1]
    - [f0x0y0, f0x0ym1]
    - [f0x0y1, f0x0y2]
    - [f0x1y0, f0x1ym1]
    - [f0x2y2, f0x3y2]
  places:
    station_1: [station, f0xm1y0]
    station_2: [station, f0x1y2]
    charger_1: [charger, f0xm1y1]
    parking_1: [parking, f0x0ym1]
    parking_2: [parking, f0x0y2]
    parking_3: [parking, f0x1ym1]
    station_4: [station, f0x3y2]
    pad_1: [station, hall, 29.24, 0.76]
    bay: [parking, hall, 29.24, 3.02]
    pad_2: [station, hall, 29.24, 5.28]
  devices:
    door_1: {kind: door, nodes: [f0x2y2], opens_s: 2}
  robots:
    small: {names: 'small*', footprint_radius_m: 0.25}
    truck: {names: 'truck*', footprint: [[0.6, 0.35], [0.6, -0.35], [-0.6, -0.35], [-0.6, 0.35]], loaded_footprint: [[0.65, 0.4], [0.65, -0.4], [-0.65, -0.4], [-0.65, 0.4]], backwards_mps: 1.0}
    agv: {names: 'agv*', footprint: [[0.6, 0.35], [0.6, -0.35], [-0.6, -0.35], [-0.6, 0.35]], loaded_footprint: [[0.65, 0.4], [0.65, -0.4], [-0.65, -0.4], [-0.65, 0.4]], backwards_mps: 1.0}
  no_turn:
    - {nodes: [f0xm1y0], only: [truck, agv]}
  docking: {}
  escape:
    keep_clear: [f0x1y1]
  areas:
    east: {nodes: [f0x1ym1, f0x1y0, f0x1y1, f0x1y2, f0x2y0, f0x2y1, f0x2y2, f0x3y0, f0x3y1, f0x3y2]}
  free_zones:
    hall: {polygon: [[24.22, -0.31], [30.31, -0.31], [30.31, 6.35], [24.22, 6.35]], doors: [f0x3y1, f0x3y0], speed_mps: 1.0}
  place_groups: {}

description: A robot that people put behind a pallet is not sent into it, and on through it.
seed: 1052
duration_s: 50
coordinators: 1
step_s: 0.1
coordinator:
  allocation_period_s: 0.5
  lease_period_s: 0.2
  lease_s: 1.5
  robot_silent_s: 3
  park_after_s: 0
  park_near_demand: false
  queue_bound: 12
robot:
  speed_mps: 3.0
  acceleration_mps2: 5.0
  brake_mps2: 5.0
  jerk_mps3: 50.0
  yaw_rate_radps: 5.0
  yaw_acceleration_radps2: 20.0
  tools: [fork, scan]
  battery_drive_h: 0.02
world:
  pick_s: 1
  drop_s: 1
  dock_s: 1
  inspect_s: 1
  charge_hours: 0.01
robots:
  small1: {at: storage_right2}
pallets:
  stock: {storage_right2: P, storage_5: Q, storage_6: R, storage_3: S}
  readers: []
check_log: true
expect:
  - {battery_never_below: 0}
events:
  - {at_s: 1.6, submit: {order_id: o1, kind: move, pick: station_2, drop: storage_left0}}
  - {at_s: 4.6, submit: {order_id: o2, kind: move, drop: unknown, load_id: S}}
  - {at_s: 5.6, submit: {order_id: o3, kind: sequence, legs: [{kind: move, pick: storage_5, drop: storage_1, load_id: Q}, {kind: move, pick: station_1, drop: storage_right1, load_id: P}], not_before: 8}}
  - {at_s: 6.1, submit: {order_id: o4, kind: charge, load_id: R, not_before: 11}}
  - {at_s: 6.5, submit: {order_id: o5, kind: inspect, places: [storage_left2, storage_left1], load_id: S, deadline: 0, robot: small1, priority: 101}}
  - {at_s: 7.4, send: {cancel: {order_id: o3}}}
  - {at_s: 8.0, send: {cancel: {order_id: o4}}}
  - {at_s: 8.1, kill: leader, for_s: 2}
  - {at_s: 8.4, send: {cancel: {order_id: o5}}}
  - {at_s: 11.6, submit: {order_id: o6, kind: sequence, legs: [{kind: move, pick: storage_5, drop: storage_1, load_id: Q}, {kind: move, pick: station_1, drop: storage_right1, load_id: P}], not_before: 8}}
  - {at_s: 11.8, send: {cancel: {order_id: o6}}}
  - {at_s: 14.1, submit: [{order_id: o7, kind: sequence, legs: [{kind: move, pick: storage_5, drop: storage_1, load_id: Q}, {kind: move, pick: station_1, drop: storage_right1, load_id: P}], not_before: 8}, {order_id: o8, kind: sequence, legs: [{kind: move, pick: storage_3, drop: storage_left2, load_id: S}, {kind: move, pick: lifo, drop: storage_1, load_id: Q}], load_id: P}]}
  - {at_s: 14.6, send: {cancel: {order_id: o7}}}
  - {at_s: 15.3, send: {cancel: {order_id: o8}}}
  - {at_s: 18.5, submit: {order_id: o9, kind: move, pick: storage_3, drop: rack, load_id: S, deadline: 0, repeat: 'daily 00:01 UTC'}}
  - {at_s: 18.9, kill: small1, for_s: 15}
  - {at_s: 18.9, send: {amend_destination: {order_id: o1, drop: unknown}}}
  - {at_s: 19.7, submit: {order_id: o10, kind: move, drop: lifo, load_id: S}}
  - {at_s: 20.3, submit: {order_id: o11, kind: charge, load_id: S, robot: unknown, priority: 200}}
  - {at_s: 22.0, send: {cancel: {order_id: o9}}}
  - {at_s: 22.8, send: {cancel: {order_id: o10}}}
  - {at_s: 23.4, send: {recover: {robot: small1, robot_is: moved, robot_at: f0x1ym1, load_is: moved, load_at: storage_right0}}}
  - {at_s: 24.0, send: {recover: {robot: small1, robot_is: moved, robot_at: f0x2ym1}}}
  - {at_s: 25.0, send: {recover: {robot: small1, robot_is: removed}}}
  - {at_s: 25.4, restart: small1}
  - {at_s: 25.5, restart: small1}
  - {at_s: 25.8, send: {cancel: {order_id: 'o1.r1'}}}
  - {at_s: 26.0, restart: small1}
  - {at_s: 26.2, send: {recover: {robot: small1, robot_is: moved, robot_at: f0x3y2}}}
  - {at_s: 26.2, submit: {order_id: o12, kind: move, pick: storage_right0, drop: station_1, load_id: o1, deadline: 25, repeat: 'daily 00:01 UTC'}}
  - {at_s: 27.1, send: {recover: {robot: small1, robot_is: moved, robot_at: f0x3y2}}}
  - {at_s: 27.6, restart: small1}
  - {at_s: 27.6, send: {cancel: {order_id: o12}}}
  - {at_s: 27.7, submit: {order_id: o13, kind: move, pick: storage_6, drop: storage_left2, load_id: R, deadline: 0, not_before: 100028}}
  - {at_s: 28.2, restart: small1}
  - {at_s: 28.6, send: {cancel: {order_id: o13}}}
  - {at_s: 28.8, submit: {order_id: o14, kind: move, drop: fifo, load_id: o1}}
  - {at_s: 29.2, submit: {order_id: o15, kind: move, pick: storage_3, drop: lower_levels, load_id: S, deadline: 0, confirm: {timeout_s: 1.0, prompt: 'it''s {0} %s; ä: x'}}}
  - {at_s: 30.5, send: {cancel: {order_id: o14}}}
  - {at_s: 31.3, send: {block: {nodes: [storage_3], edges: []}}}
  - {at_s: 31.5, submit: {order_id: o16, kind: sequence, legs: [{kind: move, pick: station_2, drop: storage_left2, load_id: Q, action: scan}, {kind: move, pick: mixed, drop: fifo, load_id: P}], load_id: S, action: waitForTrigger}}
  - {at_s: 31.8, submit: {order_id: o17, kind: park, drop: unknown, robot: small1, priority: 0}}
  - {at_s: 33.3, send: {unblock: {nodes: [storage_3], edges: []}}}
  - {at_s: 35.1, submit: {order_id: o18, kind: act, drop: charger_2, action: unknown, load_id: unknown, repeat: 'thu 00:00,00:01,00:02 UTC'}}
  - {at_s: 35.5, submit: {order_id: o19, kind: move, pick: storage_right2, drop: racks, load_id: Q, deadline: 56, legs: [{kind: act, drop: station_1, action: scan, load_id: P}, {kind: move, pick: storage_5, drop: storage_right1}]}}
  - {at_s: 35.5, submit: {order_id: o20, kind: move, drop: lifo, load_id: o1}}
  - {at_s: 38.2, send: {amend_destination: {order_id: o15, drop: fifo}}}
site:
  name: one_way_loop
  footprint_radius_m: 0.35
  pose_error_m: 0.1
  nodes:
    f0xm1y1: [0.0, 3.79]
    f0x0ym1: [1.5, 0.0]
    f0x0y0: [1.5, 1.92]
    f0x0y1: [1.5, 3.79]
    f0x0y2: [1.5, 5.56]
    f0x1ym1: [3.0, 0.0]
    f0x1y0: [3.0, 1.92]
    f0x1y1: [3.0, 3.79]
    f0x1y2: [3.0, 5.56]
    f0x2ym1: [4.5, 0.0]
    f0x2y0: [4.5, 1.92]
    f0x2y1: [4.5, 3.79]
    f0x2y2: [4.5, 5.56]
    f0x3ym1: [6.0, 0.0]
    f0x3y0: [6.0, 1.92]
    f0x3y1: [6.0, 3.79]
    f0x3y2: [6.0, 5.56]
    f0x4y2: [7.5, 5.56]
  edges:
    - [f0x0y0, f0x1y0, oneway]
    - [f0x1y0, f0x2y0, oneway]
    - [f0x2y0, f0x2y1, oneway]
    - [f0x2y1, f0x1y1, oneway]
    - [f0x1y1, f0x0y1, oneway]
    - [f0x0y1, f0x0y0, oneway]
    - [f0x1y1, f0x1y2]
    - [f0x1y0, f0x1ym1]
    - [f0x0y1, f0x0y2]
    - [f0x0y0, f0x0ym1]
    - [f0x2y1, f0x2y2]
    - [f0x2y0, f0x3y0]
    - [f0x3y0, f0x3ym1]
    - [f0x3ym1, f0x2ym1]
    - [f0x2ym1, f0x2y0]
    - [f0x0y1, f0xm1y1]
    - [f0x2y1, f0x3y1]
    - [f0x3y1, f0x3y2]
    - [f0x3y2, f0x4y2]
  places:
    station_1: [station, f0x1y2]
    station_2: [station, f0x1ym1]
    storage_1: [storage, f0x0y2]
    charger_1: [charger, f0x0ym1]
    charger_2: [charger, f0x2y2]
    storage_3: [storage, f0x3y1]
    storage_4: [storage, f0x3y2]
    storage_5: [storage, f0x4y2]
    storage_6: [storage, f0x3y0]
    storage_7: [storage, f0x3ym1]
    storage_left0: [storage, f0xm1y1, {height_m: 0.0, side: left}]
    storage_right0: [storage, f0xm1y1, {height_m: 0.0, side: right}]
    storage_left1: [storage, f0xm1y1, {height_m: 1.5, side: left}]
    storage_right1: [storage, f0xm1y1, {height_m: 1.5, side: right}]
    storage_left2: [storage, f0xm1y1, {height_m: 3.0, side: left}]
    storage_right2: [storage, f0xm1y1, {height_m: 3.0, side: right}]
  areas:
    narrow: {nodes: [f0x1y2], only: small}
    east: {nodes: [f0x2ym1, f0x2y0, f0x2y1, f0x2y2, f0x3ym1, f0x3y0, f0x3y1, f0x3y2, f0x4y2]}
  robots:
    small: {names: 'small*', footprint_radius_m: 0.25, reach_m: 0.0, loaded_speed_mps: 2.21, loaded_brake_mps2: 3.12}
    truck: {names: 'r*', reach_m: 3.0, loaded_speed_mps: 1.71, loaded_brake_mps2: 1.91}
  deep_lanes:
    lifo: {places: [storage_3, storage_4, storage_5], access: lifo}
    fifo: {places: [storage_6, storage_7], access: fifo}
  place_groups:
    rack: [storage_left0, storage_right0, storage_left1, storage_right1, storage_left2, storage_right2]
    lower_levels: [storage_left0, storage_right0, storage_left1, storage_right1]
    racks: 'storage_*'
    mixed: [storage_left2, storage_left0, storage_right1]
  devices: {}
  buttons:
    call: {order: {kind: move, pick: racks, drop: station_1}}
    done: {confirms: station_1}

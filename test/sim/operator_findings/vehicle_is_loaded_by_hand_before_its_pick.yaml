# The pick failed with a load on board, so it counted as done, and the wrong load was delivered.
name: vehicle_is_loaded_by_hand_before_its_pick
seed: 16405019
duration_s: 10
step_s: 0.1
coordinators: 1
coordinator: {allocation_period_s: 0.5}
robot: {speed_mps: 3.0, acceleration_mps2: 5.0, brake_mps2: 5.0, jerk_mps3: 50.0}
world: {pick_s: 1, drop_s: 1}
robots:
  r1: {at: rack, vda5050: true}
pallets: {stock: {rack: P}, readers: []}
events:
  - {at_s: 1.5, submit: {order_id: o1, kind: move, pick: rack, drop: dock, load_id: P}}
  - {at_s: 2.1, load: r1}
expect:
  - {robot: r1, at: rack, from_s: 9}
site:
  nodes: {a: [0, 0], b: [2, 0]}
  edges: [[a, b]]
  places: {rack: [storage, a], dock: [station, b]}

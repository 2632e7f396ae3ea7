# The backoff after rejections grew with each attempt of the pick, and held the vehicle for minutes.
site:
  nodes: {a: [0, 0], b: [2, 0]}
  edges: [[a, b]]
  places: {rack: [storage, a], dock: [station, b]}
step_s: 0.1
duration_s: 60
robots:
  agv: {at: rack, vda5050: true, liberties: {required_parameters: [loadType]}}
orders:
  - {order_id: bad, kind: move, pick: rack, drop: dock, pick_parameters: {tilt: 1}}
  - {order_id: good, kind: go, drop: dock, priority: 0}
expect:
  - {order: bad, state: failed}
  - {order: good, state: done}

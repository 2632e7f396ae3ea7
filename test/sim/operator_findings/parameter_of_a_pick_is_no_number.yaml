# The standard rules the value out, yet the vehicle was sent it in one form after another.
site:
  nodes: {a: [0, 0], b: [2, 0]}
  edges: [[a, b]]
  places: {rack: [storage, a], dock: [station, b]}
step_s: 0.1
duration_s: 30
robots:
  agv: {at: rack, vda5050: true, liberties: {factsheet: none}}
orders:
  - {order_id: bad, kind: move, pick: rack, drop: dock, pick_parameters: {height: true}}
  - {order_id: good, kind: go, drop: dock, priority: 0}
expect:
  - {order: bad, state: failed}
  - {order: good, state: done}

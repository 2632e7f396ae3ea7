# The fleet finds the only sequence in which all three work. The checker called that impossible.
site:
  nodes: {a: [0, 0], b: [2, 0]}
  edges: [[a, b]]
  places: {left: [station, a], right: [station, b]}
step_s: 0.1
duration_s: 8
robots: {r1: {at: right}}
pallets: {}
events: [{pause: r1, for_s: 4}]
orders:
  - {order_id: o1, at_s: 2, kind: move, pick: left, drop: right, load_id: R}
  - {order_id: o2, at_s: 2, kind: move, pick: right, drop: left, load_id: R}
  - {order_id: o3, at_s: 2, kind: move, pick: right, drop: left, load_id: R}
expect: [{order: o1, state: any}, {order: o2, state: picking}, {order: o3, state: any}]

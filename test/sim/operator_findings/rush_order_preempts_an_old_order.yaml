# The age of the running order outweighed the priority of the new one.
site:
  nodes: {a: [0, 0], b: [3, 0], c: [20, 0]}
  edges: [[a, b], [b, c]]
  places: {home: [station, a], near: [station, b], far: [station, c]}
coordinators: 1
step_s: 0.1
duration_s: 700
robots:
  r1: {at: home}
events: [{at_s: 0.5, for_s: 480, pause: fleet}]
orders:
  - {order_id: old, at_s: 2, kind: go, drop: far}
  - {order_id: rush, at_s: 483, kind: go, drop: near, priority: 255}
expect:
  - {order: rush, state: assigned, by_s: 486}

# Both sequences would remove R, but only after a drop behind it. The third order names another load.
duration_s: 4
step_s: 0.1
site:
  nodes: {a: [0, 0], b: [3, 0], c: [6, 0], d: [9, 0], p: [3, 3]}
  edges: [[a, b], [b, c], [c, d], [b, p]]
  places: {dock: [station, a], front: [storage, c], back: [storage, d], park: [parking, p]}
  deep_lanes: {lane: {places: [front, back], access: lifo}}
robots: {r1: {at: park}}
pallets: {stock: {front: R}}
events:
  - {at_s: 1, send: {drain: {robot: r1}}}
orders:
  - {order_id: one, at_s: 2, kind: sequence,
     legs: [{kind: move, pick: dock, drop: back}, {kind: move, pick: front, drop: dock}]}
  - {order_id: two, at_s: 2, kind: sequence,
     legs: [{kind: move, pick: dock, drop: back}, {kind: move, pick: front, drop: dock}]}
  - {order_id: other, at_s: 2, kind: move, pick: front, drop: dock, load_id: S}
expect:
  - {order: other, state: accepted}
  - {order: one, why_contains: no order can remove}
  - {order: one, state: accepted}
  - {order: two, state: accepted}

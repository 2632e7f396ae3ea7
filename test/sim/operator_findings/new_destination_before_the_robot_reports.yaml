description: A destination is amended while a new leader does not know where the order's robot is.
site:
  name: corner
  nodes: {a: [0, 0], b: [3, 0], c: [6, 0], d: [3, 3], e: [3, -3]}
  edges: [[a, b], [b, c], [b, d], [b, e]]
  places: {in: [station, a], out_1: [station, c], out_2: [station, d], park: [parking, e]}
duration_s: 7
step_s: 0.1
world: {pick_s: 1}
robots: {r1: {at: in}}
events:
  - {at_s: 0.5, block: b-e}
  - {at_s: 1, submit: {order_id: o, kind: move, pick: in, drop: out_1}}
  - {at_s: 4, kill: r1}
  - {at_s: 4, kill: leader, for_s: 0.5}
  - {at_s: 6, send: {amend: {order_id: o, drop: out_2}}}

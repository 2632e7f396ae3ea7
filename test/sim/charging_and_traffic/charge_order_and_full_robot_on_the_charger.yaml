# The order goes to r1, and r2 rests on the only charger because the other place is r1's.
checks: liveness
step_s: 0.1
duration_s: 90
site:
  name: hall
  nodes: {a: [0, 0], b: [4, 0], c: [8, 0], d: [8, 4], e: [0, 4], p: [-3, 0], ch: [11, 0],
          in: [0, 7]}
  edges: [[a, b], [b, c], [c, d], [d, e], [e, a], [a, p], [c, ch], [e, in]]
  places: {receiving: [station, in], park: [parking, p], charger: [charger, ch]}
coordinator: {park_after_s: 1}
world: {charge_hours: 0.01}
robots:
  r1: {at: park, battery: 0.95}
  r2: {at: c}
orders:
  - {order_id: a, kind: charge, at_s: 12}
expect:
  - {state: done}

# An order to charge waits for its start time while the only charger is removed.
duration_s: 12
step_s: 0.1
site:
  nodes: {a: [0, 0], b: [2, 0], c: [4, 0]}
  edges: [[a, b], [b, c]]
  places: {park: [parking, a], charger: [charger, c]}
robots: {r1: {at: park}}
orders:
  - {order_id: o, kind: charge, not_before: 8}
events:
  - at_s: 2
    change_site:
      nodes: {a: [0, 0], b: [2, 0], c: [4, 0]}
      edges: [[a, b], [b, c]]
      places: {park: [parking, a]}
expect:
  - {order: o, state: failed}

# The order was submitted while r1 still stood on the place that goes, and was rejected.
site:
  nodes: {a: [0, 0], b: [2, 0], c: [4, 0]}
  edges: [[a, b], [b, c]]
  places: {old: [parking, a], home: [parking, c]}
step_s: 0.1
duration_s: 25
robots: {r1: {at: old}}
events:
  - {pause: r1, for_s: 6}
  - at_s: 2
    change_site:
      nodes: {b: [2, 0], c: [4, 0], d: [2, 2]}
      edges: [[b, c], [b, d]]
      places: {home: [parking, c], new: [station, d]}
orders: [{at_s: 4, kind: go, drop: new}]

# The low robot could use the alternate, but not the place that the order gets.
duration_s: 60
step_s: 0.1
site:
  nodes: {a: [0, 0], b: [2, 0], c: [4, 0], d: [12, 0]}
  edges: [[a, b], [b, c], [c, d]]
  places: {dock: [station, a], top: [storage, b, {height_m: 3}], floor: [storage, b, {height_m: 0}],
           far: [parking, d]}
  robots: {low: {names: 'low*', reach_m: 0}, truck: {names: 'r*', reach_m: 3}}
robots: {low1: {at: dock}, r1: {at: c}}
orders:
  - {kind: go, drop: far, robot: r1}
  - {order_id: o, at_s: 1, kind: move, pick: dock, drop: top, alternates: [floor]}
expect:
  - {order: o, why_contains: cannot reach that height}

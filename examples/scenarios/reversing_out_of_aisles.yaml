description: A forklift backs out of an aisle in which a small robot turns; both face the station.
site:
  name: aisles
  nodes: {a: [0, 0], b: [3, 0], c: [6, 0], b1: [3, 2], b2: [3, 4], s: [6, -2], p: [0, -2],
          q: [8, 0]}
  edges: [[a, b], [b, c], [b, b1], [b1, b2], [c, s], [a, p], [c, q]]
  places: {rack: [station, b2], out: [station, s], p0: [parking, p], p1: [parking, q]}
  robots: {forklift: {names: 'FL*', backwards_mps: 0.6}}
  headings:
    - {places: [rack], yaw_deg: 90}
    - {places: [out], yaw_deg: 0, tolerance_deg: 3}
  no_turn:
    - {nodes: [b1, b2, p], only: [forklift]}
robots:
  FL1: {at: p0}
  r001: {at: p1}
orders:
  - {order_id: o0, kind: move, pick: rack, drop: out, robot: FL1}
  - {order_id: o1, kind: move, pick: out, drop: rack, robot: r001}

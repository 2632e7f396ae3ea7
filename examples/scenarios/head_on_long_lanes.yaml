description: Two robots meet head-on in a lane with a passing bay and nodes 15 m apart.
site:
  name: hall
  nodes: {n0: [0, 0], n1: [15, 0], n2: [30, 0], n3: [45, 0], n4: [60, 0], n5: [75, 0], n6: [90, 0],
          bay_n: [45, 3]}
  edges: [[n0, n1], [n1, n2], [n2, n3], [n3, n4], [n4, n5], [n5, n6], [n3, bay_n]]
  places: {w: [station, n0], e: [station, n6], bay: [parking, bay_n]}
duration_s: 400
robots:
  r001: {at: w}
  r002: {at: e}
orders:
  - {order_id: east, kind: go, drop: e, robot: r001}
  - {order_id: west, kind: go, drop: w, robot: r002}

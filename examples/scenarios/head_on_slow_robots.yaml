description: Two slow robots meet head-on in a two-way lane with a free passing bay.
site:
  name: hall
  nodes: {n0: [0, 0], n1: [3, 0], n2: [6, 0], n3: [9, 0], n4: [12, 0], n5: [15, 0], n6: [18, 0],
          bay_n: [9, 3]}
  edges: [[n0, n1], [n1, n2], [n2, n3], [n3, n4], [n4, n5], [n5, n6], [n3, bay_n]]
  places: {w: [station, n0], e: [station, n6], bay: [parking, bay_n]}
robot: {speed_mps: 0.5, acceleration_mps2: 0.75, yaw_rate_radps: 0.6, yaw_acceleration_radps2: 2}
duration_s: 400
robots:
  r001: {at: w}
  r002: {at: e}
orders:
  - {order_id: east, kind: go, drop: e, robot: r001}
  - {order_id: west, kind: go, drop: w, robot: r002}

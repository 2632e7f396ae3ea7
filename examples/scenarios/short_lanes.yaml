description: Five robots share two-way lanes with nodes 2 m apart; every place is a dead end.
site:
  name: hall
  nodes: {n0: [0, 0], n1: [0, -2], n2: [2, 0], n3: [2, 2], n4: [0, 2], n5: [4, 2], n6: [6, 2],
          n7: [4, 0], n8: [8, 2], n9: [10, 2], n10: [-2, 2], n11: [6, 4], n12: [12, 2],
          n13: [4, -2], n14: [-2, -2], n15: [4, 4], n16: [2, 4], n17: [6, 0], n18: [2, -2],
          n19: [0, -4]}
  edges: [[n0, n1], [n0, n2], [n2, n3], [n3, n4], [n3, n5], [n5, n6], [n5, n7], [n6, n8], [n8, n9],
          [n4, n10], [n6, n11], [n9, n12], [n7, n13], [n1, n14], [n5, n15], [n3, n16], [n7, n17],
          [n2, n18], [n1, n19]]
  places: {s0: [station, n10], s1: [station, n11], s2: [station, n12], s3: [station, n13],
           p0: [parking, n14], p1: [parking, n15], p2: [parking, n16], p3: [parking, n17],
           p4: [parking, n18], p5: [parking, n19]}
seed: 5034
robot: {speed_mps: 1.0}
robots:
  r001: {at: p0}
  r002: {at: p1}
  r003: {at: p2}
  r004: {at: p3}
  r005: {at: p4}
orders:
  - {order_id: o0, kind: move, pick: s1, drop: s2}
  - {order_id: o1, kind: move, pick: s1, drop: s2}
  - {order_id: o2, kind: move, pick: s1, drop: s2}
  - {order_id: o3, kind: move, pick: s0, drop: s1}
  - {order_id: o4, kind: move, pick: s0, drop: s1}
  - {order_id: o5, kind: move, pick: s3, drop: s2}
  - {order_id: o6, kind: move, pick: s0, drop: s3}
  - {order_id: o7, kind: move, pick: s3, drop: s1}
  - {order_id: o8, kind: move, pick: s0, drop: s2}
  - {order_id: o9, kind: move, pick: s2, drop: s3}

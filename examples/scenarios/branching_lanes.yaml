description: Three robots share branching two-way lanes; every place is a dead end.
site:
  name: hall
  nodes: {n0: [0, 0], n1: [3, 0], n2: [3, -3], n3: [6, 0], n4: [9, 0], n5: [6, -3], n6: [6, -6],
          n7: [9, -3], n8: [3, -6], n9: [3, 3], n10: [12, -3], n11: [0, 3], n12: [6, 3],
          n13: [9, -6], n14: [0, -3], n15: [12, 0]}
  edges: [[n0, n1], [n1, n2], [n1, n3], [n3, n4], [n3, n5], [n5, n6], [n5, n7], [n6, n8], [n1, n9],
          [n7, n10], [n0, n11], [n3, n12], [n7, n13], [n2, n14], [n4, n15]]
  places: {s0: [station, n8], s1: [station, n9], s2: [station, n10], s3: [station, n11],
           p0: [parking, n12], p1: [parking, n13], p2: [parking, n14], p3: [parking, n15]}
seed: 5007
robots:
  r001: {at: p0}
  r002: {at: p1}
  r003: {at: p2}
orders:
  - {order_id: o0, kind: move, pick: s2, drop: s0}
  - {order_id: o1, kind: move, pick: s1, drop: s0}
  - {order_id: o2, kind: move, pick: s1, drop: s3}
  - {order_id: o3, kind: move, pick: s3, drop: s0}
  - {order_id: o4, kind: move, pick: s2, drop: s0}
  - {order_id: o5, kind: move, pick: s2, drop: s0}

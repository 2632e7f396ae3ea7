# Every order needs the area in which r1 charges, and r1 charges more slowly than it drains.
checks: liveness
step_s: 0.1
duration_s: 200
site:
  name: hall
  nodes: {s0: [0, 0], s1: [6, 0], s2: [12, 0], s3: [18, 0], s4: [24, 0], w: [0, 6], e: [24, 6],
          n0: [0, 12], n1: [6, 12], n2: [12, 12], n3: [18, 12], n4: [24, 12],
          in: [-3, 6], out: [27, 6], p1: [0, 15], p2: [6, 15], ch: [18, 15]}
  edges: [[s0, s1], [s1, s2], [s2, s3], [s3, s4], [s4, e], [e, n4], [n4, n3], [n3, n2], [n2, n1],
          [n1, n0], [n0, w], [w, s0], [w, in], [e, out], [n0, p1], [n1, p2], [n3, ch]]
  places: {receiving: [station, in], packing: [station, out], park_1: [parking, p1],
           park_2: [parking, p2], charger: [charger, ch]}
  areas:
    corner: {nodes: [n3, n4, e, out, ch], robots_max: 1}
robot: {battery_drive_h: 0.5}
robots:
  r1: {at: charger, battery: 0.12}
  r2: {at: park_2}
orders:
  - {order_id: a, kind: move, pick: receiving, drop: packing}
  - {order_id: b, kind: move, pick: receiving, drop: packing}
  - {order_id: c, kind: move, pick: receiving, drop: packing}
  - {order_id: d, kind: move, pick: receiving, drop: packing}
expect:
  - {state: any}
  - {order: a, state: done}
  - {robot: r1, battery_never_below: 0.06}

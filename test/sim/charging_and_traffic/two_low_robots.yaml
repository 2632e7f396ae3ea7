# Five full robots do the order while one robot charges and another waits for the charger.
checks: liveness
step_s: 0.1
duration_s: 200
site:
  name: hall
  nodes: {c0: [0, 0], c1: [2, 0], c2: [4, 0], c3: [6, 0], c4: [8, 0], c5: [10, 0], c6: [12, 0],
          ch: [8, 2], p1: [2, -2], p2: [6, -2], p3: [10, -2]}
  edges: [[c0, c1], [c1, c2], [c2, c3], [c3, c4], [c4, c5], [c5, c6],
          [c4, ch], [c1, p1], [c3, p2], [c5, p3]]
  places: {west: [station, c0], east: [station, c6], charger: [charger, ch],
           park_1: [parking, p1], park_2: [parking, p2], park_3: [parking, p3]}
world: {pick_s: 2, drop_s: 2}
robots: {r1: {at: park_1}, r2: {at: park_2, battery: 0.14}, r3: {at: park_3, battery: 0.14},
         r4: {at: charger}, r5: {at: west}, r6: {at: east}, r7: {at: c2}}
orders:
  - {order_id: a, kind: move, pick: west, drop: east}

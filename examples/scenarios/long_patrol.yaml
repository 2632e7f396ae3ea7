description: A patrol of 24 stops that needs less than a third of the battery is carried out.
site:
  name: hall
  nodes: {b0: [0, 0], t0: [0, 4], b1: [3, 0], t1: [3, 4], b2: [6, 0], t2: [6, 4], b3: [9, 0],
          t3: [9, 4], b4: [12, 0], t4: [12, 4], p_n: [0, -3], c_n: [6, -3], a_n: [12, -3],
          b_n: [0, 7]}
  edges: [[b0, b1, oneway], [b1, b2, oneway], [b2, b3, oneway], [b3, b4, oneway], [b4, t4, oneway],
          [t4, t3, oneway], [t3, t2, oneway], [t2, t1, oneway], [t1, t0, oneway], [t0, b0, oneway],
          [b0, p_n], [b2, c_n], [b4, a_n], [t0, b_n]]
  places: {p: [parking, p_n], c: [charger, c_n], a: [station, a_n], b: [station, b_n]}
duration_s: 820
robot: {battery_drive_h: 0.5}  # small, to shorten the run
robots:
  r001: {at: p, battery: 1.0}
orders:
  - order_id: patrol
    kind: sequence
    legs: [{kind: go, drop: a}, {kind: go, drop: b}, {kind: go, drop: a}, {kind: go, drop: b},
           {kind: go, drop: a}, {kind: go, drop: b}, {kind: go, drop: a}, {kind: go, drop: b},
           {kind: go, drop: a}, {kind: go, drop: b}, {kind: go, drop: a}, {kind: go, drop: b},
           {kind: go, drop: a}, {kind: go, drop: b}, {kind: go, drop: a}, {kind: go, drop: b},
           {kind: go, drop: a}, {kind: go, drop: b}, {kind: go, drop: a}, {kind: go, drop: b},
           {kind: go, drop: a}, {kind: go, drop: b}, {kind: go, drop: a}, {kind: go, drop: b}]
expect:
  - {state: assigned, by_s: 120}
  - {state: done}

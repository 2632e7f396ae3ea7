description: A robot that waits at a stuck dispenser leaves to charge in time.
site:
  name: hall
  nodes: {b0: [0, 0], t0: [0, 4], b1: [3, 0], t1: [3, 4], b2: [6, 0], t2: [6, 4], b3: [9, 0],
          t3: [9, 4], b4: [12, 0], t4: [12, 4], p_n: [0, -3], belt_n: [9, -3], d_n: [3, 7],
          c_n: [9, 7], e_n: [0, 7]}
  edges: [[b0, b1, oneway], [b1, b2, oneway], [b2, b3, oneway], [b3, b4, oneway], [b4, t4, oneway],
          [t4, t3, oneway], [t3, t2, oneway], [t2, t1, oneway], [t1, t0, oneway], [t0, b0, oneway],
          [b0, p_n], [b3, belt_n], [t1, d_n], [t3, c_n], [t0, e_n]]
  places: {p: [parking, p_n], belt: [station, belt_n], d: [station, d_n], c: [charger, c_n],
           e: [station, e_n]}
  devices:
    feeder: {kind: dispenser, place: belt}
duration_s: 1200
robot: {battery_drive_h: 0.1}  # small, to shorten the run
robots:
  r001: {at: p, battery: 0.65}
orders:
  - {order_id: fetch, kind: move, pick: belt, drop: d}
  - {order_id: other, at_s: 5, kind: move, pick: e, drop: d}
events:
  - {fail: feeder}
expect:
  - {robot: r001, at: c}
  - {battery_never_below: 0.05}
  - {state: any}

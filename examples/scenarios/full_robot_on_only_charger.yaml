description: A full robot leaves the only charger to a low one on the only parking place.
site:
  name: hall
  nodes: {b0: [0, 0], t0: [0, 4], b1: [3, 0], t1: [3, 4], b2: [6, 0], t2: [6, 4], b3: [9, 0],
          t3: [9, 4], b4: [12, 0], t4: [12, 4], c_n: [3, -3], s_n: [6, 7], d_n: [0, 7],
          p_n: [9, -3]}
  edges: [[b0, b1, oneway], [b1, b2, oneway], [b2, b3, oneway], [b3, b4, oneway], [b4, t4, oneway],
          [t4, t3, oneway], [t3, t2, oneway], [t2, t1, oneway], [t1, t0, oneway], [t0, b0, oneway],
          [b1, c_n], [t2, s_n], [t0, d_n], [b3, p_n]]
  places: {c: [charger, c_n], s: [station, s_n], d: [station, d_n], p: [parking, p_n]}
duration_s: 260
robot: {battery_drive_h: 0.05}  # small, to shorten the run
world: {charge_hours: 0.05}
robots:
  r001: {at: c}
  r002: {at: p, battery: 0.25}
expect:
  - {robot: r002, battery_above: 0.3}

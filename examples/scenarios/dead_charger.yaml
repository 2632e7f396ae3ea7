description: The nearest charger has no power, so the robot moves on to one that works.
site:
  name: hall
  nodes: {b0: [0, 0], t0: [0, 4], b1: [3, 0], t1: [3, 4], b2: [6, 0], t2: [6, 4], b3: [9, 0],
          t3: [9, 4], b4: [12, 0], t4: [12, 4], c1_n: [3, -3], c2_n: [9, -3], p_n: [0, -3],
          s_n: [6, 7]}
  edges: [[b0, b1, oneway], [b1, b2, oneway], [b2, b3, oneway], [b3, b4, oneway], [b4, t4, oneway],
          [t4, t3, oneway], [t3, t2, oneway], [t2, t1, oneway], [t1, t0, oneway], [t0, b0, oneway],
          [b1, c1_n], [b3, c2_n], [b0, p_n], [t2, s_n]]
  places: {c1: [charger, c1_n], c2: [charger, c2_n], p: [parking, p_n], s: [station, s_n]}
duration_s: 500
robot: {battery_drive_h: 0.1}  # small, to shorten the run
world: {charge_hours: 0.05}
robots:
  r001: {at: p, battery: 0.28}
events:
  - {fail: c1}
expect:
  - {robot: r001, at: c2}
  - {robot: r001, battery_above: 0.3}

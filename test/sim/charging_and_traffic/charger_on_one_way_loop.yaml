# There is no schedule on this site, and every order drives over the charger.
checks: liveness
step_s: 0.1
duration_s: 400
site:
  name: loop
  nodes: {a: [0, 0], b: [3, 0], c: [6, 0], d: [6, 3], e: [3, 3], f: [0, 3], p: [-3, 0], q: [9, 0]}
  edges: [[a, b, oneway], [b, c, oneway], [c, d, oneway], [d, e, oneway], [e, f, oneway],
          [f, a, oneway], [a, p], [c, q]]
  places: {west: [station, f], east: [station, d], charger: [charger, b],
           park_1: [parking, p], park_2: [parking, q]}
coordinator: {schedule_robots_max: 0}
robot: {battery_drive_h: 0.2}
world: {pick_s: 1, drop_s: 1, charge_hours: 0.1}
robots: {r1: {at: charger, battery: 0.08}, r2: {at: park_1}}
orders:
  - {order_id: a, kind: move, pick: west, drop: east}
  - {order_id: b, kind: move, pick: west, drop: east}
  - {order_id: c, kind: move, pick: west, drop: east}
expect:
  - {robot: r1, battery_never_below: 0.07}

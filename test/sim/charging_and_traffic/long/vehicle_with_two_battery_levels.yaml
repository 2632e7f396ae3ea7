# A VDA 5050 vehicle reports only 20 or 80 %, as the standard allows, and its charger is in a corridor. Its reading
# does not fall while it makes way for each passing order, so only the leader's estimate keeps it from running down.
site:
  name: corridor
  nodes: {s: [-3, 0], a: [0, 0], b: [3, 0], ch: [6, 0], c: [9, 0], k: [12, 0], p1: [0, 3], p2: [0, -3], bay: [9, 3]}
  edges: [[s, a], [a, b], [b, ch], [ch, c], [c, k], [a, p1], [a, p2], [c, bay]]
  places: {IN: [station, s], OUT: [station, k], CH: [charger, ch], P1: [parking, p1], P2: [parking, p2]}
duration_s: 1000
step_s: 0.05
robot: {battery_drive_h: 0.5}
world: {charge_hours: 0.2}
robots:
  v1: {at: CH, battery: 0.12, vda5050: true, liberties: {coarse_battery: true}}
  r2: {at: P2}
orders:
  - {order_id: o1, kind: move, pick: IN, drop: OUT, robot: r2}
  - {order_id: o2, kind: move, pick: IN, drop: OUT, robot: r2}
  - {order_id: o3, kind: move, pick: IN, drop: OUT, robot: r2}
  - {order_id: o4, kind: move, pick: IN, drop: OUT, robot: r2}
  - {order_id: o5, kind: move, pick: IN, drop: OUT, robot: r2}
  - {order_id: o6, kind: move, pick: IN, drop: OUT, robot: r2}
  - {order_id: o7, kind: move, pick: IN, drop: OUT, robot: r2}
  - {order_id: o8, kind: move, pick: IN, drop: OUT, robot: r2}
expect: [{robot: v1, battery_never_below: 0.06}]

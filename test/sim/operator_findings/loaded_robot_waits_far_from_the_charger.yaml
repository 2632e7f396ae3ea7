# It was recalled for a wait of seconds, although it could not come back with more charge than it had.
site:
  nodes: {a: [0, 0], b: [2, 0], c: [30, 0], d: [33, 0], e: [36, 0]}
  edges: [[a, b], [b, c], [c, d], [d, e]]
  places: {plug: [charger, a], dock: [station, b], far: [station, e]}
  devices: {gate: {kind: door, nodes: [d], opens_s: 21}}
step_s: 0.1
duration_s: 35
robot: {speed_mps: 3, acceleration_mps2: 5, brake_mps2: 5, jerk_mps3: 50, battery_drive_h: 0.012}
world: {pick_s: 1, drop_s: 1, charge_hours: 0.01}
robots: {r1: {at: dock, battery: 1.0}}
orders: [{kind: move, pick: dock, drop: far}]

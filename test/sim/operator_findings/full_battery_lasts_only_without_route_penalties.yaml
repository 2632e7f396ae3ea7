# The way to the pick passes stations, whose penalties cost no charge.
duration_s: 40
step_s: 0.1
site:
  nodes: {a: [0, 0], b: [2, 0], c: [4, 0], d: [6, 0], e: [8, 0], far: [-60, 0]}
  edges: [[far, a], [a, b], [b, c], [c, d], [d, e]]
  places: {charger: [charger, a], one: [station, b], two: [station, c], three: [station, d],
           four: [station, e]}
robot: {battery_drive_h: 0.012}
world: {pick_s: 1, drop_s: 1, dock_s: 1, charge_hours: 0.01}
robots: {r1: {at: charger}}
orders:
  - {kind: move, pick: four, drop: one}

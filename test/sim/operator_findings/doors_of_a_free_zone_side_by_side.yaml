# The robot kept a wider berth from the other door than the site requires, and never reached its own.
site:
  footprint_radius_m: 0.5
  pose_error_m: 0.1
  nodes: {home: [-2, 0], a: [0, 0], b: [0, 1.21], back: [-2, 1.21]}
  edges: [[home, a], [b, back], [back, home]]
  free_zones:
    hall: {polygon: [[0.8, -2], [5, -2], [5, 3], [0.8, 3]], doors: [a, b], speed_mps: 1.0}
  places: {dock: [station, home], pad: [station, hall, 3, 0]}
duration_s: 25
robots: {r1: {at: pad}}
orders: [{kind: go, drop: dock}]

# r2 leaves its charger for r1, and stops waiting in time to be back with over half its charge.
checks: liveness
step_s: 0.05
duration_s: 250
site:
  name: corridor
  footprint_radius_m: 0.6
  pose_error_m: 0.1
  nodes: {c0: [0, 1.93], c1: [1.5, 1.93], c2: [3, 1.93], c3: [4.5, 1.93], c4: [6, 1.93],
          c5: [7.5, 1.93], ch: [1.5, 3.56], p: [6, 0]}
  edges: [[c0, c1], [c1, c2], [c2, c3], [c3, c4], [c4, c5], [c1, ch], [c4, p]]
  places: {west: [station, c0], east: [station, c5], charger: [charger, ch], park: [parking, p]}
  areas: {charging: {nodes: [ch, c1], robots_max: 1}}
robot: {speed_mps: 1.0, battery_drive_h: 0.1}
world: {pick_s: 3, drop_s: 3, charge_hours: 0.0125}
robots:
  r1: {at: charger, battery: 0.12}
  r2: {at: park, battery: 0.12}
orders:
  - {order_id: a, kind: move, pick: west, drop: east}
  - {order_id: b, kind: move, pick: east, drop: west}
  - {order_id: c, kind: move, pick: east, drop: west}

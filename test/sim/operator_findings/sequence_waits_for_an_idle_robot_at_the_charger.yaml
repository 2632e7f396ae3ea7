# The last leg of a sequence needs the only charger, at which a full robot is parked.
duration_s: 25
step_s: 0.1
site:
  nodes: {a: [0, 0], b: [2, 0], c: [4, 0], p: [0, 2], q: [2, 2], r: [4, 2]}
  edges: [[a, b], [b, c], [a, p], [b, q], [c, r]]
  places: {dock: [station, p], charger: [charger, q], park: [parking, r]}
robot: {speed_mps: 3, acceleration_mps2: 5, brake_mps2: 5, jerk_mps3: 50, yaw_rate_radps: 5,
        yaw_acceleration_radps2: 20}
world: {dock_s: 1, charge_hours: 0.01}
robots: {r1: {at: dock}, r2: {at: charger}}
orders:
  - {kind: sequence, robot: r1, legs: [{kind: go, drop: dock}, {kind: charge}]}

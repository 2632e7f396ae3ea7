# With a base that obeys late, robots in two entrances held each other up from 3 m away. Neither
# counted the other as near, so neither gave way.
seed: 1
site:
  footprint_radius_m: 0.75
  pose_error_m: 0.4
  nodes: {home: [7, 3.2], out: [9.4, 3.2], start: [7, 5.9], in: [9.4, 5.9]}
  edges: [[home, out], [start, in], [home, start, both, 0.1]]
  free_zones:
    hall: {polygon: [[10.75, 0.1], [17, 0.1], [17, 9], [10.75, 9]], doors: [in, out], speed_mps: 1.0}
  places:
    park_1: [parking, home]
    park_2: [parking, start]
    pad_1: [parking, hall, 14, 3.2]
    pad_2: [parking, hall, 15, 7]
duration_s: 70
step_s: 0.1
robot: {speed_mps: 1.5, acceleration_mps2: 2, brake_mps2: 2, yaw_rate_radps: 2.5, yaw_acceleration_radps2: 6}
world: {base: harsh}
network: {loss_ratio: 0.3}
robots: {r1: {at: pad_1}, r2: {at: park_2}}
orders:
  - {kind: go, robot: r1, drop: park_1}
  - {kind: go, robot: r2, drop: pad_2}

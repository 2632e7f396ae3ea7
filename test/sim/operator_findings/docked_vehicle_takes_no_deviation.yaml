# It rejected the pick as too far from the node, and was then driven off its dock to that node.
site:
  nodes: {a: [0, 0], b: [3, 0]}
  edges: [[a, b]]
  places: {out: [station, a], belt: [station, b]}
  docking: {belt: {distance_m: 0.3, speed_mps: 0.5}}
step_s: 0.1
duration_s: 25
world: {pick_s: 1, drop_s: 1}
robots:
  agv: {at: out, vda5050: true, liberties: {unsupported: [allowedDeviationXY], state_period_s: 1.0}}
orders: [{kind: move, pick: belt, drop: out}]

# The fleet kept stationName beside height and side, so the pick had too many parameters.
site:
  nodes: {a: [0, 0], b: [2, 0]}
  edges: [[a, b]]
  places:
    low: [storage, a, {height_m: 0.0, side: left}]
    high: [storage, a, {height_m: 1.5, side: left}]
    dock: [station, b]
step_s: 0.1
duration_s: 15
world: {pick_s: 1, drop_s: 1}
robots:
  agv:
    at: high
    vda5050: true
    liberties: {version: '3.0', action_parameters: 4, required_parameters: [stationType, lhd]}
pallets: {stock: {high: P}}
orders: [{kind: move, pick: high, drop: dock}]

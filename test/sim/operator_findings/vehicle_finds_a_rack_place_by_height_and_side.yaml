# The simulated vehicle takes no stationName, and took every place of the rack for the first one.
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
robots: {agv: {at: high, vda5050: true, liberties: {unsupported_parameters: [stationName]}}}
pallets: {stock: {high: P}}
orders: [{kind: move, pick: high, drop: dock}]

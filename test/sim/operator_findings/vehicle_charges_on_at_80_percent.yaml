# It never reports more than 80 %, and never stops charging. Its order kept the charger for good.
site:
  nodes: {a: [0, 0], b: [2, 0]}
  edges: [[a, b]]
  places: {plug: [charger, a], dock: [station, b]}
world: {charge_hours: 0.01}
step_s: 0.1
duration_s: 120
robots:
  agv: {at: plug, vda5050: true, liberties: {coarse_battery: true, quirks: [trickle_charges]}}
orders: [{kind: charge}]

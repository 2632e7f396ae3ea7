# A full vehicle takes no charge. Its order failed after a minute, and was tried again and again.
site:
  nodes: {a: [0, 0], b: [2, 0]}
  edges: [[a, b]]
  places: {plug: [charger, a], dock: [station, b]}
step_s: 0.1
duration_s: 40
robots:
  agv: {at: plug, battery: 1.0, vda5050: true, liberties: {coarse_battery: true}}
orders: [{kind: charge}]

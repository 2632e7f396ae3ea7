# The robot stood at the full place for good, and gave no reason.
site:
  nodes: {a: [0, 0], b: [6, 0]}
  edges: [[a, b]]
  places: {rack: [storage, a], dock: [station, b]}
step_s: 0.1
duration_s: 16
world: {pick_s: 1}
robots: {r1: {at: rack}}
pallets: {stock: {rack: P}}
orders: [{order_id: out, kind: move, pick: rack, drop: dock}]
events:
  - {at_s: 6, cancel: out}
  - {at_s: 7, occupy: rack}
expect:
  - {order: out, state: any}
  - {robot: r1, why_contains: no storage place is free}

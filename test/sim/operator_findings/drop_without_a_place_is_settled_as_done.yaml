# The only place of the group fills up during the pick, so the cleared robot has no drop place.
duration_s: 20
step_s: 0.1
coordinator: {robot_silent_s: 4, lease_s: 1.5}
site:
  nodes: {a: [0, 0], b: [2, 0], c: [4, 0]}
  edges: [[a, b], [b, c]]
  places: {source: [storage, a], target: [storage, c]}
  place_groups: {rack: [target]}
world: {pick_s: 3}
robots: {r1: {at: source}}
pallets: {stock: {source: P}}
orders:
  - {order_id: o, kind: move, pick: source, drop: rack}
events:
  - {at_s: 2, send: {occupy: {place: target}}}
  - {at_s: 6, kill: r1}
  - {at_s: 12, send: {clear: {robot: r1, occupied: [a]}}}
  - {at_s: 13, send: {settle: {robot: r1, happened: true}}}
expect:
  - {order: o, state: in_doubt}

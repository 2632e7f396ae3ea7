# The checker of orders took the unloading for a drop without a pick.
site:
  nodes: {a: [0, 0], b: [8, 0]}
  edges: [[a, b]]
  places: {rack: [storage, a], dock: [station, b]}
step_s: 0.1
duration_s: 22
world: {pick_s: 1, drop_s: 1}
check_log: true
robots: {r1: {at: rack}}
pallets: {stock: {rack: P}}
events:
  - {at_s: 2, inject: back_up}
  - {at_s: 3, submit: {order_id: lost, kind: move, pick: rack, drop: dock}}
  - {at_s: 6, inject: restore_without_enrolling, for_s: 3}
  - {at_s: 13, send: {enrol: {robot: r1, node: b}}}
  - {at_s: 15, send: {unload: {robot: r1, place: dock}}}
expect: [{pallet: P, at: dock}]

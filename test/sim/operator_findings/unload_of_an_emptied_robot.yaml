description: An operator orders an emptied robot to unload while its last report still has the load. That is no stock error.
site:
  name: corner
  nodes: {a: [0, 0], b: [3, 0], c: [6, 0], d: [3, 3]}
  edges: [[a, b], [b, c], [b, d]]
  places: {park: [parking, a], rack_1: [storage, c], rack_2: [storage, d]}
duration_s: 4
step_s: 0.1
robots: {r1: {at: park}}
pallets: {}
events:
  - {at_s: 1, load: r1}
  - {at_s: 3, kill: r1}
  - {at_s: 3.1, move_pallet: {from: r1}}
  - {at_s: 3.2, send: {vacate: {place: rack_1}}}
  - {at_s: 3.4, send: {unload: {robot: r1, place: rack_2}}}

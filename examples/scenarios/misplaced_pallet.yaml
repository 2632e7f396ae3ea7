description: A pallet is moved without a report. A robot misses it, a person finds it, and it ships.
site:
  name: hall
  nodes: {a: [0, 0], b: [3, 0], c: [6, 0], d: [9, 0],
          park_n: [0, -2], rack_1_n: [3, 2], rack_2_n: [6, 2], dock_n: [9, -2]}
  edges: [[a, b], [b, c], [c, d], [a, park_n], [b, rack_1_n], [c, rack_2_n], [d, dock_n]]
  places: {park: [parking, park_n], rack_1: [storage, rack_1_n], rack_2: [storage, rack_2_n],
           dock: [station, dock_n]}
duration_s: 90
step_s: 0.1
robots:
  r001: {at: park}
pallets:
  stock: {rack_1: PAL-7}   # rack_2 is empty
  recover_every_s: 20      # a person looks for missing pallets, and answers guided recovery
orders:
  - {order_id: ship, kind: move, pick: rack_1, drop: dock, load_id: PAL-7, at_s: 2}
events:
  - {at_s: 1, move_pallet: {from: rack_1, to: rack_2}}   # nobody tells the fleet
expect:
  - {robot: r001, at: rack_1, by_s: 20}     # the pick fails there
  - {robot: r001, at: rack_2, from_s: 20}   # the person has said where the pallet is
  - {state: done}

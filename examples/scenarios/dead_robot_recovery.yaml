description: A loaded robot dies in an aisle. Another delivers its pallet, and it returns to work.
site:
  name: hall
  nodes: {b0: [0, 0], b1: [3, 0], b2: [6, 0], b3: [9, 0], t0: [0, 3], t1: [3, 3], t2: [6, 3],
          t3: [9, 3], p1_n: [0, -2], p2_n: [0, 5], in_n: [3, -2], bin_n: [6, -2], out_n: [9, 5]}
  edges: [[b0, b1], [b1, b2], [b2, b3], [b3, t3], [t3, t2], [t2, t1], [t1, t0], [t0, b0],
          [b0, p1_n], [t0, p2_n], [b1, in_n], [b2, bin_n], [t3, out_n]]
  places: {park_1: [parking, p1_n], park_2: [parking, p2_n], inbound: [station, in_n],
           bin: [storage, bin_n], outbound: [station, out_n]}
duration_s: 150
robots:
  r001: {at: park_1}
  r002: {at: park_2}
orders:
  - {order_id: pallet, kind: move, pick: inbound, drop: outbound}
  - {order_id: next, kind: go, drop: inbound, robot: r001, at_s: 55}
events:
  - {at_s: 22, kill: r001}
  - {at_s: 32, strand: {robot: r001, place: bin}}   # a person lifts the pallet off
  - {at_s: 35, clear: r001}                         # and takes the robot to the workshop
  - {at_s: 50, enrol: {robot: r001, node: park_1}}  # it is back
  - {at_s: 51, restart: r001}
expect:
  - {robot: r002, at: bin}
  - {state: done, by_s: 100}

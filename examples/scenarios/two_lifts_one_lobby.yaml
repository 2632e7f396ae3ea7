description: Two lifts open onto the same lobby node on each floor, and two robots swap floors.
site:
  name: hall
  nodes: {f0n0: [0, 0], f0n1: [3, 0], f0n2: [6, 0], f0n3: [9, 0], f0desk_n: [0, 3],
          f0dock_n: [0, -3], f0park_a_n: [3, 3], f0park_b_n: [3, -3], f0lift: [12, 0],
          f0lift2: [9, 3], f1n0: [0, 20], f1n1: [3, 20], f1n2: [6, 20], f1n3: [9, 20],
          f1desk_n: [0, 23], f1dock_n: [0, 17], f1park_a_n: [3, 23], f1park_b_n: [3, 17],
          f1lift: [12, 20], f1lift2: [9, 23]}
  edges: [[f0n0, f0n1], [f0n1, f0n2], [f0n2, f0n3], [f0n0, f0desk_n], [f0n0, f0dock_n],
          [f0n1, f0park_a_n], [f0n1, f0park_b_n], [f0n3, f0lift], [f0n3, f0lift2], [f1n0, f1n1],
          [f1n1, f1n2], [f1n2, f1n3], [f1n0, f1desk_n], [f1n0, f1dock_n], [f1n1, f1park_a_n],
          [f1n1, f1park_b_n], [f1n3, f1lift], [f1n3, f1lift2]]
  places: {desk0: [station, f0desk_n], dock0: [station, f0dock_n], park_a0: [parking, f0park_a_n],
           park_b0: [parking, f0park_b_n], desk1: [station, f1desk_n], dock1: [station, f1dock_n],
           park_a1: [parking, f1park_a_n], park_b1: [parking, f1park_b_n]}
  devices:
    lift: {kind: lift, nodes: {f0: f0lift, f1: f1lift}}
    lift2: {kind: lift, nodes: {f0: f0lift2, f1: f1lift2}}
duration_s: 400
robots:
  r001: {at: park_a0}
  r002: {at: park_a1}
orders:
  - {order_id: up, kind: go, drop: desk1, robot: r001}
  - {order_id: down, kind: go, drop: desk0, robot: r002}

description: Forklifts of 1.6 x 0.8 m and a small robot pick in aisles 1.3 m wide.
site:
  name: narrow_aisles
  footprint_radius_m: 0.35  # of robots without a polygon
  robots:
    forklift:
      names: 'FL_*'
      footprint: [[0.7, 0.35], [0.7, -0.35], [-0.8, -0.35], [-0.8, 0.35]]
      loaded_footprint: [[0.8, 0.4], [0.8, -0.4], [-0.8, -0.4], [-0.8, 0.4]]
  nodes: {a0: [0, 0], a1: [0, 4], a2: [0, 8], b0: [3, 0], b1: [3, 4], b2: [3, 8],
          c0: [6, 0], c1: [6, 4], c2: [6, 8], in: [0, -2.5], out: [6, 10.5],
          p0: [3, -2.5], p1: [6, -2.5], p2: [0, 10.5]}
  edges: [[a0, a1, oneway], [a1, a2, oneway], [b2, b1, oneway], [b1, b0, oneway],
          [c0, c1, oneway], [c1, c2, oneway], [a0, b0], [b0, c0], [a2, b2], [b2, c2],
          [a0, in], [c2, out], [b0, p0], [c0, p1], [a2, p2]]
  no_turn:
    - {nodes: [a1, b1, c1], only: [forklift]}
  headings:
    - {places: [A, C, OUT], yaw_deg: 90}
    - {places: [B, IN], yaw_deg: -90}
  racks: [[-2.35, 1.5, -0.65, 6.5], [0.65, 1.5, 2.35, 6.5], [3.65, 1.5, 5.35, 6.5],
          [6.65, 1.5, 8.35, 6.5]]
  places: {IN: [station, in], OUT: [station, out], A: [storage, a1], B: [storage, b1],
           C: [storage, c1], P0: [parking, p0], P1: [parking, p1], P2: [parking, p2]}
seed: 1
step_s: 0.05
robot: {speed_mps: 1.0}
robots:
  FL_1: {at: P0}
  FL_2: {at: P1}
  small_1: {at: P2}
orders:
  - {order_id: o0, kind: move, pick: A, drop: OUT}
  - {order_id: o1, kind: move, pick: B, drop: IN}
  - {order_id: o2, kind: move, pick: C, drop: IN}
  - {order_id: o3, kind: move, pick: IN, drop: OUT}
events:
  - {at_s: 12, for_s: 5, kill: FL_1}
  - {at_s: 25, for_s: 10, kill: leader}
  - {at_s: 30, for_s: 5, kill: FL_2}
  - {at_s: 45, for_s: 20, message_loss: 0.3}

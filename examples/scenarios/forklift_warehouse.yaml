description: Forklifts cannot turn in the aisles and back out of the last one; small robots can turn.
site:
  name: forklift_warehouse
  footprint_radius_m: 0.35  # of robots without a polygon
  robots:
    forklift:
      names: 'FL_*'
      description: forklift  # its footprint is 1.5 m by 0.7 m
      loaded_footprint: [[0.8, 0.4], [0.8, -0.4], [-0.8, -0.4], [-0.8, 0.4]]
  nodes: {a0: [0, 0], b0: [3, 0], c0: [6, 0], d0: [9, 0], e0: [12, 0], f0: [15, 0], g0: [18, 0],
          a1: [0, 4], b1: [3, 4], c1: [6, 4], d1: [9, 4], e1: [12, 4], f1: [15, 4], g1: [18, 4],
          a2: [0, 8], b2: [3, 8], c2: [6, 8], d2: [9, 8], e2: [12, 8], f2: [15, 8],
          in1: [0, -2.5], p1: [3, -2.5], p2: [6, -2.5], in2: [9, -2.5], p3: [12, -2.5],
          p4: [15, -2.5], p5: [0, 10.5], out1: [3, 10.5], p6: [6, 10.5], p7: [9, 10.5],
          out2: [12, 10.5], p8: [15, 10.5]}
  edges: [[a0, b0], [b0, c0], [c0, d0], [d0, e0], [e0, f0], [f0, g0],
          [a2, b2], [b2, c2], [c2, d2], [d2, e2], [e2, f2],
          [a0, a1], [a1, a2], [b0, b1], [b1, b2], [c0, c1], [c1, c2], [d0, d1], [d1, d2],
          [e0, e1], [e1, e2], [f0, f1], [f1, f2], [g0, g1],
          [a0, in1], [b0, p1], [c0, p2], [d0, in2], [e0, p3], [f0, p4],
          [a2, p5], [b2, out1], [c2, p6], [d2, p7], [e2, out2], [f2, p8]]
  no_turn:
    - {nodes: [a1, b1, c1, d1, e1, f1, g1], only: [forklift]}
  orientations:  # the aisles are one-way for forklifts
    - {along: [a0, a1, a2], drive: forwards, back: closed, only: [forklift]}
    - {along: [b2, b1, b0], drive: forwards, back: closed, only: [forklift]}
    - {along: [c0, c1, c2], drive: forwards, back: closed, only: [forklift]}
    - {along: [d2, d1, d0], drive: forwards, back: closed, only: [forklift]}
    - {along: [e0, e1, e2], drive: forwards, back: closed, only: [forklift]}
    - {along: [f2, f1, f0], drive: forwards, back: closed, only: [forklift]}
  headings:
    - {places: [A, C, E, G, OUT1, OUT2], yaw_deg: 90}
    - {places: [B, D, F, IN1, IN2], yaw_deg: -90}
  racks: [[-2.35, 1.5, -0.65, 6.5], [0.65, 1.5, 2.35, 6.5], [3.65, 1.5, 5.35, 6.5],
          [6.65, 1.5, 8.35, 6.5], [9.65, 1.5, 11.35, 6.5], [12.65, 1.5, 14.35, 6.5],
          [15.65, 1.5, 17.35, 6.5], [18.65, 1.5, 20.35, 6.5]]
  places: {IN1: [station, in1], IN2: [station, in2], OUT1: [station, out1], OUT2: [station, out2],
           A: [storage, a1], B: [storage, b1], C: [storage, c1], D: [storage, d1],
           E: [storage, e1], F: [storage, f1], G: [storage, g1],
           P1: [parking, p1], P2: [parking, p2], P3: [parking, p3], P4: [parking, p4],
           P5: [parking, p5], P6: [parking, p6], P7: [parking, p7], P8: [parking, p8]}
seed: 1
step_s: 0.05
robot: {speed_mps: 1.0}
robots:
  FL_1: {at: P1}
  FL_2: {at: P3}
  FL_3: {at: P4}
  FL_4: {at: P5}
  FL_5: {at: P7}
  small_1: {at: P2}
  small_2: {at: P6}
  small_3: {at: P8}
orders:
  - {order_id: o1, kind: move, pick: A, drop: OUT1}
  - {order_id: o2, kind: move, pick: G, drop: IN2, robot: FL_3}
  - {order_id: o3, kind: move, pick: D, drop: OUT2, robot: small_1}
  - {order_id: o4, kind: move, pick: B, drop: IN1}
events:
  - {at_s: 12, for_s: 5, kill: FL_3}
  - {at_s: 25, for_s: 10, kill: leader}

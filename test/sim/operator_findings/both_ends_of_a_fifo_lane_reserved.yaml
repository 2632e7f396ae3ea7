description: A robot reserves the exit of a short FIFO lane before it has left the entry. It must still drive around.
site:
  name: loop
  nodes: {a: [-2, 0], in: [0, 0], f1: [0, 2], f2: [0, 4], f3: [2, 4], f4: [2, 2], out: [2, 0], b: [4, 0], p: [0, -2]}
  edges: [[a, in], [in, f1], [f1, f2], [f2, f3], [f3, f4], [f4, out], [in, out], [out, b], [in, p]]
  places: {A: [station, a], B: [station, b], P: [parking, p],
           F1: [storage, f1], F2: [storage, f2], F3: [storage, f3], F4: [storage, f4]}
  deep_lanes: {F: {places: [F1, F2, F3, F4], access: fifo}}
duration_s: 60
step_s: 0.1
world: {pick_s: 1, drop_s: 1}
robots: {r1: {at: A}}
coordinator: {schedule_robots_max: 0}
pallets: {stock: {F2: old}}
orders:
  - {order_id: store, kind: move, pick: A, drop: F}
  - {order_id: ship, kind: move, load_id: old, drop: B, after: [store]}

# One aisle on an open floor, on which robots pass obstacles; see docs/how_to/passing.md.
name: open_aisle
passing: {free_m: 3.0}  # free floor on both sides of every lane [m]
nodes: {a: [0, 0], b: [4, 0], c: [8, 0], d: [12, 0], e: [16, 0], p: [-3, 0], q: [8, -2.5]}
edges: [[p, a], [a, b], [b, c], [c, d], [d, e], [c, q]]
places:
  park_1: [parking, p]
  park_2: [parking, q]
  shelf: [storage, a]
  dock: [station, e]

# The site of the tutorials: a one-way loop of 6 by 4 m. See docs/reference/site_format.md.
name: warehouse  # the site ID that `swarm` commands use by default
nodes: {a: [0, 0], b: [2, 0], c: [4, 0], d: [6, 0], e: [6, 2], f: [6, 4], g: [4, 4], h: [2, 4],
        i: [0, 4], j: [0, 2], p1: [0, -2], p2: [2, -2], p3: [-2, 2]}
edges:
  - [a, b, oneway]
  - [b, c, oneway]
  - [c, d, oneway]
  - [d, e, oneway]
  - [e, f, oneway]
  - [f, g, oneway]
  - [g, h, oneway]
  - [h, i, oneway]
  - [i, j, oneway]
  - [j, a, oneway]
  - [a, p1]
  - [b, p2]
  - [j, p3]
places:
  shelf_1: [storage, c]
  shelf_2: [storage, g]
  dock_1: [station, d]
  dock_2: [station, i]
  park_1: [parking, p1]
  park_2: [parking, p2]
  park_3: [parking, p3]

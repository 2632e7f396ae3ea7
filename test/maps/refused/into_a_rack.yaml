# The street a - b leaves 0.5 m to the rack; a robot needs 0.85 m.
# refused: closer than 0.850 m \(footprint radius plus pose error\) to a rack: a - b
# nodes: a b
name: into_a_rack
nodes: {a: [0, 0], b: [6, 0], c: [6, -4], d: [0, -4]}
edges: [[a, b], [b, c], [c, d], [d, a]]
racks: [[2, 0.5, 4, 1.5]]

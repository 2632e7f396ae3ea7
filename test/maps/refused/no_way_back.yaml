# Whoever drives to d stays there.
# refused: cannot both reach and leave the nodes d
# nodes: d
name: no_way_back
nodes: {a: [0, 0], b: [4, 0], c: [4, 4], d: [8, 4]}
edges: [[a, b], [b, c], [c, a], [c, d, oneway]]

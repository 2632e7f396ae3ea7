# Two robots at b and c would touch.
# refused: closer than 1.700 m .*: b and c
# nodes: b c
name: nodes_too_near
nodes: {a: [0, 0], b: [4, 0], c: [4, 1.5]}
edges: [[a, b], [b, c], [c, a]]

# h - k crosses seven lanes and shares no node with any: one robot on it closes them all.
# refused: would lock more than 6 nodes and crossings besides their ends: h - k \(7\)
# nodes: h k
name: across_all_lanes
nodes: {h: [-3, 0], k: [21, 0],
        a0: [0, -4], a1: [3, -4], a2: [6, -4], a3: [9, -4], a4: [12, -4], a5: [15, -4],
        a6: [18, -4],
        b0: [0, 4], b1: [3, 4], b2: [6, 4], b3: [9, 4], b4: [12, 4], b5: [15, 4], b6: [18, 4]}
edges: [[h, k], [h, a0], [k, a6], [a0, a1], [a1, a2], [a2, a3], [a3, a4], [a4, a5], [a5, a6],
        [a0, b0], [a1, b1], [a2, b2], [a3, b3], [a4, b4], [a5, b5], [a6, b6]]

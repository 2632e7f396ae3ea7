# Two aisles between racks, for examples/scenarios/person_in_aisle.yaml.
# The south aisle is the short way east. A footpath crosses it at x = 10.
name: aisles
nodes: {s0: [0, 0], s1: [2.5, 0], s2: [5, 0], s3: [10, 0], s4: [12.5, 0], s5: [15, 0],
        n1: [2.5, 5.5], n3: [10, 5.5], n5: [15, 5.5], w: [-2.5, 0], e: [17.5, 0],
        p1: [2.5, -2.5], p2: [0, -2.5], p3: [-2.5, -2.5],
        d1: [15, -2.5], d2: [17.5, -2.5], d3: [20, 0]}
edges: [[w, s0], [s0, s1], [s1, s2], [s2, s3], [s3, s4], [s4, s5], [s5, e],
        [s1, n1], [n1, n3], [n3, n5], [n5, s5],
        [p1, s1], [p2, s0], [p3, w], [s5, d1], [e, d2], [e, d3]]
places: {parking_1: [parking, p1], parking_2: [parking, p2], parking_3: [parking, p3],
         dock_1: [station, d1], dock_2: [station, d2], dock_3: [station, d3]}
racks: [[4, 1.9, 9.2, 3.6], [10.8, 1.9, 13.2, 3.6], [4, -3.6, 9.2, -1.9], [10.8, -3.6, 13.2, -1.9]]

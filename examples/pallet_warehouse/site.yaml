# Racks with three levels, deep lanes, two forklifts and a VDA 5050 pallet truck.
# docs/how_to/storage.md shows how to run it.
name: pallets
footprint_radius_m: 0.75  # of robots without a polygon
robots:
  forklift:
    names: [r001, r002]
    description: forklift  # its footprint is 1.5 m by 0.7 m
    loaded_footprint: [[0.8, 0.4], [0.8, -0.4], [-0.8, -0.4], [-0.8, 0.4]]
    reach_m: 3
    loaded_speed_mps: 0.9
  pallet_truck: {names: 'agv*', reach_m: 0}  # floor places only
nodes: {
  # A one-way loop, with stations, chargers and parking outside it.
  a0: [0, 0], a1: [4, 0], a2: [7, 0], a3: [10, 0], a4: [14, 0], e1: [14, 4], e2: [14, 8],
  b0: [0, 12], b1: [4, 12], b2: [7, 12], b3: [10, 12], b4: [14, 12], w1: [0, 4], w2: [0, 8],
  in: [-3, 4], out: [-3, 8], s0: [0, -3], s1: [4, -3], s2: [7, -3], s3: [10, -3], s4: [14, -3],
  # The rack aisle and the FIFO lane cross the loop. The LIFO lanes are dead ends.
  bay1: [4, 3], bay2: [4, 5], bay3: [4, 7], bay4: [4, 9],
  f1: [10, 3], f2: [10, 5], f3: [10, 7], f4: [10, 9],
  c1: [17, 4], c2: [19, 4], c3: [21, 4], d1: [17, 8], d2: [19, 8], d3: [21, 8]}
edges: [
  [a0, a1, oneway], [a1, a2, oneway], [a2, a3, oneway], [a3, a4, oneway], [a4, e1, oneway],
  [e1, e2, oneway], [e2, b4, oneway], [b4, b3, oneway], [b3, b2, oneway], [b2, b1, oneway],
  [b1, b0, oneway], [b0, w2, oneway], [w2, w1, oneway], [w1, a0, oneway],
  [w1, in], [w2, out], [a0, s0], [a1, s1], [a2, s2], [a3, s3], [a4, s4],
  [a1, bay1, oneway], [bay1, bay2, oneway], [bay2, bay3, oneway], [bay3, bay4, oneway],
  [bay4, b1, oneway],
  [a3, f1], [f1, f2], [f2, f3], [f3, f4], [f4, b3],
  [e1, c1], [c1, c2], [c2, c3], [e2, d1], [d1, d2], [d2, d3]]
racks: [[1.9, 2, 2.9, 10], [5.1, 2, 6.1, 10]]
places:
  receiving: [station, in]
  shipping: [station, out]
  park_1: [parking, s0]
  park_2: [parking, s1]
  park_3: [parking, s2]
  charger_1: [charger, s3]
  charger_2: [charger, s4]
  # Rack, bay and level.
  A1-0: [storage, bay1, {height_m: 0, side: left}]
  A1-1: [storage, bay1, {height_m: 1.5, side: left}]
  A1-2: [storage, bay1, {height_m: 3, side: left}]
  A2-0: [storage, bay2, {height_m: 0, side: left}]
  A2-1: [storage, bay2, {height_m: 1.5, side: left}]
  A2-2: [storage, bay2, {height_m: 3, side: left}]
  A3-0: [storage, bay3, {height_m: 0, side: left}]
  A3-1: [storage, bay3, {height_m: 1.5, side: left}]
  A3-2: [storage, bay3, {height_m: 3, side: left}]
  A4-0: [storage, bay4, {height_m: 0, side: left}]
  A4-1: [storage, bay4, {height_m: 1.5, side: left}]
  A4-2: [storage, bay4, {height_m: 3, side: left}]
  B1-0: [storage, bay1, {height_m: 0, side: right}]
  B1-1: [storage, bay1, {height_m: 1.5, side: right}]
  B1-2: [storage, bay1, {height_m: 3, side: right}]
  B2-0: [storage, bay2, {height_m: 0, side: right}]
  B2-1: [storage, bay2, {height_m: 1.5, side: right}]
  B2-2: [storage, bay2, {height_m: 3, side: right}]
  B3-0: [storage, bay3, {height_m: 0, side: right}]
  B3-1: [storage, bay3, {height_m: 1.5, side: right}]
  B3-2: [storage, bay3, {height_m: 3, side: right}]
  B4-0: [storage, bay4, {height_m: 0, side: right}]
  B4-1: [storage, bay4, {height_m: 1.5, side: right}]
  B4-2: [storage, bay4, {height_m: 3, side: right}]
  # Lane and depth.
  C1: [storage, c1]
  C2: [storage, c2]
  C3: [storage, c3]
  D1: [storage, d1]
  D2: [storage, d2]
  D3: [storage, d3]
  F1: [storage, f1]
  F2: [storage, f2]
  F3: [storage, f3]
  F4: [storage, f4]
deep_lanes:  # from the entry inwards
  bulk_c: {places: [C1, C2, C3], access: lifo}
  bulk_d: {places: [D1, D2, D3], access: lifo}
  staging: {places: [F1, F2, F3, F4], access: fifo}
place_groups: {rack_a: 'A*', rack_b: 'B*'}

# site.yaml with a third bench, at the new node v7.
name: plant
robots:
  forklift:
    names: [r001, r002]
    description: forklift  # its footprint is 1.5 m by 0.7 m
    loaded_footprint: [[0.8, 0.4], [0.8, -0.4], [-0.8, -0.4], [-0.8, 0.4]]
  small: {names: [r003, r004], footprint_radius_m: 0.3}
  vehicle: {names: 'agv*'}
nodes: {
  # Ground floor: a one-way loop, a rack aisle across it, the free zone's entrances, the lift.
  a0: [0, 0], a1: [3, 0], a2: [6, 0], a3: [9, 0], a4: [12, 0], east: [12, 4.5],
  b0: [0, 9], b1: [3, 9], b2: [6, 9], b3: [9, 9], b4: [12, 9], west: [0, 4.5],
  s0: [0, -3], s1: [3, -3], s2: [6, -3], s3: [9, -3], s4: [12, -3],
  n0: [0, 12], n1: [3, 12], n2: [6, 12], n3: [9, 12],
  aisle_1: [6, 3], aisle_2: [6, 6], entrance_1: [-3, 0], entrance_2: [-3, 4.5],
  lift_in: [15, 0], cabin: [15, 4.5], lift_out: [15, 9],
  # Upper floor: a one-way loop through the lift and a door.
  upper_in: [24, 0], upper_cabin: [24, 4.5], upper_out: [24, 9],
  u1: [27, 9], doorway: [30, 9], u2: [33, 9], u3: [33, 4.5], u4: [33, 0], u5: [30, 0], u6: [27, 0],
  v1: [27, 12], v2: [33, 12], v3: [36, 4.5], v4: [36, 0], v5: [30, -3], v6: [27, -3],
  v7: [33, -3]}
edges: [
  [a0, a1, oneway], [a1, a2, oneway], [a2, a3, oneway], [a3, a4, oneway], [a4, east, oneway],
  [east, b4, oneway], [b4, b3, oneway], [b3, b2, oneway], [b2, b1, oneway], [b1, b0, oneway],
  [b0, west, oneway], [west, a0, oneway],
  [a2, aisle_1, oneway], [aisle_1, aisle_2, oneway], [aisle_2, b2, oneway],
  [a0, s0], [a1, s1], [a2, s2], [a3, s3], [a4, s4], [b0, n0], [b1, n1], [b2, n2], [b3, n3],
  [a0, entrance_1], [west, entrance_2],
  [a4, lift_in, oneway], [lift_in, cabin, oneway], [cabin, lift_out, oneway],
  [lift_out, b4, oneway],
  [upper_in, upper_cabin, oneway], [upper_cabin, upper_out, oneway], [upper_out, u1, oneway],
  [u1, doorway, oneway], [doorway, u2, oneway], [u2, u3, oneway], [u3, u4, oneway],
  [u4, u5, oneway], [u5, u6, oneway], [u6, upper_in, oneway],
  [u1, v1], [u2, v2], [u3, v3], [u4, v4], [u5, v5], [u6, v6], [u4, v7]]
racks: [[3.65, 1.5, 5.35, 7.5], [6.65, 1.5, 8.35, 7.5]]
no_turn:
  - {nodes: [aisle_1, aisle_2], only: [forklift]}
free_zones:
  kitting:
    polygon: [[-11, -2], [-4.2, -2], [-4.2, 7], [-11, 7]]
    doors: [entrance_1, entrance_2]
    speed_mps: 0.8
areas:
  rack_aisle: {nodes: [aisle_1, aisle_2], only: forklift}
  # A VDA 5050 vehicle follows lanes, so it must be kept out of the free zone.
  kitting_entrances: {nodes: [entrance_1, entrance_2], only: [forklift, small]}
devices:
  lift: {kind: lift, nodes: {ground: cabin, upper: upper_cabin}, opens_s: 2, rides_s: 6}
  assembly_door: {nodes: [doorway], opens_s: 2}
places: {
  receiving: [station, s2], shipping: [station, n2],
  rack_1: [storage, aisle_1], rack_2: [storage, aisle_2],
  kit_1: [station, kitting, -9.7, -0.5], kit_2: [station, kitting, -9.7, 2.5],
  kit_3: [station, kitting, -9.7, 5.5],
  bench_1: [station, v2], bench_2: [station, v3], bench_3: [station, v7],
  finished: [station, v4],
  charger_1: [charger, s3], charger_2: [charger, s4],
  park_1: [parking, s0], park_2: [parking, s1], park_3: [parking, n0], park_4: [parking, n1],
  park_5: [parking, n3], park_6: [parking, v1], park_7: [parking, v5], park_8: [parking, v6]}
docking:
  receiving: {distance_m: 0.4, margin_m: 0.05}
  shipping: {distance_m: 0.4, margin_m: 0.05}
place_groups: {racks: 'rack_*', kits: 'kit_*', benches: 'bench_*'}
assigned: {park_4: r004, park_5: vehicle}
escape: {keep_clear: [u5, u6, a1]}

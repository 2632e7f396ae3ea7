# Run with: swarm simulate examples/scenarios/tour.yaml --picture tour.png
description: A mixed fleet delivers through a closure, a stuck door, a dead leader and message loss.
site:
  name: plant
  nodes: {a: [0, 0], b: [4, 0], c: [8, 0], d: [12, 0], e: [12, 5], f: [8, 5], g: [4, 5], h: [0, 5],
          p1: [0, -3], p2: [4, -3], p3: [8, -3], c1: [12, -3], in: [0, 8], out: [12, 8],
          gate: [8, 8], lab: [8, 11]}
  edges: [[a, b], [b, c], [c, d], [d, e], [e, f], [f, g], [g, h], [h, a], [b, g], [a, p1], [b, p2],
          [c, p3], [d, c1], [h, in], [e, out], [f, gate], [gate, lab]]
  places: {park_1: [parking, p1], park_2: [parking, p2], park_3: [parking, p3],
           charger: [charger, c1], inbound: [station, in], outbound: [station, out],
           lab: [station, lab]}
  devices:
    lab_door: {kind: door, nodes: [gate]}
coordinators: 3
robots:
  r001: {at: park_1}
  r002: {at: park_2, speed_mps: 0.8, footprint_radius_m: 0.5}
  r003: {at: park_3, vda5050: true, battery: 0.5}
orders:
  - {order_id: pallet, kind: move, pick: inbound, drop: outbound, robot: r001}
  - {order_id: sample, kind: move, pick: lab, drop: inbound, robot: r003}
  - {order_id: errand, at_s: 10, kind: go, drop: outbound, robot: r002}
events:
  - {at_s: 2, for_s: 20, fail: lab_door}
  - {at_s: 5, for_s: 25, block: f-g}
  - {at_s: 15, for_s: 10, kill: leader}
  - {at_s: 35, for_s: 10, message_loss: 0.3}
expect:
  - {state: done, by_s: 120}
  - {order: sample, why_contains: lab_door, by_s: 22}
  - {battery_never_below: 0.4}

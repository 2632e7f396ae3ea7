# A park order's place is a refuge, and was taken for the one that the alarm had sent the robot to.
name: park_order_during_an_alarm
step_s: 0.1
duration_s: 90
site:
  nodes: {a: [0, 0], b: [6, 0], c: [12, 0], d: [30, 0], near: [12, 3]}
  edges: [[a, b], [b, c], [c, d], [c, near]]
  places: {start: [parking, a], near: [parking, near], far: [parking, d]}
robots: {r1: {at: start}}
orders: [{order_id: o, kind: park, drop: far}]
events:
  - {at_s: 3, for_s: 25, alarm: smoke}
expect:
  - {robot: r1, at: near, by_s: 27}

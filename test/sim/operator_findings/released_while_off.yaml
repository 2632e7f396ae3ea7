description: A robot is off during the clean-up, and comes back with its stop. The person releases it then.
site:
  name: row
  nodes: {a: [0, 0], b: [3, 0]}
  edges: [[a, b]]
  places: {park: [parking, a], dock: [station, b]}
coordinators: 1
step_s: 0.1
duration_s: 90
robots: {r1: {at: a}}
check_log: true
actors: {clean_up_from_s: 10}
events:
  - {at_s: 2, stop: r1}
  - {at_s: 3, submit: {order_id: o1, kind: go, drop: dock}}
  - {at_s: 4, kill: r1, for_s: 12}

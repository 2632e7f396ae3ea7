description: One log entry gives a robot a command and registers its reboot, which ends that command.
site:
  name: fork
  nodes: {a: [0, 0], b: [3, 0], c: [6, 0], d: [3, 3]}
  edges: [[a, b], [b, c], [b, d]]
  places: {park: [parking, a], rack_1: [storage, c], rack_2: [storage, d]}
duration_s: 20
step_s: 0.1
robots: {r1: {at: park}}
coordinator: {robot_silent_s: 5}
events:
  - {at_s: 1, load: r1}
  - {at_s: 2, restart: r1}
  - {at_s: 4.7, send: {unload: {robot: r1, place: rack_2}}}

description: >-
  A person stands in the only aisle. The robot passes on the north side, since another robot is
  parked on the south side. With `passing: false` in the site, it waits instead.
site: ../passing/site.yaml
duration_s: 60
step_s: 0.1
lidar: true
robots: {r001: {at: park_1}, r002: {at: park_2}}
people:
  - {at: [8, 0.2], radius_m: 0.3}
orders:
  - {order_id: delivery, kind: go, drop: dock, robot: r001}
expect:
  - {robot: r001, why_contains: is passing an obstacle}

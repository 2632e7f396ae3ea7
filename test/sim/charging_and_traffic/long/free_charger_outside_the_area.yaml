# charger_1 lies in an area for one robot, which all orders cross. r004 has 20 %, over an hour of driving, so it takes
# the free charger_3 and does not keep returning. The orders must end as soon as one robot alone would do them.
seed: 771128
site:
  name: tree
  footprint_radius_m: 0.6
  pose_error_m: 0.1
  nodes:
    f0xm2y0: [0.0, 3.84]
    f0xm1ym1: [1.5, 1.94]
    f0xm1y0: [1.5, 3.84]
    f0xm1y1: [1.5, 5.85]
    f0x0ym2: [3.0, 0.0]
    f0x0ym1: [3.0, 1.94]
    f0x0y0: [3.0, 3.84]
    f0x0y1: [3.0, 5.85]
    f0x1ym1: [4.5, 1.94]
    f0x1y0: [4.5, 3.84]
    f0x1y1: [4.5, 5.85]
    f0x2y0: [6.0, 3.84]
  edges:
  - [f0x0y0, f0x1y0]
  - [f0x0y0, f0xm1y0]
  - [f0x0y0, f0x0ym1]
  - [f0xm1y0, f0xm1ym1]
  - [f0x0y0, f0x0y1]
  - [f0x1y0, f0x1y1]
  - [f0x1y0, f0x1ym1]
  - [f0xm1y0, f0xm2y0]
  - [f0x1y0, f0x2y0]
  - [f0xm1y0, f0xm1y1]
  - [f0x0ym1, f0x0ym2]
  places:
    station_1: [station, f0x1y1]
    station_2: [station, f0x0y1]
    station_3: [station, f0xm1ym1]
    charger_1: [charger, f0x1ym1]
    charger_2: [charger, f0xm2y0]
    charger_3: [charger, f0x2y0]
    parking_1: [parking, f0xm1y1]
    station_4: [station, f0x0ym2]
  devices:
    door_1:
      kind: door
      nodes: [f0x0ym1]
      opens_s: 2
  areas:
    charging:
      nodes: [f0x1ym1, f0x1y0, f0x0y0]
      robots_max: 1
robots:
  r001: {at: f0x2y0, battery: 0.872}
  r002: {at: f0xm2y0, battery: 0.663}
  r003: {at: f0xm1y1, battery: 0.121}
  r004: {at: f0x1ym1, battery: 0.196}
duration_s: 200
robot: {speed_mps: 0.3, battery_drive_h: 8.0}
world: {pick_s: 2, drop_s: 2, charge_hours: 1.0}
orders:
- {order_id: o1, kind: move, pick: station_4, drop: station_2}
- {order_id: o2, kind: go, drop: station_1}
- {order_id: o3, kind: move, pick: station_1, drop: station_3}
- {order_id: o4, kind: go, drop: station_4}
- {order_id: o5, kind: go, drop: station_1}
step_s: 0.05
expect:
- {state: done, by_s: 127}

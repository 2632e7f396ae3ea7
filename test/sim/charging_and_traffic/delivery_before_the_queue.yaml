# All nine robots are low. r007 waits in traffic on its way to the pick of o1, and passes the
# chargers with the load. It must neither give the order back nor join their queue.
seed: 771007
site:
  name: floors
  footprint_radius_m: 0.75
  pose_error_m: 0.1
  nodes: {
    f0xm1y0: [0.0, 2.47], f1xm1y0: [0.0, 17.5], f0x0ym1: [2.13, 0.0], f1x0ym1: [2.13, 15.03],
    f0x0y0: [2.13, 2.47], f1x0y0: [2.13, 17.5], f0x0y1: [2.13, 5.03], f1x0y1: [2.13, 20.07],
    f0x1ym1: [4.69, 0.0], f1x1ym1: [4.69, 15.03], f0x1y0: [4.69, 2.47], f1x1y0: [4.69, 17.5],
    f0x1y1: [4.69, 5.03], f1x1y1: [4.69, 20.07], f0x2ym1: [6.69, 0.0], f1x2ym1: [6.69, 15.03],
    f0x2y0: [6.69, 2.47], f1x2y0: [6.69, 17.5], f1x2y1: [6.69, 20.07], f0x3ym1: [9.09, 0.0],
    f0x3y0: [9.09, 2.47], f1x3y0: [9.09, 17.5], f0x3y1: [9.09, 5.03], f1x3y1: [9.09, 20.07],
    f0x4y0: [11.29, 2.47], f1x4y0: [11.29, 17.5]}
  edges: [
    [f0x0y0, f0x1y0], [f0x1y0, f0x2y0], [f0x2y0, f0x3y0], [f0x3y0, f0x4y0], [f0x0y0, f0xm1y0],
    [f0x0y0, f0x0y1], [f1x0y0, f1x1y0], [f1x1y0, f1x2y0], [f1x2y0, f1x3y0], [f1x3y0, f1x4y0],
    [f1x0y0, f1xm1y0], [f1x0y0, f1x0y1], [f0x0y0, f0x0ym1], [f0x3y0, f0x3y1], [f0x1y0, f0x1ym1],
    [f0x2y0, f0x2ym1], [f1x2y0, f1x2ym1], [f1x1y0, f1x1y1], [f1x0y0, f1x0ym1], [f1x3y0, f1x3y1],
    [f0x1y0, f0x1y1], [f1x1y0, f1x1ym1], [f1x2y0, f1x2y1], [f0x3y0, f0x3ym1]]
  places: {
    station_1: [station, f1x4y0], station_2: [station, f0x4y0], station_3: [station, f0x0ym1],
    station_4: [station, f0x3y1], charger_1: [charger, f0x1ym1], charger_2: [charger, f0x2ym1],
    parking_1: [parking, f1x2ym1], parking_2: [parking, f1x1y1], parking_3: [parking, f1x0ym1],
    parking_4: [parking, f1x3y1], parking_5: [parking, f0x1y1], parking_6: [parking, f1x1ym1],
    parking_7: [parking, f1x2y1], parking_8: [parking, f0x3ym1]}
  devices:
    lift_1: {kind: lift, opens_s: 2, rides_s: 2, nodes: {floor_0: f0xm1y0, floor_1: f1xm1y0}}
    lift_2: {kind: lift, opens_s: 2, rides_s: 3, nodes: {floor_0: f0x0y1, floor_1: f1x0y1}}
  areas:
    charging: {nodes: [f0x2ym1, f0x2y0, f0x3y0], robots_max: 1}
robots:
  r001: {at: f0x2ym1, battery: 0.267}
  r002: {at: f1x0ym1, battery: 0.197}
  r003: {at: f1x1y1, battery: 0.128}
  r004: {at: f1x2ym1, battery: 0.12}
  r005: {at: f0x3ym1, battery: 0.221}
  r006: {at: f1x3y1, battery: 0.151}
  r007: {at: f0x1y1, battery: 0.244}
  r008: {at: f1x1ym1, battery: 0.29}
  r009: {at: f1x2y1, battery: 0.174}
duration_s: 400
step_s: 0.05
robot: {speed_mps: 1.5, battery_drive_h: 0.161}
world: {pick_s: 1, drop_s: 1, charge_hours: 0.01}
orders:
  - {order_id: o1, kind: move, pick: station_3, drop: station_2, robot: r007}
  - {order_id: o2, kind: go, drop: station_4}
  - {order_id: o3, kind: go, drop: station_4}
  - {order_id: o4, kind: move, pick: station_2, drop: station_4}
  - {order_id: o5, kind: move, pick: station_3, drop: station_2, at_s: 5}
  - {order_id: o6, kind: go, drop: station_1}
  - {order_id: o7, kind: move, pick: station_3, drop: station_2}
  - {order_id: o8, kind: go, drop: station_1}
  - {order_id: o9, kind: go, drop: station_2, at_s: 1}
  - {order_id: o10, kind: go, drop: parking_2}
  - {order_id: o11, kind: move, pick: station_2, drop: station_3}
expect: [
  {order: o1, state: done, by_s: 170}, {order: o2, state: any}, {order: o3, state: any},
  {order: o4, state: any}, {order: o5, state: any}, {order: o6, state: any},
  {order: o7, state: any}, {order: o8, state: any}, {order: o9, state: any},
  {order: o10, state: any}, {order: o11, state: any}]

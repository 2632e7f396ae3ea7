description: A site change removes one of two lifts.
seed: 23
duration_s: 36
step_s: 0.1
robots:
  r2: {}
expect:
  - {battery_never_below: 0}
events:
  - {at_s: 25.7, send: {change_site: {text: {devices: {lift_1: null}}}}}
site:
  name: floors
  footprint_radius_m: 0.35
  nodes:
    f0xm1y0: [0.0, 1.63]
    f1xm1y0: [0.0, 14.85]
    f0x0ym1: [1.63, 0.0]
    f1x0ym1: [1.63, 13.22]
    f0x0y0: [1.63, 1.63]
    f1x0y0: [1.63, 14.85]
    f0x0y1: [1.63, 3.22]
    f1x0y1: [1.63, 16.44]
    f0x1ym1: [3.66, 0.0]
    f1x1ym1: [3.66, 13.22]
    f0x1y0: [3.66, 1.63]
    f1x1y0: [3.66, 14.85]
    f0x1y1: [3.66, 3.22]
    f1x1y1: [3.66, 16.44]
    f0x2y0: [11.54, 1.63]
    f1x2y0: [11.54, 14.85]
  edges:
    - [f0x0y0, f0x1y0]
    - [f0x0y0, f0xm1y0]
    - [f0x1y0, f0x2y0]
    - [f1x0y0, f1x1y0]
    - [f1x0y0, f1xm1y0]
    - [f1x1y0, f1x2y0]
    - [f0x1y0, f0x1y1]
    - [f0x1y0, f0x1ym1]
    - [f0x0y0, f0x0ym1]
    - [f1x1y0, f1x1ym1]
    - [f0x0y0, f0x0y1]
    - [f1x1y0, f1x1y1]
    - [f1x0y0, f1x0y1]
    - [f1x0y0, f1x0ym1]
  places:
    station_1: [station, f0x1y1]
    station_2: [station, f0x1ym1]
    storage_1: [storage, f0x0ym1]
    storage_2: [storage, f1x1ym1]
    storage_3: [storage, f0x0y1]
    charger_1: [charger, f1x1y1]
    parking_1: [parking, f1x0y1]
    parking_2: [parking, f1x0ym1]
  devices:
    lift_1: {kind: lift, opens_s: 2, rides_s: 2, nodes: {floor_0: f0xm1y0, floor_1: f1xm1y0}}
    lift_2: {kind: lift, opens_s: 2, rides_s: 2, nodes: {floor_0: f0x2y0, floor_1: f1x2y0}}

description: Four robots and a burst of orders into and out of storage, to compare allocators.
site:
  warehouse: {columns: 6, blocks: 1}
robots: 4
step_s: 0.05
orders:
  - {at_s: 0, kind: move, pick: station_01, drop: storage_02_1_04}
  - {at_s: 12, kind: move, pick: storage_03_1_02, drop: station_04}
  - {at_s: 24, kind: move, pick: station_06, drop: storage_01_1_04}
  - {at_s: 36, kind: move, pick: storage_04_1_01, drop: station_05}
  - {at_s: 48, kind: move, pick: station_03, drop: storage_04_1_04}
  - {at_s: 60, kind: move, pick: storage_02_1_01, drop: station_02}
  - {at_s: 72, kind: move, pick: station_05, drop: storage_01_1_03}
  - {at_s: 84, kind: move, pick: storage_05_1_02, drop: station_04}
  - {at_s: 96, kind: move, pick: station_01, drop: storage_01_1_01}
  - {at_s: 108, kind: move, pick: storage_02_1_03, drop: station_05}
  - {at_s: 120, kind: move, pick: station_05, drop: storage_03_1_01}
  - {at_s: 132, kind: move, pick: storage_05_1_03, drop: station_04}

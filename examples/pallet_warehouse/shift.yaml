description: Eight hours in the pallet warehouse, through a leader failover and a dead forklift.
site: site.yaml
duration_s: 28800
step_s: 0.1
coordinators: 3
# Raft's timers are slower than their defaults, which allows the coarse time step.
coordinator: {tick_s: 0.1, heartbeat_s: 0.2, election_min_s: 0.6, election_max_s: 1.2, lease_s: 3}
world: {charge_hours: 0.5}
robots:
  r001: {at: park_1}
  r002: {at: park_2, battery: 0.35}
  agv1: {at: park_3, vda5050: true}
pallets:
  readers: before_pick
  stock: {A1-0: PAL-01, A1-1: PAL-02, A2-0: PAL-03, A2-2: PAL-04, A3-1: PAL-05, A4-2: PAL-06,
          B1-0: PAL-07, B1-2: PAL-08, B2-1: PAL-09, B3-0: PAL-10, B3-2: PAL-11, B4-1: PAL-12,
          C3: PAL-13, D3: PAL-14, D2: PAL-15, F4: PAL-16}
orders:
  # These name only the load. PAL-14 is behind PAL-15, so `buried` waits for `in_front`.
  - {order_id: top, kind: move, load_id: PAL-08, drop: shipping, robot: r002}
  - {order_id: buried, kind: move, load_id: PAL-14, drop: shipping}
  - {order_id: in_front, kind: move, load_id: PAL-15, drop: bulk_c}
  # PAL-09 goes into the FIFO lane, and PAL-16 leaves it first.
  - {order_id: rescued, kind: move, load_id: PAL-09, drop: staging, robot: r001}
  - {order_id: oldest, kind: move, pick: staging, drop: shipping, at_s: 60}
  # The regular flows. A FIFO lane must run empty before its far end is used again.
  - {order_id: put_away, at_s: 300, every_s: 400, kind: move, pick: receiving, drop: rack_a}
  - {order_id: ship, at_s: 300, every_s: 400, kind: move, pick: staging, drop: shipping}
  - {order_id: stage, at_s: 480, every_s: 400, kind: move, pick: rack_a, drop: staging}
  - {order_id: bulk_in, at_s: 370, every_s: 400, kind: move, pick: receiving, drop: bulk_c}
  - {order_id: bulk_out, at_s: 570, every_s: 400, kind: move, pick: bulk_c, drop: shipping}
events:
  # The leader dies just after the destination of a carried pallet is changed.
  - {at_s: 22, amend: {order_id: top, drop: B4-2}}
  - {at_s: 23, for_s: 20, kill: leader}
  # r001 dies with a pallet. People bring that to receiving, and repair the forklift.
  - {at_s: 60, for_s: 22, kill: r001}
  - {at_s: 70, strand: {robot: r001, place: receiving}}
  - {at_s: 73, clear: r001}
  - {at_s: 80, enrol: {robot: r001, node: park_1}}
expect:
  - {order: buried, why_contains: PAL-15, by_s: 20}
  - {pallet: PAL-08, at: B4-2}
  - {pallet: PAL-15, at: C2}
  - {pallet: PAL-14, at: shipping}
  - {pallet: PAL-16, at: shipping}

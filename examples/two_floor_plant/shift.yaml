description: Eight hours in the plant, through a site change, alarms and a dead robot.
site: site.yaml
duration_s: 28800
step_s: 0.1
confirm_every_s: 15
robot: {speed_mps: 1.2}
world: {charge_hours: 0.5}
robots:
  r001: {at: park_1}
  r002: {at: park_2, battery: 0.6}
  r003: {at: park_3}
  r004: {at: park_4}
  agv1: {at: park_5, vda5050: true}
orders:
  # Only the forklifts may enter the rack aisle.
  - {order_id: putaway, every_s: 400, kind: move, pick: receiving, drop: racks}
  - {order_id: supply, every_s: 400, at_s: 60, kind: move, pick: racks, drop: benches,
     confirm: {at: drop, prompt: Take the pallet}}
  - {order_id: kit, every_s: 400, kind: move, pick: kits, drop: benches, robot: r003,
     confirm: {at: pick, prompt: Load the kit}}
  - {order_id: empties, every_s: 400, kind: move, pick: bench_1, drop: kits, robot: r004}
  - {order_id: goods, every_s: 400, kind: move, pick: finished, drop: shipping, robot: agv1}
  - {order_id: new_bench, at_s: 200, kind: move, pick: kit_2, drop: bench_3, robot: r001}
events:
  - {at_s: 40, change_site: site_extended.yaml}
  - {at_s: 470, for_s: 90, alarm: {text: smoke, area: upper}}
  # r004 dies on its way to a pick. It is taken away, and comes back repaired.
  - {at_s: 810, for_s: 186, kill: r004}
  - {at_s: 870, clear: r004}
  - {at_s: 990, enrol: {robot: r004, node: park_4}}
  - {at_s: 10830, for_s: 10, kill: leader}
  - {at_s: 18050, for_s: 120, alarm: {text: drill, area: ground}}

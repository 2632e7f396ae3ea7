# The measured sections of docs/reference/performance.md; `swarm bench page [SECTION ...]` rewrites them.
#
# run:    the commands of a section, by a short name.
# text:   Markdown. {NAME.key.key} is a value of that command's JSON report, where a number selects an item of a list.
#         Times get their unit; a format may follow a colon, as in {NAME.key:.1%}.
# shared: the figures are of virtual time or CPU time, so two such sections run at once.
# long:   measured only when it is named.

leader:
  run: {a: swarm bench leader --robots 300}
  text: |
    Three coordinators lead 300 robots over DDS, which all begin to work at once. At {a.messages_per_s:,.0f} reports per
    second, the leader uses {a.cores:.2f} core and {a.memory_mib} MiB. The robots are real agents in one process, which
    tick at 5 Hz and have no lidar.

leader-1000:
  long: true
  run: {a: swarm bench leader --duration 600, b: swarm bench leader --kills 3}
  text: |
    With 1,000 robots and {a.messages_per_s:,.0f} reports per second, the leader uses {a.cores:.2f} core. In ten minutes
    there were {a.elections} elections and {a.lease_stops} lease stops, and its memory grew from
    {a.memory_samples_mib.0:.0f} to {a.memory_mib:.0f} MiB. The robots' process fell behind by {a.replay_late_s:.0f} s
    in total. After three kills, a new leader had renewed every lease within {b.all_leases_s}.

demo:
  run: {a: swarm demo --robots 100 --duration 45}
  text: |
    The demo simulates 100 robots over DDS, and kills the leader and then a majority of coordinators. It lost
    {a.orders_lost} orders and duplicated {a.orders_duplicated}; {a.overlaps} robots collided, and the failover stopped
    {a.robots_stopped_in_failover}.

    | | Measured | The demo fails above |
    |---|--:|--:|
    | Real-time factor | {a.real_time_factor} | |
    | CPU seconds per simulated second | {a.cpu_s_per_simulated_s} | |
    | Late control ticks | {a.tick_overrun_ratio:.2%} | 1 % |
    | Robot decision, CPU time, p99 | {a.decision_cpu_s.p99} | 10 ms |
    | Route planning, CPU time, p99 | {a.route_cpu_s.p99} | 50 ms |
    | Quorum loss until all robots have stopped | {a.safe_stop_s_max} s | {a.safe_stop_bound_s} |

demo-throughput:
  long: true
  run: {a: swarm demo --robots 100}
  text: |
    Over 600 s the fleet completes {a.orders_per_hour} orders per simulated hour, {a.ghost_ratio:.2f} of the
    congestion-free upper bound.

consensus:
  run: {a: swarm bench consensus --trials 14 --writes 500}
  text: |
    | | Coordinators | etcd |
    |---|--:|--:|
    | Commit latency, p50 / p99 | {a.groups.swarm.commit_s.p50} / {a.groups.swarm.commit_s.p99} | {a.groups.etcd.commit_s.p50} / {a.groups.etcd.commit_s.p99} |
    | Leader killed until the next write, p50 / max | {a.groups.swarm.failover_s.p50} / {a.groups.swarm.failover_s.max} | {a.groups.etcd.failover_s.p50} / {a.groups.etcd.failover_s.max} |
    | Writes per second, 32 in flight | {a.groups.swarm.writes_per_s} | {a.groups.etcd.writes_per_s} |

stop:
  run: {a: swarm bench stop --robots 10 --trials 4}
  text: |
    Ten robots, each in its own process, get single stop messages beside two busy loops. The publisher imitates
    `ros2 topic pub --once`.

    | Until the last robot has stopped | Within 0.5 s | Median | Worst |
    |---|--:|--:|--:|
    | Three coordinators | {a.with coordinators.in_time} of {a.with coordinators.trials} | {a.with coordinators.median_s} | {a.with coordinators.worst_s} |
    | No coordinator | {a.without.in_time} of {a.without.trials} | {a.without.median_s} | {a.without.worst_s} |

gateway-stop:
  run: {a: swarm bench gateway-stop --phases idle everything}
  text: |
    An idle gateway answers a stop for one robot in {a.phases.idle.time_s.one robot.p50} (median). While it processes
    its costliest inputs all at once, the slowest of {a.phases.everything.time_s.published.count} stops was published
    after {a.worst_s.published}. The slowest response took {a.worst_s.one robot} for one robot and {a.worst_s.fleet} for
    the fleet, and the gateway used {a.memory_mb} MB.

gateway-site:
  run: {a: swarm bench gateway-site}
  text: |
    During {a.changes} live changes of the demo site, the slowest of {a.stops} stops was answered in {a.slowest_s}.
    {a.unanswered} got no answer, and {a.unconfirmed} were not confirmed by the robots.

start:
  run: {a: swarm bench start --runs 3}
  text: |
    Without a camera, a launched edge node is active after {a.ros2 launch.this version.wall_s} and then uses
    {a.ros2 launch.this version.memory_mib} MiB (medians, on the demo site).

recorder:
  run: {a: swarm bench recorder --duration 90}
  shared: true
  text: |
    For a simulated robot that drives {a.driven_m:.0f} m with a lidar, the agent's tick takes {a.tick_s} of CPU time. The recorder
    adds {a.in_tick_percent:.1f} % within the tick, and {a.between_percent:.1f} % between ticks, where a checkpoint takes
    {a.checkpoint_s}. The longest tick took {a.recorded_tick_max_s}, and {a.tick_max_s} without the recorder. One recording
    has {a.file_mib:.1f} MiB and takes {a.encoding_s} to encode, in steps of up to {a.encoding_step_max_s}.

gateway:
  run: {a: swarm bench gateway --duration 10}
  text: |
    At 300 orders per second over HTTP, {a.accepted} of {a.asked} were accepted, with a latency of {a.p50_s} (p50) and
    {a.p99_s} (p99). The gateway used {a.cores.gateway:.2f} core. Latency runs from the scheduled send time to the 201,
    with a token and an idempotency key; no robots run.

bridge:
  run: {a: swarm bench bridge nats --orders 500 --kills 1 --rounds 0}
  text: |
    Of {a.events} events sent to NATS while the gateway, the broker and the leader were each killed once, {a.lost} were
    lost, {a.twice} duplicated and {a.out_of_turn} reordered.

vda5050:
  run: {a: swarm bench vda5050 --span 10}
  text: |
    Driving 100 virtual VDA 5050 vehicles takes {a.cores:.2f} core. A grant becomes an order update within
    {a.order_update_p99_s} (p99).

perception:
  run:
    a: swarm bench perception --frames 100 --rate 200
    b: swarm bench perception --frames 100 --rate 200 --model floor
  text: |
    From a camera image of up to 1280 x 720 pixels to the result, the p99 is {a.worst_p99_s} with the lane model and
    {b.worst_p99_s} with the `floor` detector.

traffic:
  shared: true
  run: {a: swarm bench traffic --map config/site.yaml --loss 0.3 --delay 0.1 --duration 240 --settle 60}
  text: |
    On the demo site, 100 real agents and a real coordinator run in virtual time, with 30 % message loss and 100 ms
    delay. They reach {a.goals_per_hour} goals per hour, **{a.ghost_ratio:.2f} of what they reach when each drives
    alone**, with {a.contacts} contacts. The longest wait is {a.longest_wait_s}.

allocation:
  shared: true
  run: {a: swarm bench orders --allocation --runs 3 --burst-robots 10}
  text: |
    One allocation takes this much CPU time with Numba (median). The gap is the cost per robot above the optimum.

    | Allocator | 100 robots, 1,000 orders | Gap | 1,000 robots, 10,000 orders | Gap |
    |---|--:|--:|--:|--:|
    | `hungarian`, default time budget | {a.sizes.0.strategies.hungarian in a leader's box.time_s.p50} | {a.sizes.0.strategies.hungarian in a leader's box.gap_s:.1f} s | {a.sizes.1.strategies.hungarian in a leader's box.time_s.p50} | {a.sizes.1.strategies.hungarian in a leader's box.gap_s:.1f} s |
    | `auction` | {a.sizes.0.strategies.auction.time_s.p50} | {a.sizes.0.strategies.auction.gap_s:.1f} s | {a.sizes.1.strategies.auction.time_s.p50} | {a.sizes.1.strategies.auction.gap_s:.1f} s |
    | `greedy` | {a.sizes.0.strategies.greedy.time_s.p50} | {a.sizes.0.strategies.greedy.gap_s:.1f} s | {a.sizes.1.strategies.greedy.time_s.p50} | {a.sizes.1.strategies.greedy.gap_s:.1f} s |

racks:
  shared: true
  run: {a: swarm bench orders --places 50000}
  text: |
    Among {a.places} rack places, matching {a.robots} idle robots with 1,000 orders takes {a.allocation_s.p50} (p50) and
    {a.allocation_s.p99} (p99) of CPU time.

deep-lanes:
  shared: true
  run: {a: swarm bench orders --lanes 10}
  text: |
    A block of {a.places} places in lanes of five first refuses a drop when it is {a.lifo.fill:.0%} full with `lifo`
    lanes, and {a.fifo.fill:.0%} with `fifo` lanes.

contacts:
  shared: true
  run: {a: swarm bench contacts --map config/site.yaml --robot-seconds 20000 --seconds 50 --workers 1}
  text: |
    In {a.seeds} seeded runs of 100 robots with message loss, delay, blackouts, and killed leaders and robots, there were
    **{a.contacts} collisions and {a.violations} invariant violations in {a.robot_seconds} robot-seconds**
    ({a.driven_m} m). Without `--robot-seconds` the command runs a million.

site:
  shared: true
  run: {a: swarm bench site --robots 20 --duration 200}
  text: |
    A site change under 20 working robots removes an aisle, reverses a lane, moves three nodes and adds a place. It is in
    force after {a.changed.took_s} of virtual time, and throughput is then {a.ratio:.2f} of an undisturbed fleet's.

desk:
  run: {a: swarm bench desk --repeats 1 --span 3}
  text: |
    In headless Chromium without a GPU, the web UI draws the first robots after {a.load to first robots drawn:.2f} s. It
    reaches {a.pictures a second, 100 robots:.0f} frames per second with a recording of 100 robots, and
    {a.pictures a second, 1000 robots:.0f} with ten copies of it.

order-table:
  long: true
  run: {a: swarm bench order-table}
  text: |
    Filtering or sorting 10,000 open orders takes at most {a.slowest_median_ms:.0f} ms (the slowest median).

avoidance:
  shared: true
  run: {a: swarm bench avoidance --loss 0.3 --decisions 1000}
  text: |
    In a free zone, 20 robots swap sides of an 8 m circle at 0.5 m/s. Messages have 30 % loss and 100 ms mean delay,
    actuation is up to 50 ms late, and the pose error is up to 2 cm. {a.arrived} robots arrived, half of them within
    {a.arrive_s.p50}, with {a.contacts} contacts and a smallest gap of {a.least_gap_m:.2f} m. A decision with 99
    neighbors takes {a.decision_cpu_s.p50} of CPU time (median).

route:
  shared: true
  run:
    a: NUMBA_DISABLE_JIT=0 swarm bench route --map 500x140 --orders 300
    b: NUMBA_DISABLE_JIT=1 swarm bench route --map 500x140 --orders 50
  text: |
    On a generated warehouse of {a.setting.nodes} nodes, the route to a goal that no robot has used takes this much CPU
    time, without look-ahead:

    | | p50 | p99 |
    |---|--:|--:|
    | With Numba | {a.groups.new.processor_s.p50} | {a.groups.new.processor_s.p99} |
    | With SciPy | {b.groups.new.processor_s.p50} | {b.groups.new.processor_s.p99} |

storage:
  shared: true
  run: {a: swarm bench orders --memory 10000, b: swarm bench orders --days 365}
  text: |
    The event log of 10,000 finished orders takes {a.rows.9.event_log_mib} MiB. The hourly report data of a year at 2,500
    orders per hour takes {b.store_mib} MiB, without quarter hours and audit trail. That year is one aggregated day,
    copied to the others.

growth:
  long: true
  run: {a: swarm bench orders --growth 100000}
  text: |
    A leader's replicated state takes {a.rows.0.snapshot_bytes} bytes after {a.rows.0.orders} orders, and
    {a.rows.14.snapshot_bytes} after {a.rows.14.orders}. All of its objects take {a.rows.0.objects_mib} and
    {a.rows.14.objects_mib} MiB, and vary as caches fill and are emptied.
    Of the orders, {a.totals.orders_cancelled} were cancelled; {a.totals.orders_refused} more
    were rejected. The command names every table that keeps growing. Its robots answer without moving, and
    `orders_remembered` is {a.remembered}: with the default, the ids of ended orders accumulate up to one million.

physics:
  shared: true
  run: {a: swarm bench physics --robots 100 --physics kinematic mujoco}
  text: |
    Simulating 100 ms of 100 driving robots takes {a.100 robots.kinematic forces.p50_s} of CPU time with kinematic
    bodies, and {a.100 robots.mujoco forces.p50_s} with MuJoCo on 400 slippery patches (medians).

gazebo:
  long: true
  run: {a: swarm bench physics --robots 100 --physics gazebo}
  text: |
    With Gazebo the same takes {a.100 robots.gazebo forces.p50_s}, or {a.100 robots.gazebo wheels.p50_s} with driven
    wheels.

seals:
  shared: true
  run: {a: swarm bench seals}
  text: |
    The cryptography of message authentication costs a fleet of 100 robots {a.cores:.3f} core.

dispatch:
  long: true
  run: {a: 'swarm bench dispatch --seeds 1,2'}
  text: |
    Transports into and out of storage are compared with a baseline, over two seeds. Loads are shares of the baseline's
    saturated rate, with random arrivals. Runs at 60 % last only 10 to 20 simulated minutes.

    | Site, robots | Saturated: orders per hour | 90 %: order time | Empty travel | 60 %: order time | Empty travel |
    |---|--:|--:|--:|--:|--:|
    | `small`, 4 | {a.small.saturated.change.per_hour:+.0%} | {a.small.90 %.change.order:+.0%} | {a.small.90 %.change.empty:+.0%} | {a.small.60 %.change.order:+.0%} | {a.small.60 %.change.empty:+.0%} |
    | `hall`, 8 | {a.hall.saturated.change.per_hour:+.0%} | {a.hall.90 %.change.order:+.0%} | {a.hall.90 %.change.empty:+.0%} | {a.hall.60 %.change.order:+.0%} | {a.hall.60 %.change.empty:+.0%} |
    | `demo`, 20 | {a.demo.saturated.change.per_hour:+.0%} | {a.demo.90 %.change.order:+.0%} | {a.demo.90 %.change.empty:+.0%} | {a.demo.60 %.change.order:+.0%} | {a.demo.60 %.change.empty:+.0%} |

    The baseline is this version without look-ahead and opportunity charging.

planning:
  long: true
  run: {a: swarm bench batch, b: swarm bench charging}
  text: |
    A batch of 200 orders takes {a.more_robot_time:.1%} more robot time, and {a.more_empty:.0%} more empty travel, than
    PyVRP's offline plan. Opportunity charging gives {b.more_orders:.1%} more orders in the peaks of a day.

camera:
  long: true
  run: {a: swarm bench camera}
  text: |
    When a person steps into an aisle, the robot stops in {a.stops} of 20 seeds, and the least gap is
    {a.least_gap_m:.2f} m. From image to detection takes {a.cpu_s.p99} of CPU time and {a.wall_s.p99} of wall time (p99).

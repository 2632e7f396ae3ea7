# The measured sections of docs/reference/performance.md; `swarm bench page [SECTION ...]` rewrites them.
#
# run:    the commands of a section, by a short name.
# text:   Markdown. {NAME.key.key} is a value of that command's JSON report, where a number selects an item of a list.
#         Times get their unit; a format may follow a colon, as in {NAME.key:.1%}.
# shared: the figures are of virtual time or CPU time, so two such sections run at once.
# long:   measured only when it is named.
# plot:   an image with `panels` by title. Each draws `lines` over the fleet sizes `robots`; a line is a figure as in
#         the text, in which ROBOTS stands for the size.

fleet-size:
  long: true
  run:
    orders: swarm bench throughput config/site.yaml --robots 25 50 100 150 --seeds 1 --duration 420 --plot ''
    r100: swarm bench leader --robots 100
    r300: swarm bench leader --robots 300
    r600: swarm bench leader --robots 600
    r1000: swarm bench leader --duration 1800
  plot:
    file: docs/images/fleet_size.png
    panels:
      Orders per hour on the demo site:
        robots: [25, 50, 100, 150]
        lines:
          measured: orders.orders_per_hour.site.ROBOTS.measured
          congestion-free bound: orders.orders_per_hour.site.ROBOTS.congestion_free
      CPU load of the leader [cores]:
        robots: [100, 300, 600, 1000]
        lines: {measured: rROBOTS.cores}
  text: |
    ![Throughput and the leader's CPU load against the number of robots](../images/fleet_size.png)

    | Robots | Reports per second | Leader's cores | Leader's memory |
    |--:|--:|--:|--:|
    | 100 | {r100.messages_per_s:,.0f} | {r100.cores:.2f} | {r100.memory_mib:.0f} MiB |
    | 300 | {r300.messages_per_s:,.0f} | {r300.cores:.2f} | {r300.memory_mib:.0f} MiB |
    | 600 | {r600.messages_per_s:,.0f} | {r600.cores:.2f} | {r600.memory_mib:.0f} MiB |
    | 1,000 | {r1000.messages_per_s:,.0f} | {r1000.cores:.2f} | {r1000.memory_mib:.0f} MiB |

    In 30 minutes with 1,000 robots there were {r1000.elections} elections and {r1000.lease_stops} lease stops. The
    leader's memory was {r1000.memory_samples_mib.2:.0f} MiB after 9 minutes, {r1000.memory_samples_mib.5:.0f} after 18,
    {r1000.memory_samples_mib.7:.0f} after 24 and {r1000.memory_mib:.0f} at the end.
    The robots' process fell behind by {r1000.replay_late_s:.0f} s in total.

large-failover:
  long: true
  run: {a: swarm bench leader --kills 3}
  text: |
    After three kills of the leader of 1,000 robots, a new one had renewed every lease within {a.all_leases_s}. The
    numbers of robots that stopped were {a.lease_stops}.

demo:
  long: true
  run: {a: swarm demo}
  text: |
    The demo simulates 100 robots over DDS, and kills the leader and then a majority of coordinators. It lost
    {a.orders_lost} orders and duplicated {a.orders_duplicated}; {a.overlaps} robots collided, and the failover stopped
    {a.robots_stopped_in_failover}. Over 600 s the fleet completes {a.orders_per_hour} orders per simulated hour,
    {a.ghost_ratio:.2f} of the congestion-free bound.

    | | Measured | The demo fails above |
    |---|--:|--:|
    | Real-time factor | {a.real_time_factor} | |
    | CPU seconds per simulated second | {a.cpu_s_per_simulated_s} | |
    | Late control ticks | {a.tick_overrun_ratio:.2%} | 1 % |
    | Robot decision, CPU time, p99 | {a.decision_cpu_s.p99} | 10 ms |
    | Route planning, CPU time, p99 | {a.route_cpu_s.p99} | 50 ms |
    | Quorum loss until all robots have stopped | {a.safe_stop_s_max} s | {a.safe_stop_bound_s} |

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
  run: {a: swarm bench start}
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
    a: swarm bench perception
    b: swarm bench perception --model floor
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

contacts:
  long: true
  run: {a: swarm bench contacts --map config/site.yaml --robot-seconds 130000}
  text: |
    In {a.seeds} seeded runs of 100 robots there were **{a.contacts} collisions and {a.violations} invariant violations in
    {a.robot_seconds} robot-seconds** ({a.driven_m} m). They had message loss, delay, blackouts, killed leaders and robots,
    and {a.late_ticks} delays of control ticks. For {a.robot_seconds_on_harsh_bases} of those seconds the bases were harsh.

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

camera:
  long: true
  run: {a: swarm bench camera}
  text: |
    When a person steps into an aisle, the robot stops in {a.stops} of 20 seeds, and the least gap is
    {a.least_gap_m:.2f} m. From image to detection takes {a.cpu_s.p99} of CPU time and {a.wall_s.p99} of wall time (p99).

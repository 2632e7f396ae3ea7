# All parameters of the coordinator node; what robots vouch for must be as in robot.yaml, with their defaults.
# In a file for other nodes too, those below `coordinator:` count for this kind alone.
# Written by `python3 -m robot_swarm_orch.nodes.params config`.
/**:
  ros__parameters:
    # What every node of this package needs to know.
    site_file: ''  # path of the site YAML; empty: the demo warehouse
    site_id: ''  # names the shard in topics; empty: the name in the site file
    autostart: true  # configure and activate at start, without a lifecycle manager
    executor: 'single'  # rclpy's executor: single, multi or events
    nice: 0  # niceness of all threads: the higher, the more others go first; 0 to 19
    in_batches: false  # for simulations, cheaper but some milliseconds later: threads that wake wait for a core, and the robots of a process tick several at a time
    simulation_time: false  # for simulated fleets only: ticks, leases and timers follow the simulator's clock instead of the steady one; a real robot rejects it (docs/how_to/simulate.md)
    frame_groups: []  # for simulated fleets only: the robots that share a process and exchange frames, as one text of ids with spaces for each process; empty: no frames
    metrics_port: 0  # port of the Prometheus endpoint of this process; 0: none; 0 to 65535
    metrics_address: '127.0.0.1'  # address that the endpoint listens on; 0.0.0.0: all, for a scraper elsewhere
    log_format: 'text'  # text: warnings and errors, as ROS writes them; json: every event, a line each; may be set while the node runs
    diagnostics: true  # speak on /diagnostics once a second; may be set while the node runs
    fleet_keys: ''  # folder with the roster of the fleet and the key of this node: words are signed, and others do not count (docs/how_to/authentication.md); empty: whoever reaches the network is believed
    crash_dir: ''  # folder for reports of crashes; empty: crashes/ in data_dir, or none without that
    crash_dsn: ''  # address (DSN) of Sentry, or of who takes its envelopes, that gets them; empty: none
    # From where on a figure is a warning or an error in /diagnostics.
    overruns_warn: 0.01  # part of the ticks of ten seconds that overran: a warning from here; 0.0 to 1.0
    overruns_error: 0.2  # the same: an error from here; 0.0 to 1.0
    cpu_warn: 0.8  # cores used over ten seconds: a warning from here; 0.0 to 1024.0
    cpu_error: 0.97  # the same: an error from here; 0.0 to 1024.0
    input_warn_s: 0.3  # age of pose or laser scan: a warning from here [s]; 0.01 to 60.0
    input_error_s: 0.6  # the same: an error from here [s]; 0.01 to 60.0
    input_stale_s: 3.0  # the same: from here on, or if there was none yet, the robot is STALE [s]; 0.1 to 600.0
    lease_warn_s: 0.3  # what is left of a lease: a warning below; without a lease an error [s]; 0.0 to 30.0
    battery_warn: 0.2  # state of charge: a warning below; 0.0 to 1.0
    battery_error: 0.05  # the same: an error below; 0.0 to 1.0
    sync_warn_s: 0.05  # worst write of the log in a second: a warning from here [s]; 0.0 to 60.0
    sync_error_s: 0.15  # the same: an error from here [s]; 0.0 to 60.0
    leaderless_warn_s: 1.0  # time without a known leader: a warning from here [s]; 0.0 to 600.0
    leaderless_error_s: 5.0  # the same: an error from here [s]; 0.0 to 600.0
    # How a coordinator node is wired.
    data_dir: ''  # directory of this coordinator's log; needed
    enrol_count: 0  # robots that the first leader enrols at their starting places (simulation); 0 to 100000
    seed: -1  # seed of the random timeouts; -1: from the system; -1 to 4611686018427387904
    chronicle_age_s: 86400.0  # how long the event log beside the log keeps what happened, in time that the fleet was led [s]; 60.0 to 100000000.0
    chronicle_mib: 4096  # how large the event log may grow [MiB]; docs/concepts/consensus.md; 16 to 1073741824
    # How a coordinator elects, leases, decides and forgets.
    node_id: 'c1'  # id of this coordinator, one of `voters` unless it joins
    voters: ['c1', 'c2', 'c3']  # ids of the founding coordinators; later the log says who votes
    join: false  # an empty disk waits to be added to a running group, and founds nothing
    cluster_id: 'demo'  # names the log; a restored backup gets a new one
    tick_s: 0.01  # period of the consensus clock [s]; 0.001 to 0.1
    heartbeat_s: 0.05  # period of the leader's heartbeats [s]; 0.005 to 1.0
    election_min_s: 0.15  # shortest election timeout [s]; 0.02 to 10.0
    election_max_s: 0.3  # longest election timeout [s]; 0.03 to 20.0
    start_patience_s: 1.0  # a coordinator that was started again lets others lead for this long, since DDS has yet to make it known to the robots [s]; 0.0 to 60.0
    lease_s: 1.0  # how long a robot moves on one word of the leader [s]; 0.1 to 30.0
    lease_period_s: 0.05  # period of lease messages [s]; 0.01 to 1.0
    traffic_period_s: 0.1  # period of traffic decisions [s]; 0.01 to 1.0
    allocation_period_s: 0.1  # shortest time between two allocations [s]; 0.01 to 60.0
    allocator: 'hungarian'  # strategy that assigns orders: hungarian (least total cost), auction (nearly so) or greedy
    bid_period_s: 0.5  # period in which free robots are asked how far they are from work that waits; 0: never [s]; 0.0 to 60.0
    allocation_box_s: 0.03  # an allocation looks for the least cost for this long, then shares out what is left greedily; less than consensus can spare its leader [s]; 0.0 to 1.0
    battery_reserve: 0.1  # charge that a robot is to have left when it reaches a charger, 0 to 1; 0.0 to 0.9
    charge_below: 0.3  # a robot without an order and with less charge goes to a free charger, 0 to 1; 0.0 to 1.0
    charge_enough: 0.6  # a robot at a charger gets orders again from this charge on, and gives its place to one that is low, 0 to 1; 0.0 to 1.0
    device_silent_s: 1.0  # a door on the way that was not heard for this long counts as shut [s]; 0.5 to 60.0
    robot_silent_s: 5.0  # a robot silent for this long is marked lost [s]; 0.5 to 600.0
    command_ttl_s: 5.0  # life of a command copy [s]; 0.5 to 3600.0
    resend_first_s: 0.3  # wait before an unanswered command is repeated [s]; 0.02 to 60.0
    resend_max_s: 3.0  # longest wait between repetitions [s]; 0.1 to 600.0
    park_after_s: 3.0  # an idle robot is sent to park after this long [s]; 0.0 to 3600.0
    park_near_demand: true  # idle robots park near where the latest loads came from, not at the nearest place
    drop_wait_s: 600.0  # an order whose drop place is taken or blocked, as are its alternates, waits this long; then it fails, and a load on its way is put back [s]; 0.0 to 1000000.0
    preempt_priority_gap: 100  # a waiting order takes a robot, before its pick, from one whose priority is lower by this; 0: never; 0 to 255
    inspect_places_max: 25  # places of an INSPECT order that one robot visits; one with more is split into parts; 1 to 1000
    queue_bound: 20000  # accepted orders that may wait; more are refused; 1 to 10000000
    status_period_s: 1.0  # period of FleetStatus [s]; 0.05 to 60.0
    snapshot_entries: 20000  # log entries after which a snapshot is taken; 10 to 10000000
    order_memory_s: 2419200.0  # how long an ended order answers for its id, in time that the fleet was led [s]; 1.0 to 100000000.0
    orders_remembered: 1000000  # ended orders that answer for their ids at most, the newest; 100 to 10000000
    # What a robot is and how it behaves; every robot of a fleet vouches for `brake_mps2`.
    robot:
      speed_mps: 1.5  # cruising speed [m/s]; 0.05 to 5.0
      acceleration_mps2: 1.0  # acceleration when speeding up [m/s^2]; 0.05 to 10.0
      brake_mps2: 1.0  # deceleration that the base guarantees [m/s^2]; 0.05 to 10.0
      jerk_mps3: 5.0  # how fast the acceleration that is asked of the base may change; braking for safety is not bound by it [m/s^3]; 0.2 to 1000.0
      yaw_rate_radps: 1.5  # turning rate on the spot [rad/s]; 0.05 to 6.0
      yaw_acceleration_radps2: 3.0  # angular acceleration [rad/s^2]; 0.05 to 30.0
      footprint_radius_m: 0.75  # circle around the loaded footprint, from the centre of rotation [m]; 0.05 to 5.0
      position_error_m: 0.1  # bound on pose plus tracking error that the robot vouches for [m]; 0.0 to 1.0
      watchdog_s: 0.25  # the base stops by itself when cmd_vel is silent for this long [s]; 0.05 to 2.0
      actuation_delay_s: 0.05  # longest time from a cmd_vel message to its effect [s]; 0.0 to 1.0
      tick_s: 0.1  # control period [s]; 0.005 to 0.5
      report_period_s: 0.2  # a report goes out at once when something changed, else after this long [s]; 0.02 to 2.0
      report_waiting_period_s: 0.1  # the same while the robot stands and waits for a node [s]; 0.02 to 1.0
      horizon: 8  # how many nodes beyond the base the robot asks for; 1 to 64
      arrive_m: 0.04  # distance to a node that counts as arrived [m]; 0.001 to 0.5
      odometry_stale_s: 0.35  # odometry older than this means stop [s]; 0.02 to 5.0
      scan_stale_s: 0.5  # a laser scan older than this means stop [s]; 0.02 to 5.0
      scan_required: true  # whether a robot without laser scans must stand
      scan_margin_m: 0.15  # gap kept to what the laser scan sees, beyond the footprint [m]; 0.0 to 2.0
      camera: false  # whether a camera watches the lane ahead
      camera_required: false  # whether a robot without fresh camera images must stand
      camera_stale_s: 0.5  # a camera image older than this means stop, if cameras are required [s]; 0.02 to 60.0
      camera_margin_m: 0.5  # gap kept to the end of the lane that was last seen clear [m]; 0.0 to 5.0
      camera_blind_mps: 0.5  # speed while the images of the camera show nothing, such as with a covered lens [m/s]; 0.0 to 5.0
      people_mps: 0.5  # speed near where a robot of the fleet has just seen a person [m/s]; 0.05 to 5.0
      camera_block_at: 0.5  # an image speaks for a blocked lane from this probability on; 0.01 to 0.99
      camera_clear_at: 0.3  # an image speaks for a clear lane below this probability; 0.01 to 0.99
      camera_block_frames: 2  # images in a row that make a clear lane a blocked one; 1 to 100
      camera_clear_frames: 3  # images in a row that make a blocked lane a clear one; 1 to 100
      camera_frozen_frames: 5  # so many equal images in a row while moving are a frozen camera; 1 to 1000
      peer_margin_m: 0.1  # gap kept to neighbours, beyond both footprints [m]; 0.0 to 2.0
      peer_radius_m: 8.0  # neighbours within this distance matter [m]; 1.0 to 100.0
      peer_forget_s: 2.0  # a neighbour silent for this long is forgotten [s]; 0.1 to 60.0
      replan_after_s: 6.0  # a robot that waits this long for a node looks for another way [s]; 0.5 to 600.0
      command_ttl_max_s: 30.0  # longest life of a command that the robot accepts [s]; 0.1 to 3600.0
      payload_max_kg: 0.0  # heaviest load that the robot carries; 0: any that it is given [kg]; 0.0 to 100000.0
      tools: []  # what the robot has for work that asks for it, as orders name it
      battery_drive_h: 8.0  # how long a full battery lasts while the robot drives [h]; 0.01 to 1000.0
      finish_base: false  # on lost consensus drive on to the end of the base instead of braking at once
      backwards_mps: 0.0  # speed backwards, out of dead ends that a robot else turns round in; 0: it never drives backwards [m/s]; 0.0 to 5.0
      follow_closely: true  # whether the robot moves up while the one ahead leaves a node, and lets others do so behind it; false: a node is entered only when it is all free

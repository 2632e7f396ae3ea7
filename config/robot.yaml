# All parameters of the edge node, on a robot or hosting simulated ones, with their defaults.
# In a file for other nodes too, those below `edge:` count for this kind alone.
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
    # How an edge node is wired to its robots.
    robots: []  # ids of the hosted robots; empty: one, named by the namespace
    data_dir: ''  # directory of the robots' journals; empty: kept in memory only
    pose_source: 'tf'  # map pose from: tf, pose, or odom (simulation only)
    odom_is_map_pose: false  # says that odom is a pose in the map frame, as in a simulation
    map_frame: 'map'  # frame of the roadmap
    odom_frame: 'odom'  # frame of the odometry; hosted robots: <robot>/<frame>
    base_frame: 'base_link'  # frame of the base; hosted robots: <robot>/<frame>
    odom_drift: 0.05  # error that odometry gathers per metre driven since the last pose; 0.0 to 1.0
    localisation_error_m: 0.05  # error of a map pose that says none itself: over TF, or with an empty covariance [m]; 0.0 to 10.0
    driver: 'cmd_vel'  # what moves the robot: cmd_vel, nav2, or a driver of your own as package.module:Class; docs/reference/robot_requirements.md
    nav2_controller_id: ''  # with driver nav2: one of Nav2's controller_plugins; empty: its only one
    nav2_goal_checker_id: ''  # with driver nav2: one of Nav2's goal_checker_plugins; empty: its only one
    nav2_progress_checker_id: ''  # with driver nav2: one of Nav2's progress_checker_plugins; empty: its only one
    nav2_path_handler_id: ''  # with driver nav2: one of Nav2's path_handler_plugins; empty: its only one
    cmd_vel_stamped: true  # cmd_vel is a TwistStamped; false: a Twist
    other_drivers: []  # names of nodes that may publish on cmd_vel or odom as well, such as a joystick's; for anybody else the robot stands
    tick_phase: -1.0  # part of a control period at which to tick, so that processes of one machine take turns; negative: random; -1.0 to 1.0
    laser_from_tf: true  # TF says where the laser sits, unless one of the next four does; false: they do, whatever they say
    laser_x_m: 0.0  # where the laser sits on the base, forward [m]; -10.0 to 10.0
    laser_y_m: 0.0  # where the laser sits on the base, to the left [m]; -10.0 to 10.0
    laser_yaw_rad: 0.0  # where the laser looks, counter-clockwise from forward [rad]; -3.15 to 3.15
    laser_upside_down: false  # the laser hangs upside down
    camera_model: ''  # ONNX model that judges the lane ahead; empty: this package's own
    # How a camera sits, and what a model that is not this package's own means.
    camera_classes: []  # names of what the model tells apart, in its order, or a text file (.txt) with one a line; empty: as its metadata say
    camera_ignores: ['robot']  # classes that block no lane, such as robots of the fleet; of a model that tells classes alone, all but those that do
    camera_head: ''  # what its outputs are: boxes, objectness, final, detr, detr_final or classes; empty: by its metadata, else by their shape
    camera_scale: 'unit'  # what pixels become for models that take fractions: unit (0 to 1), signed (-1 to 1), imagenet (less the mean, by the deviation), or none (0 to 255)
    camera_input_px: 0  # side of the pictures for a model that takes any; 0: as its metadata say [px]; 0 to 4096
    camera_sure: 0.35  # a thing counts from this confidence on; 0.01 to 0.99
    camera_overlap: 0.5  # of two boxes of one class that share more of their area, the surer one remains; 0.05 to 0.95
    camera_sees_m: 4.0  # how far ahead of its centre the robot relies on the detector [m]; 0.5 to 50.0
    camera_person_m: 0.8  # how far beside the lane a person blocks it too [m]; 0.0 to 5.0
    camera_forward_m: 0.45  # where the lens is, ahead of the centre of the base [m]; -5.0 to 5.0
    camera_height_m: 0.55  # how high above the floor it is [m]; 0.02 to 10.0
    camera_pitch_rad: 0.349  # how far it looks down [rad]; -1.5707963267948966 to 1.5707963267948966
    camera_field_rad: 1.047  # vertical angle of its view [rad]; 0.05 to 3.0
    camera_signers: ''  # file of public SSH keys (Ed25519): only models that one of them has signed are loaded; empty: any
    camera_providers: ['CPUExecutionProvider']  # execution providers of ONNX Runtime, the first that is there is used
    # How much a robot does for each image.
    camera_lighter: []  # lighter ONNX models, the best first, for times in which the one of camera_model takes too long
    camera_look_s: 0.0  # looking at an image takes too long after this; 0: after half of the control period [s]; 0.0 to 1.0
    camera_offload: false  # ask a perception node to look too when the own model is unsure
    camera_offload_rules: ''  # file that says when to ask; empty: when the best confidence is below 0.7
    # What a robot is and how it behaves; every robot of a fleet vouches for `brake_mps2`.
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
    # How a robot avoids others where there is no roadmap.
    avoidance:
      delay_s: 0.25  # the promptest of a neighbour's words take at most this long, from its sensors to the tick that reads them [s]; 0.0 to 10.0
      listen_s: 2.0  # a robot listens for this long before it first moves in a free zone [s]; 0.0 to 60.0
      margin_m: 0.05  # gap that the gate keeps, beyond footprints and errors [m]; 0.01 to 2.0
      horizon_s: 4.0  # avoidance looks this far ahead for conflicts [s]; 0.5 to 30.0
      range_m: 6.0  # avoidance looks at neighbours within this distance [m]; 1.0 to 100.0
      nearest: 8  # avoidance looks at so many of the nearest neighbours; 1 to 100
      lead_m: 0.15  # the point that is steered lies this far ahead of the axle [m]; 0.02 to 2.0
      bias_rad: 0.3  # a robot that meets others keeps to the right by this angle [rad]; 0.0 to 1.5

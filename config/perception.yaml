# All parameters of the perception node, which looks at what robots are unsure of; docs/how_to/cameras.md, with their defaults.
# In a file for other nodes too, those below `perception:` count for this kind alone.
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
    # Which model looks, and where.
    model: ''  # ONNX model, larger than robots carry; empty: this package's own
    batch: 8  # so many pictures go to a worker at once; 1 to 256
    ray: ''  # Ray cluster that looks: host:port, auto for the one of this machine, local to start one here; empty: this process looks itself
    ray_cpu_workers: 1  # workers there with a processor core each; 0 to 1024
    ray_gpu_workers: 0  # workers there with a GPU each; 0 to 1024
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

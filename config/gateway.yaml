# All parameters of the gateway node, the fleet over HTTP; docs/how_to/integrate.md, with their defaults.
# In a file for other nodes too, those below `gateway:` count for this kind alone.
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
    # Where a gateway listens, whom it trusts, and what it bears.
    address: '127.0.0.1'  # address to listen on; 0.0.0.0: all, which needs keys_file
    port: 8080  # port to listen on; 0: a free one, which the log names; 0 to 65535
    keys_file: ''  # JSON Web Key Set of those whose tokens count (`swarm token` makes it); empty: no tokens, and only this machine is served
    issuer: 'swarm'  # iss that tokens must name
    audience: ''  # aud that tokens must name; empty: the site id
    token_life_max_s: 3600.0  # a token that is good for longer is refused [s]; 1.0 to 86400.0
    clock_leeway_s: 5.0  # by how much clocks of issuers may differ from this machine's [s]; 0.0 to 60.0
    local_role: 'operator'  # role of everybody while there is no keys_file: viewer, operator or admin
    tls_cert_file: ''  # certificate (PEM) to serve HTTPS with; empty: plain HTTP
    tls_key_file: ''  # its private key (PEM)
    tls_client_ca_file: ''  # clients must show a certificate that these authorities (PEM) signed; empty: none
    origins: []  # web pages that may call from a browser, as https://wms.example; others are refused
    hosts: []  # names and addresses by which clients may call; empty: any with keys_file, those of this machine without
    body_max_bytes: 1048576  # longest body of a request; 256 to 16777216
    worker_memory_mb: 185  # memory of the worker processes that check site files and drafts, together; a file that needs more is rejected [MB]; 150 to 65536
    worker_s: 30.0  # time that a worker may take to check one site file or draft [s]; 0.1 to 3600.0
    body_s: 5.0  # time for a body to arrive [s]; 0.05 to 600.0
    header_s: 5.0  # time for the head of a request to arrive [s]; 0.05 to 600.0
    requests_per_s: 50.0  # requests of one client that are served over time [1/s]; 0.01 to 1000000.0
    requests_burst: 100  # how many it may make at once; 1 to 1000000
    in_flight_max: 64  # requests of one client under way at once; 1 to 100000
    orders_pending_max: 2000  # orders of all clients that wait for their commit; 1 to 1000000
    connections_max: 1000  # connections open at once; 1 to 100000
    connections_per_address_max: 200  # of these, from one address; 1 to 100000
    streams_max: 200  # streams of events open at once; 1 to 100000
    streams_per_client_max: 10  # of these, of one client; 1 to 100000
    answer_s: 5.0  # how long the coordinators may take before the answer is 503 [s]; 0.02 to 60.0
    repeat_first_s: 0.25  # an order without an answer is said again after about this long [s]; 0.01 to 10.0
    repeat_max_s: 2.0  # longest wait between two repetitions [s]; 0.02 to 60.0
    breaker_failures: 20  # so many requests in a row without an answer, and others are refused at once; 1 to 100000
    breaker_open_s: 1.0  # for this long, until one is tried again [s]; 0.01 to 60.0
    events_kept: 10000  # events kept for clients that come back; 10 to 1000000
    events_behind_max: 2000  # a WebSocket client that is so many order events behind is closed; 1 to 1000000
    telemetry_period_s: 0.2  # shortest time between two words on one robot to one client [s]; 0.02 to 60.0
    confirm_s: 60.0  # a confirmation is good for this long [s]; 1.0 to 600.0
    pages: true  # serve the description of the interface at /docs, /openapi.json
    desk: true  # serve the page at /desk/ from which people see and run the fleet
    history_s: 600.0  # how far the page can look back, and how long recording goes on after the last viewer has left [s]; 0: nothing is recorded; 0.0 to 86400.0
    record_always: true  # record the history and the heat map without viewers too; false saves CPU time, and is the default in simulated fleets
    webhooks_file: ''  # who is sent events of orders by HTTP (docs/how_to/integrate.md); empty: nobody
    webhooks_dir: ''  # folder that keeps how far each of them is, for when the gateway is started again
    demo_dir: ''  # folder through which the desk harms the fleet of `swarm demo`, which sets it; empty: this is no demo

# Parameters shared by all coordinators. Full list: config/coordinator.yaml.
/**:
  ros__parameters:
    site_file: ''                      # empty: the demo warehouse; yours: /etc/fleet/site.yaml
    cluster_id: main
    voters: [c1, c2, c3]
    data_dir: /var/lib/fleet/log
    # fleet_keys: /etc/fleet-keys      # with the Secret coordinator-keys
    metrics_port: 9400                 # also serves the probes
    metrics_address: 0.0.0.0
    log_format: json

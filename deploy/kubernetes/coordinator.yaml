# Parameters of the coordinators, but for those that each has for itself. All: config/coordinator.yaml.
/**:
  ros__parameters:
    site_file: ''                      # empty: the demo warehouse; yours: /etc/fleet/site.yaml
    cluster_id: main
    voters: [c1, c2, c3]
    data_dir: /var/lib/fleet/log
    # fleet_keys: /etc/fleet-keys      # with the Secret coordinator-keys
    metrics_port: 9400                 # probes ask here, too
    metrics_address: 0.0.0.0
    log_format: json

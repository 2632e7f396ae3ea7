# Parameters of the relays. Full list: config/relay.yaml.
/**:
  ros__parameters:
    site_file: ''                      # as in coordinator.yaml
    relay_port: 7350
    # fleet_keys: /etc/fleet-keys      # with the Secret coordinator-keys
    metrics_port: 9403                 # also serves the probes
    metrics_address: 0.0.0.0
    log_format: json

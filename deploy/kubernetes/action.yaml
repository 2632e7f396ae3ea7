# Parameters of the action servers. Full list: config/action.yaml.
/**:
  ros__parameters:
    site_file: ''                      # as in coordinator.yaml
    # With message authentication, put roster and action.key into the Secret action-keys. Goals
    # are aborted then, unless accept_unsigned_goals is set.
    # fleet_keys: /etc/fleet-keys
    metrics_port: 9402                 # also serves the probes
    metrics_address: 0.0.0.0
    log_format: json

# Gateway parameters. Full list: config/gateway.yaml.
/**:
  ros__parameters:
    site_file: ''                      # as in coordinator.yaml
    address: 0.0.0.0
    port: 8080
    keys_file: /etc/fleet-keys/keys.json
    data_dir: /var/lib/fleet/gateway
    # fleet_keys: /etc/fleet-keys                    # with roster and gateway.key in the Secret
    # webhooks_file: /etc/fleet-keys/webhooks.yaml   # in the Secret too
    # webhooks_dir: /var/lib/fleet/webhooks
    metrics_port: 9401
    metrics_address: 0.0.0.0
    log_format: json

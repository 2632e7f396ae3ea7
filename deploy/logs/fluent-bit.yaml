# Fluent Bit 3.2 or later: ships this machine's fleet logs from the journal to Elasticsearch or
# OpenSearch. Copy it to /etc/fluent-bit/ and run `fluent-bit -c fluent-bit.yaml`.
# Log format and queries: docs/how_to/monitor.md.
service:
  flush: 1
  log_level: warn

parsers:
  - name: fleet
    format: json
    time_key: time
    time_format: '%Y-%m-%dT%H:%M:%S.%LZ'

pipeline:
  inputs:
    - name: systemd
      tag: fleet
      systemd_filter:                  # matches any of these units
        - _SYSTEMD_UNIT=swarm-robot.service
        - _SYSTEMD_UNIT=swarm-coordinator.service
        - _SYSTEMD_UNIT=swarm-gateway.service
      systemd_filter_type: or
      db: /var/lib/fluent-bit-fleet.db # the journal cursor; Fluent Bit creates no folder for it
      strip_underscores: on

  filters:
    - name: parser                     # ROS's own lines are not JSON and stay in MESSAGE
      match: fleet
      key_name: MESSAGE
      parser: fleet
      reserve_data: on
    - name: record_modifier            # drops the journal fields that are not needed
      match: fleet
      allowlist_key: [HOSTNAME, MESSAGE, node, level, event, trace_id, order_id, robot_id,
                      command_id, reason, outcome, kind, place, seq, term, count]

  outputs:
    - name: es
      match: fleet
      host: elasticsearch.example
      port: 9200
      tls: on
      http_user: ${ELASTIC_USER}
      http_passwd: ${ELASTIC_PASSWORD}
      logstash_format: on              # an index for each day: fleet-2026.12.24
      logstash_prefix: fleet
      suppress_type_name: on
      retry_limit: no_limits           # keeps retrying while the server is down

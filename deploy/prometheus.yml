# Prometheus configuration for robot_swarm_orch. List your endpoints in targets/.
# Each process has one endpoint, set by its `metrics_port`; see docs/how_to/monitor.md.
global:
  scrape_interval: 5s          # leases and elections take about a second
  evaluation_interval: 5s      # for the alert rules

rule_files:
  - alerts.yml                 # beside this file

scrape_configs:
  - job_name: robot_swarm_orch # the rules and the dashboard look for this job
    file_sd_configs:
      - files:                 # lists of endpoints; Prometheus reads them again when they change
          - targets/*.json     # such as the demo's run/prometheus_targets.json, copied here
          - demo/swarm-report/run/*_targets.json   # the same, where compose.yaml runs the demo
        refresh_interval: 5s   # a folder that is created later is found only by this; default: 5m
    # Each metric is also exported without its prefix. To drop these duplicates:
    # metric_relabel_configs:
    #   - {source_labels: [__name__], regex: '(robot_swarm|process|python)_.*', action: keep}

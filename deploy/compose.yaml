# The demo with Prometheus and Grafana, on Linux:
#   docker compose -f deploy/compose.yaml up
# Web UI: http://localhost:8080/desk/, Grafana: http://localhost:3000, Prometheus: http://localhost:9090.
# All three listen on loopback only, so they use the host network.
name: robot-swarm-demo

services:
  fleet:
    image: robot_swarm_orch:0.5.0
    pull_policy: build           # no registry has an image of this name
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    command: [swarm, demo, --no-open, --duration, '3600', --metrics-port, '9400']
    init: true                   # reaps the processes that the demo kills
    network_mode: host
    stop_grace_period: 30s
    volumes: ['fleet:/var/lib/fleet']

  prometheus:
    image: prom/prometheus:v3.5.0
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --web.listen-address=127.0.0.1:9090
    network_mode: host
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./alerts.yml:/etc/prometheus/alerts.yml:ro
      - fleet:/etc/prometheus/demo:ro          # where the demo lists its processes

  grafana:
    image: grafana/grafana:12.1.0
    environment:
      GF_SERVER_HTTP_ADDR: 127.0.0.1
      GF_AUTH_ANONYMOUS_ENABLED: 'true'        # read-only; log in as admin to edit
      GF_ANALYTICS_REPORTING_ENABLED: 'false'
      GF_ANALYTICS_CHECK_FOR_UPDATES: 'false'
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/fleet/grafana_dashboard.json
    network_mode: host
    volumes:
      - ./grafana/datasources.yml:/etc/grafana/provisioning/datasources/fleet.yml:ro
      - ./grafana/dashboards.yml:/etc/grafana/provisioning/dashboards/fleet.yml:ro
      - ./grafana_dashboard.json:/etc/fleet/grafana_dashboard.json:ro

volumes:
  fleet:

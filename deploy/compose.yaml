# The demonstration with its figures, on Linux:
#   docker compose -f deploy/compose.yaml up
# The fleet is at http://localhost:8080/desk/, its dashboard at http://localhost:3000, Prometheus at
# http://localhost:9090. Nothing here listens on any other address than this machine's own: that is
# why all three use its network.
name: robot-swarm-demo

services:
  fleet:
    image: robot_swarm_orch:0.2.0
    pull_policy: build           # no registry has an image of this name
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    command: [swarm, demo, --no-open, --duration, '3600', --metrics-port, '9400']
    init: true                   # the demo kills processes on purpose; somebody has to bury them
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
      GF_AUTH_ANONYMOUS_ENABLED: 'true'        # to look; to change things, log in as admin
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

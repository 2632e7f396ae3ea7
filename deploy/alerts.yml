# Prometheus alert rules for robot_swarm_orch. The descriptions are the runbook, which
# `./swarm docs --generate` copies to docs/reference/metrics.md.
groups:
  - name: fleet
    rules:
      - alert: FleetWithoutLeader
        # Stopped coordinators export nothing, so the rule covers every site seen in the last day.
        expr: >-
          group by (site) (last_over_time(robot_swarm_consensus_is_leader[1d]))
          unless on (site) max by (site) (robot_swarm_consensus_is_leader) == 1
          or absent(last_over_time(robot_swarm_consensus_is_leader[1d]))
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: 'The fleet{{ with $labels.site }} of {{ . }}{{ end }} has no leader'
          description: 'Robots stop when their lease expires. Start or reconnect a majority of the coordinators; robots resume automatically. Silence this alert for a site you shut down, or it fires for a day.'
      - alert: TwoLeaders
        expr: sum by (site) (robot_swarm_consensus_is_leader) > 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: '{{ $value }} coordinators of {{ $labels.site }} claim leadership'
          description: 'Look for a frozen coordinator, or for two fleets with one site id.'
      - alert: ProcessDown
        expr: up{job="robot_swarm_orch"} == 0 or absent(up{job="robot_swarm_orch"})
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ $labels.process }} at {{ . }} is down{{ else }}Prometheus has no fleet targets{{ end }}'
          description: 'The process has exited or its metrics_port is unreachable: read its log. If there are no targets, check the target files.'
      - alert: RobotsLost
        expr: sum by (site) (robot_swarm_robots{mode="lost"}) > 0
        for: 10s
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} robots of {{ $labels.site }} are lost'
          description: 'They are offline or not localized, and keep their reservations. Check network and localization with `swarm why`; clear robots that were removed.'
      - alert: LeaseStops
        expr: sum by (site) (increase(robot_swarm_safe_stop_total{reason="lease"}[5m])) > 0
        labels:
          severity: warning
        annotations:
          summary: 'Robots of {{ $labels.site }} stopped because their lease expired'
          description: 'There was no leader for longer than the lease, or messages between robots and leader were lost. Check Wi-Fi, and cpu_utilization and log_sync_seconds of the coordinators. Keep other work off their cores and disks.'
      - alert: LinkPoor
        expr: avg_over_time(robot_swarm_link_loss_ratio[2m]) >= 0.05 or avg_over_time(robot_swarm_link_round_trip_seconds[2m]) >= 0.15
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'The link of {{ $labels.process }} is poor'
          description: 'It loses 5% of its datagrams, or has 150 ms round-trip time. `swarm doctor` lists the links. Check signal strength, channel load and Wi-Fi power saving.'
      - alert: LinkGaps
        expr: increase(robot_swarm_link_gaps_total[10m]) > 5
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.process }} keeps losing its link'
          description: 'Check coverage and roaming. The Wi-Fi layer of the web UI shows where the gaps happen.'
      - alert: ElectionsFrequent
        expr: sum by (site) (increase(robot_swarm_consensus_elections_total[5m])) > 10
        labels:
          severity: warning
        annotations:
          summary: 'The coordinators of {{ $labels.site }} keep holding elections'
          description: 'Restarting a coordinator rarely helps: check their network, CPU load and disks. Unreachable robots on direct DDS can block them too; use relays.'
      - alert: FailoverSlow
        expr: histogram_quantile(0.99, sum by (site, le) (rate(robot_swarm_failover_seconds_bucket[1h]))) > 1
        labels:
          severity: warning
        annotations:
          summary: 'Failover in {{ $labels.site }} takes {{ $value | humanizeDuration }}'
          description: 'A failover longer than the lease stops the fleet. Check Wi-Fi, and cpu_utilization and log_sync_seconds of the coordinators. Keep other work off their cores and disks.'

  - name: orders
    rules:
      - alert: DeadlinesMissed
        expr: sum by (site) (rate(robot_swarm_task_deadline_miss_total[10m])) > 0.1 * sum by (site) (rate(robot_swarm_orders_total{status="accepted"}[10m]))
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'More than 10% of the orders of {{ $labels.site }} miss their deadline'
          description: 'There are too few robots, or traffic is congested. Compare queue_depth with authority_wait_seconds, and add robots unless that shows congestion.'
      - alert: QueueFilling
        expr: sum by (site) (robot_swarm_queue_depth) > 0.8 * max by (site) (robot_swarm_queue_bound)
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} orders of {{ $labels.site }} wait for a robot'
          description: 'The queue is over 80% full. New orders are rejected once it reaches queue_bound. Add robots, unless authority_wait_seconds shows congestion.'
      - alert: OrdersFail
        expr: sum by (site) (increase(robot_swarm_orders_total{status=~"failed|in_doubt"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: 'Orders of {{ $labels.site }} failed or are in doubt'
          description: 'See the log events order_failed and order_in_doubt, and search the logs by trace id. Resolve orders in doubt with `swarm settle`.'
      - alert: RobotsWaitLong
        expr: histogram_quantile(0.95, sum by (site, le) (rate(robot_swarm_authority_wait_seconds_bucket[10m]))) > 30
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Robots of {{ $labels.site }} wait more than 30 s in 5% of their traffic stops'
          description: 'Traffic is congested, or a robot blocks a lane. `swarm why` names the cause.'
      - alert: RobotsStalled   # the leader has already waited, so there is no `for`
        expr: max by (site, robots, place, cause) (robot_swarm_stall_seconds) > 0
        labels:
          severity: critical
        annotations:
          summary: 'No progress in {{ $labels.site }}: {{ $labels.robots }} at {{ $labels.place }} ({{ $labels.cause }})'
          description: 'The robots are deadlocked, livelocked or blocked. `swarm why` names the cause and the fix.'
      - alert: RobotStuck   # RobotsWaitLong counts only waits that have ended
        expr: max by (site) (robot_swarm_authority_waiting_seconds) > 180
        labels:
          severity: warning
        annotations:
          summary: 'A robot of {{ $labels.site }} has waited {{ $value | humanizeDuration }} for its next node'
          description: 'Possible causes are congestion, a blocking robot or a forgotten pause. `swarm why` names the cause.'

  - name: upkeep
    rules:
      - alert: UpkeepDue
        expr: max by (site, kind, machine, title, remedy) (robot_swarm_upkeep_finding) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.title }}: {{ $labels.remedy }}'
          description: 'A certificate, key, roster, backup, disk or clock needs attention. The summary says what to do, and `swarm doctor` gives the figures.'
      - alert: UpkeepCritical
        expr: max by (site, kind, machine, title, remedy) (robot_swarm_upkeep_finding) == 2
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.title }}: {{ $labels.remedy }}'
          description: 'A certificate, key, disk or clock disturbs the fleet now, or will within days. The summary says what to do, and `swarm doctor` gives the figures.'

  - name: load
    rules:
      - alert: TicksLate
        expr: sum by (site, process, loop) (rate(robot_swarm_tick_overruns_total[5m])) > 0.01 * sum by (site, process, loop) (rate(robot_swarm_ticks_total[5m]))
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The {{ $labels.loop }} loop of {{ $labels.process }} is running late'
          description: 'More than 1% of its ticks overrun. Reduce the CPU load on that machine: host fewer robots per process, or dedicate a core.'
      - alert: ProcessHangs   # a separate thread serves metrics, so ProcessDown does not fire
        expr: rate(robot_swarm_ticks_total[1m]) == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: 'The {{ $labels.loop }} loop of {{ $labels.process }} has stalled'
          description: 'The process serves stale metrics and does no work. Restart it, or activate its node if it was deactivated.'
      - alert: DecisionsSlow
        expr: histogram_quantile(0.99, sum by (site, kind, le) (rate(robot_swarm_decision_seconds_bucket{kind=~"robot|route"}[5m]))) > 0.05
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.kind }} decisions in {{ $labels.site }} take {{ $value | humanizeDuration }}'
          description: 'The latency budget is 10 ms for a control decision and 50 ms for route planning. Host fewer robots per process, or dedicate a core.'
      - alert: ProcessorFull
        expr: robot_swarm_cpu_utilization > 0.9
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.process }} uses {{ $value | humanizePercentage }} of a core'
          description: 'The main loop is single-threaded. Host fewer robots in this process, or use a faster or dedicated core.'
      - alert: LogDiskRefuses
        expr: robot_swarm_log_refused > 0
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.process }} cannot write its Raft log and has stopped voting'
          description: 'The disk is full or faulty; see /diagnostics. Free or repair it: the coordinator rejoins automatically once it can write. Another failure may lose quorum.'
      - alert: LogDiskSlow
        expr: histogram_quantile(0.99, sum by (site, process, le) (rate(robot_swarm_log_sync_seconds_bucket[5m]))) > 0.05
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The log of {{ $labels.process }} waits {{ $value | humanizeDuration }} for its disk'
          description: 'Log writes block the coordinator, so a stall beyond the election timeout causes an election. Use a dedicated SSD.'
      - alert: TelemetryLeftOut
        expr: increase(robot_swarm_log_lines_dropped_total[5m]) > 0 or robot_swarm_series_dropped > 0
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.process }} dropped log lines or metric series'
          description: 'A rate or cardinality limit was exceeded. Look for repeating log lines; only telemetry was lost.'

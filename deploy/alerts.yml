# Alert rules for a fleet of robot_swarm_orch; docs/how_to/monitor.md says what to do about each.
groups:
  - name: fleet
    rules:
      - alert: FleetWithoutLeader
        # Who is down tells nothing: the sites are those that were heard of within a day.
        expr: >-
          group by (site) (last_over_time(robot_swarm_consensus_is_leader[1d]))
          unless on (site) max by (site) (robot_swarm_consensus_is_leader) == 1
          or absent(last_over_time(robot_swarm_consensus_is_leader[1d]))
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: 'No coordinator{{ with $labels.site }} of {{ . }}{{ end }} leads'
          description: 'Robots brake within a second and stand until a majority of coordinators is back.'
      - alert: TwoLeaders
        expr: sum by (site) (robot_swarm_consensus_is_leader) > 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: '{{ $value }} coordinators of {{ $labels.site }} say that they lead'
          description: 'Two terms overlap for moments at most: look for a frozen coordinator, or two fleets on one site id.'
      - alert: ProcessDown
        expr: up{job="robot_swarm_orch"} == 0 or absent(up{job="robot_swarm_orch"})
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: '{{ with $labels.instance }}{{ $labels.process }} at {{ . }} does not answer{{ else }}Prometheus knows no process of a fleet{{ end }}'
          description: 'It has ended or hangs, or its metrics_port is not reachable. None at all: see the lists of targets.'
      - alert: RobotsLost
        expr: sum by (site) (robot_swarm_robots{mode="lost"}) > 0
        for: 10s
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} robots of {{ $labels.site }} are lost'
          description: 'They are silent, or do not know their pose. Their nodes stay held until a person clears them.'
      - alert: LeaseStops
        expr: sum by (site) (increase(robot_swarm_safe_stop_total{reason="lease"}[5m])) > 0
        labels:
          severity: warning
        annotations:
          summary: 'Robots of {{ $labels.site }} stopped because their lease ran out'
          description: 'Nobody led for longer than the lease, or robots and leader did not hear each other.'
      - alert: FailoverSlow
        expr: histogram_quantile(0.99, sum by (site, le) (rate(robot_swarm_failover_seconds_bucket[1h]))) > 1
        labels:
          severity: warning
        annotations:
          summary: 'Failover in {{ $labels.site }} takes {{ $value | humanizeDuration }}'
          description: 'Longer than a lease, so every failover stops the fleet: look at cpu_utilization and log_sync_seconds of the coordinators.'

  - name: orders
    rules:
      - alert: DeadlinesMissed
        expr: sum by (site) (rate(robot_swarm_task_deadline_miss_total[10m])) > 0.1 * sum by (site) (rate(robot_swarm_orders_total{status="accepted"}[10m]))
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'More than a tenth of the orders of {{ $labels.site }} miss their deadline'
          description: 'Too few robots for the orders, or robots that wait for each other: compare queue_depth with authority_wait_seconds.'
      - alert: QueueFilling
        expr: sum by (site) (robot_swarm_queue_depth) > 0.8 * max by (site) (robot_swarm_queue_bound)
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} orders of {{ $labels.site }} wait for a robot'
          description: 'At queue_bound, which is not far, new orders are refused.'
      - alert: OrdersFail
        expr: sum by (site) (increase(robot_swarm_orders_total{status=~"failed|in_doubt"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: 'Orders of {{ $labels.site }} failed or are in doubt'
          description: 'Order and reason stand in the log lines order_failed and order_in_doubt. A person settles what is in doubt.'
      - alert: RobotsWaitLong
        expr: histogram_quantile(0.95, sum by (site, le) (rate(robot_swarm_authority_wait_seconds_bucket[10m]))) > 30
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'One robot in twenty of {{ $labels.site }} stands for more than half a minute for its next node'
          description: 'A jam, or a robot that stands in the way: `swarm why` names it.'
      - alert: RobotStuck   # a wait is counted above only once it has ended
        expr: max by (site) (robot_swarm_authority_waiting_seconds) > 180
        labels:
          severity: warning
        annotations:
          summary: 'A robot of {{ $labels.site }} has stood for {{ $value | humanizeDuration }} and waits for its next node'
          description: 'A jam, a robot that stands in the way, or a pause that somebody forgot: `swarm why` names it.'

  - name: load
    rules:
      - alert: TicksLate
        expr: sum by (site, process, loop) (rate(robot_swarm_tick_overruns_total[5m])) > 0.01 * sum by (site, process, loop) (rate(robot_swarm_ticks_total[5m]))
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The {{ $labels.loop }} loop of {{ $labels.process }} comes late'
          description: 'One tick in a hundred or more: something keeps the cores of that machine busy.'
      - alert: ProcessHangs   # a thread of its own answers scrapes, so such a process is not down
        expr: rate(robot_swarm_ticks_total[1m]) == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: 'The {{ $labels.loop }} loop of {{ $labels.process }} stands still'
          description: 'The process answers scrapes, but does nothing else, and what it told last may be long wrong. Start it again; activate it if somebody deactivated it.'
      - alert: DecisionsSlow
        expr: histogram_quantile(0.99, sum by (site, kind, le) (rate(robot_swarm_decision_seconds_bucket{kind=~"robot|route"}[5m]))) > 0.05
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.kind }} decisions in {{ $labels.site }} take {{ $value | humanizeDuration }}'
          description: 'The budget is 10 ms for a robot and 50 ms for a route.'
      - alert: ProcessorFull
        expr: robot_swarm_cpu_utilization > 0.9
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.process }} uses {{ $value | humanizePercentage }} of a core'
          description: 'A process works in one thread: host fewer robots in it, or give it a faster core.'
      - alert: LogDiskRefuses
        expr: robot_swarm_log_refused > 0
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.process }} cannot write its log and is silent'
          description: 'Its disk is full or broken; /diagnostics says which. It comes back by itself once the disk takes the log again.'
      - alert: LogDiskSlow
        expr: histogram_quantile(0.99, sum by (site, process, le) (rate(robot_swarm_log_sync_seconds_bucket[5m]))) > 0.05
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The log of {{ $labels.process }} waits {{ $value | humanizeDuration }} for its disk'
          description: 'Nothing else runs meanwhile, so a stall beyond the election timeout makes an election.'
      - alert: TelemetryLeftOut
        expr: increase(robot_swarm_log_lines_dropped_total[5m]) > 0 or robot_swarm_series_dropped > 0
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.process }} left log lines or metrics out'
          description: 'More came than the limits allow; what is left out is only counted.'

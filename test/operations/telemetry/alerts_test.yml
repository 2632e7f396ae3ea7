# For `promtool test rules`: what deploy/alerts.yml makes of some series. Each alert fires in one case at least, and
# is silent in one at least. `stale` is what Prometheus writes for a process that does not answer any more.
rule_files:
  - ../../../deploy/alerts.yml
evaluation_interval: 5s
tests:
  - name: a leader that is followed by none, while others still answer
    interval: 5s
    input_series:
      - series: 'robot_swarm_consensus_is_leader{site="ring", process="c1"}'
        values: '1x6 0x30'
      - series: 'robot_swarm_consensus_is_leader{site="ring", process="c2"}'
        values: '0x36'
    alert_rule_test:
      - eval_time: 30s
        alertname: FleetWithoutLeader
        exp_alerts: []
      - eval_time: 60s
        alertname: FleetWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, site: ring}
            exp_annotations: &no_leader_of_ring
              summary: 'The fleet of ring has no leader'
              description: 'Robots stop when their lease expires. Start or reconnect a majority of the coordinators; robots resume automatically. Silence this alert for a site you shut down, or it fires for a day.'
      - eval_time: 60s
        alertname: TwoLeaders
        exp_alerts: []

  - name: all coordinators of one site of two are gone, and tell nothing
    interval: 5s
    input_series:
      - series: 'robot_swarm_consensus_is_leader{site="ring", process="c1"}'
        values: '1x6 stale _x1000'
      - series: 'robot_swarm_consensus_is_leader{site="ring", process="c2"}'
        values: '0x6 stale _x1000'
      - series: 'robot_swarm_consensus_is_leader{site="hall", process="c1"}'
        values: '1x1100'
    alert_rule_test:
      - eval_time: 30s
        alertname: FleetWithoutLeader
        exp_alerts: []
      - eval_time: 50s
        alertname: FleetWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, site: ring}
            exp_annotations: *no_leader_of_ring
      - eval_time: 80m
        alertname: FleetWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, site: ring}
            exp_annotations: *no_leader_of_ring

  - name: Prometheus has never heard of a fleet
    interval: 5s
    input_series: []
    alert_rule_test:
      - eval_time: 30s
        alertname: FleetWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: 'The fleet has no leader'
              description: 'Robots stop when their lease expires. Start or reconnect a majority of the coordinators; robots resume automatically. Silence this alert for a site you shut down, or it fires for a day.'
      - eval_time: 30s
        alertname: ProcessDown
        exp_alerts:
          - exp_labels: {severity: warning, job: robot_swarm_orch}
            exp_annotations:
              summary: 'Prometheus has no fleet targets'
              description: &process_down 'The process has exited or its metrics_port is unreachable: read its log. If there are no targets, check the target files.'

  - name: a takeover, seen by scrapes that overlap, then a leader that was frozen
    interval: 5s
    input_series:
      - series: 'robot_swarm_consensus_is_leader{site="ring", process="c1"}'
        values: '1x6 0x4 1x20'
      - series: 'robot_swarm_consensus_is_leader{site="ring", process="c2"}'
        values: '0x5 1x30'
    alert_rule_test:
      - eval_time: 35s
        alertname: TwoLeaders
        exp_alerts: []
      - eval_time: 2m
        alertname: TwoLeaders
        exp_alerts:
          - exp_labels: {severity: critical, site: ring}
            exp_annotations:
              summary: '2 coordinators of ring claim leadership'
              description: 'Look for a frozen coordinator, or for two fleets with one site id.'

  - name: one process of two ends
    interval: 5s
    input_series:
      - series: 'up{job="robot_swarm_orch", process="edge_1", instance="a:9400"}'
        values: '1x6 0x30'
      - series: 'up{job="robot_swarm_orch", process="edge_2", instance="b:9400"}'
        values: '1x36'
      - series: 'up{job="wms", instance="c:9400"}'
        values: '0x36'
    alert_rule_test:
      - eval_time: 30s
        alertname: ProcessDown
        exp_alerts: []
      - eval_time: 60s
        alertname: ProcessDown
        exp_alerts:
          - exp_labels: {severity: warning, job: robot_swarm_orch, process: edge_1, instance: 'a:9400'}
            exp_annotations:
              summary: 'edge_1 at a:9400 is down'
              description: *process_down

  - name: two robots fall silent
    interval: 5s
    input_series:
      - series: 'robot_swarm_robots{site="ring", mode="lost"}'
        values: '0x6 2x30'
      - series: 'robot_swarm_robots{site="ring", mode="automatic"}'
        values: '10x36'
    alert_rule_test:
      - eval_time: 25s
        alertname: RobotsLost
        exp_alerts: []
      - eval_time: 60s
        alertname: RobotsLost
        exp_alerts:
          - exp_labels: {severity: warning, site: ring}
            exp_annotations:
              summary: '2 robots of ring are lost'
              description: 'They are offline or not localized, and keep their reservations. Check network and localization with `swarm why`; clear robots that were removed.'

  - name: a robot joins after five minutes, and loses its lease for the first time five minutes later
    interval: 5s
    input_series:
      - series: 'robot_swarm_safe_stop_total{site="ring", reason="lease", robot_id="r001"}'
        values: '7x200'
      - series: 'robot_swarm_safe_stop_total{site="ring", reason="lease", robot_id="r002"}'
        values: '_x60 0x60 1x100'
    alert_rule_test:
      - eval_time: 6m
        alertname: LeaseStops
        exp_alerts: []
      - eval_time: 11m
        alertname: LeaseStops
        exp_alerts:
          - exp_labels: {severity: warning, site: ring}
            exp_annotations:
              summary: 'Robots of ring stopped because their lease expired'
              description: 'There was no leader for longer than the lease, or messages between robots and leader were lost. Check Wi-Fi, and cpu_utilization and log_sync_seconds of the coordinators. Keep other work off their cores and disks.'

  - name: the first takeover of a process takes four seconds, that of another site a fifth of one
    interval: 5s
    input_series:
      - {series: 'robot_swarm_failover_seconds_bucket{site="ring", process="c2", le="1.0"}', values: '0x300'}
      - {series: 'robot_swarm_failover_seconds_bucket{site="ring", process="c2", le="2.0"}', values: '0x300'}
      - {series: 'robot_swarm_failover_seconds_bucket{site="ring", process="c2", le="5.0"}', values: '0x100 1x200'}
      - {series: 'robot_swarm_failover_seconds_bucket{site="ring", process="c2", le="+Inf"}', values: '0x100 1x200'}
      - {series: 'robot_swarm_failover_seconds_bucket{site="hall", process="c2", le="0.2"}', values: '0x100 1x200'}
      - {series: 'robot_swarm_failover_seconds_bucket{site="hall", process="c2", le="+Inf"}', values: '0x100 1x200'}
    alert_rule_test:
      - eval_time: 8m
        alertname: FailoverSlow
        exp_alerts: []
      - eval_time: 9m
        alertname: FailoverSlow
        exp_alerts:
          - exp_labels: {severity: warning, site: ring}
            exp_annotations:
              summary: 'Failover in ring takes 4.97s'
              description: 'A failover longer than the lease stops the fleet. Check Wi-Fi, and cpu_utilization and log_sync_seconds of the coordinators. Keep other work off their cores and disks.'

  - name: a fifth of the orders is late at one site; at the other none came in, and those that wait are late
    interval: 5s
    input_series:
      - {series: 'robot_swarm_orders_total{site="ring", status="accepted", task_type="move"}', values: '0+5x300'}
      - {series: 'robot_swarm_task_deadline_miss_total{site="ring", task_type="move"}', values: '0x150 0+1x150'}
      - {series: 'robot_swarm_orders_total{site="hall", status="accepted", task_type="move"}', values: '9x300'}
      - {series: 'robot_swarm_task_deadline_miss_total{site="hall", task_type="move"}', values: '0x150 1x150'}
    alert_rule_test:
      - eval_time: 12m
        alertname: DeadlinesMissed
        exp_alerts: []
      - eval_time: 21m
        alertname: DeadlinesMissed
        exp_alerts:
          - exp_labels: {severity: warning, site: ring}
            exp_annotations:
              summary: 'More than 10% of the orders of ring miss their deadline'
              description: &deadlines 'There are too few robots, or traffic is congested. Compare queue_depth with authority_wait_seconds, and add robots unless that shows congestion.'
          - exp_labels: {severity: warning, site: hall}
            exp_annotations:
              summary: 'More than 10% of the orders of hall miss their deadline'
              description: *deadlines

  - name: as many orders wait at two sites, but one bears ten times as many
    interval: 5s
    input_series:
      - {series: 'robot_swarm_queue_depth{site="ring"}', values: '0x6 90x100'}
      - {series: 'robot_swarm_queue_bound{site="ring"}', values: '100x106'}
      - {series: 'robot_swarm_queue_depth{site="hall"}', values: '0x6 90x100'}
      - {series: 'robot_swarm_queue_bound{site="hall"}', values: '1000x106'}
      - {series: 'queue_depth{site="wms"}', values: '5000x106'}
    alert_rule_test:
      - eval_time: 1m
        alertname: QueueFilling
        exp_alerts: []
      - eval_time: 2m
        alertname: QueueFilling
        exp_alerts:
          - exp_labels: {severity: warning, site: ring}
            exp_annotations:
              summary: '90 orders of ring wait for a robot'
              description: 'The queue is over 80% full. New orders are rejected once it reaches queue_bound. Add robots, unless authority_wait_seconds shows congestion.'

  - name: the first order of a leader that fails, and orders of a program that is none of ours
    interval: 5s
    input_series:
      - {series: 'robot_swarm_orders_total{site="ring", status="failed", task_type="move"}', values: '0x60 1x60'}
      - {series: 'orders_total{site="wms", status="failed"}', values: '0+9x120'}
    alert_rule_test:
      - eval_time: 4m
        alertname: OrdersFail
        exp_alerts: []
      - eval_time: 6m
        alertname: OrdersFail
        exp_alerts:
          - exp_labels: {severity: warning, site: ring}
            exp_annotations:
              summary: 'Orders of ring failed or are in doubt'
              description: 'See the log events order_failed and order_in_doubt, and search the logs by trace id. Resolve orders in doubt with `swarm settle`.'

  - name: one robot in ten waits for a minute, each time
    interval: 5s
    input_series:
      - {series: 'robot_swarm_authority_wait_seconds_bucket{site="ring", le="20.0"}', values: '0x60 0+9x200'}
      - {series: 'robot_swarm_authority_wait_seconds_bucket{site="ring", le="60.0"}', values: '0x60 0+10x200'}
      - {series: 'robot_swarm_authority_wait_seconds_bucket{site="ring", le="+Inf"}', values: '0x60 0+10x200'}
    alert_rule_test:
      - eval_time: 4m
        alertname: RobotsWaitLong
        exp_alerts: []
      - eval_time: 10m
        alertname: RobotsWaitLong
        exp_alerts:
          - exp_labels: {severity: warning, site: ring}
            exp_annotations:
              summary: 'Robots of ring wait more than 30 s in 5% of their traffic stops'
              description: 'Traffic is congested, or a robot blocks a lane. `swarm why` names the cause.'

  - name: a stall that an operator resolves
    interval: 5s
    input_series:
      - series: 'robot_swarm_stall_seconds{site="ring", process="c1", robots="r001 and r002", place="dock", cause="no_room"}'
        values: '_x6 30+5x12 stale'
    alert_rule_test:
      - eval_time: 20s
        alertname: RobotsStalled
        exp_alerts: []
      - eval_time: 35s
        alertname: RobotsStalled
        exp_alerts:
          - exp_labels: {severity: critical, site: ring, robots: r001 and r002, place: dock, cause: no_room}
            exp_annotations:
              summary: 'No progress in ring: r001 and r002 at dock (no_room)'
              description: 'The robots are deadlocked, livelocked or blocked. `swarm why` names the cause and the fix.'
      - eval_time: 2m
        alertname: RobotsStalled
        exp_alerts: []

  - name: a wait that does not end
    interval: 5s
    input_series:
      - {series: 'robot_swarm_authority_waiting_seconds{site="ring", process="edge_1"}', values: '0+5x100'}
      - {series: 'robot_swarm_authority_waiting_seconds{site="ring", process="edge_2"}', values: '0x100'}
    alert_rule_test:
      - eval_time: 3m
        alertname: RobotStuck
        exp_alerts: []
      - eval_time: 5m
        alertname: RobotStuck
        exp_alerts:
          - exp_labels: {severity: warning, site: ring}
            exp_annotations:
              summary: 'A robot of ring has waited 5m 0s for its next node'
              description: 'Possible causes are congestion, a blocking robot or a forgotten pause. `swarm why` names the cause.'

  - name: one tick in fifty comes late on one process of three, and another does nothing any more
    interval: 5s
    input_series:
      - {series: 'robot_swarm_ticks_total{site="ring", process="edge_1", loop="control"}', values: '0+50x200'}
      - {series: 'robot_swarm_tick_overruns_total{site="ring", process="edge_1", loop="control"}', values: '0x50 0+1x150'}
      - {series: 'robot_swarm_ticks_total{site="ring", process="edge_2", loop="control"}', values: '0+50x200'}
      - {series: 'robot_swarm_tick_overruns_total{site="ring", process="edge_2", loop="control"}', values: '0x200'}
      - {series: 'robot_swarm_ticks_total{site="ring", process="c1", loop="consensus"}', values: '0+50x110 5500x90'}
      - {series: 'robot_swarm_tick_overruns_total{site="ring", process="c1", loop="consensus"}', values: '0x200'}
    alert_rule_test:
      - eval_time: 9m
        alertname: ProcessHangs
        exp_alerts: []
      - eval_time: 11m
        alertname: ProcessHangs
        exp_alerts:
          - exp_labels: {severity: critical, site: ring, process: c1, loop: consensus}
            exp_annotations:
              summary: 'The consensus loop of c1 has stalled'
              description: 'The process serves stale metrics and does no work. Restart it, or activate its node if it was deactivated.'
      - eval_time: 4m
        alertname: TicksLate
        exp_alerts: []
      - eval_time: 10m
        alertname: TicksLate
        exp_alerts:
          - exp_labels: {severity: warning, site: ring, process: edge_1, loop: control}
            exp_annotations:
              summary: 'The control loop of edge_1 is running late'
              description: 'More than 1% of its ticks overrun. Reduce the CPU load on that machine: host fewer robots per process, or dedicate a core.'

  - name: routes take too long; the leader's own decisions have no such budget
    interval: 5s
    input_series:
      - {series: 'robot_swarm_decision_seconds_bucket{site="ring", kind="route", le="0.05"}', values: '0x60 0x100'}
      - {series: 'robot_swarm_decision_seconds_bucket{site="ring", kind="route", le="0.1"}', values: '0x60 0+10x100'}
      - {series: 'robot_swarm_decision_seconds_bucket{site="ring", kind="route", le="+Inf"}', values: '0x60 0+10x100'}
      - {series: 'robot_swarm_decision_seconds_bucket{site="ring", kind="leader", le="0.1"}', values: '0+10x160'}
      - {series: 'robot_swarm_decision_seconds_bucket{site="ring", kind="leader", le="+Inf"}', values: '0+10x160'}
    alert_rule_test:
      - eval_time: 5m
        alertname: DecisionsSlow
        exp_alerts: []
      - eval_time: 8m
        alertname: DecisionsSlow
        exp_alerts:
          - exp_labels: {severity: warning, site: ring, kind: route}
            exp_annotations:
              summary: 'route decisions in ring take 99.5ms'
              description: 'The latency budget is 10 ms for a control decision and 50 ms for route planning. Host fewer robots per process, or dedicate a core.'

  - name: a process with a full core, and one whose disk is full
    interval: 5s
    input_series:
      - {series: 'robot_swarm_cpu_utilization{site="ring", process="edge_1"}', values: '0.5x12 0.95x60'}
      - {series: 'robot_swarm_log_refused{site="ring", process="c1"}', values: '0x12 1x60'}
      - {series: 'robot_swarm_log_refused{site="ring", process="c2"}', values: '0x72'}
    alert_rule_test:
      - eval_time: 1m
        alertname: ProcessorFull
        exp_alerts: []
      - eval_time: 3m
        alertname: ProcessorFull
        exp_alerts:
          - exp_labels: {severity: warning, site: ring, process: edge_1}
            exp_annotations:
              summary: 'edge_1 uses 95% of a core'
              description: 'The main loop is single-threaded. Host fewer robots in this process, or use a faster or dedicated core.'
      - eval_time: 1m
        alertname: LogDiskRefuses
        exp_alerts: []
      - eval_time: 3m
        alertname: LogDiskRefuses
        exp_alerts:
          - exp_labels: {severity: critical, site: ring, process: c1}
            exp_annotations:
              summary: 'c1 cannot write its Raft log and has stopped voting'
              description: 'The disk is full or faulty; see /diagnostics. Free or repair it: the coordinator rejoins automatically once it can write. Another failure may lose quorum.'

  - name: one write of the log in ten waits for a disk that somebody else keeps busy
    interval: 5s
    input_series:
      - {series: 'robot_swarm_log_sync_seconds_bucket{site="ring", process="c1", le="0.05"}', values: '0+10x60 600+9x100'}
      - {series: 'robot_swarm_log_sync_seconds_bucket{site="ring", process="c1", le="0.1"}', values: '0+10x60 600+10x100'}
      - {series: 'robot_swarm_log_sync_seconds_bucket{site="ring", process="c1", le="+Inf"}', values: '0+10x60 600+10x100'}
    alert_rule_test:
      - eval_time: 5m
        alertname: LogDiskSlow
        exp_alerts: []
      - eval_time: 12m
        alertname: LogDiskSlow
        exp_alerts:
          - exp_labels: {severity: warning, site: ring, process: c1}
            exp_annotations:
              summary: 'The log of c1 waits 95ms for its disk'
              description: 'Log writes block the coordinator, so a stall beyond the election timeout causes an election. Use a dedicated SSD.'

  - name: a process leaves log lines out, another one metrics
    interval: 5s
    input_series:
      - {series: 'robot_swarm_log_lines_dropped_total{site="ring", process="c1"}', values: '0x60 0+1x60'}
      - {series: 'robot_swarm_series_dropped{site="ring", process="edge_1"}', values: '0x60 5x60'}
    alert_rule_test:
      - eval_time: 4m
        alertname: TelemetryLeftOut
        exp_alerts: []
      - eval_time: 6m
        alertname: TelemetryLeftOut
        exp_alerts:
          - exp_labels: {severity: info, site: ring, process: c1}
            exp_annotations: {summary: 'c1 dropped log lines or metric series', description: &left_out 'A rate or cardinality limit was exceeded. Look for repeating log lines; only telemetry was lost.'}
          - exp_labels: {severity: info, site: ring, process: edge_1}
            exp_annotations: {summary: 'edge_1 dropped log lines or metric series', description: *left_out}

  - name: the network degrades after five minutes
    interval: 5s
    input_series:
      - {series: 'robot_swarm_link_loss_ratio{site="ring", process="r1"}', values: '0.01x60 0.1x60'}
      - {series: 'robot_swarm_link_round_trip_seconds{site="ring", process="r2"}', values: '0.02x60 0.3x60'}
      - {series: 'robot_swarm_link_gaps_total{site="ring", process="r1"}', values: '0x30 1x30 1+1x60'}
      - {series: 'robot_swarm_consensus_elections_total{site="ring", process="c1"}', values: '0x30 1x30 1+1x60'}
    alert_rule_test:
      - eval_time: 4m
        alertname: LinkPoor
        exp_alerts: []
      - eval_time: 10m
        alertname: LinkPoor
        exp_alerts:
          - exp_labels: {severity: warning, site: ring, process: r1}
            exp_annotations:
              summary: 'The link of r1 is poor'
              description: 'It loses 5% of its datagrams, or has 150 ms round-trip time. `swarm doctor` lists the links. Check signal strength, channel load and Wi-Fi power saving.'
          - exp_labels: {severity: warning, site: ring, process: r2}
            exp_annotations:
              summary: 'The link of r2 is poor'
              description: 'It loses 5% of its datagrams, or has 150 ms round-trip time. `swarm doctor` lists the links. Check signal strength, channel load and Wi-Fi power saving.'
      - eval_time: 4m
        alertname: LinkGaps
        exp_alerts: []
      - eval_time: 10m
        alertname: LinkGaps
        exp_alerts:
          - exp_labels: {severity: warning, site: ring, process: r1}
            exp_annotations:
              summary: 'r1 keeps losing its link'
              description: 'Check coverage and roaming. The Wi-Fi layer of the web UI shows where the gaps happen.'
      - eval_time: 4m
        alertname: ElectionsFrequent
        exp_alerts: []
      - eval_time: 10m
        alertname: ElectionsFrequent
        exp_alerts:
          - exp_labels: {severity: warning, site: ring}
            exp_annotations:
              summary: 'The coordinators of ring keep holding elections'
              description: 'Restarting a coordinator rarely helps: check their network, CPU load and disks. Unreachable robots on direct DDS can block them too; use relays.'

  - name: a node and a gateway report the same finding, which then turns critical
    interval: 1m
    input_series:
      - series: 'robot_swarm_upkeep_finding{site="ring",process="c1",kind="disk",machine="c1",title="The disk / on c1 is running out of space",remedy="free it"}'
        values: '1x9 2x9'
      - series: 'robot_swarm_upkeep_finding{site="ring",process="gateway",kind="disk",machine="c1",title="The disk / on c1 is running out of space",remedy="free it"}'
        values: '1x9 2x9'
    alert_rule_test:
      - eval_time: 8m
        alertname: UpkeepDue
        exp_alerts:
          - exp_labels: {severity: warning, site: ring, kind: disk, machine: c1, title: The disk / on c1 is running out of space, remedy: free it}
            exp_annotations:
              summary: 'The disk / on c1 is running out of space: free it'
              description: 'A certificate, key, roster, backup, disk or clock needs attention. The summary says what to do, and `swarm doctor` gives the figures.'
      - eval_time: 8m
        alertname: UpkeepCritical
        exp_alerts: []
      - eval_time: 15m
        alertname: UpkeepDue
        exp_alerts: []
      - eval_time: 15m
        alertname: UpkeepCritical
        exp_alerts:
          - exp_labels: {severity: critical, site: ring, kind: disk, machine: c1, title: The disk / on c1 is running out of space, remedy: free it}
            exp_annotations:
              summary: 'The disk / on c1 is running out of space: free it'
              description: 'A certificate, key, disk or clock disturbs the fleet now, or will within days. The summary says what to do, and `swarm doctor` gives the figures.'

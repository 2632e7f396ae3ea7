# Interfaces of a small running fleet: a coordinator, a simulated robot (r001), the drawing, and an
# edge node as on a robot of its own (r101). test_interfaces.py compares them with what runs. When
# a change is meant, write this file anew: ./swarm docs --generate
# and say so in CHANGELOG.rst. A changed message type calls for an update of the whole fleet at
# once.
nodes:
- /coordinator_c1
- /edge
- /r001/_base
- /r001/_edge
- /r101/edge
- /sim
- /viz
topics:
  /coordinator_c1/transition_event:
    type: lifecycle_msgs/msg/TransitionEvent
    publishers:
      /coordinator_c1: reliable, volatile
  /diagnostics:
    type: diagnostic_msgs/msg/DiagnosticArray
    publishers:
      /coordinator_c1: reliable, volatile
      /edge: reliable, volatile
      /r101/edge: reliable, volatile
      /sim: reliable, volatile
      /viz: reliable, volatile
  /edge/transition_event:
    type: lifecycle_msgs/msg/TransitionEvent
    publishers:
      /edge: reliable, volatile
  /fleet/ring/alarm:
    type: std_msgs/msg/String
    subscriptions:
      /coordinator_c1: best effort, volatile
  /fleet/ring/bid:
    type: robot_swarm_orch/msg/Bid
    publishers:
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
    subscriptions:
      /coordinator_c1: best effort, volatile
  /fleet/ring/call_for_bids:
    type: robot_swarm_orch/msg/CallForBids
    publishers:
      /coordinator_c1: best effort, volatile
    subscriptions:
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
  /fleet/ring/command_ack:
    type: robot_swarm_orch/msg/CommandAck
    publishers:
      /edge: reliable, volatile
      /r101/edge: reliable, volatile
    subscriptions:
      /coordinator_c1: reliable, volatile
  /fleet/ring/device_request:
    type: robot_swarm_orch/msg/DeviceRequest
    publishers:
      /coordinator_c1: reliable, volatile
    subscriptions:
      /sim: reliable, volatile
  /fleet/ring/device_state:
    type: robot_swarm_orch/msg/DeviceState
    publishers:
      /sim: reliable, volatile
    subscriptions:
      /coordinator_c1: best effort, volatile
  /fleet/ring/emergency_stop:
    type: robot_swarm_orch/msg/EmergencyStop
    subscriptions:
      /coordinator_c1: reliable, volatile
      /edge: reliable, volatile
      /r101/edge: reliable, volatile
  /fleet/ring/fleet_stops:
    type: robot_swarm_orch/msg/StopState
    publishers:
      /coordinator_c1: reliable, transient local
    subscriptions:
      /coordinator_c1: reliable, transient local
      /edge: reliable, transient local
      /r101/edge: reliable, transient local
  /fleet/ring/floor_news:
    type: robot_swarm_orch/msg/FloorNews
    publishers:
      /coordinator_c1: best effort, volatile
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
    subscriptions:
      /coordinator_c1: best effort, volatile
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
  /fleet/ring/goal_markers:
    type: visualization_msgs/msg/MarkerArray
    publishers:
      /viz: reliable, volatile
  /fleet/ring/incident_file_chunk:
    type: robot_swarm_orch/msg/IncidentFileChunk
    publishers:
      /coordinator_c1: best effort, volatile
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
  /fleet/ring/incident_file_request:
    type: robot_swarm_orch/msg/IncidentFileRequest
    subscriptions:
      /coordinator_c1: best effort, volatile
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
  /fleet/ring/lease:
    type: robot_swarm_orch/msg/FleetLease
    publishers:
      /coordinator_c1: best effort, volatile
    subscriptions:
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
  /fleet/ring/map:
    type: nav_msgs/msg/OccupancyGrid
    publishers:
      /viz: reliable, transient local
  /fleet/ring/markers:
    type: visualization_msgs/msg/MarkerArray
    publishers:
      /viz: reliable, volatile
  /fleet/ring/order:
    type: robot_swarm_orch/msg/TaskOrder
    subscriptions:
      /coordinator_c1: reliable, volatile
  /fleet/ring/order_news:
    type: robot_swarm_orch/msg/OrderNews
    publishers:
      /coordinator_c1: reliable, volatile
  /fleet/ring/orders:
    type: robot_swarm_orch/msg/OrderBatch
    subscriptions:
      /coordinator_c1: reliable, volatile
  /fleet/ring/presence:
    type: robot_swarm_orch/msg/RaftMessage
    publishers:
      /coordinator_c1: best effort, volatile
    subscriptions:
      /coordinator_c1: best effort, volatile
  /fleet/ring/raft/c1:
    type: robot_swarm_orch/msg/RaftMessage
    subscriptions:
      /coordinator_c1: reliable, volatile
  /fleet/ring/roadmap:
    type: visualization_msgs/msg/MarkerArray
    publishers:
      /viz: reliable, transient local
  /fleet/ring/robot/r001/authority:
    type: robot_swarm_orch/msg/MovementAuthority
    publishers:
      /coordinator_c1: best effort, volatile
    subscriptions:
      /r001/_edge: best effort, volatile
  /fleet/ring/robot/r001/command:
    type: robot_swarm_orch/msg/TaskCommand
    publishers:
      /coordinator_c1: reliable, volatile
    subscriptions:
      /r001/_edge: reliable, volatile
  /fleet/ring/robot/r001/sensor_view_request:
    type: robot_swarm_orch/msg/SensorViewRequest
    subscriptions:
      /edge: best effort, volatile
  /fleet/ring/robot/r101/authority:
    type: robot_swarm_orch/msg/MovementAuthority
    subscriptions:
      /r101/edge: best effort, volatile
  /fleet/ring/robot/r101/command:
    type: robot_swarm_orch/msg/TaskCommand
    subscriptions:
      /r101/edge: reliable, volatile
  /fleet/ring/robot/r101/sensor_view_request:
    type: robot_swarm_orch/msg/SensorViewRequest
    subscriptions:
      /r101/edge: best effort, volatile
  /fleet/ring/robot_markers:
    type: visualization_msgs/msg/MarkerArray
    publishers:
      /viz: reliable, volatile
  /fleet/ring/robot_report:
    type: robot_swarm_orch/msg/RobotReport
    publishers:
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
    subscriptions:
      /coordinator_c1: best effort, volatile
  /fleet/ring/robot_stops:
    type: robot_swarm_orch/msg/StopState
    publishers:
      /edge: reliable, volatile
      /r101/edge: reliable, volatile
    subscriptions:
      /coordinator_c1: best effort, volatile
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
  /fleet/ring/sensor_view:
    type: robot_swarm_orch/msg/SensorView
    publishers:
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
  /fleet/ring/simulation/time:
    type: robot_swarm_orch/msg/SimulationTime
    subscriptions:
      /viz: best effort, volatile
  /fleet/ring/site:
    type: robot_swarm_orch/msg/RaftMessage
    publishers:
      /coordinator_c1: reliable, transient local
    subscriptions:
      /edge: reliable, transient local
      /r101/edge: reliable, transient local
      /sim: reliable, transient local
      /viz: reliable, transient local
  /fleet/ring/standstill_receipts:
    type: robot_swarm_orch/msg/StandstillReceipt
    publishers:
      /coordinator_c1: best effort, volatile
    subscriptions:
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
  /fleet/ring/standstill_sync:
    type: robot_swarm_orch/msg/StandstillSync
    publishers:
      /coordinator_c1: best effort, volatile
    subscriptions:
      /coordinator_c1: best effort, volatile
  /fleet/ring/standstills:
    type: robot_swarm_orch/msg/StandstillBatch
    publishers:
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
    subscriptions:
      /coordinator_c1: best effort, volatile
  /fleet/ring/status:
    type: robot_swarm_orch/msg/FleetStatus
    publishers:
      /coordinator_c1: reliable, transient local
    subscriptions:
      /edge: reliable, transient local
      /r101/edge: reliable, transient local
  /fleet/ring/task_status:
    type: robot_swarm_orch/msg/TaskStatus
    publishers:
      /coordinator_c1: reliable, volatile
  /fleet/ring/tracked_vehicles:
    type: robot_swarm_orch/msg/TrackedVehicles
    subscriptions:
      /coordinator_c1: best effort, volatile
  /fleet/ring/zone/z0/robot_state:
    type: robot_swarm_orch/msg/RobotState
    publishers:
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
    subscriptions:
      /edge: best effort, volatile
      /r101/edge: best effort, volatile
  /goal_pose:
    type: geometry_msgs/msg/PoseStamped
    subscriptions:
      /viz: reliable, volatile
  /r001/battery_state:
    type: sensor_msgs/msg/BatteryState
    publishers:
      /r001/_base: best effort, volatile
    subscriptions:
      /r001/_edge: best effort, volatile
  /r001/cmd_vel:
    type: geometry_msgs/msg/TwistStamped
    publishers:
      /r001/_edge: reliable, volatile
    subscriptions:
      /r001/_base: best effort, volatile
  /r001/emergency_stop:
    type: robot_swarm_orch/msg/EmergencyStop
    subscriptions:
      /r001/_edge: reliable, volatile
  /r001/joint_states:
    type: sensor_msgs/msg/JointState
    publishers:
      /r001/_base: reliable, volatile
  /r001/load_command:
    type: robot_swarm_orch/msg/LoadCommand
    publishers:
      /r001/_edge: reliable, volatile
    subscriptions:
      /r001/_base: reliable, volatile
  /r001/load_state:
    type: robot_swarm_orch/msg/LoadState
    publishers:
      /r001/_base: reliable, transient local
    subscriptions:
      /r001/_edge: reliable, volatile
  /r001/manual:
    type: std_msgs/msg/Bool
    subscriptions:
      /r001/_edge: reliable, volatile
  /r001/odom:
    type: nav_msgs/msg/Odometry
    publishers:
      /r001/_base: best effort, volatile
    subscriptions:
      /r001/_edge: best effort, volatile
  /r001/robot_description:
    type: std_msgs/msg/String
    publishers:
      /r001/_base: reliable, transient local
  /r001/safety_state:
    type: robot_swarm_orch/msg/SafetyState
    publishers:
      /r001/_edge: reliable, transient local
  /r001/scan:
    type: sensor_msgs/msg/LaserScan
    publishers:
      /r001/_base: best effort, volatile
    subscriptions:
      /r001/_edge: best effort, volatile
  /r001/tf:
    type: tf2_msgs/msg/TFMessage
    publishers:
      /r001/_base: reliable, volatile
  /r001/tf_static:
    type: tf2_msgs/msg/TFMessage
    publishers:
      /r001/_base: reliable, transient local
  /r101/battery_state:
    type: sensor_msgs/msg/BatteryState
    subscriptions:
      /r101/edge: best effort, volatile
  /r101/cmd_vel:
    type: geometry_msgs/msg/TwistStamped
    publishers:
      /r101/edge: reliable, volatile
  /r101/edge/transition_event:
    type: lifecycle_msgs/msg/TransitionEvent
    publishers:
      /r101/edge: reliable, volatile
  /r101/emergency_stop:
    type: robot_swarm_orch/msg/EmergencyStop
    subscriptions:
      /r101/edge: reliable, volatile
  /r101/load_command:
    type: robot_swarm_orch/msg/LoadCommand
    publishers:
      /r101/edge: reliable, volatile
  /r101/load_state:
    type: robot_swarm_orch/msg/LoadState
    subscriptions:
      /r101/edge: reliable, volatile
  /r101/manual:
    type: std_msgs/msg/Bool
    subscriptions:
      /r101/edge: reliable, volatile
  /r101/odom:
    type: nav_msgs/msg/Odometry
    subscriptions:
      /r101/edge: best effort, volatile
  /r101/pose:
    type: geometry_msgs/msg/PoseWithCovarianceStamped
    subscriptions:
      /r101/edge: best effort, volatile
  /r101/safety_state:
    type: robot_swarm_orch/msg/SafetyState
    publishers:
      /r101/edge: reliable, transient local
  /r101/scan:
    type: sensor_msgs/msg/LaserScan
    subscriptions:
      /r101/edge: best effort, volatile
  /sim/transition_event:
    type: lifecycle_msgs/msg/TransitionEvent
    publishers:
      /sim: reliable, volatile
  /tf:
    type: tf2_msgs/msg/TFMessage
    publishers:
      /sim: reliable, volatile
  /tf_static:
    type: tf2_msgs/msg/TFMessage
    publishers:
      /sim: reliable, transient local
  /viz/transition_event:
    type: lifecycle_msgs/msg/TransitionEvent
    publishers:
      /viz: reliable, volatile
services:
  /coordinator_c1/change_state: lifecycle_msgs/srv/ChangeState
  /coordinator_c1/get_available_states: lifecycle_msgs/srv/GetAvailableStates
  /coordinator_c1/get_available_transitions: lifecycle_msgs/srv/GetAvailableTransitions
  /coordinator_c1/get_state: lifecycle_msgs/srv/GetState
  /coordinator_c1/get_transition_graph: lifecycle_msgs/srv/GetAvailableTransitions
  /edge/change_state: lifecycle_msgs/srv/ChangeState
  /edge/get_available_states: lifecycle_msgs/srv/GetAvailableStates
  /edge/get_available_transitions: lifecycle_msgs/srv/GetAvailableTransitions
  /edge/get_state: lifecycle_msgs/srv/GetState
  /edge/get_transition_graph: lifecycle_msgs/srv/GetAvailableTransitions
  /fleet/ring/find_loads: robot_swarm_orch/srv/FindLoads
  /fleet/ring/find_orders: robot_swarm_orch/srv/FindOrders
  /fleet/ring/get_audit: robot_swarm_orch/srv/GetAudit
  /fleet/ring/get_estimates: robot_swarm_orch/srv/GetEstimates
  /fleet/ring/get_group: robot_swarm_orch/srv/GetGroup
  /fleet/ring/get_log: robot_swarm_orch/srv/GetLog
  /fleet/ring/get_obstacles: robot_swarm_orch/srv/GetObstacles
  /fleet/ring/get_order: robot_swarm_orch/srv/GetOrder
  /fleet/ring/get_report: robot_swarm_orch/srv/GetReport
  /fleet/ring/get_standstills: robot_swarm_orch/srv/GetStandstills
  /fleet/ring/list_orders: robot_swarm_orch/srv/ListOrders
  /fleet/ring/operate: robot_swarm_orch/srv/Operate
  /fleet/ring/plan_recovery: robot_swarm_orch/srv/PlanRecovery
  /fleet/ring/submit_order: robot_swarm_orch/srv/SubmitOrder
  /r101/edge/change_state: lifecycle_msgs/srv/ChangeState
  /r101/edge/get_available_states: lifecycle_msgs/srv/GetAvailableStates
  /r101/edge/get_available_transitions: lifecycle_msgs/srv/GetAvailableTransitions
  /r101/edge/get_state: lifecycle_msgs/srv/GetState
  /r101/edge/get_transition_graph: lifecycle_msgs/srv/GetAvailableTransitions
  /sim/change_state: lifecycle_msgs/srv/ChangeState
  /sim/get_available_states: lifecycle_msgs/srv/GetAvailableStates
  /sim/get_available_transitions: lifecycle_msgs/srv/GetAvailableTransitions
  /sim/get_state: lifecycle_msgs/srv/GetState
  /sim/get_transition_graph: lifecycle_msgs/srv/GetAvailableTransitions
  /viz/change_state: lifecycle_msgs/srv/ChangeState
  /viz/get_available_states: lifecycle_msgs/srv/GetAvailableStates
  /viz/get_available_transitions: lifecycle_msgs/srv/GetAvailableTransitions
  /viz/get_state: lifecycle_msgs/srv/GetState
  /viz/get_transition_graph: lifecycle_msgs/srv/GetAvailableTransitions
parameters:
  /coordinator_c1:
    allocation_box_s: double, default 0.03, 0.0 to 1.0, read-only
    allocation_period_s: double, default 0.1, 0.01 to 60.0, read-only
    allocator: string, default 'plan', read-only
    autostart: bool, default True, read-only
    battery_error: double, default 0.05, 0.0 to 1.0, read-only
    battery_reserve: double, default 0.1, 0.0 to 0.9, read-only
    battery_warn: double, default 0.2, 0.0 to 1.0, read-only
    bid_period_s: double, default 0.5, 0.0 to 60.0, read-only
    charge_below: double, default 0.3, 0.0 to 1.0, read-only
    charge_enough: double, default 0.6, 0.0 to 1.0, read-only
    charger_chooser: string, default '', read-only
    chronicle_age_s: double, default 86400.0, 60.0 to 100000000.0, read-only
    chronicle_mib: integer, default 4096, 16 to 1073741824, read-only
    cluster_id: string, (given by the test), read-only
    command_ttl_s: double, default 5.0, 0.5 to 3600.0, read-only
    cpu_error: double, default 0.97, 0.0 to 1024.0, read-only
    cpu_warn: double, default 0.8, 0.0 to 1024.0, read-only
    crash_dir: string, default '', read-only
    crash_dsn: string, default '', read-only
    data_dir: string, (given by the test), read-only
    device_silent_s: double, default 1.0, 0.5 to 60.0, read-only
    diagnostics: bool, default True, may change
    drop_wait_s: double, default 600.0, 0.0 to 1000000.0, read-only
    election_max_s: double, default 0.3, 0.03 to 20.0, read-only
    election_min_s: double, default 0.15, 0.02 to 10.0, read-only
    enrol_count: integer, (given by the test), 0 to 100000, read-only
    executor: string, default 'single', read-only
    fleet_keys: string, default '', read-only
    frame_groups: string_array, default [''], read-only
    heartbeat_s: double, default 0.05, 0.005 to 1.0, read-only
    in_batches: bool, default False, read-only
    input_error_s: double, default 0.6, 0.01 to 60.0, read-only
    input_stale_s: double, default 3.0, 0.1 to 600.0, read-only
    input_warn_s: double, default 0.3, 0.01 to 60.0, read-only
    inspect_places_max: integer, default 25, 1 to 1000, read-only
    join: bool, default False, read-only
    leaderless_error_s: double, default 5.0, 0.0 to 600.0, read-only
    leaderless_warn_s: double, default 1.0, 0.0 to 600.0, read-only
    lease_period_s: double, default 0.05, 0.01 to 1.0, read-only
    lease_s: double, default 1.0, 0.1 to 30.0, read-only
    lease_warn_s: double, default 0.3, 0.0 to 30.0, read-only
    log_format: string, default 'text', may change
    look_ahead_s: double, default 300.0, 0.0 to 3600.0, read-only
    metrics_address: string, default '127.0.0.1', read-only
    metrics_port: integer, default 0, 0 to 65535, read-only
    nice: integer, default 0, 0 to 19, read-only
    node_id: string, (given by the test), read-only
    obstacle_alert_s: double, default 240.0, 10.0 to 86400.0, read-only
    order_memory_s: double, default 2419200.0, 1.0 to 100000000.0, read-only
    orders_remembered: integer, default 1000000, 100 to 10000000, read-only
    overruns_error: double, default 0.2, 0.0 to 1.0, read-only
    overruns_warn: double, default 0.01, 0.0 to 1.0, read-only
    park_after_s: double, default 3.0, 0.0 to 3600.0, read-only
    park_near_demand: bool, default True, read-only
    parking_chooser: string, default '', read-only
    preempt_priority_gap: integer, default 100, 0 to 255, read-only
    qos_overrides./diagnostics.publisher.depth: integer, default 10, read-only
    qos_overrides./diagnostics.publisher.durability: string, default 'volatile', read-only
    qos_overrides./diagnostics.publisher.history: string, default 'keep_last', read-only
    qos_overrides./diagnostics.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/alarm.subscription.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/alarm.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/alarm.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/alarm.subscription.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/bid.subscription.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/bid.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/bid.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/bid.subscription.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/call_for_bids.publisher.depth: integer, default 2, read-only
    qos_overrides./fleet/ring/call_for_bids.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/call_for_bids.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/call_for_bids.publisher.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/command_ack.subscription.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/command_ack.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/command_ack.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/command_ack.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/device_request.publisher.depth: integer, default 64, read-only
    qos_overrides./fleet/ring/device_request.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/device_request.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/device_request.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/device_state.subscription.depth: integer, default 64, read-only
    qos_overrides./fleet/ring/device_state.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/device_state.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/device_state.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.durability: string, default 'transient_local',
      read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.reliability: string, default 'reliable',
      read-only
    qos_overrides./fleet/ring/fleet_stops.publisher.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/fleet_stops.publisher.durability: string, default 'transient_local',
      read-only
    qos_overrides./fleet/ring/fleet_stops.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/fleet_stops.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.depth: integer, default 32, read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.durability: string, default 'transient_local',
      read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/floor_news.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/floor_news.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/floor_news.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/floor_news.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/floor_news.subscription.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/floor_news.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/floor_news.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/floor_news.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/lease.publisher.depth: integer, default 8, read-only
    qos_overrides./fleet/ring/lease.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/lease.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/lease.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/order.subscription.depth: integer, default 1000, read-only
    qos_overrides./fleet/ring/order.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/order.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/order.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/order_news.publisher.depth: integer, default 1000, read-only
    qos_overrides./fleet/ring/order_news.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/order_news.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/order_news.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/orders.subscription.depth: integer, default 100, read-only
    qos_overrides./fleet/ring/orders.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/orders.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/orders.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/presence.publisher.depth: integer, default 64, read-only
    qos_overrides./fleet/ring/presence.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/presence.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/presence.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/presence.subscription.depth: integer, default 64, read-only
    qos_overrides./fleet/ring/presence.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/presence.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/presence.subscription.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/raft.subscription.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/raft.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/raft.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/raft.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/robot/authority.publisher.depth: integer, default 4, read-only
    qos_overrides./fleet/ring/robot/authority.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot/authority.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot/authority.publisher.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/robot/command.publisher.depth: integer, default 8, read-only
    qos_overrides./fleet/ring/robot/command.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot/command.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot/command.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/robot_report.subscription.depth: integer, default 2048, read-only
    qos_overrides./fleet/ring/robot_report.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot_report.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot_report.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/robot_stops.subscription.depth: integer, default 1024, read-only
    qos_overrides./fleet/ring/robot_stops.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot_stops.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot_stops.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/site.publisher.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/site.publisher.durability: string, default 'transient_local', read-only
    qos_overrides./fleet/ring/site.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/site.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/standstill_receipts.publisher.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/standstill_receipts.publisher.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/standstill_receipts.publisher.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/standstill_receipts.publisher.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/standstill_sync.publisher.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/standstill_sync.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/standstill_sync.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/standstill_sync.publisher.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/standstill_sync.subscription.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/standstill_sync.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/standstill_sync.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/standstill_sync.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/standstills.subscription.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/standstills.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/standstills.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/standstills.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/status.publisher.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/status.publisher.durability: string, default 'transient_local', read-only
    qos_overrides./fleet/ring/status.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/status.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/task_status.publisher.depth: integer, default 1000, read-only
    qos_overrides./fleet/ring/task_status.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/task_status.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/task_status.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/tracked_vehicles.subscription.depth: integer, default 128, read-only
    qos_overrides./fleet/ring/tracked_vehicles.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/tracked_vehicles.subscription.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/tracked_vehicles.subscription.reliability: string, default 'best_effort',
      read-only
    queue_bound: integer, default 20000, 1 to 10000000, read-only
    resend_first_s: double, default 0.3, 0.02 to 60.0, read-only
    resend_max_s: double, default 3.0, 0.1 to 600.0, read-only
    robot.acceleration_mps2: double, default 1.0, 0.05 to 10.0, read-only
    robot.actuation_delay_s: double, default 0.05, 0.0 to 1.0, read-only
    robot.arrive_m: double, default 0.04, 0.001 to 0.5, read-only
    robot.backwards_mps: double, default 0.0, 0.0 to 5.0, read-only
    robot.battery_drive_h: double, default 8.0, 0.01 to 1000.0, read-only
    robot.brake_mps2: double, default 1.0, 0.05 to 10.0, read-only
    robot.camera: bool, default False, read-only
    robot.camera_blind_mps: double, default 0.5, 0.0 to 5.0, read-only
    robot.camera_block_at: double, default 0.5, 0.01 to 0.99, read-only
    robot.camera_block_frames: integer, default 2, 1 to 100, read-only
    robot.camera_clear_at: double, default 0.3, 0.01 to 0.99, read-only
    robot.camera_clear_frames: integer, default 3, 1 to 100, read-only
    robot.camera_frozen_frames: integer, default 5, 1 to 1000, read-only
    robot.camera_margin_m: double, default 0.5, 0.0 to 5.0, read-only
    robot.camera_required: bool, default False, read-only
    robot.camera_stale_s: double, default 0.5, 0.02 to 60.0, read-only
    robot.check_load_id: bool, default True, read-only
    robot.command_ttl_max_s: double, default 30.0, 0.1 to 3600.0, read-only
    robot.finish_base: bool, default False, read-only
    robot.follow_closely: bool, default True, read-only
    robot.footprint_radius_m: double, default 0.75, 0.05 to 5.0, read-only
    robot.forecast_horizon: integer, default 18, 1 to 18, read-only
    robot.horizon: integer, default 8, 1 to 64, read-only
    robot.jerk_mps3: double, default 5.0, 0.2 to 1000.0, read-only
    robot.odometry_stale_s: double, default 0.35, 0.02 to 5.0, read-only
    robot.payload_max_kg: double, default 0.0, 0.0 to 100000.0, read-only
    robot.peer_forget_s: double, default 2.0, 0.1 to 60.0, read-only
    robot.peer_margin_m: double, default 0.1, 0.0 to 2.0, read-only
    robot.peer_radius_m: double, default 8.0, 1.0 to 100.0, read-only
    robot.people_mps: double, default 0.5, 0.05 to 5.0, read-only
    robot.position_error_m: double, default 0.1, 0.0 to 1.0, read-only
    robot.replan_after_s: double, default 6.0, 0.5 to 600.0, read-only
    robot.report_period_s: double, default 0.2, 0.02 to 2.0, read-only
    robot.report_waiting_period_s: double, default 0.1, 0.02 to 1.0, read-only
    robot.scan_margin_m: double, default 0.15, 0.0 to 2.0, read-only
    robot.scan_required: bool, default True, read-only
    robot.scan_stale_s: double, default 0.5, 0.02 to 5.0, read-only
    robot.speed_mps: double, default 1.5, 0.05 to 5.0, read-only
    robot.tick_s: double, default 0.1, 0.005 to 0.5, read-only
    robot.tools: string_array, default [''], read-only
    robot.watchdog_s: double, default 0.25, 0.05 to 2.0, read-only
    robot.yaw_acceleration_radps2: double, default 3.0, 0.05 to 30.0, read-only
    robot.yaw_rate_radps: double, default 1.5, 0.05 to 6.0, read-only
    robot_silent_s: double, default 5.0, 0.5 to 600.0, read-only
    schedule_robots_max: integer, default 150, 0 to 1000, read-only
    seed: integer, default -1, -1 to 4611686018427387904, read-only
    simulation_time: bool, default False, read-only
    site_file: string, (given by the test), read-only
    site_id: string, (given by the test), read-only
    snapshot_entries: integer, default 20000, 10 to 10000000, read-only
    start_patience_s: double, default 1.0, 0.0 to 60.0, read-only
    status_period_s: double, default 1.0, 0.05 to 60.0, read-only
    stop_record_days: integer, default 35, 1 to 3660, read-only
    stop_record_mib: integer, default 4096, 16 to 1073741824, read-only
    sync_error_s: double, default 0.15, 0.0 to 60.0, read-only
    sync_warn_s: double, default 0.05, 0.0 to 60.0, read-only
    tick_s: double, default 0.01, 0.001 to 0.1, read-only
    top_up_below: double, default 0.85, 0.0 to 1.0, read-only
    traffic_period_s: double, default 0.1, 0.01 to 1.0, read-only
    voters: string_array, (given by the test), read-only
  /edge:
    acceleration_mps2: double, default 1.0, 0.05 to 10.0, read-only
    actuation_delay_s: double, default 0.05, 0.0 to 1.0, read-only
    arrive_m: double, default 0.04, 0.001 to 0.5, read-only
    autostart: bool, default True, read-only
    avoidance.bias_rad: double, default 0.3, 0.0 to 1.5, read-only
    avoidance.delay_s: double, default 0.25, 0.0 to 10.0, read-only
    avoidance.horizon_s: double, default 4.0, 0.5 to 30.0, read-only
    avoidance.lead_m: double, default 0.15, 0.02 to 2.0, read-only
    avoidance.listen_s: double, default 2.0, 0.0 to 60.0, read-only
    avoidance.margin_m: double, default 0.05, 0.01 to 2.0, read-only
    avoidance.nearest: integer, default 8, 1 to 100, read-only
    avoidance.range_m: double, default 6.0, 1.0 to 100.0, read-only
    backwards_mps: double, default 0.0, 0.0 to 5.0, read-only
    base_frame: string, default 'base_link', read-only
    battery_drive_h: double, default 8.0, 0.01 to 1000.0, read-only
    battery_error: double, default 0.05, 0.0 to 1.0, read-only
    battery_full: double, default 1.0, 1.0 to 1000.0, read-only
    battery_warn: double, default 0.2, 0.0 to 1.0, read-only
    brake_mps2: double, default 1.0, 0.05 to 10.0, read-only
    camera: bool, default False, read-only
    camera_blind_mps: double, default 0.5, 0.0 to 5.0, read-only
    camera_block_at: double, default 0.5, 0.01 to 0.99, read-only
    camera_block_frames: integer, default 2, 1 to 100, read-only
    camera_classes: string_array, default [''], read-only
    camera_clear_at: double, default 0.3, 0.01 to 0.99, read-only
    camera_clear_frames: integer, default 3, 1 to 100, read-only
    camera_compressed: bool, default False, read-only
    camera_depth: bool, default False, read-only
    camera_depth_top_m: double, default 1.8, 0.1 to 10.0, read-only
    camera_field_rad: double, default 1.047, 0.05 to 3.0, read-only
    camera_forward_m: double, default 0.45, -5.0 to 5.0, read-only
    camera_frozen_frames: integer, default 5, 1 to 1000, read-only
    camera_head: string, default '', read-only
    camera_height_m: double, default 0.55, 0.02 to 10.0, read-only
    camera_ignores: string_array, default ['robot'], read-only
    camera_input_px: integer, default 0, 0 to 4096, read-only
    camera_keep_frames: integer, default 0, 0 to 10000, read-only
    camera_lighter: string_array, default [''], read-only
    camera_look_s: double, default 0.0, 0.0 to 1.0, read-only
    camera_margin_m: double, default 0.5, 0.0 to 5.0, may change
    camera_model: string, default '', read-only
    camera_offload: bool, default False, read-only
    camera_offload_rules: string, default '', read-only
    camera_overlap: double, default 0.5, 0.05 to 0.95, read-only
    camera_person_m: double, default 0.8, 0.0 to 5.0, read-only
    camera_person_stop_m: double, default 0.7, 0.0 to 5.0, read-only
    camera_pitch_rad: double, default 0.349, -1.5707963267948966 to 1.5707963267948966, read-only
    camera_providers: string_array, default ['CPUExecutionProvider'], read-only
    camera_required: bool, default False, read-only
    camera_scale: string, default 'unit', read-only
    camera_sees_m: double, default 4.0, 0.5 to 50.0, read-only
    camera_signers: string, default '', read-only
    camera_stale_s: double, default 0.5, 0.02 to 60.0, read-only
    camera_sure: double, default 0.35, 0.01 to 0.99, read-only
    camera_threads: integer, default 1, 1 to 64, read-only
    check_load_id: bool, default True, read-only
    cmd_vel_stamped: bool, default True, read-only
    cmd_vel_watchdog: bool, default False, read-only
    command_ttl_max_s: double, default 30.0, 0.1 to 3600.0, read-only
    confirmed_defaults: string_array, default [''], read-only
    cpu_error: double, default 0.97, 0.0 to 1024.0, read-only
    cpu_warn: double, default 0.8, 0.0 to 1024.0, read-only
    crash_dir: string, default '', read-only
    crash_dsn: string, default '', read-only
    data_dir: string, (given by the test), read-only
    diagnostics: bool, default True, may change
    docking: string, default 'payload', read-only
    driver: string, default 'cmd_vel', read-only
    executor: string, default 'single', read-only
    finish_base: bool, default False, read-only
    fleet_keys: string, default '', read-only
    follow_closely: bool, default True, read-only
    footprint_radius_m: double, default 0.75, 0.05 to 5.0, read-only
    forecast_horizon: integer, default 18, 1 to 18, read-only
    frame_groups: string_array, default [''], read-only
    horizon: integer, default 8, 1 to 64, read-only
    in_batches: bool, (given by the test), read-only
    input_error_s: double, default 0.6, 0.01 to 60.0, read-only
    input_stale_s: double, default 3.0, 0.1 to 600.0, read-only
    input_warn_s: double, default 0.3, 0.01 to 60.0, read-only
    jerk_mps3: double, default 5.0, 0.2 to 1000.0, read-only
    laser_body_deg: string_array, default [''], read-only
    laser_body_range_m: double, default 0.0, 0.0 to 5.0, read-only
    laser_cloud_step_deg: double, default 1.0, 0.1 to 5.0, read-only
    laser_from_tf: bool, default True, read-only
    laser_invalid: string_array, default [''], read-only
    laser_lost_echo_s: double, default 0.0, 0.0 to 3600.0, read-only
    laser_max_height_m: double, default 2.0, -10.0 to 20.0, read-only
    laser_min_height_m: double, default 0.1, -10.0 to 10.0, read-only
    laser_no_echo: string_array, default [''], read-only
    laser_no_echo_max: double, default 0.9, 0.0 to 1.0, read-only
    laser_no_echo_max_deg: double, default 360.0, 0.0 to 360.0, read-only
    laser_range_m: double, default 0.0, 0.0 to 1000.0, read-only
    laser_stray_m: double, default 0.0, 0.0 to 0.06, read-only
    laser_upside_down: bool, default False, read-only
    laser_x_m: double, default 0.0, -10.0 to 10.0, read-only
    laser_y_m: double, default 0.0, -10.0 to 10.0, read-only
    laser_yaw_rad: double, default 0.0, -3.15 to 3.15, read-only
    laser_z_m: double, default 0.0, -10.0 to 10.0, read-only
    leaderless_error_s: double, default 5.0, 0.0 to 600.0, read-only
    leaderless_warn_s: double, default 1.0, 0.0 to 600.0, read-only
    lease_warn_s: double, default 0.3, 0.0 to 30.0, read-only
    localisation_error_m: double, default 0.05, 0.0 to 10.0, read-only
    log_format: string, default 'text', may change
    map_frame: string, default 'map', read-only
    map_match_min: double, default 0.0, 0.0 to 1.0, read-only
    metrics_address: string, default '127.0.0.1', read-only
    metrics_port: integer, default 0, 0 to 65535, read-only
    nav2_controller_id: string, default '', read-only
    nav2_dock_types: string_array, default [''], read-only
    nav2_goal_checker_id: string, default '', read-only
    nav2_path_handler_id: string, default '', read-only
    nav2_progress_checker_id: string, default '', read-only
    nice: integer, (given by the test), 0 to 19, read-only
    odom_drift: double, default 0.05, 0.0 to 1.0, read-only
    odom_frame: string, default 'odom', read-only
    odom_is_map_pose: bool, (given by the test), read-only
    odometry_stale_s: double, default 0.35, 0.02 to 5.0, read-only
    other_drivers: string_array, default [''], read-only
    overruns_error: double, default 0.2, 0.0 to 1.0, read-only
    overruns_warn: double, default 0.01, 0.0 to 1.0, read-only
    payload_max_kg: double, default 0.0, 0.0 to 100000.0, read-only
    peer_forget_s: double, default 2.0, 0.1 to 60.0, read-only
    peer_margin_m: double, default 0.1, 0.0 to 2.0, may change
    peer_radius_m: double, default 8.0, 1.0 to 100.0, read-only
    people_mps: double, default 0.5, 0.05 to 5.0, read-only
    pose_source: string, (given by the test), read-only
    pose_spread_max_m: double, default 0.0, 0.0 to 10.0, read-only
    position_error_m: double, default 0.1, 0.0 to 1.0, read-only
    qos_overrides./diagnostics.publisher.depth: integer, default 10, read-only
    qos_overrides./diagnostics.publisher.durability: string, default 'volatile', read-only
    qos_overrides./diagnostics.publisher.history: string, default 'keep_last', read-only
    qos_overrides./diagnostics.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/bid.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/bid.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/bid.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/bid.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/call_for_bids.subscription.depth: integer, default 2, read-only
    qos_overrides./fleet/ring/call_for_bids.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/call_for_bids.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/call_for_bids.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/command_ack.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/command_ack.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/command_ack.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/command_ack.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.durability: string, default 'transient_local',
      read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.reliability: string, default 'reliable',
      read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.depth: integer, default 32, read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.durability: string, default 'transient_local',
      read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/floor_news.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/floor_news.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/floor_news.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/floor_news.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/floor_news.subscription.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/floor_news.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/floor_news.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/floor_news.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/lease.subscription.depth: integer, default 8, read-only
    qos_overrides./fleet/ring/lease.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/lease.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/lease.subscription.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/robot/authority.subscription.depth: integer, default 4, read-only
    qos_overrides./fleet/ring/robot/authority.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/robot/authority.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot/authority.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/robot/command.subscription.depth: integer, default 8, read-only
    qos_overrides./fleet/ring/robot/command.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot/command.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot/command.subscription.reliability: string, default 'reliable',
      read-only
    qos_overrides./fleet/ring/robot/sensor_view_request.subscription.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/robot/sensor_view_request.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/robot/sensor_view_request.subscription.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/robot/sensor_view_request.subscription.reliability: string, default
      'best_effort', read-only
    qos_overrides./fleet/ring/robot_report.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/robot_report.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot_report.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot_report.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/robot_stops.publisher.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/robot_stops.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot_stops.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot_stops.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/robot_stops.subscription.depth: integer, default 1024, read-only
    qos_overrides./fleet/ring/robot_stops.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot_stops.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot_stops.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/sensor_view.publisher.depth: integer, default 64, read-only
    qos_overrides./fleet/ring/sensor_view.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/sensor_view.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/sensor_view.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/site.subscription.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/site.subscription.durability: string, default 'transient_local', read-only
    qos_overrides./fleet/ring/site.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/site.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/standstill_receipts.subscription.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/standstill_receipts.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/standstill_receipts.subscription.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/standstill_receipts.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/standstills.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/standstills.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/standstills.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/standstills.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/status.subscription.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/status.subscription.durability: string, default 'transient_local', read-only
    qos_overrides./fleet/ring/status.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/status.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/zone/robot_state.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/zone/robot_state.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/zone/robot_state.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/zone/robot_state.publisher.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/zone/robot_state.subscription.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/zone/robot_state.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/zone/robot_state.subscription.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/zone/robot_state.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides.battery_state.subscription.depth: integer, default 1, read-only
    qos_overrides.battery_state.subscription.durability: string, default 'volatile', read-only
    qos_overrides.battery_state.subscription.history: string, default 'keep_last', read-only
    qos_overrides.battery_state.subscription.reliability: string, default 'best_effort', read-only
    qos_overrides.cmd_vel.publisher.depth: integer, default 1, read-only
    qos_overrides.cmd_vel.publisher.durability: string, default 'volatile', read-only
    qos_overrides.cmd_vel.publisher.history: string, default 'keep_last', read-only
    qos_overrides.cmd_vel.publisher.reliability: string, default 'reliable', read-only
    qos_overrides.emergency_stop.subscription.depth: integer, default 16, read-only
    qos_overrides.emergency_stop.subscription.durability: string, default 'transient_local', read-only
    qos_overrides.emergency_stop.subscription.history: string, default 'keep_last', read-only
    qos_overrides.emergency_stop.subscription.reliability: string, default 'reliable', read-only
    qos_overrides.load_command.publisher.depth: integer, default 4, read-only
    qos_overrides.load_command.publisher.durability: string, default 'volatile', read-only
    qos_overrides.load_command.publisher.history: string, default 'keep_last', read-only
    qos_overrides.load_command.publisher.reliability: string, default 'reliable', read-only
    qos_overrides.load_state.subscription.depth: integer, default 1, read-only
    qos_overrides.load_state.subscription.durability: string, default 'transient_local', read-only
    qos_overrides.load_state.subscription.history: string, default 'keep_last', read-only
    qos_overrides.load_state.subscription.reliability: string, default 'reliable', read-only
    qos_overrides.manual.subscription.depth: integer, default 1, read-only
    qos_overrides.manual.subscription.durability: string, default 'transient_local', read-only
    qos_overrides.manual.subscription.history: string, default 'keep_last', read-only
    qos_overrides.manual.subscription.reliability: string, default 'reliable', read-only
    qos_overrides.odom.subscription.depth: integer, default 1, read-only
    qos_overrides.odom.subscription.durability: string, default 'volatile', read-only
    qos_overrides.odom.subscription.history: string, default 'keep_last', read-only
    qos_overrides.odom.subscription.reliability: string, default 'best_effort', read-only
    qos_overrides.safety_state.publisher.depth: integer, default 1, read-only
    qos_overrides.safety_state.publisher.durability: string, default 'transient_local', read-only
    qos_overrides.safety_state.publisher.history: string, default 'keep_last', read-only
    qos_overrides.safety_state.publisher.reliability: string, default 'reliable', read-only
    qos_overrides.scan.subscription.depth: integer, default 1, read-only
    qos_overrides.scan.subscription.durability: string, default 'volatile', read-only
    qos_overrides.scan.subscription.history: string, default 'keep_last', read-only
    qos_overrides.scan.subscription.reliability: string, default 'best_effort', read-only
    range_sensors: string_array, default [''], read-only
    recorder_images: bool, default False, read-only
    recorder_mib: integer, default 500, 0 to 1000000, read-only
    recorder_robots: string_array, default [''], read-only
    relays: string_array, default [''], read-only
    replan_after_s: double, default 6.0, 0.5 to 600.0, read-only
    report_period_s: double, default 0.2, 0.02 to 2.0, read-only
    report_waiting_period_s: double, default 0.1, 0.02 to 1.0, read-only
    robots: string_array, (given by the test), read-only
    scan_margin_m: double, default 0.15, 0.0 to 2.0, may change
    scan_required: bool, default True, read-only
    scan_stale_s: double, default 0.5, 0.02 to 5.0, read-only
    scan_start_service: string, default '', read-only
    simulation_time: bool, default False, read-only
    site_file: string, (given by the test), read-only
    site_id: string, (given by the test), read-only
    speed_mps: double, default 1.5, 0.05 to 5.0, may change
    sync_error_s: double, default 0.15, 0.0 to 60.0, read-only
    sync_warn_s: double, default 0.05, 0.0 to 60.0, read-only
    tick_phase: double, (given by the test), -1.0 to 1.0, read-only
    tick_s: double, default 0.1, 0.005 to 0.5, read-only
    tools: string_array, default [''], read-only
    watchdog_s: double, default 0.25, 0.05 to 2.0, read-only
    yaw_acceleration_radps2: double, default 3.0, 0.05 to 30.0, read-only
    yaw_rate_radps: double, default 1.5, 0.05 to 6.0, read-only
  /r101/edge:
    acceleration_mps2: double, default 1.0, 0.05 to 10.0, read-only
    actuation_delay_s: double, default 0.05, 0.0 to 1.0, read-only
    arrive_m: double, default 0.04, 0.001 to 0.5, read-only
    autostart: bool, default True, read-only
    avoidance.bias_rad: double, default 0.3, 0.0 to 1.5, read-only
    avoidance.delay_s: double, default 0.25, 0.0 to 10.0, read-only
    avoidance.horizon_s: double, default 4.0, 0.5 to 30.0, read-only
    avoidance.lead_m: double, default 0.15, 0.02 to 2.0, read-only
    avoidance.listen_s: double, default 2.0, 0.0 to 60.0, read-only
    avoidance.margin_m: double, default 0.05, 0.01 to 2.0, read-only
    avoidance.nearest: integer, default 8, 1 to 100, read-only
    avoidance.range_m: double, default 6.0, 1.0 to 100.0, read-only
    backwards_mps: double, default 0.0, 0.0 to 5.0, read-only
    base_frame: string, default 'base_link', read-only
    battery_drive_h: double, default 8.0, 0.01 to 1000.0, read-only
    battery_error: double, default 0.05, 0.0 to 1.0, read-only
    battery_full: double, default 1.0, 1.0 to 1000.0, read-only
    battery_warn: double, default 0.2, 0.0 to 1.0, read-only
    brake_mps2: double, default 1.0, 0.05 to 10.0, read-only
    camera: bool, default False, read-only
    camera_blind_mps: double, default 0.5, 0.0 to 5.0, read-only
    camera_block_at: double, default 0.5, 0.01 to 0.99, read-only
    camera_block_frames: integer, default 2, 1 to 100, read-only
    camera_classes: string_array, default [''], read-only
    camera_clear_at: double, default 0.3, 0.01 to 0.99, read-only
    camera_clear_frames: integer, default 3, 1 to 100, read-only
    camera_compressed: bool, default False, read-only
    camera_depth: bool, default False, read-only
    camera_depth_top_m: double, default 1.8, 0.1 to 10.0, read-only
    camera_field_rad: double, default 1.047, 0.05 to 3.0, read-only
    camera_forward_m: double, default 0.45, -5.0 to 5.0, read-only
    camera_frozen_frames: integer, default 5, 1 to 1000, read-only
    camera_head: string, default '', read-only
    camera_height_m: double, default 0.55, 0.02 to 10.0, read-only
    camera_ignores: string_array, default ['robot'], read-only
    camera_input_px: integer, default 0, 0 to 4096, read-only
    camera_keep_frames: integer, default 0, 0 to 10000, read-only
    camera_lighter: string_array, default [''], read-only
    camera_look_s: double, default 0.0, 0.0 to 1.0, read-only
    camera_margin_m: double, default 0.5, 0.0 to 5.0, may change
    camera_model: string, default '', read-only
    camera_offload: bool, default False, read-only
    camera_offload_rules: string, default '', read-only
    camera_overlap: double, default 0.5, 0.05 to 0.95, read-only
    camera_person_m: double, default 0.8, 0.0 to 5.0, read-only
    camera_person_stop_m: double, default 0.7, 0.0 to 5.0, read-only
    camera_pitch_rad: double, default 0.349, -1.5707963267948966 to 1.5707963267948966, read-only
    camera_providers: string_array, default ['CPUExecutionProvider'], read-only
    camera_required: bool, default False, read-only
    camera_scale: string, default 'unit', read-only
    camera_sees_m: double, default 4.0, 0.5 to 50.0, read-only
    camera_signers: string, default '', read-only
    camera_stale_s: double, default 0.5, 0.02 to 60.0, read-only
    camera_sure: double, default 0.35, 0.01 to 0.99, read-only
    camera_threads: integer, default 1, 1 to 64, read-only
    check_load_id: bool, default True, read-only
    cmd_vel_stamped: bool, default True, read-only
    cmd_vel_watchdog: bool, default False, read-only
    command_ttl_max_s: double, default 30.0, 0.1 to 3600.0, read-only
    confirmed_defaults: string_array, default [''], read-only
    cpu_error: double, default 0.97, 0.0 to 1024.0, read-only
    cpu_warn: double, default 0.8, 0.0 to 1024.0, read-only
    crash_dir: string, default '', read-only
    crash_dsn: string, default '', read-only
    data_dir: string, (given by the test), read-only
    diagnostics: bool, default True, may change
    docking: string, default 'payload', read-only
    driver: string, default 'cmd_vel', read-only
    executor: string, default 'single', read-only
    finish_base: bool, default False, read-only
    fleet_keys: string, default '', read-only
    follow_closely: bool, default True, read-only
    footprint_radius_m: double, default 0.75, 0.05 to 5.0, read-only
    forecast_horizon: integer, default 18, 1 to 18, read-only
    frame_groups: string_array, default [''], read-only
    horizon: integer, default 8, 1 to 64, read-only
    in_batches: bool, default False, read-only
    input_error_s: double, default 0.6, 0.01 to 60.0, read-only
    input_stale_s: double, default 3.0, 0.1 to 600.0, read-only
    input_warn_s: double, default 0.3, 0.01 to 60.0, read-only
    jerk_mps3: double, default 5.0, 0.2 to 1000.0, read-only
    laser_body_deg: string_array, default [''], read-only
    laser_body_range_m: double, default 0.0, 0.0 to 5.0, read-only
    laser_cloud_step_deg: double, default 1.0, 0.1 to 5.0, read-only
    laser_from_tf: bool, default True, read-only
    laser_invalid: string_array, default [''], read-only
    laser_lost_echo_s: double, default 0.0, 0.0 to 3600.0, read-only
    laser_max_height_m: double, default 2.0, -10.0 to 20.0, read-only
    laser_min_height_m: double, default 0.1, -10.0 to 10.0, read-only
    laser_no_echo: string_array, default [''], read-only
    laser_no_echo_max: double, default 0.9, 0.0 to 1.0, read-only
    laser_no_echo_max_deg: double, default 360.0, 0.0 to 360.0, read-only
    laser_range_m: double, default 0.0, 0.0 to 1000.0, read-only
    laser_stray_m: double, default 0.0, 0.0 to 0.06, read-only
    laser_upside_down: bool, default False, read-only
    laser_x_m: double, default 0.0, -10.0 to 10.0, read-only
    laser_y_m: double, default 0.0, -10.0 to 10.0, read-only
    laser_yaw_rad: double, default 0.0, -3.15 to 3.15, read-only
    laser_z_m: double, default 0.0, -10.0 to 10.0, read-only
    leaderless_error_s: double, default 5.0, 0.0 to 600.0, read-only
    leaderless_warn_s: double, default 1.0, 0.0 to 600.0, read-only
    lease_warn_s: double, default 0.3, 0.0 to 30.0, read-only
    localisation_error_m: double, default 0.05, 0.0 to 10.0, read-only
    log_format: string, default 'text', may change
    map_frame: string, default 'map', read-only
    map_match_min: double, default 0.0, 0.0 to 1.0, read-only
    metrics_address: string, default '127.0.0.1', read-only
    metrics_port: integer, default 0, 0 to 65535, read-only
    nav2_controller_id: string, default '', read-only
    nav2_dock_types: string_array, default [''], read-only
    nav2_goal_checker_id: string, default '', read-only
    nav2_path_handler_id: string, default '', read-only
    nav2_progress_checker_id: string, default '', read-only
    nice: integer, default 0, 0 to 19, read-only
    odom_drift: double, default 0.05, 0.0 to 1.0, read-only
    odom_frame: string, default 'odom', read-only
    odom_is_map_pose: bool, default False, read-only
    odometry_stale_s: double, default 0.35, 0.02 to 5.0, read-only
    other_drivers: string_array, default [''], read-only
    overruns_error: double, default 0.2, 0.0 to 1.0, read-only
    overruns_warn: double, default 0.01, 0.0 to 1.0, read-only
    payload_max_kg: double, default 0.0, 0.0 to 100000.0, read-only
    peer_forget_s: double, default 2.0, 0.1 to 60.0, read-only
    peer_margin_m: double, default 0.1, 0.0 to 2.0, may change
    peer_radius_m: double, default 8.0, 1.0 to 100.0, read-only
    people_mps: double, default 0.5, 0.05 to 5.0, read-only
    pose_source: string, (given by the test), read-only
    pose_spread_max_m: double, default 0.0, 0.0 to 10.0, read-only
    position_error_m: double, default 0.1, 0.0 to 1.0, read-only
    qos_overrides./diagnostics.publisher.depth: integer, default 10, read-only
    qos_overrides./diagnostics.publisher.durability: string, default 'volatile', read-only
    qos_overrides./diagnostics.publisher.history: string, default 'keep_last', read-only
    qos_overrides./diagnostics.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/bid.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/bid.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/bid.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/bid.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/call_for_bids.subscription.depth: integer, default 2, read-only
    qos_overrides./fleet/ring/call_for_bids.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/call_for_bids.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/call_for_bids.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/command_ack.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/command_ack.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/command_ack.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/command_ack.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.durability: string, default 'transient_local',
      read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/emergency_stop.subscription.reliability: string, default 'reliable',
      read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.depth: integer, default 32, read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.durability: string, default 'transient_local',
      read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/fleet_stops.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/floor_news.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/floor_news.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/floor_news.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/floor_news.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/floor_news.subscription.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/floor_news.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/floor_news.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/floor_news.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/incident_file_chunk.publisher.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/incident_file_request.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/lease.subscription.depth: integer, default 8, read-only
    qos_overrides./fleet/ring/lease.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/lease.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/lease.subscription.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/robot/authority.subscription.depth: integer, default 4, read-only
    qos_overrides./fleet/ring/robot/authority.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/robot/authority.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot/authority.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/robot/command.subscription.depth: integer, default 8, read-only
    qos_overrides./fleet/ring/robot/command.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot/command.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot/command.subscription.reliability: string, default 'reliable',
      read-only
    qos_overrides./fleet/ring/robot/sensor_view_request.subscription.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/robot/sensor_view_request.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/robot/sensor_view_request.subscription.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/robot/sensor_view_request.subscription.reliability: string, default
      'best_effort', read-only
    qos_overrides./fleet/ring/robot_report.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/robot_report.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot_report.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot_report.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/robot_stops.publisher.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/robot_stops.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot_stops.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot_stops.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/robot_stops.subscription.depth: integer, default 1024, read-only
    qos_overrides./fleet/ring/robot_stops.subscription.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot_stops.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot_stops.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/sensor_view.publisher.depth: integer, default 64, read-only
    qos_overrides./fleet/ring/sensor_view.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/sensor_view.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/sensor_view.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/site.subscription.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/site.subscription.durability: string, default 'transient_local', read-only
    qos_overrides./fleet/ring/site.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/site.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/standstill_receipts.subscription.depth: integer, default 16, read-only
    qos_overrides./fleet/ring/standstill_receipts.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/standstill_receipts.subscription.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/standstill_receipts.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/standstills.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/standstills.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/standstills.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/standstills.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides./fleet/ring/status.subscription.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/status.subscription.durability: string, default 'transient_local', read-only
    qos_overrides./fleet/ring/status.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/status.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/zone/robot_state.publisher.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/zone/robot_state.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/zone/robot_state.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/zone/robot_state.publisher.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/zone/robot_state.subscription.depth: integer, default 256, read-only
    qos_overrides./fleet/ring/zone/robot_state.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/zone/robot_state.subscription.history: string, default 'keep_last',
      read-only
    qos_overrides./fleet/ring/zone/robot_state.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides.battery_state.subscription.depth: integer, default 1, read-only
    qos_overrides.battery_state.subscription.durability: string, default 'volatile', read-only
    qos_overrides.battery_state.subscription.history: string, default 'keep_last', read-only
    qos_overrides.battery_state.subscription.reliability: string, default 'best_effort', read-only
    qos_overrides.cmd_vel.publisher.depth: integer, default 1, read-only
    qos_overrides.cmd_vel.publisher.durability: string, default 'volatile', read-only
    qos_overrides.cmd_vel.publisher.history: string, default 'keep_last', read-only
    qos_overrides.cmd_vel.publisher.reliability: string, default 'reliable', read-only
    qos_overrides.emergency_stop.subscription.depth: integer, default 16, read-only
    qos_overrides.emergency_stop.subscription.durability: string, default 'transient_local', read-only
    qos_overrides.emergency_stop.subscription.history: string, default 'keep_last', read-only
    qos_overrides.emergency_stop.subscription.reliability: string, default 'reliable', read-only
    qos_overrides.load_command.publisher.depth: integer, default 4, read-only
    qos_overrides.load_command.publisher.durability: string, default 'volatile', read-only
    qos_overrides.load_command.publisher.history: string, default 'keep_last', read-only
    qos_overrides.load_command.publisher.reliability: string, default 'reliable', read-only
    qos_overrides.load_state.subscription.depth: integer, default 1, read-only
    qos_overrides.load_state.subscription.durability: string, default 'transient_local', read-only
    qos_overrides.load_state.subscription.history: string, default 'keep_last', read-only
    qos_overrides.load_state.subscription.reliability: string, default 'reliable', read-only
    qos_overrides.manual.subscription.depth: integer, default 1, read-only
    qos_overrides.manual.subscription.durability: string, default 'transient_local', read-only
    qos_overrides.manual.subscription.history: string, default 'keep_last', read-only
    qos_overrides.manual.subscription.reliability: string, default 'reliable', read-only
    qos_overrides.odom.subscription.depth: integer, default 1, read-only
    qos_overrides.odom.subscription.durability: string, default 'volatile', read-only
    qos_overrides.odom.subscription.history: string, default 'keep_last', read-only
    qos_overrides.odom.subscription.reliability: string, default 'best_effort', read-only
    qos_overrides.pose.subscription.depth: integer, default 4, read-only
    qos_overrides.pose.subscription.durability: string, default 'volatile', read-only
    qos_overrides.pose.subscription.history: string, default 'keep_last', read-only
    qos_overrides.pose.subscription.reliability: string, default 'best_effort', read-only
    qos_overrides.safety_state.publisher.depth: integer, default 1, read-only
    qos_overrides.safety_state.publisher.durability: string, default 'transient_local', read-only
    qos_overrides.safety_state.publisher.history: string, default 'keep_last', read-only
    qos_overrides.safety_state.publisher.reliability: string, default 'reliable', read-only
    qos_overrides.scan.subscription.depth: integer, default 1, read-only
    qos_overrides.scan.subscription.durability: string, default 'volatile', read-only
    qos_overrides.scan.subscription.history: string, default 'keep_last', read-only
    qos_overrides.scan.subscription.reliability: string, default 'best_effort', read-only
    range_sensors: string_array, default [''], read-only
    recorder_images: bool, default False, read-only
    recorder_mib: integer, default 500, 0 to 1000000, read-only
    recorder_robots: string_array, default [''], read-only
    relays: string_array, default [''], read-only
    replan_after_s: double, default 6.0, 0.5 to 600.0, read-only
    report_period_s: double, default 0.2, 0.02 to 2.0, read-only
    report_waiting_period_s: double, default 0.1, 0.02 to 1.0, read-only
    robots: string_array, default [''], read-only
    scan_margin_m: double, default 0.15, 0.0 to 2.0, may change
    scan_required: bool, default True, read-only
    scan_stale_s: double, default 0.5, 0.02 to 5.0, read-only
    scan_start_service: string, default '', read-only
    simulation_time: bool, default False, read-only
    site_file: string, (given by the test), read-only
    site_id: string, (given by the test), read-only
    speed_mps: double, default 1.5, 0.05 to 5.0, may change
    sync_error_s: double, default 0.15, 0.0 to 60.0, read-only
    sync_warn_s: double, default 0.05, 0.0 to 60.0, read-only
    tick_phase: double, default -1.0, -1.0 to 1.0, read-only
    tick_s: double, default 0.1, 0.005 to 0.5, read-only
    tools: string_array, default [''], read-only
    watchdog_s: double, default 0.25, 0.05 to 2.0, read-only
    yaw_acceleration_radps2: double, default 3.0, 0.05 to 30.0, read-only
    yaw_rate_radps: double, default 1.5, 0.05 to 6.0, read-only
  /sim:
    acceleration_mps2: double, default 1.0, 0.05 to 10.0, read-only
    actuation_delay_s: double, default 0.05, 0.0 to 1.0, read-only
    arrive_m: double, default 0.04, 0.001 to 0.5, read-only
    autostart: bool, default True, read-only
    backwards_mps: double, default 0.0, 0.0 to 5.0, read-only
    base_frame: string, default 'base_link', read-only
    battery_drive_h: double, default 8.0, 0.01 to 1000.0, read-only
    battery_error: double, default 0.05, 0.0 to 1.0, read-only
    battery_warn: double, default 0.2, 0.0 to 1.0, read-only
    brake_mps2: double, default 1.0, 0.05 to 10.0, read-only
    camera: bool, default False, read-only
    camera_blind_mps: double, default 0.5, 0.0 to 5.0, read-only
    camera_block_at: double, default 0.5, 0.01 to 0.99, read-only
    camera_block_frames: integer, default 2, 1 to 100, read-only
    camera_clear_at: double, default 0.3, 0.01 to 0.99, read-only
    camera_clear_frames: integer, default 3, 1 to 100, read-only
    camera_frames_per_s: double, default 0.0, 0.0 to 200.0, read-only
    camera_frozen_frames: integer, default 5, 1 to 1000, read-only
    camera_margin_m: double, default 0.5, 0.0 to 5.0, read-only
    camera_required: bool, default False, read-only
    camera_stale_s: double, default 0.5, 0.02 to 60.0, read-only
    check_load_id: bool, default True, read-only
    cmd_vel_stamped: bool, default True, read-only
    command_ttl_max_s: double, default 30.0, 0.1 to 3600.0, read-only
    cpu_error: double, default 0.97, 0.0 to 1024.0, read-only
    cpu_warn: double, default 0.8, 0.0 to 1024.0, read-only
    crash_dir: string, default '', read-only
    crash_dsn: string, default '', read-only
    diagnostics: bool, default True, may change
    doors: bool, default True, read-only
    drive: string, default 'forces', read-only
    executor: string, default 'single', read-only
    finish_base: bool, default False, read-only
    fleet_keys: string, default '', read-only
    follow_closely: bool, default True, read-only
    footprint_radius_m: double, default 0.75, 0.05 to 5.0, read-only
    forecast_horizon: integer, default 18, 1 to 18, read-only
    frame_groups: string_array, default [''], read-only
    gazebo_model: string, default '', read-only
    gazebo_world: string, default '', read-only
    horizon: integer, default 8, 1 to 64, read-only
    in_batches: bool, (given by the test), read-only
    input_error_s: double, default 0.6, 0.01 to 60.0, read-only
    input_stale_s: double, default 3.0, 0.1 to 600.0, read-only
    input_warn_s: double, default 0.3, 0.01 to 60.0, read-only
    jerk_mps3: double, default 5.0, 0.2 to 1000.0, read-only
    leaderless_error_s: double, default 5.0, 0.0 to 600.0, read-only
    leaderless_warn_s: double, default 1.0, 0.0 to 600.0, read-only
    lease_warn_s: double, default 0.3, 0.0 to 30.0, read-only
    lidar_faults: string_array, default [''], read-only
    lidars: string_array, default [''], read-only
    load_s: double, (given by the test), 0.0 to 3600.0, read-only
    log_format: string, default 'text', may change
    map_frame: string, default 'map', read-only
    metrics_address: string, default '127.0.0.1', read-only
    metrics_port: integer, default 0, 0 to 65535, read-only
    model_lidar: bool, default True, read-only
    model_robots: integer, default 1, 1 to 1000, read-only
    nice: integer, default 0, 0 to 19, read-only
    obstacles: string_array, default [''], read-only
    odom_frame: string, default 'odom', read-only
    odometry_stale_s: double, default 0.35, 0.02 to 5.0, read-only
    ordinary_day: double, default 0.0, 0.0 to 20.0, read-only
    overruns_error: double, default 0.2, 0.0 to 1.0, read-only
    overruns_warn: double, default 0.01, 0.0 to 1.0, read-only
    payload_max_kg: double, default 0.0, 0.0 to 100000.0, read-only
    peer_forget_s: double, default 2.0, 0.1 to 60.0, read-only
    peer_margin_m: double, default 0.1, 0.0 to 2.0, read-only
    peer_radius_m: double, default 8.0, 1.0 to 100.0, read-only
    people_mps: double, default 0.5, 0.05 to 5.0, read-only
    physics: string, default 'kinematic', read-only
    physics_step_s: double, default 0.02, 0.001 to 0.05, read-only
    position_error_m: double, default 0.1, 0.0 to 1.0, read-only
    publish_clock: bool, (given by the test), read-only
    publish_tf: bool, default True, read-only
    qos_overrides./diagnostics.publisher.depth: integer, default 10, read-only
    qos_overrides./diagnostics.publisher.durability: string, default 'volatile', read-only
    qos_overrides./diagnostics.publisher.history: string, default 'keep_last', read-only
    qos_overrides./diagnostics.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/device_request.subscription.depth: integer, default 64, read-only
    qos_overrides./fleet/ring/device_request.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/device_request.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/device_request.subscription.reliability: string, default 'reliable',
      read-only
    qos_overrides./fleet/ring/device_state.publisher.depth: integer, default 64, read-only
    qos_overrides./fleet/ring/device_state.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/device_state.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/device_state.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/site.subscription.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/site.subscription.durability: string, default 'transient_local', read-only
    qos_overrides./fleet/ring/site.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/site.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./tf.publisher.depth: integer, default 100, read-only
    qos_overrides./tf.publisher.durability: string, default 'volatile', read-only
    qos_overrides./tf.publisher.history: string, default 'keep_last', read-only
    qos_overrides./tf.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./tf_static.publisher.depth: integer, default 1, read-only
    qos_overrides./tf_static.publisher.durability: string, default 'transient_local', read-only
    qos_overrides./tf_static.publisher.history: string, default 'keep_last', read-only
    qos_overrides./tf_static.publisher.reliability: string, default 'reliable', read-only
    qos_overrides.battery_state.publisher.depth: integer, default 1, read-only
    qos_overrides.battery_state.publisher.durability: string, default 'volatile', read-only
    qos_overrides.battery_state.publisher.history: string, default 'keep_last', read-only
    qos_overrides.battery_state.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides.cmd_vel.subscription.depth: integer, default 1, read-only
    qos_overrides.cmd_vel.subscription.durability: string, default 'volatile', read-only
    qos_overrides.cmd_vel.subscription.history: string, default 'keep_last', read-only
    qos_overrides.cmd_vel.subscription.reliability: string, default 'best_effort', read-only
    qos_overrides.joint_states.publisher.depth: integer, default 10, read-only
    qos_overrides.joint_states.publisher.durability: string, default 'volatile', read-only
    qos_overrides.joint_states.publisher.history: string, default 'keep_last', read-only
    qos_overrides.joint_states.publisher.reliability: string, default 'reliable', read-only
    qos_overrides.load_command.subscription.depth: integer, default 4, read-only
    qos_overrides.load_command.subscription.durability: string, default 'volatile', read-only
    qos_overrides.load_command.subscription.history: string, default 'keep_last', read-only
    qos_overrides.load_command.subscription.reliability: string, default 'reliable', read-only
    qos_overrides.load_state.publisher.depth: integer, default 1, read-only
    qos_overrides.load_state.publisher.durability: string, default 'transient_local', read-only
    qos_overrides.load_state.publisher.history: string, default 'keep_last', read-only
    qos_overrides.load_state.publisher.reliability: string, default 'reliable', read-only
    qos_overrides.odom.publisher.depth: integer, default 1, read-only
    qos_overrides.odom.publisher.durability: string, default 'volatile', read-only
    qos_overrides.odom.publisher.history: string, default 'keep_last', read-only
    qos_overrides.odom.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides.robot_description.publisher.depth: integer, default 1, read-only
    qos_overrides.robot_description.publisher.durability: string, default 'transient_local', read-only
    qos_overrides.robot_description.publisher.history: string, default 'keep_last', read-only
    qos_overrides.robot_description.publisher.reliability: string, default 'reliable', read-only
    qos_overrides.scan.publisher.depth: integer, default 1, read-only
    qos_overrides.scan.publisher.durability: string, default 'volatile', read-only
    qos_overrides.scan.publisher.history: string, default 'keep_last', read-only
    qos_overrides.scan.publisher.reliability: string, default 'best_effort', read-only
    qos_overrides.tf.publisher.depth: integer, default 100, read-only
    qos_overrides.tf.publisher.durability: string, default 'volatile', read-only
    qos_overrides.tf.publisher.history: string, default 'keep_last', read-only
    qos_overrides.tf.publisher.reliability: string, default 'reliable', read-only
    qos_overrides.tf_static.publisher.depth: integer, default 1, read-only
    qos_overrides.tf_static.publisher.durability: string, default 'transient_local', read-only
    qos_overrides.tf_static.publisher.history: string, default 'keep_last', read-only
    qos_overrides.tf_static.publisher.reliability: string, default 'reliable', read-only
    replan_after_s: double, default 6.0, 0.5 to 600.0, read-only
    report_period_s: double, default 0.2, 0.02 to 2.0, read-only
    report_waiting_period_s: double, default 0.1, 0.02 to 1.0, read-only
    robot_count: integer, (given by the test), 1 to 100000, read-only
    scan_margin_m: double, default 0.15, 0.0 to 2.0, read-only
    scan_required: bool, default True, read-only
    scan_stale_s: double, default 0.5, 0.02 to 5.0, read-only
    seed: integer, (given by the test), 0 to 4611686018427387904, read-only
    simulation_time: bool, default False, read-only
    site_file: string, (given by the test), read-only
    site_id: string, (given by the test), read-only
    slippery_friction: double, default 0.1, 0.01 to 2.0, read-only
    slippery_patches: integer, default 0, 0 to 1000, read-only
    speed: string, default '1x', read-only
    speed_mps: double, default 1.5, 0.05 to 5.0, read-only
    step_s: double, default 0.05, 0.005 to 0.1, read-only
    sync_error_s: double, default 0.15, 0.0 to 60.0, read-only
    sync_warn_s: double, default 0.05, 0.0 to 60.0, read-only
    tick_s: double, default 0.1, 0.005 to 0.5, read-only
    tools: string_array, default [''], read-only
    track_forklifts: bool, default False, read-only
    truth_path: string, (given by the test), read-only
    watchdog_s: double, default 0.25, 0.05 to 2.0, read-only
    wheel_odometry: bool, default False, read-only
    yaw_acceleration_radps2: double, default 3.0, 0.05 to 30.0, read-only
    yaw_rate_radps: double, default 1.5, 0.05 to 6.0, read-only
  /viz:
    autostart: bool, default True, read-only
    base_frame: string, default 'base_link', read-only
    battery_error: double, default 0.05, 0.0 to 1.0, read-only
    battery_warn: double, default 0.2, 0.0 to 1.0, read-only
    cpu_error: double, default 0.97, 0.0 to 1024.0, read-only
    cpu_warn: double, default 0.8, 0.0 to 1024.0, read-only
    crash_dir: string, default '', read-only
    crash_dsn: string, default '', read-only
    diagnostics: bool, default True, may change
    executor: string, default 'single', read-only
    fleet_keys: string, default '', read-only
    forget_s: double, default 10.0, 1.0 to 3600.0, read-only
    frame_groups: string_array, default [''], read-only
    goal_robot: string, (given by the test), read-only
    in_batches: bool, default False, read-only
    input_error_s: double, default 0.6, 0.01 to 60.0, read-only
    input_stale_s: double, default 3.0, 0.1 to 600.0, read-only
    input_warn_s: double, default 0.3, 0.01 to 60.0, read-only
    leaderless_error_s: double, default 5.0, 0.0 to 600.0, read-only
    leaderless_warn_s: double, default 1.0, 0.0 to 600.0, read-only
    lease_warn_s: double, default 0.3, 0.0 to 30.0, read-only
    log_format: string, default 'text', may change
    map_frame: string, default 'map', read-only
    map_resolution_m: double, default 0.25, 0.02 to 5.0, read-only
    metrics_address: string, default '127.0.0.1', read-only
    metrics_port: integer, default 0, 0 to 65535, read-only
    nice: integer, (given by the test), 0 to 19, read-only
    overruns_error: double, default 0.2, 0.0 to 1.0, read-only
    overruns_warn: double, default 0.01, 0.0 to 1.0, read-only
    publish_tf: bool, default False, read-only
    qos_overrides./diagnostics.publisher.depth: integer, default 10, read-only
    qos_overrides./diagnostics.publisher.durability: string, default 'volatile', read-only
    qos_overrides./diagnostics.publisher.history: string, default 'keep_last', read-only
    qos_overrides./diagnostics.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/goal_markers.publisher.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/goal_markers.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/goal_markers.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/goal_markers.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/map.publisher.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/map.publisher.durability: string, default 'transient_local', read-only
    qos_overrides./fleet/ring/map.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/map.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/markers.publisher.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/markers.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/markers.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/markers.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/roadmap.publisher.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/roadmap.publisher.durability: string, default 'transient_local', read-only
    qos_overrides./fleet/ring/roadmap.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/roadmap.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/robot_markers.publisher.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/robot_markers.publisher.durability: string, default 'volatile', read-only
    qos_overrides./fleet/ring/robot_markers.publisher.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/robot_markers.publisher.reliability: string, default 'reliable', read-only
    qos_overrides./fleet/ring/simulation/time.subscription.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/simulation/time.subscription.durability: string, default 'volatile',
      read-only
    qos_overrides./fleet/ring/simulation/time.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/simulation/time.subscription.reliability: string, default 'best_effort',
      read-only
    qos_overrides./fleet/ring/site.subscription.depth: integer, default 1, read-only
    qos_overrides./fleet/ring/site.subscription.durability: string, default 'transient_local', read-only
    qos_overrides./fleet/ring/site.subscription.history: string, default 'keep_last', read-only
    qos_overrides./fleet/ring/site.subscription.reliability: string, default 'reliable', read-only
    qos_overrides./goal_pose.subscription.depth: integer, default 1, read-only
    qos_overrides./goal_pose.subscription.durability: string, default 'volatile', read-only
    qos_overrides./goal_pose.subscription.history: string, default 'keep_last', read-only
    qos_overrides./goal_pose.subscription.reliability: string, default 'reliable', read-only
    rate_hz: double, default 5.0, 0.2 to 30.0, read-only
    routes: bool, default True, read-only
    shown_robot: string, default '', read-only
    simulation_time: bool, default False, read-only
    site_file: string, (given by the test), read-only
    site_id: string, (given by the test), read-only
    sync_error_s: double, default 0.15, 0.0 to 60.0, read-only
    sync_warn_s: double, default 0.05, 0.0 to 60.0, read-only
types:
  robot_swarm_orch/action/ExecuteOrder:
  - string order_id
  - string pick
  - string drop
  - string load_id
  - uint8 priority 100
  - TaskOrder order
  - OrderTerms terms
  - '---'
  - string state
  - TaskStatus status
  - '---'
  - string state
  - TaskStatus status
  robot_swarm_orch/msg/ActiveStop:
  - string id
  - bool fleet
  - string source
  - uint64 seq
  - string reason
  - uint64 sent_ns
  robot_swarm_orch/msg/AuditRecord:
  - int64 time_ms
  - uint64 index
  - uint32 position
  - string category
  - string kind
  - string who
  - string robot_id
  - string details
  - string[] reasons
  - string[] reason_authors
  robot_swarm_orch/msg/Bid:
  - std_msgs/Header header
  - string site_id
  - string robot_id
  - uint64 boot_id
  - uint64 term
  - uint64 seq
  - uint32 node
  - uint32[] goals
  - float32[] times
  - float32 battery
  - float32 payload_max
  - string[] tools
  - string key_id
  - uint8[] signature
  robot_swarm_orch/msg/CallForBids:
  - std_msgs/Header header
  - string site_id
  - uint64 term
  - uint64 seq
  - string[] robots
  - uint32[] goals
  - string key_id
  - uint8[] signature
  robot_swarm_orch/msg/CommandAck:
  - std_msgs/Header header
  - string site_id
  - string robot_id
  - uint64 boot_id
  - string command_id
  - string trace_id
  - uint64 term
  - uint64 seq
  - uint64 ack_seq
  - uint8 OUTCOME_ACCEPTED=1
  - uint8 OUTCOME_RETRY=2
  - uint8 OUTCOME_REJECTED=3
  - uint8 OUTCOME_DONE=4
  - uint8 OUTCOME_FAILED=5
  - uint8 OUTCOME_IN_DOUBT=6
  - uint8 outcome
  - string reason
  - string key_id
  - uint8[] signature
  robot_swarm_orch/msg/Detection:
  - string label
  - float32 confidence
  - float32 x_min
  - float32 y_min
  - float32 x_max
  - float32 y_max
  - float32 distance
  robot_swarm_orch/msg/Detections:
  - std_msgs/Header header
  - string robot_id
  - uint64 seq
  - string model
  - float32 inference_time
  - Detection[] detections
  robot_swarm_orch/msg/DeviceRequest:
  - std_msgs/Header header
  - string site_id
  - string device
  - string opening
  - uint64 seq
  - string leader_id
  robot_swarm_orch/msg/DeviceState:
  - std_msgs/Header header
  - string site_id
  - string device
  - uint64 seq
  - string opening
  - bool moving
  - string fault
  robot_swarm_orch/msg/EmergencyStop:
  - std_msgs/Header header
  - string site_id
  - string source
  - uint64 seq
  - bool active
  - string reason
  - string key_id
  - uint8[] signature
  - bool selective
  - string[] ends
  robot_swarm_orch/msg/FleetLease:
  - std_msgs/Header header
  - string site_id
  - uint64 term
  - string leader_id
  - uint64 seq
  - float32 duration
  - string[] robots
  - uint64[] heard_seqs
  - float32 report_period
  - string key_id
  - uint8[] signature
  - uint64 group_id
  - uint32[] open_nodes
  robot_swarm_orch/msg/FleetStatus:
  - std_msgs/Header header
  - string site_id
  - uint64 term
  - string leader_id
  - uint64 commit_index
  - uint64 site_hash
  - string[] coordinators
  - string[] robots
  - uint8[] modes
  - uint32[] blocked
  - uint32 orders_waiting
  - uint32 orders_open
  - uint64 orders_done
  - uint32[] blocked_edges
  - string[] zone_robots
  - uint32[] zone_spots
  - string[] paused
  - string[] drained
  - uint32 queue_bound
  - bool emergency_stop
  - string key_id
  - uint8[] signature
  - string[] silent
  - uint32[] silent_nodes
  - float32[] silent_x
  - float32[] silent_y
  - uint64 group_id
  - string alarm
  - string[] in_escape_routes
  - uint8[] street_loads
  - uint32[] way_nodes
  - uint8[] way_counts
  - float32[] way_starts
  - string[] alarm_texts
  - string[] alarm_sources
  - bool no_escape_routes
  - uint32[] obstructed
  - uint32[] vehicle_lanes
  - uint8[] vehicle_delays
  - uint32[] lane_dividers
  robot_swarm_orch/msg/FloorNews:
  - std_msgs/Header header
  - string site_id
  - string robot_id
  - uint64 seq
  - FloorSighting[] sightings
  - bool asks
  - float32[] seen_for
  - float32[] remaining
  - float32[] passing_delay
  - float32[] x
  - float32[] y
  robot_swarm_orch/msg/FloorSighting:
  - uint32 node
  - string what
  - float32 age
  - int32 start
  robot_swarm_orch/msg/Frame:
  - string[] topics
  - uint32[] sizes
  - uint8[] data
  robot_swarm_orch/msg/Incident:
  - string robot_id
  - string kind
  - string text
  - bool needs_person
  - int32 node
  - string order_id
  - string load_id
  - string[] robot_answers
  - string[] robot_labels
  - string[] load_answers
  - string[] load_labels
  robot_swarm_orch/msg/IncidentFileChunk:
  - std_msgs/Header header
  - string site_id
  - string source_id
  - uint64 transfer_id
  - uint32 offset
  - uint32 size
  - uint32 checksum
  - uint8[] data
  - string error
  robot_swarm_orch/msg/IncidentFileRequest:
  - std_msgs/Header header
  - string site_id
  - string source_id
  - uint64 transfer_id
  - string name
  - uint32 offset
  robot_swarm_orch/msg/LoadCommand:
  - std_msgs/Header header
  - string robot_id
  - string action_id
  - uint8 ACTION_PICK=1
  - uint8 ACTION_DROP=2
  - uint8 ACTION_DOCK=3
  - uint8 ACTION_CHARGE=4
  - uint8 ACTION_CANCEL=5
  - uint8 ACTION_INSPECT=6
  - uint8 ACTION_ACT=7
  - uint8 ACTION_REPEATABLE_ACT=8
  - uint8 ACTION_PAUSE=9
  - uint8 ACTION_RESUME=10
  - uint8 action
  - string order_id
  - string place
  - string action_name
  - rcl_interfaces/Parameter[] parameters
  robot_swarm_orch/msg/LoadPlace:
  - string load_id
  - uint8 STANDS=1
  - uint8 CARRIED=2
  - uint8 IN_DOUBT=3
  - uint8 STRANDED=4
  - uint8 GONE=5
  - uint8 state
  - string place
  - string robot_id
  - string order_id
  - string who
  - builtin_interfaces/Time since
  robot_swarm_orch/msg/LoadState:
  - std_msgs/Header header
  - string robot_id
  - string action_id
  - uint8 STATUS_IDLE=0
  - uint8 STATUS_RUNNING=1
  - uint8 STATUS_DONE=2
  - uint8 STATUS_FAILED=3
  - uint8 STATUS_CANCELLED=4
  - uint8 STATUS_PAUSED=5
  - uint8 status
  - bool carrying
  - float32 load_mass
  - string load_id
  - string reason
  robot_swarm_orch/msg/LogLine:
  - uint64 index
  - uint16 position
  - builtin_interfaces/Time stamp
  - uint64 term
  - string kind
  - string text
  - string order_id
  - string robot_id
  - string who
  - string json
  robot_swarm_orch/msg/LookRequest:
  - std_msgs/Header header
  - string robot_id
  - uint64 seq
  - float32 time_left
  - string rule
  - uint8[] picture
  robot_swarm_orch/msg/MovementAuthority:
  - std_msgs/Header header
  - string site_id
  - string robot_id
  - uint64 boot_id
  - uint64 site_hash
  - uint64 term
  - uint64 seq
  - uint64 ack_seq
  - uint64 heard_seq
  - uint8 STATUS_VALID=0
  - uint8 STATUS_FENCED=1
  - uint8 STATUS_REFUSED=2
  - uint8 STATUS_UNENROLLED=3
  - uint8 STATUS_MANUAL=4
  - uint8 status
  - uint32[] nodes
  - int64 advice
  - uint8 advice_lookahead
  - string reason
  - string key_id
  - uint8[] signature
  - uint64 group_id
  - bool stays
  - uint32[] successions
  - uint64[] succession_entries
  - bool queue_moves
  - uint32[] advice_route
  robot_swarm_orch/msg/OrderBatch:
  - std_msgs/Header header
  - string site_id
  - TaskOrder[] orders
  - OrderTerms[] terms
  - bool all_or_none
  robot_swarm_orch/msg/OrderEstimate:
  - string order_id
  - builtin_interfaces/Time start
  - builtin_interfaces/Time end
  - bool rough
  - string robot_id
  - uint16 position
  - string after
  robot_swarm_orch/msg/OrderEvent:
  - uint64 index
  - builtin_interfaces/Time stamp
  - uint8 state
  - string robot_id
  - string reason
  - string who
  robot_swarm_orch/msg/OrderFacts:
  - uint8 kind
  - string load_id
  - string pick
  - string drop
  - string client
  - string group
  - builtin_interfaces/Time accepted
  - builtin_interfaces/Time ended
  robot_swarm_orch/msg/OrderNews:
  - TaskStatus[] orders
  - OrderFacts[] facts
  - string[] reason_codes
  robot_swarm_orch/msg/OrderTerms:
  - string group
  - string[] after
  - builtin_interfaces/Time not_before
  - builtin_interfaces/Time appointment
  - string repeat
  - OrderWork[] work
  robot_swarm_orch/msg/OrderWork:
  - int8 leg -1
  - string action
  - bool repeatable
  - rcl_interfaces/Parameter[] parameters
  - rcl_interfaces/Parameter[] pick_parameters
  - rcl_interfaces/Parameter[] drop_parameters
  robot_swarm_orch/msg/RaftMessage:
  - string site_id
  - string cluster_id
  - string sender
  - string to
  - uint8 VERSION=1
  - uint8 version
  - uint8[] payload
  - string key_id
  - uint8[] signature
  - uint64 NO_GROUP=1
  - uint64 group_id
  robot_swarm_orch/msg/ReportedObstacle:
  - int32 start
  - uint32 node
  - string what
  - string robot_id
  - float32 age
  - float32 duration
  - float64 x
  - float64 y
  - bool passable
  robot_swarm_orch/msg/RobotReport:
  - std_msgs/Header header
  - string site_id
  - string robot_id
  - uint64 boot_id
  - uint64 seq
  - uint64 term
  - uint64 lease_seq
  - uint64 site_hash
  - uint8 mode
  - uint32[] held
  - uint32[] wanted
  - int64 goal
  - float64 x
  - float64 y
  - float32 yaw
  - float32 speed
  - float32 pose_error
  - float32 footprint_radius
  - uint64 command_seq
  - string order_id
  - bool carrying
  - float32 load_mass
  - float32 battery
  - uint8 safety
  - bool emergency_stop
  - string[] errors
  - string key_id
  - uint8[] signature
  - bool follows
  - uint32[] heir_of
  - uint32[] followed
  - uint8 PASSING_NONE=0
  - uint8 PASSING_REQUESTED=1
  - uint8 PASSING_DRIVING=2
  - uint8 PASSING_RETURNING=3
  - uint8 passing
  - uint32 passing_ahead
  - uint32[] passing_nodes
  robot_swarm_orch/msg/RobotState:
  - std_msgs/Header header
  - string site_id
  - string robot_id
  - uint64 boot_id
  - uint64 seq
  - uint8 MODE_UNKNOWN=0
  - uint8 MODE_JOINING=1
  - uint8 MODE_AUTOMATIC=2
  - uint8 MODE_MANUAL=3
  - uint8 MODE_LOST=4
  - uint8 mode
  - float64 x
  - float64 y
  - float32 yaw
  - float32 speed
  - float32 yaw_rate
  - float32 pose_error
  - float32 footprint_radius
  - uint32[] held
  - bool carrying
  - uint64 roster
  - string key_id
  - uint8[] signature
  - Vow[] vows
  - float32 standstill
  robot_swarm_orch/msg/SafetyState:
  - std_msgs/Header header
  - string robot_id
  - uint8 REASON_NONE=0
  - uint8 REASON_AUTHORITY=1
  - uint8 REASON_LEASE=2
  - uint8 REASON_SCAN=3
  - uint8 REASON_PEER=4
  - uint8 REASON_DETECTION=5
  - uint8 REASON_STALE_ODOM=6
  - uint8 REASON_STALE_SCAN=7
  - uint8 REASON_POSE=8
  - uint8 REASON_EMERGENCY=9
  - uint8 REASON_INACTIVE=10
  - uint8 REASON_JOINING=11
  - uint8 REASON_FENCED=12
  - uint8 REASON_PAYLOAD=13
  - uint8 REASON_IN_DOUBT=14
  - uint8 REASON_STALE_CAMERA=15
  - uint8 REASON_RIVAL=16
  - uint8 REASON_FIRST_ORDER=17
  - uint8 reason
  - float32 speed_limit
  - bool stopped
  - string detail
  - string code
  robot_swarm_orch/msg/SensorView:
  - std_msgs/Header header
  - string site_id
  - string robot_id
  - uint64 site_hash
  - uint8 POSE_OK=0
  - uint8 POSE_UNCERTAIN=1
  - uint8 POSE_OLD=2
  - uint8 POSE_UNKNOWN=3
  - uint8 pose_state
  - float64 x
  - float64 y
  - float32 yaw
  - float32 pose_error
  - float32 pose_age
  - float32 footprint_radius
  - bool carrying
  - uint32[] held
  - uint32[] lane
  - uint8 LASER_OK=0
  - uint8 LASER_OLD=1
  - uint8 LASER_FROZEN=2
  - uint8 LASER_REJECTED=3
  - uint8 LASER_MISSING=4
  - uint8 LASER_NONE=5
  - uint8 LASER_VDA5050=6
  - uint8 laser_state
  - float32 scan_age
  - int16[] points_x
  - int16[] points_y
  robot_swarm_orch/msg/SensorViewRequest:
  - std_msgs/Header header
  - string site_id
  robot_swarm_orch/msg/SimulationAck:
  - string site_id
  - string process
  - string host
  - uint32 pid
  - uint32 run
  - float64 time
  - float64 until
  robot_swarm_orch/msg/SimulationControl:
  - uint8 COMMAND_PAUSE=1
  - uint8 COMMAND_RESUME=2
  - uint8 COMMAND_STEP=3
  - uint8 COMMAND_SPEED=4
  - uint8 COMMAND_RESET=5
  - uint8 command
  - float64 value
  - uint64 request_id
  - string reason
  robot_swarm_orch/msg/SimulationTime:
  - string site_id
  - string host
  - uint32 run
  - float64 steady
  - float64 time
  - float64 rate
  - float64 limit
  - int64 ros_offset
  - float64 speed
  - float64 real_time_factor
  - bool paused
  - uint64 request_id
  robot_swarm_orch/msg/Standstill:
  - string robot_id
  - uint64 stop_id
  - int64 begin_ms
  - uint64 duration_ms
  - bool ended
  - string cause
  - string detail
  - float64 x
  - float64 y
  - float32 yaw
  - float32 position_error
  - string place
  - string order_id
  - bool carrying
  - bool lost_time
  - uint64 driven_ms
  - string fleet_cause
  - string fleet_detail
  - uint64 explained_ms
  robot_swarm_orch/msg/StandstillBatch:
  - std_msgs/Header header
  - string site_id
  - string robot_id
  - uint64 batch_id
  - int64 sent_ms
  - Standstill[] stops
  robot_swarm_orch/msg/StandstillReceipt:
  - string site_id
  - string[] robot_ids
  - uint64[] batch_ids
  robot_swarm_orch/msg/StandstillSync:
  - string site_id
  - string sender
  - uint64 store_id
  - uint64 newest
  - uint64[] known_stores
  - uint64[] known_changes
  - uint64 after
  - uint64 upto
  - Standstill[] stops
  robot_swarm_orch/msg/StandstillTotal:
  - string cause
  - string place
  - float64 x
  - float64 y
  - uint64 stops
  - uint64 lost_ms
  robot_swarm_orch/msg/StopState:
  - std_msgs/Header header
  - string site_id
  - string[] holders
  - ActiveStop[] stops
  - string[] ended
  - string[] enrolled
  robot_swarm_orch/msg/TaskCommand:
  - std_msgs/Header header
  - string site_id
  - string robot_id
  - uint64 boot_id
  - string command_id
  - string trace_id
  - uint64 term
  - uint64 seq
  - uint64 heard_seq
  - float32 ttl
  - uint8 KIND_GO=1
  - uint8 KIND_PICK=2
  - uint8 KIND_DROP=3
  - uint8 KIND_DOCK=4
  - uint8 KIND_CHARGE=5
  - uint8 KIND_PARK=6
  - uint8 KIND_CANCEL=7
  - uint8 KIND_INSPECT=8
  - uint8 KIND_ACT=9
  - uint8 KIND_REPEATABLE_ACT=10
  - uint8 kind
  - uint32 node
  - string place
  - uint64 target_seq
  - string order_id
  - uint8 step
  - uint8 priority
  - builtin_interfaces/Time deadline
  - string key_id
  - uint8[] signature
  - uint64 group_id
  - string action_name
  - rcl_interfaces/Parameter[] parameters
  robot_swarm_orch/msg/TaskLeg:
  - uint8 kind
  - string pick
  - string drop
  - string[] alternates
  - string[] places
  - string load_id
  robot_swarm_orch/msg/TaskOrder:
  - std_msgs/Header header
  - string site_id
  - string order_id
  - string trace_id
  - uint8 KIND_MOVE=1
  - uint8 KIND_GO=2
  - uint8 KIND_INSPECT=3
  - uint8 KIND_CHARGE=4
  - uint8 KIND_PARK=5
  - uint8 KIND_SEQUENCE=6
  - uint8 KIND_ACT=7
  - uint8 kind
  - string pick
  - string drop
  - string[] alternates
  - string[] places
  - TaskLeg[] legs
  - string load_id
  - uint8 PRIORITY_LOW=0
  - uint8 PRIORITY_NORMAL=100
  - uint8 PRIORITY_HIGH=200
  - uint8 priority
  - builtin_interfaces/Time deadline
  - string robot_id
  - float32 load_mass_kg
  - string[] tools
  - string client
  - string key_id
  - uint8[] signature
  robot_swarm_orch/msg/TaskStatus:
  - std_msgs/Header header
  - string site_id
  - string order_id
  - string trace_id
  - uint64 term
  - uint64 seq
  - uint8 STATE_UNKNOWN=0
  - uint8 STATE_ACCEPTED=1
  - uint8 STATE_ASSIGNED=2
  - uint8 STATE_PICKING=3
  - uint8 STATE_CARRYING=4
  - uint8 STATE_DROPPING=5
  - uint8 STATE_DONE=6
  - uint8 STATE_FAILED=7
  - uint8 STATE_CANCELLED=8
  - uint8 STATE_IN_DOUBT=9
  - uint8 STATE_REFUSED=10
  - uint8 STATE_WORKING=11
  - uint8 STATE_SETTING_DOWN=12
  - uint8 STATE_SPLIT=13
  - uint8 state
  - string robot_id
  - string reason
  - uint8 priority
  - builtin_interfaces/Time deadline
  - bool missed_deadline
  - uint64 content
  - uint16 leg
  - uint16 legs
  - string key_id
  - uint8[] signature
  robot_swarm_orch/msg/TrackedVehicle:
  - string vehicle_id
  - float64 x
  - float64 y
  - float32 yaw
  - float32 speed
  - float32 radius
  - string level
  - float32 age
  robot_swarm_orch/msg/TrackedVehicles:
  - std_msgs/Header header
  - string site_id
  - TrackedVehicle[] vehicles
  robot_swarm_orch/msg/Vow:
  - uint32 node
  - uint64 entry
  - uint32 to
  - float64 along
  robot_swarm_orch/srv/FindLoads:
  - string load_id
  - bool slots
  - uint64 index
  - bool by_leader
  - string after
  - uint16 limit
  - '---'
  - LoadPlace[] loads
  - string next
  - LoadPlace[] history
  - string[] near
  - string[] places
  - string[] held
  robot_swarm_orch/srv/FindOrders:
  - uint8[] states
  - string robot_id
  - string client
  - string load_id
  - string place
  - string group
  - builtin_interfaces/Time since
  - builtin_interfaces/Time until
  - bool newest_first
  - string after
  - uint16 limit
  - '---'
  - TaskStatus[] orders
  - OrderFacts[] facts
  - string next
  - uint32 live
  robot_swarm_orch/srv/GetAudit:
  - int64 since_ms
  - int64 before_ms
  - uint64 before_index
  - uint32 before_position
  - string[] categories
  - string robot_id
  - string who
  - uint16 limit
  - '---'
  - string reason
  - AuditRecord[] records
  robot_swarm_orch/srv/GetEstimates:
  - string[] order_ids
  - '---'
  - OrderEstimate[] estimates
  robot_swarm_orch/srv/GetGroup:
  - string group
  - string order_id
  - string after
  - uint16 limit
  - '---'
  - bool found
  - OrderTerms terms
  - uint32[] counts
  - TaskStatus[] orders
  - string next
  robot_swarm_orch/srv/GetLog:
  - uint64 after
  - uint16 limit
  - string order_id
  - string robot_id
  - '---'
  - LogLine[] lines
  - uint64 next
  - uint64 oldest
  robot_swarm_orch/srv/GetObstacles:
  - '---'
  - ReportedObstacle[] reports
  - TrackedVehicle[] vehicles
  robot_swarm_orch/srv/GetOrder:
  - string order_id
  - '---'
  - bool found
  - TaskOrder order
  - TaskStatus status
  - OrderEvent[] history
  robot_swarm_orch/srv/GetReport:
  - int64[] bounds
  - string by
  - '---'
  - string reason
  - string[] figures
  - uint32[] spans
  - string[] names
  - int64[] sums
  - int64 oldest
  - int64 newest
  robot_swarm_orch/srv/GetStandstills:
  - uint8 VIEW_LIST=0
  - uint8 VIEW_LATEST=1
  - uint8 VIEW_MOMENT=2
  - uint8 VIEW_TOTALS=3
  - uint8 view
  - int64 since_ms
  - int64 until_ms
  - string robot_id
  - string order_id
  - string[] causes
  - bool lost_only
  - uint16 limit
  - string cursor
  - '---'
  - string reason
  - Standstill[] stops
  - StandstillTotal[] totals
  - string next
  - int64 oldest_ms
  - bool catching_up
  robot_swarm_orch/srv/ListOrders:
  - uint8[] states
  - string robot_id
  - string client
  - string after
  - uint16 limit
  - '---'
  - TaskStatus[] orders
  - string next
  - uint32 live
  robot_swarm_orch/srv/Operate:
  - uint8 ENROL=1
  - uint8 CLEAR=2
  - uint8 SETTLE=3
  - uint8 ADD=4
  - uint8 REMOVE=5
  - uint8 TRANSFER=6
  - uint8 BLOCK=7
  - uint8 UNBLOCK=8
  - uint8 CANCEL=9
  - uint8 AMEND=10
  - uint8 PAUSE=11
  - uint8 RESUME=12
  - uint8 DRAIN=13
  - uint8 UNDRAIN=14
  - uint8 STRAND=15
  - uint8 OCCUPY=16
  - uint8 VACATE=17
  - uint8 AUDIT=18
  - uint8 UNLOAD=19
  - uint8 MANUAL=20
  - uint8 AUTOMATIC=21
  - uint8 CANCEL_GROUP=22
  - uint8 AMEND_GROUP=23
  - uint8 CHANGE_SITE=24
  - uint8 ALARM=25
  - uint8 END_ALARM=26
  - uint8 CONFIRM=27
  - uint8 PRESS=28
  - uint8 RECOVER=29
  - uint8 END_AREA_ALARM=30
  - uint8 PAUSE_SCHEDULE=31
  - uint8 RESUME_SCHEDULE=32
  - uint8 RETIRE=34
  - uint8 AMEND_DESTINATION=35
  - uint8 verb
  - string robot_id
  - uint32 node
  - uint32[] occupied
  - bool happened
  - string coordinator_id
  - uint32[] nodes
  - uint32[] edges
  - string order_id
  - int16 priority
  - builtin_interfaces/Time deadline
  - bool change_deadline
  - string area
  - string place
  - string load_id
  - string what
  - string result
  - string operator_id
  - '---'
  - bool done
  - string reason
  robot_swarm_orch/srv/PlanRecovery:
  - string robot_id
  - string robot_is
  - string robot_at
  - string load_is
  - string load_at
  - '---'
  - Incident[] incidents
  - string[] steps
  - string[] effects
  - string[] warnings
  - string problem
  - string confirmation
  robot_swarm_orch/srv/SubmitOrder:
  - TaskOrder order
  - '---'
  - bool accepted
  - TaskStatus status

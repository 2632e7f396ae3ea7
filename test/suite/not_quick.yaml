# The files that plain `./swarm test` leaves out: reason, then folder, then patterns for the NAME in
# test_NAME.py. Every other file runs. List a long file only if its feature has shorter tests too.

need large tools, such as a browser, Gazebo or Kubernetes:
  benchmarks: [bench_desk, bench_etcd]
  deploy: [chaos_manifests, commands_over_dds, containers, debian_package, image, kubernetes, logs,
    init, installer, pip_install, rolling_upgrade, units_booted]
  desk: ['*']
  docs: [built_manual]
  gateway: [broker_failures, examples, generated_clients]
  sheets: [real_workbooks]
  sim: [bodies, gazebo, gazebo_controls, gazebo_models]
  telemetry: [deploy]
  util: [ray_pool]
  vda5050: [bought_vehicles, broker, foreign_master, library_peers]

are longer simulations and searches, or start more fleets over DDS:
  backups: [archives, lost_servers]
  benchmarks: [bench_avoidance, bench_contacts, bench_day, bench_lidars, bench_overload,
    bench_site, bench_throughput, bench_traffic]
  commissioning: [recorded_robots]
  coordinator: [charger_swaps, containment, deep_lanes, disk_outage, floor_choices, look_ahead,
    nearer_robots, order_laws, stranded_logs, unusual_orders]
  incidents: [incident_over_dds]
  recorder: [exact_replay, replay_command]
  domain: [operator_commands]
  edge: [corners, docking_server, gear, motion_limits]
  event_log: [log_over_dds]
  free_zones: [free_gate, free_zone, orca, same_decision]
  gateway: [acts_over_http, answers_over_http, at_once_over_http, audit_over_http,
    event_log_failures, gateway_over_dds, order_tools_over_http, refusals_over_http,
    stops_over_http, web_thread_over_dds]
  insight: [door_causes, obstacle_stalls, stalls]
  link: [fuzzed_*, relays_in_scenarios, stops_over_relays]
  nodes: [bad_coordinators, bad_disks, bad_robot_input, camera_over_dds, cleanup,
    containment_over_dds, edge_beside_others, fleet_bytes, frames, inputs_that_fail,
    insight_over_dds, interrupted_start, lidars_over_dds, lifts_over_dds, model_rollout_over_dds,
    offload_over_dds, operations_over_dds, report_glance, running, rviz_over_dds, shift_leader,
    passing_over_dds, planner_over_dds, planner_process, simulation_time_over_dds, site_over_dds,
    unknown_robot]
  package: [cpp_consumer]
  passing: [passing_fleet, passing_limits]
  right_of_way: [authority_invariant, authority_mutants, authority_of_heirs*, blocked_ways, jams,
    obstacle_beliefs, obstructions, pauses, progress_guarantee, site_change_model, ways_by_load]
  security: [signed_fleet]
  standstills: [stop_delivery, stop_record_over_dds, stop_views]
  sheets: [import_over_dds]
  sim: [cluster, curved_site, generated_sites, live_changes_of_rules, mixed_robots, order_kinds,
    planted_bugs, random_operator, scenario_operator, site_changes_with_offline_robots,
    loaded_limits, pallet_warehouse, storage_seeds, vehicles_in_scenarios, rack_levels]
  site: [versions]
  stops: [stop_histories, stops_over_dds]
  suite: [suite_rules]
  telemetry: [crashes_over_dds, telemetry_over_dds]
  tutorials: [tutorials]
  vda5050: [obstacles_and_corridors, vehicle_quirks]

check the style, types and advice in the source:
  .: [advice, style, types]

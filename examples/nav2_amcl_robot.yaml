# What `swarm robot check --drive --speed 0.8` wrote for a simulated robot under Nav2's real AMCL.
# Do not copy it: measure your own robot. See docs/how_to/commission.md.
/**:
  ros__parameters:
    footprint_radius_m: 0.25
    pose_source: pose
    cmd_vel_stamped: false
    yaw_acceleration_radps2: 3.88
    actuation_delay_s: 0.08
    watchdog_s: 0.5
    speed_mps: 0.8
    brake_mps2: 1.13
    odom_drift: 0.05
    localisation_error_m: 0.16
    pose_spread_max_m: 2.73
    map_match_min: 0.58
    position_error_m: 0.4
    confirmed_defaults:
    - odom_drift

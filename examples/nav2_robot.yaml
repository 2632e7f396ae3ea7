# Edge node parameters for the mock, nav2_shaped_robot.py.
/**:
  ros__parameters:
    footprint_radius_m: 0.3
    pose_source: pose
    localisation_error_m: 0.08
    pose_spread_max_m: 1.5
    map_match_min: 0.6
    position_error_m: 0.25

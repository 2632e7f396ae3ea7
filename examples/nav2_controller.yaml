# Nav2 Jazzy controller server for an edge node with `driver: nav2`. It follows straight paths, turns
# in place, and stops within a few centimeters. See docs/reference/robot_requirements.md.
/**/controller_server:
  ros__parameters:
    controller_frequency: 20.0
    enable_stamped_cmd_vel: false  # must match the edge node's cmd_vel_stamped
    progress_checker_plugins: [progress_checker]
    goal_checker_plugins: [goal_checker]
    controller_plugins: [FollowPath]
    progress_checker:
      plugin: nav2_controller::PoseProgressChecker
      required_movement_radius: 0.1
      required_movement_angle: 0.2
      movement_time_allowance: 20.0
    goal_checker:
      plugin: nav2_controller::SimpleGoalChecker
      stateful: true
      xy_goal_tolerance: 0.07  # below the edge node's arrive_m, which must be raised to 0.1
      yaw_goal_tolerance: 0.15
    FollowPath:
      plugin: nav2_regulated_pure_pursuit_controller::RegulatedPurePursuitController
      desired_linear_vel: 1.0  # overridden by the edge node's speed_limit
      lookahead_dist: 0.6
      use_velocity_scaled_lookahead_dist: false
      min_approach_linear_velocity: 0.12
      approach_velocity_scaling_dist: 0.5
      use_rotate_to_heading: true
      rotate_to_heading_min_angle: 0.4  # with less, each correction by AMCL stops the robot
      rotate_to_heading_angular_vel: 1.0
      max_angular_accel: 3.0
      allow_reversing: false
/**/local_costmap:
  ros__parameters:
    global_frame: odom
    robot_base_frame: base_link
    rolling_window: true
    width: 4
    height: 4
    resolution: 0.05
    robot_radius: 0.25
    plugins: [obstacle_layer]
    obstacle_layer:
      plugin: nav2_costmap_2d::ObstacleLayer
      observation_sources: scan
      # Use your robot's namespace. Jazzy resolves a relative name under /r101/local_costmap.
      # Without max_obstacle_height, it marks nothing.
      scan: {topic: /r101/scan, data_type: LaserScan, marking: true, clearing: true, max_obstacle_height: 2.0}

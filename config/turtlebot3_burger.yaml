# TurtleBot 3 Burger: parameters of its edge node. NOT RUN ON HARDWARE.
# From the maker's robot description and navigation settings. Braking, the watchdog and the pose
# error are not known: copy this file, and measure them with `swarm robot check --drive --update`.
# See docs/how_to/commission.md.
/**:
  ros__parameters:
    footprint_radius_m: 0.13       # from the wheel axle to the rear corners
    speed_mps: 0.22                # its top speed
    yaw_rate_radps: 1.0            # as in its Nav2 settings
    base_frame: base_footprint     # the child frame of its odometry
    cmd_vel_stamped: true          # as enable_stamped_cmd_vel of its driver
    cmd_vel_watchdog: true         # turtlebot3_node has no timeout on cmd_vel
    battery_full: 100.0            # its driver reports percent
    laser_no_echo: ['zero', 'nan'] # open floor is 0.0 on the LDS-01, and NaN on the LDS-02
    laser_range_m: 3.5             # of the LDS-01; the driver of the LDS-02 claims 100 m

# TurtleBot 4 and TurtleBot 4 Lite: parameters of its edge node. NOT RUN ON HARDWARE.
# From the maker's robot description and navigation settings. Braking, the watchdog and the pose
# error are not known: copy this file, and measure them with `swarm robot check --drive --update`.
# See docs/how_to/commission.md.
/**:
  ros__parameters:
    footprint_radius_m: 0.175      # as in its Nav2 settings
    speed_mps: 0.26                # as in its Nav2 settings
    yaw_rate_radps: 1.0            # as in its Nav2 settings
    cmd_vel_stamped: true          # on Jazzy; false on Humble
    other_drivers: [teleop_twist_joy_node]  # its bringup starts this on cmd_vel
    scan_start_service: start_motor  # turtlebot4_node stops the lidar on the dock
    laser_no_echo: ['inf']         # its RPLidar A1 sends the same when covered, so watch for that

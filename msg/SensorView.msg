# What a robot sees and has reserved, for display. Ages are measured on the robot, so no clocks have to agree.
# Topic: /fleet/<site>/sensor_view, best effort, only in reply to a SensorViewRequest and at 2 Hz at most.

std_msgs/Header header              # stamp: ROS time of the latest control tick; frame_id: the map frame
string site_id                      # ID of the robot's site
string robot_id                     # robot ID
uint64 site_hash                    # hash of the site version that the robot uses

uint8 POSE_OK=0                     # recent, and within the robot's position_error_m
uint8 POSE_UNCERTAIN=1              # the error bound is too large to drive
uint8 POSE_OLD=2                    # the odometry has timed out
uint8 POSE_UNKNOWN=3                # not localized; x, y and yaw are 0
uint8 pose_state                    # one of POSE_*
float64 x                           # [m] in the map frame
float64 y                           # [m] in the map frame
float32 yaw                         # [rad] counter-clockwise from map x
float32 pose_error                  # [m] upper bound on the pose error
float32 pose_age                    # [s] age of the pose when sent; NaN: there is none

float32 footprint_radius            # [m] radius of the loaded robot
bool carrying                       # true while a load is on board
uint32[] held                       # reserved nodes that have a position; the nearest 48 at most
uint32[] lane                       # the node that it passed last, and the next one if it has a route; empty while joining

uint8 LASER_OK=0                    # the scan is recent
uint8 LASER_OLD=1                   # the scans have timed out
uint8 LASER_FROZEN=2                # the lidar repeats the same data
uint8 LASER_REJECTED=3              # the latest scan is unusable; any points are from an earlier one
uint8 LASER_MISSING=4               # the robot requires scans, and has received none
uint8 LASER_NONE=5                  # the robot runs without a lidar
uint8 LASER_VDA5050=6               # a VDA 5050 vehicle; that protocol carries no scans
uint8 laser_state                   # one of LASER_*
float32 scan_age                    # [s] age of the scan when sent; NaN: there is none
int16[] points_x                    # [cm] laser points, ahead of the robot's center; 240 at most
int16[] points_y                    # [cm] the same points, to its left

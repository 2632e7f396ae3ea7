# One stop of one robot, for one cause. If the cause changes, a new stop begins.
string robot_id                     # robot ID
uint64 stop_id                      # identifies the stop among those of this robot
int64 begin_ms                      # ROS time at which it began [ms]
uint64 duration_ms                  # [ms] how long it is known to have lasted
bool ended                          # false: it still lasted when last reported
string cause                        # cause according to the robot, such as obstacle or no_odometry
string detail                       # human-readable detail; empty: none
float64 x                           # [m] in the map frame; NaN: unknown
float64 y                           # [m] in the map frame; NaN: unknown
float32 yaw                         # [rad] counter-clockwise from map x; NaN: unknown
float32 position_error              # [m] how far from x and y the robot may have been; NaN: unknown
string place                        # name of the nearest node, or of the place on it; empty: unknown
string order_id                     # the robot's order; empty: none
bool carrying                       # true if a load was on board
bool lost_time                      # true if the stop kept the robot from working
uint64 driven_ms                    # [ms] how long the robot is known to have driven before it
string fleet_cause                  # more specific cause according to the leader, such as door; empty: none
string fleet_detail                 # detail of fleet_cause, such as the name of the door; empty: none
uint64 explained_ms                 # [ms] duration of the stop when the leader set fleet_cause

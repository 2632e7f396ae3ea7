# The obstacles that one robot has seen recently. Advisory, for routing and operators: it changes no reservation.
# Topic: /fleet/<site>/floor_news, best effort, several times after a change, then every two to five seconds.

std_msgs/Header header              # stamp: ROS time when sent, informational only
string site_id                      # ID of the robot's site
string robot_id                     # robot or other source that saw the obstacles, even if another one relays the message
uint64 seq                          # increases with each change; for each robot, the highest one applies
FloorSighting[] sightings           # observations, at most 16
bool asks                           # true from a robot that has just started: requests the obstacles that others know of

# Appended last, for compatibility with older releases. Each list is empty, or has one entry for each of `sightings`.
float32[] seen_for                  # [s] how long the obstacle had been there at the observation; NaN: unknown
float32[] remaining                 # [s] how long after the observation it will be gone; NaN: unknown
float32[] passing_delay             # [s] time lost by driving around it within the lane; NaN: it cannot be passed
float32[] x                         # [m; map frame] a point of the obstacle; NaN: unknown
float32[] y                         # [m; map frame] a point of the obstacle; NaN: unknown

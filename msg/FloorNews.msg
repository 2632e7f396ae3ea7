# The obstacles that one robot has seen recently. Advisory, for routing and operators: it changes no reservation.
# Topic: /fleet/<site>/floor_news, best effort, several times after a change, then every five seconds.

std_msgs/Header header              # stamp: ROS time when sent, informational only
string site_id                      # ID of the robot's site
string robot_id                     # robot that saw the obstacles, even if another one relays the message
uint64 seq                          # increases with each change; for each robot, the highest one applies
FloorSighting[] sightings           # observations, at most 16
bool asks                           # true from a robot that has just started: requests the obstacles that others know of

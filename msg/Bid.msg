# A robot's reply to a CallForBids. The leader allocates orders without it if it is late or lost.
# Topic: /fleet/<site>/bid, best effort.

std_msgs/Header header              # stamp: ROS time when sent
string site_id                      # ID of the robot's site
string robot_id                     # robot ID
uint64 boot_id                      # boot ID of the robot's process
uint64 term                         # term of the CallForBids
uint64 seq                          # seq of the CallForBids
uint32 node                         # roadmap node from which the robot would start
uint32[] goals                      # goals of the call to which the robot has a route
float32[] times                     # [s] estimated travel time to each goal, avoiding the blockages known to the robot
float32 battery                     # state of charge, 0 to 1; NaN: unknown
float32 payload_max                 # [kg] payload capacity; 0: unlimited
string[] tools                      # tools of the robot, for orders that require them

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

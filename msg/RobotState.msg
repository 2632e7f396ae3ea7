# A robot's pose and state, for its neighbors. Each message is complete, so a lost one is harmless.
# Topic: /fleet/<site>/zone/<zone>/robot_state, best effort, at 5 Hz while moving, every tick in a free zone.

std_msgs/Header header              # stamp: ROS time of the pose; frame_id: the map frame
string site_id                      # ID of the robot's site
string robot_id                     # robot ID, which is also its namespace
uint64 boot_id                      # random ID chosen when the robot's process starts
uint64 seq                          # incarnation << 32 | counter; increases by one with each report

uint8 MODE_UNKNOWN=0                # never sent by a healthy robot
uint8 MODE_JOINING=1                # stopped until the coordinators confirm its reservations
uint8 MODE_AUTOMATIC=2              # driving under movement authority
uint8 MODE_MANUAL=3                 # driven by an operator; no nodes are released or requested
uint8 MODE_LOST=4                   # not localized; stopped
uint8 mode                          # one of MODE_*

float64 x                           # [m] center of rotation, in the map frame
float64 y                           # [m] in the map frame
float32 yaw                         # [rad] counter-clockwise from map x, -pi to pi
float32 speed                       # [m/s] along the heading, negative in reverse
float32 yaw_rate                    # [rad/s] counter-clockwise
float32 pose_error                  # [m] upper bound on the pose error, guaranteed by the robot
float32 footprint_radius            # [m] radius of the loaded robot
uint32[] held                       # reserved nodes (the base), in driving order
bool carrying                       # true while a load is on board
uint64 roster                       # in a free zone: commit_index of the latest FleetStatus that it takes into account; 0 elsewhere

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

# Appended last, for compatibility with older releases.
Vow[] vows                          # clearance guarantees: how far it has left the nodes that have a next holder
float32 standstill                  # [s] in a free zone: it guarantees to stand still this long after the stamp; 0: no guarantee

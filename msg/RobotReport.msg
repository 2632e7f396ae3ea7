# A robot's complete state, for the coordinators. Leases, movement authority and health monitoring are based on it.
# Topic: /fleet/<site>/robot_report, best effort, on change and otherwise at 5 Hz or more. A lost report is harmless.

std_msgs/Header header              # stamp: ROS time when sent; frame_id: the map frame
string site_id                      # ID of the robot's site
string robot_id                     # robot ID, which is also its namespace
uint64 boot_id                      # random ID chosen when the robot's process starts
uint64 seq                          # incarnation << 32 | counter; the incarnation is 0 until the coordinators assign one
uint64 term                         # highest Raft term received; messages from lower terms are rejected
uint64 lease_seq                    # seq of the latest lease received in that term; 0: none
uint64 site_hash                    # hash of the site version that the robot uses
uint8 mode                          # one of RobotState.MODE_*
uint32[] held                       # reserved nodes (the base), in driving order
uint32[] wanted                     # nodes requested next on the robot's route (the horizon), in driving order
int64 goal                          # destination node of the current command; -1: none

float64 x                           # [m] in the map frame
float64 y                           # [m] in the map frame
float32 yaw                         # [rad] counter-clockwise from map x
float32 speed                       # [m/s] along the heading
float32 pose_error                  # [m] upper bound on the pose error
float32 footprint_radius            # [m] radius of the loaded robot

uint64 command_seq                  # seq of the latest command accepted by this robot
string order_id                     # current order; empty: none
bool carrying                       # true while a load is on board
float32 load_mass                   # [kg] measured mass of the load; NaN: not measured
float32 battery                     # state of charge, 0 to 1; NaN: unknown
uint8 safety                        # what currently limits the speed, one of SafetyState.REASON_*
bool emergency_stop                 # true while this robot is latched by an emergency stop
string[] errors                     # short human-readable errors; empty when healthy

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

# Appended last, for compatibility with older releases.
bool follows                        # moving block: true if it may become next holder of requested nodes and sends clearance guarantees; false withdraws it as next holder
uint32[] heir_of                    # requested nodes for which it knows that it is the next holder, sorted; it may be partly inside them
uint32[] followed                   # its reserved nodes that it knows to have a next holder

uint8 PASSING_NONE=0                # the robot keeps to its lane
uint8 PASSING_REQUESTED=1           # it waits for the nodes that it needs to pass an obstacle
uint8 PASSING_DRIVING=2             # it is passing an obstacle
uint8 PASSING_RETURNING=3           # it could not get past, and returns to its lane
uint8 passing                       # one of PASSING_*
uint32 passing_ahead                # how many of the first nodes of `wanted` it needs before it can pass
uint32[] passing_nodes              # those of `held` and `wanted` that are beside its route, for passing; granted all at once

# One robot's whole state, told to the coordinators: freshness, movement authority and health rest on it.
# Topic: /fleet/<site>/robot_report, best effort, at once when something changed, else at 5 Hz or more. Losing one is harmless.

std_msgs/Header header              # stamp: ROS time of sending; frame_id: the map frame
string site_id                      # shard that the robot belongs to
string robot_id                     # the robot's id, which is also its namespace
uint64 boot_id                      # random number that the robot drew when its process started
uint64 seq                          # incarnation << 32 | counter; incarnation 0 until the coordinators gave one
uint64 term                         # highest consensus term heard; words of lower terms are refused
uint64 lease_seq                    # newest lease heard in that term; 0: none
uint64 site_hash                    # hash of the roadmap that the robot drives on
uint8 mode                          # one of RobotState.MODE_*
uint32[] held                       # nodes held (the base), in driving order
uint32[] wanted                     # next nodes of the robot's own route (the horizon), in driving order
int64 goal                          # node that the current command leads to; -1: none

float64 x                           # [m] in the map frame
float64 y                           # [m] in the map frame
float32 yaw                         # [rad] counter-clockwise from map x
float32 speed                       # [m/s] along the heading
float32 pose_error                  # [m] bound on the pose error
float32 footprint_radius            # [m] circle around the loaded footprint

uint64 command_seq                  # newest command accepted, of this robot's own sequence
string order_id                     # order being carried out; empty: none
bool carrying                       # true while a load is on board
float32 load_mass                   # [kg] measured load; NaN: not measured
float32 battery                     # state of charge, 0 to 1; NaN: unknown
uint8 safety                        # reason that limits the speed now, one of SafetyState.REASON_*
bool emergency_stop                 # true while this robot is latched by an emergency stop
string[] errors                     # short words for people, empty when healthy

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

# Behind all else, so that coordinators of an older release read what comes before.
bool follows                        # true: it may be named heir of wanted nodes, and vows to its own heirs; false ends being one
uint32[] heir_of                    # wanted nodes whose heir it knows itself to be, ascending: its body may be partly in them
uint32[] followed                   # its own nodes that it knows to have an heir

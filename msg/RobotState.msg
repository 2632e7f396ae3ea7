# Where one robot is and what it does, told to its neighbours.
# Topic: /fleet/<site>/zone/<zone>/robot_state, best effort, 5 Hz while moving, each tick in a free zone. Whole state: losing one is harmless.

std_msgs/Header header              # stamp: ROS time of the pose; frame_id: the map frame
string site_id                      # shard that the robot belongs to
string robot_id                     # the robot's id, which is also its namespace
uint64 boot_id                      # random number that the robot drew when its process started
uint64 seq                          # incarnation << 32 | counter; grows by one with each report

uint8 MODE_UNKNOWN=0                # never sent by a healthy robot
uint8 MODE_JOINING=1                # stands until the coordinators have told it what it owns
uint8 MODE_AUTOMATIC=2              # drives under movement authority
uint8 MODE_MANUAL=3                 # a person drives; nothing is freed or wanted
uint8 MODE_LOST=4                   # does not know where it is; stands
uint8 mode                          # one of MODE_*

float64 x                           # [m] in the map frame, centre of rotation
float64 y                           # [m] in the map frame
float32 yaw                         # [rad] counter-clockwise from map x, -pi to pi
float32 speed                       # [m/s] along the heading, negative backwards
float32 yaw_rate                    # [rad/s] counter-clockwise
float32 pose_error                  # [m] bound on the pose error, one that the robot vouches for
float32 footprint_radius            # [m] circle around the loaded footprint
uint32[] held                       # roadmap nodes held (the base), in driving order
bool carrying                       # true while a load is on board
uint64 roster                       # in a free zone: commit_index of the newest FleetStatus that it reckons with; 0: elsewhere

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

# Behind all else, so that robots of an older release read what comes before.
Vow[] vows                          # how far it has left nodes that have an heir

# What currently limits a robot's speed. Published on change.
# Topic: <robot>/safety_state, reliable, transient local (latched).

std_msgs/Header header              # stamp: ROS time of the decision
string robot_id                     # robot ID

uint8 REASON_NONE=0                 # no limit
uint8 REASON_AUTHORITY=1            # the end of the reserved nodes is near
uint8 REASON_LEASE=2                # no valid lease from a leader
uint8 REASON_SCAN=3                 # the lidar detects an obstacle ahead
uint8 REASON_PEER=4                 # another robot is too close
uint8 REASON_DETECTION=5            # the camera detects an obstacle ahead
uint8 REASON_STALE_ODOM=6           # odometry timed out
uint8 REASON_STALE_SCAN=7           # the laser scan timed out
uint8 REASON_POSE=8                 # the pose is outside the reserved nodes, has jumped, or is too uncertain
uint8 REASON_EMERGENCY=9            # emergency stop, until an operator releases it
uint8 REASON_INACTIVE=10            # the edge node is not active
uint8 REASON_JOINING=11             # waiting for the coordinators to confirm its reservations
uint8 REASON_FENCED=12              # another process took over, or an operator cleared the robot
uint8 REASON_PAYLOAD=13             # stopped while the payload device is working
uint8 REASON_IN_DOUBT=14            # an operator must settle what happened to a load
uint8 REASON_STALE_CAMERA=15        # camera images timed out or are frozen
uint8 REASON_RIVAL=16               # another node publishes on cmd_vel, or two publish on odom
uint8 REASON_FIRST_ORDER=17         # enrolled by an operator and waiting for its first order
uint8 reason                        # the most restrictive reason, one of REASON_*

float32 speed_limit                 # [m/s] maximum speed that the limiter allows; 0: stop
bool stopped                        # true while the limiter requires a stop
string detail                       # human-readable detail, such as the node, the other robot or the age of the data
string code                         # reason code, finer than `reason`, such as scan_blind; empty: none, or an earlier release

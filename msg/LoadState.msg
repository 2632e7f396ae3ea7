# The state of a robot's payload device, which determines whether a pick or drop happened.
# Topic: <robot>/load_state, reliable, transient local (latched), on change and at 1 Hz.

std_msgs/Header header              # stamp: ROS time of the measurement
string robot_id                     # robot ID
string action_id                    # latest action that was started; empty: none since the device started

uint8 STATUS_IDLE=0                 # no action in progress and no result to report
uint8 STATUS_RUNNING=1              # the action is in progress
uint8 STATUS_DONE=2                 # the action was completed
uint8 STATUS_FAILED=3               # the action failed; nothing changed
uint8 STATUS_CANCELLED=4            # the action was stopped before it changed anything
uint8 STATUS_PAUSED=5               # the action was halted by ACTION_PAUSE, and waits for ACTION_RESUME
uint8 status                        # one of STATUS_*

bool carrying                       # true while a load is detected on board
float32 load_mass                   # [kg] measured mass of the load; NaN: not measured
string load_id                      # load ID as read from its tag; empty: unknown
string reason                       # human-readable error; with STATUS_DONE the result, such as a scanned code

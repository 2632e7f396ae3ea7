# The status of an order. Sent only after commit, so it is never retracted.
# Topic: /fleet/<site>/task_status, reliable.

std_msgs/Header header              # stamp: ROS time when sent
string site_id                      # ID of the site that executes the order
string order_id                     # order ID
string trace_id                     # trace ID of the order
uint64 term                         # Raft term of the sender
uint64 seq                          # index of the log entry that caused this state; increases

uint8 STATE_UNKNOWN=0               # no such order
uint8 STATE_ACCEPTED=1              # stored on disk by a quorum; will be executed
uint8 STATE_ASSIGNED=2              # a robot is driving to the pick place
uint8 STATE_PICKING=3               # the pick has been commanded
uint8 STATE_CARRYING=4              # a robot is carrying the load to the drop place
uint8 STATE_DROPPING=5              # the drop has been commanded
uint8 STATE_DONE=6                  # completed, exactly once
uint8 STATE_FAILED=7                # ended without being completed; see reason
uint8 STATE_CANCELLED=8             # cancelled; a load that was picked up has been set down again
uint8 STATE_IN_DOUBT=9              # unknown whether a pick or drop happened; an operator must settle it
uint8 STATE_REFUSED=10              # rejected, never accepted; see reason
uint8 STATE_WORKING=11              # the robot is inspecting or charging
uint8 STATE_SETTING_DOWN=12         # the load is being returned, or taken to a place where another robot takes over
uint8 STATE_SPLIT=13                # split across several robots, into orders named <order_id>.p1 and so on
uint8 state                         # one of STATE_*

string robot_id                     # assigned robot; empty: none yet
string reason                       # human-readable problem, else why this robot was chosen; may be empty. A rejection ends with an error code, such as [invalid drop]
uint8 priority                      # priority of the order
builtin_interfaces/Time deadline    # deadline of the order; zero: none
bool missed_deadline                # true: the deadline passed before the order ended
uint64 content                      # digest of the order's contents, to distinguish a retry from a reused ID; 0: unknown
uint16 leg                          # KIND_SEQUENCE, KIND_INSPECT: current leg, from 0
uint16 legs                         # number of legs

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

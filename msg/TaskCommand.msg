# One step for one robot. Sent after commit, repeated until acknowledged, and executed only once.
# Topic: /fleet/<site>/robot/<robot>/command, reliable.

std_msgs/Header header              # stamp: ROS time when sent
string site_id                      # ID of the robot's site
string robot_id                     # ID of the receiving robot
uint64 boot_id                      # boot ID of the robot process that it is addressed to
string command_id                   # UUID; the same in every repetition
string trace_id                     # trace ID of the order
uint64 term                         # Raft term of the sender; a command from an outdated term is rejected
uint64 seq                          # per-robot sequence number; a duplicate is acknowledged again but not executed again
uint64 heard_seq                    # seq of the latest report that the sender received from this robot
float32 ttl                         # [s] time to live, counted from when the robot SENT the report named in heard_seq

uint8 KIND_GO=1                     # drive to `node` and stop there
uint8 KIND_PICK=2                   # pick up the load at `node`
uint8 KIND_DROP=3                   # set the load down at `node`
uint8 KIND_DOCK=4                   # dock at `node`
uint8 KIND_CHARGE=5                 # charge at `node`
uint8 KIND_PARK=6                   # drive to `node` and park there
uint8 KIND_CANCEL=7                 # cancel the command whose seq is `target_seq`
uint8 KIND_INSPECT=8                # inspect the place at `node`
uint8 KIND_ACT=9                    # run the custom action `action_name` at `node`; must never run twice
uint8 KIND_REPEATABLE_ACT=10        # run the custom action `action_name` at `node`; safe to repeat
uint8 kind                          # one of KIND_*

uint32 node                         # roadmap node where the step ends
string place                        # name of the place at `node`
uint64 target_seq                   # KIND_CANCEL: seq of the command to cancel
string order_id                     # order that the step belongs to; empty: none
uint8 step                          # number of the step within the order, from 0
uint8 priority                      # 0 to 255, higher first
builtin_interfaces/Time deadline    # deadline of the order; zero: none

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

uint64 group_id                     # random ID of the sender's coordinator cluster; 0: unknown
string action_name                  # KIND_ACT, KIND_REPEATABLE_ACT: name of the custom action, from the order
rcl_interfaces/Parameter[] parameters  # action parameters from the order: booleans, integers, doubles, strings

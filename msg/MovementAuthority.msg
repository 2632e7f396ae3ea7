# The nodes reserved for one robot in the replicated log: where it may drive. It contains only applied state,
# so a delayed, lost, duplicated or reordered message is harmless.
# Topic: /fleet/<site>/robot/<robot>/authority, best effort; repeated until the robot's report confirms it.

std_msgs/Header header              # stamp: ROS time when sent, informational only
string site_id                      # ID of the robot's site
string robot_id                     # robot ID
uint64 boot_id                      # boot ID of the robot according to the log
uint64 site_hash                    # hash of the site according to the log
uint64 term                         # Raft term of the sender
uint64 seq                          # commit index of this state
uint64 ack_seq                      # seq of the latest report from this robot that the log has applied
uint64 heard_seq                    # seq of the latest report that the sender received from this robot

uint8 STATUS_VALID=0                # the robot may accept `nodes`, subject to the check of ack_seq
uint8 STATUS_FENCED=1               # this boot ID is no longer valid: stop and join again
uint8 STATUS_REFUSED=2              # the join was rejected: stay stopped; see reason
uint8 STATUS_UNENROLLED=3           # the robot is unknown: an operator must enroll it first
uint8 STATUS_MANUAL=4               # like STATUS_VALID, but in manual mode: the robot does not drive by itself
uint8 status                        # one of STATUS_*

uint32[] nodes                      # all nodes reserved for the robot, sorted
int64 advice                        # deadlock resolution: node that the robot should request first; -1: none
uint8 advice_lookahead              # maximum number of nodes that it should request; 0: no limit
string reason                       # human-readable reason for a problem, or the site version that a joining robot needs; else empty

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

uint64 group_id                     # random ID of the sender's coordinator cluster; 0: unknown
bool stays                          # true: just enrolled by an operator; the robot stays stopped until its first command
uint32[] successions                # moving block: those of `nodes` that have a next holder, and other nodes whose next holder is this robot, sorted
uint64[] succession_entries         # for each of `successions`, the log entry that named the next holder
bool queue_moves                    # true: the robot's queue is moving, so it need not look for another route
uint32[] advice_route               # deadlock resolution: nodes to drive along, from the robot's node on; empty: only `advice`

# What one robot owns in the replicated log: where it may drive. States applied state and nothing else,
# so it does no harm however old, lost, repeated or reordered.
# Topic: /fleet/<site>/robot/<robot>/authority, best effort; repeated until the robot's report shows it.

std_msgs/Header header              # stamp: ROS time of sending, for people
string site_id                      # shard that the robot belongs to
string robot_id                     # the robot
uint64 boot_id                      # boot of the robot that the log knows
uint64 site_hash                    # hash of the roadmap that the log knows
uint64 term                         # consensus term of the sender
uint64 seq                          # commit index of the state told
uint64 ack_seq                      # newest report of this robot that the log has applied
uint64 heard_seq                    # newest report of this robot that the sender has heard

uint8 STATUS_VALID=0                # nodes may be accepted by the rule of ack_seq
uint8 STATUS_FENCED=1               # this boot is no longer the robot's: stand, join anew
uint8 STATUS_REFUSED=2              # join refused; see reason; stand
uint8 STATUS_UNENROLLED=3           # the log does not know this robot: a person enrols it first
uint8 STATUS_MANUAL=4               # as VALID, and a person has taken the robot over: it does not drive by itself
uint8 status                        # one of STATUS_*

uint32[] nodes                      # all nodes that the robot owns, ascending
int64 advice                        # node that the robot should want first; -1: none
uint8 advice_lookahead              # how many nodes it should want at most; 0: no limit
string reason                       # for people; empty when all is well

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

uint64 group_id                     # group of coordinators that speaks, a random number; 0: unknown
bool stays                          # true: just enrolled by a person, it stands until its first command
uint32[] successions                # ascending: those of `nodes` that have an heir, and other nodes, whose heir is this robot
uint64[] succession_entries         # for each, the log entry that named the heir
bool queue_moves                    # true: the queue that the robot waits in moves, so it need not look for another way

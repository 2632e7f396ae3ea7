# The leader's heartbeat, which confirms that it has a quorum. A robot without a valid lease brakes to a stop.
# Topic: /fleet/<site>/lease, best effort, at 20 Hz and immediately after a new leader's first commit.

std_msgs/Header header              # stamp: ROS time when sent, informational only; never used for freshness
string site_id                      # site ID
uint64 term                         # Raft term of the leader
string leader_id                    # ID of the leader
uint64 seq                          # increases by one with each lease of the term, from 1
float32 duration                    # [s] lease duration, counted from when the robot SENT the report named in heard_seqs
string[] robots                     # robots whose lease is renewed
uint64[] heard_seqs                 # for each of `robots`, seq of the latest report that the leader received
float32 report_period               # [s] report interval for a robot whose state is unchanged; 0: the robot's own setting

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

uint64 group_id                     # random ID of the sender's coordinator cluster; 0: unknown
uint32[] open_nodes                 # doorway nodes that robots may enter under this lease; see docs/how_to/devices.md

# The leader asks robots that are idle, or soon will be, for their travel times to waiting orders.
# Topic: /fleet/<site>/call_for_bids, best effort; only while orders are waiting.

std_msgs/Header header              # stamp: ROS time when sent
string site_id                      # site ID
uint64 term                         # Raft term of the leader; robots ignore a call from an outdated term
uint64 seq                          # increases by one with each call of the term, from 1
string[] robots                     # robots asked to bid, at most 256
uint32[] goals                      # roadmap nodes where the most urgent orders start, at most 4

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

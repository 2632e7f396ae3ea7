# An emergency stop, or a release. A stop latches at once, needs no leader, and ends only by a release meant for it.
# Topics: /fleet/<site>/emergency_stop (all robots) and <robot>/emergency_stop (one), reliable, transient local.

std_msgs/Header header              # stamp: ROS time of the act
string site_id                      # shard
string source                       # who or what did it, for people
uint64 seq                          # grows with each act of this source
bool active                         # true: stop and latch; false: an operator's release
string reason                       # for people

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

# Last, so that robots of an older release read what comes before.
bool selective                      # true: the release ends only the stops in `ends`; false: the earlier ones of this topic
string[] ends                       # ids of the stops to end, from ActiveStop.id

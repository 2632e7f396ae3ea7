# An emergency stop or its release. A stop latches immediately, needs no leader, and ends only by a matching release.
# Topics: /fleet/<site>/emergency_stop (all robots) and <robot>/emergency_stop (one), reliable, transient local.

std_msgs/Header header              # stamp: ROS time of the stop or release
string site_id                      # site ID
string source                       # human-readable name of the operator or device
uint64 seq                          # increases with each stop or release from this source
bool active                         # true: stop and latch; false: release by an operator
string reason                       # human-readable reason

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

# Appended last, for compatibility with older releases.
bool selective                      # true: release only the stops in `ends`; false: release the earlier stops of this topic
string[] ends                       # IDs of the stops to release, from ActiveStop.id

# The fleet at a glance, from the leader. Robots route around its blocked nodes.
# Topic: /fleet/<site>/status, reliable, transient local (latched), 1 Hz, more often when who is in a free zone changed.

std_msgs/Header header              # stamp: ROS time of sending
string site_id                      # shard
uint64 term                         # consensus term
string leader_id                    # coordinator that leads
uint64 commit_index                 # newest committed log entry
uint64 site_hash                    # hash of the roadmap that the log knows
string[] coordinators               # voting coordinators
string[] robots                     # robots enrolled, ascending
uint8[] modes                       # for each, one of RobotState.MODE_*; MODE_LOST when silent
uint32[] blocked                    # nodes that nobody may enter (people say so, or a body is there), or that a silent robot holds
uint32 orders_waiting               # accepted, not yet assigned
uint32 orders_open                  # assigned, not yet ended
uint64 orders_done                  # ended DONE since the log began
uint32[] blocked_edges              # streets that people have blocked, two by two: from node, to node
string[] zone_robots                # robots that hold a spot of a free zone, or block it, ascending
uint32[] zone_spots                 # for each, that spot, as of commit_index
string[] paused                     # robots and areas whose robots get no further nodes; "*": all
string[] drained                    # robots that get no new orders
uint32 queue_bound                  # waiting orders that are accepted at most; 0: unknown
bool emergency_stop                 # true while an emergency stop latches every robot that the leader hears

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

# Behind all else, so that robots of an older release read what comes before.
string[] silent                     # robots enrolled that the leader does not hear, ascending
uint32[] silent_nodes               # for each, the node where it was last, as far as the leader and the log know
float32[] silent_x                  # for each, where it was last [m; map frame]
float32[] silent_y                  # the same
uint64 group_id                     # group of coordinators that speaks, a random number; 0: unknown
string alarm                        # why all robots go to refuges and stand there, in words; empty: there is no alarm
string[] in_escape_routes           # while there is one: robots that are not out of the escape routes yet, ascending
uint8[] street_loads                # every few seconds, for each edge by from node and to node: mean robots on it * 255; else empty
uint32[] way_nodes                  # where robots go next, one after another: the node passed last and those ahead, the last twice if the robot stays there
uint8[] way_counts                  # for each of robots, how many of these nodes are its own; empty: the leader tells no ways
float32[] way_starts                # for each, when it would have passed its first node at full speed [s from now]

# The leader's summary of the fleet. Robots route around the blocked nodes that it lists.
# Topic: /fleet/<site>/status, reliable, transient local (latched), at 1 Hz and when the robots in a free zone change.

std_msgs/Header header              # stamp: ROS time when sent
string site_id                      # site ID
uint64 term                         # Raft term
string leader_id                    # ID of the leader
uint64 commit_index                 # index of the latest committed log entry
uint64 site_hash                    # hash of the site according to the log
string[] coordinators               # voting coordinators
string[] robots                     # enrolled robots, sorted
uint8[] modes                       # for each of `robots`, one of RobotState.MODE_*; MODE_LOST if it is offline
uint32[] blocked                    # nodes blocked by an operator, occupied by a cleared robot, or reserved by an offline robot
uint32 orders_waiting               # number of orders accepted but not yet assigned
uint32 orders_open                  # number of orders assigned but not yet ended
uint64 orders_done                  # number of orders that ended as DONE since the log began
uint32[] blocked_edges              # lanes blocked by an operator, as pairs: from node, to node
string[] zone_robots                # robots that have reserved or are blocking a place in a free zone, sorted
uint32[] zone_spots                 # for each of `zone_robots`, the node of that place, as of commit_index
string[] paused                     # paused robots and areas, where no further nodes are granted; "*": the whole fleet
string[] drained                    # robots that get no new orders
uint32 queue_bound                  # maximum number of waiting orders; 0: unknown
bool emergency_stop                 # true while every online robot is latched by an emergency stop

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

# Appended last, for compatibility with older releases.
string[] silent                     # enrolled robots that are offline, sorted
uint32[] silent_nodes               # for each of `silent`, its last known node
float32[] silent_x                  # for each of `silent`, its last known x [m; map frame]
float32[] silent_y                  # for each of `silent`, its last known y [m; map frame]
uint64 group_id                     # random ID of the sender's coordinator cluster; 0: unknown
string alarm                        # description of the active alarm, during which robots wait at refuges; empty: no alarm
string[] in_escape_routes           # during an alarm: robots that are still in an escape route, sorted
uint8[] street_loads                # congestion, sent every few seconds, else empty: mean number of robots on each edge * 255, sorted by from node and to node
uint32[] way_nodes                  # planned routes, concatenated: each has the node passed last and those ahead, with the final one twice if the robot stays there
uint8[] way_counts                  # for each of `robots`, its number of entries in way_nodes; empty: no routes are published
float32[] way_starts                # for each of `robots`, when it would have passed its first node at full speed [s from now]
string[] alarm_texts                # for each active alarm, what was raised
string[] alarm_sources              # for each of alarm_texts, who or what raised it
bool no_escape_routes               # during an alarm: true if the site defines no escape routes
uint32[] obstructed                 # nodes taken up by robots that cannot drive (offline, stopped, paused, manual), sorted; routes avoid them
uint32[] vehicle_lanes              # lanes that tracked vehicles occupy or are about to enter, as pairs of nodes; at most 128 lanes
uint8[] vehicle_delays              # for each lane of vehicle_lanes, the delay that a route over it should expect, in either direction [s]
uint32[] lane_dividers              # for each first-in-first-out deep lane, the edge that separates its entry side from its exit side, as a pair of nodes; no route crosses it

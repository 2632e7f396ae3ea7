# One entry of an order's history.
uint64 index                        # index of the log entry that caused it
builtin_interfaces/Time stamp       # ROS time of the leader that proposed the entry; zero: unknown
uint8 state                         # one of TaskStatus.STATE_*
string robot_id                     # robot assigned to the order at that time; empty: none
string reason                       # human-readable reason
string who                          # operator or client that caused it; empty: the fleet itself

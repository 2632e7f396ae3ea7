# One event of the replicated log, for operators and tools.
uint64 index                        # index of the log entry
uint16 position                     # position of the event within the entry, from 0
builtin_interfaces/Time stamp       # ROS time of the leader that proposed the entry; zero: unknown
uint64 term                         # Raft term of the entry
string kind                         # name of the event, such as TaskAssigned
string text                         # human-readable description of the event
string order_id                     # order concerned; empty: none
string robot_id                     # robot concerned; empty: none
string who                          # operator or client that caused it; empty: the fleet itself
string json                         # fields of the event, as JSON

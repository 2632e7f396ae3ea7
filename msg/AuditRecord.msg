# One record of the audit trail.
int64 time_ms                       # ROS time [ms] at which it happened
uint64 index                        # index of the log entry
uint32 position                     # position of the event within the entry, from 0
string category                     # see GetAudit
string kind                         # name of the log event, such as DrainSet, or Stop, Release, Reason or Gap
string who                          # operator or client; empty: unknown, or nobody
string robot_id                     # robot concerned; empty: none
string details                      # fields of the event, as a JSON object
string[] reasons                    # reasons that were added to it, oldest first
string[] reason_authors             # who gave each of `reasons`

# A robot's reply to a TaskCommand. Sent again for every repetition of the command.
# Topic: /fleet/<site>/command_ack, reliable.

std_msgs/Header header              # stamp: ROS time when sent
string site_id                      # ID of the robot's site
string robot_id                     # robot ID
uint64 boot_id                      # boot ID of the robot's process
string command_id                   # UUID of the command
string trace_id                     # trace ID of the order
uint64 term                         # highest Raft term that the robot has received
uint64 seq                          # sequence number of the command
uint64 ack_seq                      # seq of the latest command accepted so far

uint8 OUTCOME_ACCEPTED=1            # accepted and in progress
uint8 OUTCOME_RETRY=2               # not accepted now; send it again later
uint8 OUTCOME_REJECTED=3            # rejected permanently; see reason
uint8 OUTCOME_DONE=4                # completed
uint8 OUTCOME_FAILED=5              # attempted without success; nothing changed
uint8 OUTCOME_IN_DOUBT=6            # may or may not have happened; an operator must settle it
uint8 outcome                       # one of OUTCOME_*

string reason                       # reason, also read by programs: stale_term, expired, seen, wrong_boot, busy, ...

string key_id                       # key that signed this message; empty: unsigned
uint8[] signature                   # signature over the canonical encoding; empty: unsigned

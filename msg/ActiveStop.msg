# One emergency stop that is in force.
# Part of StopState, on /fleet/<site>/robot_stops and /fleet/<site>/fleet_stops.

string id                           # what a release names in EmergencyStop.ends
bool fleet                          # true: it stops all robots; false: one robot
string source                       # EmergencyStop.source
uint64 seq                          # EmergencyStop.seq
string reason                       # EmergencyStop.reason
uint64 sent_ns                      # [ns since the epoch] when it was published, by the publisher's clock; 0: unknown

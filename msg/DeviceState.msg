# The state of a door, gate or lift. Robots pass only while the latest state is `open` and fresh.
# Topic: /fleet/<site>/device_state, reliable, immediately on change and in reply to each request.

std_msgs/Header header              # stamp: ROS time when sent, informational only; freshness is based on seq
string site_id                      # ID of the device's site
string device                       # name of the device in the site file
uint64 seq                          # seq of the latest DeviceRequest received before this state was observed
string opening                      # `open` (for a lift: the level) if the whole doorway is clear; otherwise empty
bool moving                         # true while it is opening or closing
string fault                        # human-readable description of a fault; empty: none

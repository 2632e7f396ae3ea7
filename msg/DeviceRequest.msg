# The leader's request to a door, gate or lift. See docs/how_to/devices.md for how to respond.
# Topic: /fleet/<site>/device_request, reliable, at 5 Hz for each device and immediately on change.

std_msgs/Header header              # stamp: ROS time when sent, informational only
string site_id                      # ID of the device's site
string device                       # name of the device in the site file
string opening                      # `open` (for a lift: the level) while a robot needs it; empty: not needed, it may close
uint64 seq                          # increases with each request, also across leaders; obey the highest one received
string leader_id                    # ID of the leader that sent the request

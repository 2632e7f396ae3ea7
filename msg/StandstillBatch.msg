# A robot's stops that no coordinator has confirmed yet. Repeated until a StandstillReceipt names the batch.
# Topic: /fleet/<site>/standstills, best effort.

std_msgs/Header header              # stamp: ROS time of the latest control tick; not used
string site_id                      # ID of the robot's site
string robot_id                     # robot ID
uint64 batch_id                     # identifies the batch among those of this robot
int64 sent_ms                       # the robot's ROS time when sent [ms], by which a wrong clock is corrected
Standstill[] stops                  # oldest first

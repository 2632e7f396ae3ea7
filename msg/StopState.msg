# The emergency stops that some robots, or a coordinator, keep. Receivers adopt the fleet stops in it.
# Topics: /fleet/<site>/robot_stops (robots, best effort) and /fleet/<site>/fleet_stops (coordinators, transient local).

std_msgs/Header header              # stamp: ROS time of sending
string site_id                      # shard
string[] holders                    # the robots that have exactly these stops, or the coordinator
ActiveStop[] stops                  # in force; empty: none
string[] ended                      # coordinators only: ids of fleet stops that were released
string[] enrolled                   # coordinators only: the robots of the fleet

# The emergency stops latched by some robots or by a coordinator. Receivers adopt the fleet-wide stops in it.
# Topics: /fleet/<site>/robot_stops (robots, best effort) and /fleet/<site>/fleet_stops (coordinators, transient local).

std_msgs/Header header              # stamp: ROS time when sent
string site_id                      # site ID
string[] holders                    # the robots that have exactly these stops, or the coordinator
ActiveStop[] stops                  # active stops; empty: none
string[] ended                      # coordinators only: IDs of fleet-wide stops that were released
string[] enrolled                   # coordinators only: the enrolled robots

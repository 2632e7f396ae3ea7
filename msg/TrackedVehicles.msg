# Positions from a tracking system. Advisory, for routing and operators: they change no reservation and stop no robot.
# Topic: /fleet/<site>/tracked_vehicles, about once a second for each vehicle. A position expires after 5 s.

std_msgs/Header header              # stamp: ROS time when sent, informational only
string site_id                      # ID of the site
TrackedVehicle[] vehicles           # at most 100; vehicles that are not listed keep their last position

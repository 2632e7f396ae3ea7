# Asks one robot for a SensorView. A gateway repeats it while somebody looks at that robot.
# Topic: /fleet/<site>/robot/<robot>/sensor_view_request, best effort. All requests within 0.5 s get one reply.

std_msgs/Header header              # stamp: ROS time when sent; not used
string site_id                      # ID of the robot's site

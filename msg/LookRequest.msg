# Offloaded inference: a robot asks a perception node to analyze an image on which its own model is uncertain.
# Topic: /fleet/<site>/look_request, best effort. The reply is a Detections message with the same seq.

std_msgs/Header header              # stamp: ROS time of the image; frame_id: the camera's optical frame
string robot_id                     # robot ID
uint64 seq                          # sequence number of the request; starts at a random value
float32 time_left                   # [s] time after which a reply is discarded
string rule                         # name of the offload rule that triggered the request
uint8[] picture                     # cropped image as JPEG, at most 32 kB

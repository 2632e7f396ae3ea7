# The objects that a robot's camera detected in one image.
# Topic: <robot>/detections, reliable.

std_msgs/Header header              # stamp: ROS time of the image; frame_id: the camera's optical frame
string robot_id                     # robot ID
uint64 seq                          # sequence number of the image
string model                        # name and version of the model
float32 inference_time              # [s] duration of the inference
Detection[] detections              # nearest first; empty: nothing detected

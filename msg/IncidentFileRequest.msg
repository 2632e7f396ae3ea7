# Asks a robot or a coordinator for the next part of a file for an incident export.
# Topic: /fleet/<site>/incident_file_request, best effort. The sender repeats it until it has the IncidentFileChunk.

std_msgs/Header header              # stamp: ROS time when sent; not used
string site_id                      # ID of the site
string source_id                    # the robot or coordinator that has the file
uint64 transfer_id                  # random; the same for all parts of one download
string name                         # "process.json", or one of the recordings that it lists
uint32 offset                       # [bytes] where the part begins

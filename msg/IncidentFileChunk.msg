# A part of a file for an incident export.
# Topic: /fleet/<site>/incident_file_chunk, best effort, only in reply to an IncidentFileRequest.

std_msgs/Header header              # stamp: ROS time when sent; not used
string site_id                      # ID of the site
string source_id                    # the robot or coordinator that has the file
uint64 transfer_id                  # as in the request
uint32 offset                       # [bytes] where the part begins
uint32 size                         # [bytes] of the whole file
uint32 checksum                     # CRC-32 of the whole file
uint8[] data                        # the part
string error                        # why the file cannot be read; empty if it can

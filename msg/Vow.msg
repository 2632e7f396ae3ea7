# A robot's word to the heir of one of its nodes: it uses the node for nothing but to drive on out of it.
# Part of RobotState. True however late it is heard.

uint32 node                         # node that is being left
uint64 entry                        # log entry that named its heir
uint32 to                           # node to which the robot drives from there
float64 along                       # [m] how far it is on that street; infinite: it has left the node

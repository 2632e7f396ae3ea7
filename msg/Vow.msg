# A clearance guarantee (moving block): a robot promises a node's next holder to use the node only to drive out of it.
# Part of RobotState. It remains valid however late it is received.

uint32 node                         # node that the robot is leaving
uint64 entry                        # log entry that named the next holder
uint32 to                           # node to which the robot is driving from there
float64 along                       # [m] distance driven along that lane; infinite: it has left the node

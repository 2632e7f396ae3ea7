# An obstacle report that the leader knows of. Part of GetObstacles.

int32 start                         # node at which the obstructed lane starts; -1: the obstacle is near `node`
uint32 node                         # node to which that lane leads
string what                         # class of the obstacle, or `something`
string robot_id                     # robot that saw it last
float32 age                         # time since it was last seen [s]
float32 duration                    # time since it was first seen [s]
float64 x                           # a point of the obstacle if one is known, else the middle of the lane [m; map frame]
float64 y                           # [m; map frame]
bool passable                       # true if a robot has found room to drive around it

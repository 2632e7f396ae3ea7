# A robot that cannot work until a person recovers it, and the questions that the person must answer.
string robot_id                     # the robot
string kind                         # offline, removed, awaited, misplaced, pose_uncertain, in_doubt or stray_load
string text                         # human-readable situation
bool needs_person                   # false: it was set aside, and holds up nothing
int32 node                          # the node nearest to its last known position; -1: none
string order_id                     # its order; empty: none
string load_id                      # the load of that order, if it may be on the robot
string[] robot_answers              # possible values of `robot_is`; empty: the question is not asked
string[] robot_labels               # human-readable text of each
string[] load_answers               # possible values of `load_is`; empty: the question is not asked
string[] load_labels                # human-readable text of each

# When the leader expects an order to start and to end. Part of GetEstimates.

string order_id                     # order ID
builtin_interfaces/Time start       # ROS time at which a robot sets out for it; zero: it has begun
builtin_interfaces/Time end         # ROS time at which it ends
bool rough                          # true: from its rank among the waiting orders, not from a plan
string robot_id                     # robot that has the order, or whose plan has it; empty: none
uint16 position                     # among the waiting orders of that plan, from 1; 0: in no plan
string after                        # the order that this robot does before it; empty: none

# The contents of an order, and when it was accepted and ended. Accompanies its TaskStatus, which is used in
# services and therefore cannot gain fields.

uint8 kind                          # one of TaskOrder.KIND_*
string load_id                      # load ID (for a sequence: of the current leg); empty: unnamed
string pick                         # place where the load is picked up; empty: none
string drop                         # destination of the load or robot; empty: not decided yet
string client                       # client that submitted the order
string group                        # order group; empty: none
builtin_interfaces/Time accepted    # ROS time at which it was accepted; zero: unknown
builtin_interfaces/Time ended       # ROS time at which it ended; zero: not ended

# The current location of a load, or one entry of its history.

string load_id                      # load ID; the order ID if the order did not name its load
uint8 STANDS=1                      # the load is at `place`
uint8 CARRIED=2                     # `robot_id` is carrying it to `place`
uint8 IN_DOUBT=3                    # unknown whether it is on `robot_id` or at `place`
uint8 STRANDED=4                    # it was taken off `robot_id` by hand and is at `place`
uint8 GONE=5                        # an operator reported that it is no longer at `place`
uint8 state                         # one of the constants above
string place                        # name of the place; empty: not known yet
string robot_id                     # robot that carries, carried or is fetching it; empty: none
string order_id                     # order that moves or moved it; empty: none
string who                          # operator or client that reported it; empty: the fleet itself
builtin_interfaces/Time since       # ROS time at which this state began; zero: unknown

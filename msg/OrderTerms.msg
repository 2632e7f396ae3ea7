# The schedule, group, dependencies and action parameters of an order. Part of OrderBatch.

string group                        # name of the order group, such as a wave; empty: none
string[] after                      # orders that must be DONE before this one starts
builtin_interfaces/Time not_before  # earliest start, in ROS time; zero: immediately
builtin_interfaces/Time appointment # ROS time at which it should reach its last place, no earlier than necessary; zero: none
string repeat                       # recurrence, such as `mon-fri 06:00 Europe/Berlin`; empty: none
OrderWork[] work                    # actions and parameters of its steps; empty: none

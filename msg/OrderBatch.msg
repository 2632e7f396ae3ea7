# Submits many orders in one message. Each is answered by its own TaskStatus.
# Topic: /fleet/<site>/orders, reliable. Repeat it until all are answered.

std_msgs/Header header              # stamp: ROS time when sent
string site_id                      # ID of the site that is to execute the orders
TaskOrder[] orders                  # at most 500; list an order after those that it depends on
OrderTerms[] terms                  # terms of each entry of `orders`; empty: no order has any
bool all_or_none                    # true: if one order is rejected, all are

# Status updates of orders, with their contents. Sent only after commit. Each TaskStatus is also published by itself.
# Topic: /fleet/<site>/order_news, reliable.

TaskStatus[] orders                 # status updates
OrderFacts[] facts                  # details of each entry of `orders`
string[] reason_codes               # for each of `orders`, the code of its `reason`, such as no_place; empty: an earlier release

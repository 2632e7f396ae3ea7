# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Move a pallet in the tutorial fleet. Over HTTP, the address is 'http://127.0.0.1:8080'."""

from robot_swarm_orch.api import Client, new_order

with Client('ros://warehouse') as fleet:
    order = fleet.submit(new_order(pick='shelf_2', drop='dock_2', order_id='order-2'))
    print(order.order_id, fleet.wait(order.order_id).state.name)

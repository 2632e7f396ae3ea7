# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs one scenario and measures it. Other checkouts run this file too: use only released API."""

from statistics import fmean
from typing import Any, Dict

import numpy as np
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario


def drive(scenario: Dict[str, Any]) -> Dict[str, Any]:
    """Return the end of the last order, the mean order time, empty travel and late orders."""
    result = run_scenario(load_scenario(scenario))
    if not result.passed:
        return {'failure': result.summary()}
    asked = {order['order_id']: order for order in scenario['orders']}
    columns = {robot.name: column for column, robot in enumerate(result.robots)}
    times_s = np.array([sample.time_s for sample in result.samples[1:]])
    steps_m = np.hypot(np.diff([sample.x_m for sample in result.samples], axis=0),
                       np.diff([sample.y_m for sample in result.samples], axis=0))
    ended_s = {order.order_id: order.ended_s or 0.0 for order in result.orders}
    for order in result.orders:
        loaded_s = next(at_s for at_s, state, _ in order.history if state == 'CARRYING')
        is_loaded = (times_s > loaded_s) & (times_s <= ended_s[order.order_id])
        steps_m[is_loaded, columns[order.robot]] = 0.0
    return {
        'last_order_s': max(ended_s.values()),
        'mean_order_s': fmean(ended_s[name] - order.get('at_s', order.get('not_before', 0.0))
                              for name, order in asked.items()),
        'empty_m': float(steps_m.sum()),
        'late_orders': sum(ended_s[name] > order.get('deadline', np.inf)
                           for name, order in asked.items())}

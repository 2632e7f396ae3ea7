# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Makes a decision on charging, by the rules that suit the site."""

from typing import Collection, Mapping, Optional, Sequence

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.assignment.batteries.charging_round import (  # noqa: F401
    AT_ONCE, ChargingPlan, ChargingRound)  # AT_ONCE is a released name of this module
from robot_swarm_orch.coordinator.assignment.batteries.dense_round import DenseRound
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.batteries.order_hold import first_to_charge
from robot_swarm_orch.coordinator.assignment.plugin_calls import PluginCalls


def low_below(config: CoordinatorConfig, needed: float) -> float:
    """
    Return the charge, 0 to 1, below which a robot without an order is low.

    needed: charge without which none of the waiting orders can be done. Above half way to
    `charge_enough` nobody is low for that reason, or robots would come and go.
    """
    middle = 0.5 * (config.charge_below + config.charge_enough)
    return max(config.charge_below, min(needed, middle))


def plan_charging(forecast: Forecast, robots: Sequence[str], targets: Mapping[str, float],
                  needed: float = 0.0, wanted: Sequence[Collection[str]] = (),
                  may_top_up: Sequence[str] = (), topping_up: Collection[str] = (),
                  plugins: Optional[PluginCalls] = None) -> ChargingPlan:
    """
    Return who charges where.

    robots: those that may be sent somewhere. targets: the charge that some of them must reach,
    whether they are low or not. needed: see `low_below`. wanted: the chargers that would do for
    each waiting order to charge. may_top_up: robots with time. topping_up: of the last plan.
    """
    if not forecast.chargers:
        return ChargingPlan()
    kind = DenseRound if forecast.view.is_dense and forecast.view.may_interrupt else ChargingRound
    plan = kind(forecast, targets, topping_up, plugins).plan(
        robots, low_below(forecast.view.config, needed), wanted, may_top_up)
    plan.first = first_to_charge(forecast, plan.busy, plan.waiting)
    return plan

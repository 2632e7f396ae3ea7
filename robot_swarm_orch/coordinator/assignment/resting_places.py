# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Gives each robot that has a charger or a parking place its intent (`coordinator/intents.py`).

A charging robot makes way for others unless it is very low. Once its absences have cost it a
noticeable charge, it stays until it has gained twice that. So a low robot does not run down
however busy the site is, and holds up others only for as long as that takes.
"""

from typing import Collection, Mapping, Optional

from robot_swarm_orch.coordinator.assignment.batteries.charging import ChargingPlan
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.intents import Intent, Stage
from robot_swarm_orch.coordinator.state import commands
from robot_swarm_orch.site import PlaceKind

_TO_SPARE = 0.1
"""Waiting for another robot to charge may cost an emptier one this share of what it has."""

_TURN_MAX_S = 60.0
"""A turn ends after this long, also if the battery's reading has not risen [s]."""


def update_intents(forecast: Forecast, plan: ChargingPlan) -> None:
    """Bring the intents in line with the state, and with the last plan for charging."""
    view, state, is_dense = forecast.view, forecast.view.state, forecast.view.is_dense
    kept = {forecast.node_at.get(record.parking, -1) for record in state.robots.values()}
    charging = {}
    for name, record in state.robots.items():
        number = state.keeper.numbers[name]
        intent = view.intents.pop(number, None)
        if (node := _place_of(forecast, name, intent, kept)) is None:
            continue
        if intent is None or intent.node != node:
            # A robot that frees a charger for a very low one is as urgent, until it has arrived.
            successor = plan.leaving.get(name)
            intent = Intent(node, is_urgent=bool(successor and forecast.is_very_low(successor)))
        intent.is_sent, intent.stays_below = record.open is not None, 0.0
        intent.is_urgent &= intent.is_sent
        intent.must_charge = node in forecast.charger_at and not forecast.is_full(name) and (
            name in plan.busy or view.battery(name) < view.config.charge_enough)
        if intent.must_charge:
            charging[name], intent.way_back = intent, _way_back(forecast, name, intent)
        # On a dense site, a return to rest would only move other robots.
        if intent.must_charge or intent.is_urgent or not is_dense:
            view.intents[number] = intent
    if not state.alarms:
        _protect(forecast, charging, bool(plan.waiting))


def _way_back(forecast: Forecast, name: str, intent: Intent) -> float:
    view = forecast.view
    if intent.stage is Stage.SETTLED or not view.is_working(name):
        return 0.0
    return float(view.way_s(name, view.node(name), intent.node) * view.consumption(name).route)


def _protect(forecast: Forecast, charging: Mapping[str, Intent], has_queue: bool) -> None:
    """Keep robots on working chargers, unless an emptier robot may be waiting to get past."""
    view = forecast.view
    emptiest = min((name for name, intent in charging.items()
                    if intent.is_sent and view.node(name) != intent.node
                    and view.is_working(name) and forecast.is_very_low(name)),
                   key=view.battery, default='')
    for name, intent in charging.items():
        least = _stays_below(forecast, name, intent)
        intent.charge_rate, battery = forecast.charge_rate(name), view.battery(name)
        intent.is_urgent = battery < min(least, view.config.charge_below)
        intent.note_position(view.now_s, battery, view.node(name) == intent.node)
        turn = _end_of_turn(forecast, name, intent) if has_queue else 0.0
        for level in (max(least, turn), least, 0.0):
            intent.stays_below = level
            if not (forecast.health.is_failing(name) or emptiest and _is_too_long(
                    forecast, intent.stay_s(battery), battery, emptiest)):
                break


def _is_too_long(forecast: Forecast, stay_s: float, battery: float, other: str) -> bool:
    """Return whether another robot is emptier than one with some charge, and cannot wait."""
    view = forecast.view
    return bool(view.battery(other) < min(
        battery, stay_s * view.consumption(other).rest / _TO_SPARE))


def _end_of_turn(forecast: Forecast, name: str, intent: Intent) -> float:
    """Return the charge after a turn; shorter ones would leave a busy charger mostly unused."""
    if forecast.view.now_s - intent.came_s > _TURN_MAX_S:
        return 0.0
    return float(min(intent.came_with + forecast.useful_gain(name),
                     forecast.view.config.charge_enough))


def _place_of(forecast: Forecast, name: str, intent: Optional[Intent],
              kept: Collection[int]) -> Optional[int]:
    """Return the node of the place that a robot was sent to, or of the charger it was found on."""
    view, record = forecast.view, forecast.view.state.robots[name]
    if record.order_id and not commands.is_diverted(view.state, name):
        return None
    place = view.site.places.get(record.parking)
    if place is not None and place.kind in (PlaceKind.PARKING, PlaceKind.CHARGER):
        return int(place.node)
    if record.parking or record.open is not None or not view.is_working(name):
        return None
    has_failed = intent is not None and intent.is_sent  # only that ends a drive without a place
    node = view.node(name) if intent is None or has_failed else intent.node
    return node if node in forecast.charger_at and node not in kept else None


def _stays_below(forecast: Forecast, name: str, intent: Intent) -> float:
    config = forecast.view.config
    # Orders need not wait for a robot that is no longer low; other idle robots do.
    enough = config.charge_below if forecast.view.state.engaged else config.charge_enough
    regained = min(intent.left_with, enough) + intent.lost if intent.must_regain else 0.0
    return float(min(max(forecast.least(name), regained), config.charge_enough))

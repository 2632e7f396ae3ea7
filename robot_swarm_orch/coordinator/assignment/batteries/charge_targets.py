# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Has one robot charge beyond the usual level for an urgent order that no idle robot can afford.

Without that, robots would leave their chargers at `charge_enough` and the order would never start.
"""

from typing import Dict, Iterator, Sequence

from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.backlog import Lane
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast

_SPARE = 0.02
_TRIED = 12  # robots for each order, the fullest first


def charge_targets(forecast: Forecast, lanes: Sequence[Lane],
                   robots: Sequence[Candidate]) -> Dict[str, float]:
    """
    Return the charge that some robots should reach; above 1 means full.

    lanes: of the most urgent orders that found no robot. robots: those that are still idle.
    """
    view, travel = forecast.view, forecast.view.parts.travel
    targets: Dict[str, float] = {}
    for lane in lanes:
        if lane.goal < 0 or any(robot.lasts(travel.routes.longest_s, lane)
                                for robot in _able(forecast, lane, robots)):
            continue
        if not (able := list(_able(forecast, lane, robots))):
            continue
        to_goal_s = travel.routes.within_budget(lane.goal)
        if to_goal_s is None:
            break
        plain_s = to_goal_s[[robot.node for robot in able], None]
        ways_s = view.on_open_lanes(able, [(lane.goal,)], plain_s)[:, 0]
        if any(robot.lasts(way_s, lane) for robot, way_s in zip(able, ways_s)):
            continue
        from_charger_s = float(to_goal_s[list(forecast.node_at.values())].min())
        for robot, way_s in sorted(zip(able, ways_s), reverse=True, key=lambda pair: (
                view.state.robots[pair[0].name].parking in forecast.node_at,
                pair[0].range_s, pair[0].name))[:_TRIED]:
            full = robot._replace(range_s=forecast.range_s(robot.name, 1.0), is_full=True)
            if full.lasts(from_charger_s, lane):
                missing_s = way_s + lane.tail_s - robot.range_s
                targets.setdefault(robot.name, view.battery(robot.name) + _SPARE
                                   + missing_s * view.consumption(robot.name).route)
                break
    return targets


def _able(forecast: Forecast, lane: Lane, robots: Sequence[Candidate]) -> Iterator[Candidate]:
    """Yield the robots that may do an order and can get to it."""
    return (robot for robot in robots if robot.may(lane)
            and forecast.view.lanes(robot.name).usable_from(robot.node)[lane.goal])

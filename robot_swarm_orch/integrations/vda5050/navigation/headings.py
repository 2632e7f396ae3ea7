# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Puts the site's headings and lane orientations on the nodes and edges of an order."""

from dataclasses import replace
from typing import Optional

from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet
from robot_swarm_orch.integrations.vda5050.released_base import Stop
from robot_swarm_orch.site.vehicles.driving_rules import DrivingRules

THETA, ORIENTATION = 'order.nodes.nodePosition.theta', 'order.edges.orientation'


def oriented(stop: Stop, rules: DrivingRules, before: int, is_goal: bool,
             facing_rad: Optional[float] = None) -> Stop:
    """
    Return a stop with the body yaw on the lane from `before`, and with a goal's heading.

    facing_rad: the body yaw at `before`, which a vehicle keeps in a two-way aisle.
    """
    lane = before, stop.node, facing_rad
    stop = replace(stop, yaw_rad=rules.yaw_rad(*lane), orientation_rad=rules.offset_rad(*lane),
                   speed_mps=min(stop.speed_mps, rules.speed_mps(*lane)))
    return with_heading(stop, rules) if is_goal else stop


def with_heading(stop: Stop, rules: DrivingRules) -> Stop:
    """Return a stop with the heading of its place; half of the tolerance is left for noise."""
    heading = rules.heading_at(stop.node)
    return stop if heading is None else replace(
        stop, yaw_rad=heading.yaw_rad, tolerance_rad=0.5 * heading.tolerance_rad)


def unsupported(rules: DrivingRules, sheet: Factsheet) -> str:
    """Return an order parameter that the rules need and the factsheet does not list, else ''."""
    if rules.headings and not sheet.takes(THETA):
        return THETA
    return ORIENTATION if rules.restricts_motion and not sheet.takes(ORIENTATION) else ''

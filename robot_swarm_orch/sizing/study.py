# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A sizing study: site, settings and demand, checked against each other."""

from dataclasses import dataclass

from robot_swarm_orch.config import check
from robot_swarm_orch.sheets.orders import Settings
from robot_swarm_orch.site import load_site, written_out
from robot_swarm_orch.site.model import robot_ids
from robot_swarm_orch.sizing.demand import Demand, demand_at_rate, demand_in_file
from robot_swarm_orch.sizing.settings import SizingSettings
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.spelling import did_you_mean


@dataclass(frozen=True)
class Study:
    """
    All that a worker process needs to measure a fleet.

    drawing: the site, on which every robot is of `robot_type`. robots_max: the largest fleet that
    the settings allow and the site has start positions for. chargers, parking: how many of them
    that type may use.
    """

    drawing: Document
    settings: SizingSettings
    demand: Demand
    robot_type: str
    robots_max: int
    chargers: int
    parking: int


def make_study(drawing: Document, settings: SizingSettings, orders_file: str = '',
               reading: Settings = Settings()) -> Study:
    """Return the study of a site file's content; raises ConfigError."""
    types = [kind.name for kind in load_site(drawing).robot_kinds]
    robot_type = settings.robot_type or next(iter(types), '')
    check(not robot_type or robot_type in types,
          f'the site has no robot type {robot_type[:80]!r}' + (
              did_you_mean(robot_type, types) or f'; its types: {", ".join(types) or "none"}'))
    drawing = written_out(drawing)
    drawing.pop('assigned', None)  # simulated robots do not have the names of the real ones
    if robot_type:
        drawing['robots'] = {name: {**kind, 'names': '*' if str(name) == robot_type else '-'}
                             for name, kind in drawing['robots'].items()}
    site, robot = load_site(drawing), robot_ids(1)[0]
    demand = (demand_in_file(site, robot, settings.rate, orders_file, reading) if orders_file
              else demand_at_rate(site, robot, settings.rate))
    barred = site.barred_to(robot)
    chargers, parking, storage = (
        sum(site.places[name].node not in barred for name in names)
        for names in (site.chargers, site.parking, site.storage))
    room = chargers + parking + storage
    check(room > 0, f'site {site.name} has no place where this robot type can start: add parking')
    return Study(drawing, settings, demand, robot_type, min(settings.robots_max, room), chargers,
                 parking)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A sizing study: site, settings and demand, checked against each other."""

from dataclasses import dataclass, replace
import json
from pathlib import Path
from typing import List, Sequence

from robot_swarm_orch.config import check
from robot_swarm_orch.integrations.sheets.orders import Settings
from robot_swarm_orch.integrations.vda5050.dialects import Dialect
from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet, factsheet_of
from robot_swarm_orch.sim.sizing.demand import Demand, demand_at_rate, demand_in_file
from robot_swarm_orch.sim.sizing.settings import SizingSettings
from robot_swarm_orch.site import load_site, PlaceKind, Site, written_out
from robot_swarm_orch.site.model import robot_ids
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.spelling import did_you_mean


@dataclass(frozen=True)
class Study:
    """
    All that a worker process needs to measure a fleet.

    drawing: the site, on which every robot is of `robot_type`. robots_max: the largest fleet that
    the settings allow and the site has start positions for. chargers, parking: how many of them
    that type may use. factsheet: of the VDA 5050 vehicles, read from `factsheet_file`.
    """

    drawing: Document
    settings: SizingSettings
    demand: Demand
    robot_type: str
    robots_max: int
    chargers: int
    parking: int
    factsheet: Factsheet = Factsheet()
    factsheet_file: str = ''

    def vehicles(self, robots: int) -> List[str]:
        """Return the names of the VDA 5050 vehicles in a fleet, spread evenly over it."""
        count = int(robots * self.settings.vda5050_share + 0.5)
        return [robot_ids(robots)[index * robots // count] for index in range(count)]


def make_study(drawing: Document, settings: SizingSettings, orders_file: str = '',
               reading: Settings = Settings(), factsheet_file: str = '') -> Study:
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
    chargers, parking, storage = (
        len(set(site.start_nodes(kind)) - site.barred_to(robot))
        for kind in (PlaceKind.CHARGER, PlaceKind.PARKING, PlaceKind.STORAGE))
    check(chargers + parking > 0,
          f'site {site.name} has no place where this robot type can charge or park: add a charger')
    if factsheet_file and not settings.vda5050_share:
        settings = replace(settings, vda5050_share=1.0)
    return Study(drawing, settings, demand, robot_type,
                 min(settings.robots_max, chargers + parking + storage), chargers, parking,
                 _read_factsheet(factsheet_file) if factsheet_file else Factsheet(),
                 Path(factsheet_file).name)


def usable(site: Site, places: Sequence[str]) -> List[str]:
    """Return those of some places that the robots of a study may use."""
    barred = site.barred_to(robot_ids(1)[0])
    return [name for name in places if site.places[name].node not in barred]


def _read_factsheet(path: str) -> Factsheet:
    with explained(f'cannot read the factsheet {path}', OSError, ValueError, RecursionError):
        message = json.loads(Path(path).read_bytes())
    message = message if isinstance(message, dict) else {}
    sheet = factsheet_of(message, Dialect(
        '3.0' if str(message.get('version')).startswith('3') else '2.1'))
    check(sheet.speed_mps < Factsheet.speed_mps, f'{path} gives no top speed: it must be a VDA '
          '5050 factsheet message, with `version` and `physicalParameters`')
    return sheet

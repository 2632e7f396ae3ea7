# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generates a scenario from a seed, within the progress guarantee."""

from dataclasses import dataclass
from math import ceil
from random import Random
from typing import List, Optional, Tuple

from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.routing.progress_guarantee import check_progress
from robot_swarm_orch.sim.checkers.liveness_checks import liveness_limits, longest_trip_s
from robot_swarm_orch.sim.sites.families import FAMILIES
from robot_swarm_orch.sim.sites.faults import draw_faults, LOSS_RATIO
from robot_swarm_orch.sim.sites.features import add_features, add_places, CHARGER, PARKING, STATION
from robot_swarm_orch.sim.sites.geometry import add_close_station, draw_spacing_m, site_document
from robot_swarm_orch.sim.sites.workload import (
    battery_s, calm_s_of, draw_orders, draw_robots, draw_speed_mps, with_pallets)
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.util.documents import Document

ROBOTS_MIN, ROBOTS_MAX = 2, 12
# How often each fleet size is drawn; CPU time grows about with its square.
_SIZE_WEIGHTS = (22, 24, 18, 11, 7, 5, 4, 3, 2, 2, 2)
_TIGHT_SHARE = 0.35  # of seeds that look for a site with no room for another robot
ATTEMPTS_MAX = 200
PERIODS = {'allocation_period_s': 0.5, 'lease_period_s': 0.2, 'lease_s': 1.5}
"""Coordinator settings that save CPU time."""


@dataclass(frozen=True)
class Generated:
    """
    A generated scenario; `scenario` is a mapping for `load_scenario`.

    is_at_limit: the progress guarantee would not hold with one more robot.
    """

    seed: int
    family: str
    features: Tuple[str, ...]
    is_at_limit: bool
    scenario: Document

    @property
    def has_faults(self) -> bool:
        """Return whether the scenario has faults and message loss."""
        return 'events' in self.scenario

    def solo_scenario(self) -> Document:
        """Return the same fleet with all orders pinned to its first robot, the slowest."""
        name = next(iter(self.scenario['robots']))
        return {**self.scenario,
                'orders': [{**order, 'robot': name} for order in self.scenario['orders']]}


def family_of(seed: int, family: str = '') -> str:
    """Return the family of a seed: the one asked for, or else each in turn."""
    if family and family not in FAMILIES:
        raise ConfigError(f'unknown site family {family!r}: use one of {", ".join(FAMILIES)}')
    return family or list(FAMILIES)[seed % len(FAMILIES)]


def generate(seed: int, family: str = '') -> Generated:
    """Return the scenario of a seed; every third has faults, and every sixth no schedule."""
    family = family_of(seed, family)
    rng = Random(f'size {seed}')
    robots, = rng.choices(range(ROBOTS_MIN, ROBOTS_MAX + 1), _SIZE_WEIGHTS)
    is_tight = rng.random() < _TIGHT_SHARE
    for attempt in range(ATTEMPTS_MAX):
        generated = _attempt(Random(f'site {seed} {attempt}'), seed, family, robots,
                             is_tight and attempt < ATTEMPTS_MAX // 2)
        if generated is not None:
            return generated
    raise SiteError(f'seed {seed}: none of {ATTEMPTS_MAX} sites of the family {family} is within '
                    'the progress guarantee: report this seed as a bug')


def _attempt(rng: Random, seed: int, family: str, count: int,
             is_tight: bool) -> Optional[Generated]:
    """Return a scenario, or None if the drawn site is invalid or outside the guarantee."""
    speed_mps = draw_speed_mps(rng, count)
    drawn = _draw_site(rng, family, count, draw_spacing_m(rng, speed_mps, count), is_tight)
    if drawn is None:
        return None
    document, features = drawn
    try:
        site = load_site(document)
    except SiteError:
        return None
    is_at_limit = not check_progress(site, count + 1).holds
    if is_tight and not is_at_limit or not check_progress(site, count).holds:
        return None
    robots = draw_robots(rng, site, count, speed_mps)
    if robots is None:
        return None
    features += [name for name, key in (('vda5050', 'vda5050'), ('mixed_speeds', 'speed_mps'))
                 if any(key in robot for robot in robots.values())]
    scenario = {'name': f'{family}_{seed}', 'seed': seed, 'site': document, 'robots': robots,
                **_draw_work(rng, site, robots, speed_mps, has_faults=seed % 3 == 0)}
    if seed % 6 == 0:  # the traffic rules are all that larger fleets have
        scenario['coordinator'] = {'schedule_robots_max': 0}
    return Generated(seed, family, tuple(features), is_at_limit, with_pallets(scenario))


def _draw_site(rng: Random, family: str, robots: int, spacing_m: float,
               is_tight: bool) -> Optional[Tuple[Document, List[str]]]:
    """Return a site file's content and its features, None if the places do not fit."""
    chargers = rng.randint(1, min(3, robots // 2 + 1))
    parking = rng.randint(0, robots - chargers) if is_tight else (
        robots - chargers + rng.choice((0, 0, 1, 2)))
    kinds = [STATION] * rng.randint(2, 3 + robots // 4) + [CHARGER] * chargers + (
        [PARKING] * parking)
    layout = FAMILIES[family](rng, len(kinds))
    if not add_places(rng, layout, kinds):
        return None
    features = add_features(rng, layout)
    document = site_document(rng, layout, family, spacing_m)
    if rng.random() < 0.25 and add_close_station(rng, document):
        features.append('close_lane')
    return document, features


def _draw_work(rng: Random, site: Site, robots: Document, speed_mps: float,
               has_faults: bool) -> Document:
    """Return the orders, faults and settings of a scenario."""
    names = list(robots)
    trip_s = longest_trip_s(
        site, {name: robot.get('speed_mps', speed_mps) for name, robot in robots.items()})
    # Naming a robot would make the comparison with one robot meaningless.
    orders = draw_orders(rng, site, names, may_pin=has_faults)
    events = draw_faults(rng, site, names, trip_s) if has_faults else []
    return draw_settings(rng, site, len(names), speed_mps, trip_s, orders, events)


def draw_settings(rng: Random, site: Site, robots: int, speed_mps: float, trip_s: float,
                  orders: List[Document], events: List[Document]) -> Document:
    """Return orders and events with the time limit, batteries and network that go with them."""
    calm_s = calm_s_of([*orders, *events])
    step_s, charge_h = rng.randint(1, 3), rng.choice((0.01, 0.0125, 0.015))
    sizes = (robots, len(site.chargers), trip_s, 2.0 * step_s, 3600.0 * charge_h)
    work: Document = {
        'duration_s': ceil(calm_s + liveness_limits(*sizes).all_orders_s(len(orders))),
        'robot': {'speed_mps': speed_mps,
                  'battery_drive_h': ceil(battery_s(*sizes, calm_s) / 3.6) / 1000.0},
        'world': {'pick_s': step_s, 'drop_s': step_s, 'charge_hours': charge_h}, 'orders': orders}
    if events:
        work.update(events=events, network={'loss_ratio': LOSS_RATIO},
                    coordinators=rng.choice((1, 1, 3)))
    if work.get('coordinators', 1) == 1:
        work['step_s'] = 0.05
    return work

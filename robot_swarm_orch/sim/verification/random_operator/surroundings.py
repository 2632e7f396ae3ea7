# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adds relays, lidars, real bases, walls and an ordinary day to the random operator's site."""

from pathlib import Path
from random import Random
from typing import Collection, Optional, Tuple

from robot_swarm_orch.sim.hardware.base_profiles import PROFILES as BASES
from robot_swarm_orch.sim.sites.lidar_faults import with_lidar_profiles
from robot_swarm_orch.sim.sites.ordinary_day import FEATURE as DAY, rate_of, with_room
from robot_swarm_orch.sim.sites.walls import with_walls
from robot_swarm_orch.util.documents import Document

RELAYS, LIDARS, WALLS, TRACKED = 'relays', 'lidars', 'walls', 'tracked_vehicles'
BASE_OF = {f'{base}_base': base for base in BASES}
SURROUNDINGS = (RELAYS, LIDARS, WALLS, DAY, TRACKED, *BASE_OF)

_SHARE = 0.2          # of the seeds have relays, and as many lidars, walls or real bases
_TRACKED_SHARE = 0.5  # of the seeds with an ordinary day
_DAY_RATE = 12.0      # the operator works for well under a minute
_DENSE_LIDARS, _DENSE_SHARE = ('os1_32', 'mid360'), 0.25  # of robots; they cost much time


def surroundings_of(seed: int, relays: bool = False,
                    ordinary_day: Optional[float] = None) -> Tuple[str, ...]:
    """Return those of a seed; `relays` and `ordinary_day` are as on the command line."""
    rng, has_day = Random(f'surroundings {seed}'), bool(rate_of(seed, ordinary_day))
    drawn = {RELAYS: rng.random() < _SHARE or relays, LIDARS: rng.random() < _SHARE,
             WALLS: rng.random() < _SHARE, DAY: has_day,
             TRACKED: rng.random() < _TRACKED_SHARE and has_day}
    bases = Random(f'base {seed}')
    drawn[bases.choice(list(BASE_OF))] = bases.random() < _SHARE
    return tuple(name for name in SURROUNDINGS if drawn.get(name))


def with_surroundings(setup: Document, surroundings: Collection[str], folder: Path,
                      ordinary_day: Optional[float] = None) -> Document:
    """Return a scenario with some surroundings; the map of its walls is written to a folder."""
    scenario = dict(setup)
    for name in BASE_OF.keys() & surroundings:
        scenario = _with_base(scenario, BASE_OF[name])
    if RELAYS in surroundings:
        scenario['relays'] = 2
    if LIDARS in surroundings:
        scenario = with_lidar_profiles(scenario, [
            name for name, robot in scenario['robots'].items() if not robot.get('vda5050')])
        scenario = _with_dense_lidars(scenario)
    if WALLS in surroundings:
        scenario.update(site=with_walls(scenario['site'], folder / scenario['name']), lidar=True)
    if DAY in surroundings:  # robots pass what stands in a lane, where the site has room
        world = {**scenario['world'], 'day_ends_s': scenario['duration_s'],
                 'track_forklifts': TRACKED in surroundings}
        scenario.update(ordinary_day=ordinary_day or _DAY_RATE, world=world,
                        site=with_room(scenario['site']))
    return scenario


def _with_base(scenario: Document, base: str) -> Document:
    """Return a scenario with real bases, on a site that allows for their position error."""
    site = {**scenario['site'], 'pose_error_m': BASES[base].robot_settings['position_error_m']}
    return {**scenario, 'site': site, 'world': {**scenario['world'], 'base': base}}


def _with_dense_lidars(scenario: Document) -> Document:
    """Return a scenario in which some robots have a 3D lidar of many rings instead of theirs."""
    rng, robots = Random(f'dense lidars {scenario["seed"]}'), dict(scenario['robots'])
    for name, robot in scenario['robots'].items():
        if 'lidars' in robot and rng.random() < _DENSE_SHARE:
            robots[name] = {**robot, 'lidars': [f'{rng.choice(_DENSE_LIDARS)} center']}
    return {**scenario, 'robots': robots}

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adds other features of the simulator, such as relays or lidars, to the operator's site."""

from pathlib import Path
from random import Random
from typing import Collection, Optional, Tuple

from robot_swarm_orch.sim.hardware.base_profiles import PROFILES as BASES
from robot_swarm_orch.sim.sites.equipment import (
    base_among, base_features, LIBERTIES, pose_error_m, with_liberties)
from robot_swarm_orch.sim.sites.lidar_faults import with_lidar_profiles
from robot_swarm_orch.sim.sites.narrow_lanes import NARROW, with_narrow_lanes
from robot_swarm_orch.sim.sites.ordinary_day import FEATURE as DAY, rate_of, with_room
from robot_swarm_orch.sim.sites.restores import RESTORE, restore_events
from robot_swarm_orch.sim.sites.walls import with_walls
from robot_swarm_orch.util.documents import Document

RELAYS, LIDARS, WALLS, TRACKED = 'relays', 'lidars', 'walls', 'tracked_vehicles'
SURROUNDINGS = (RELAYS, LIDARS, WALLS, DAY, TRACKED, *base_features(), LIBERTIES, NARROW, RESTORE)

_SHARE = 0.2          # of the seeds have relays, and as many lidars, walls or real bases
_RARE_SHARE = 0.125   # have a vehicle with liberties, and as many narrow lanes or a restore
_TRACKED_SHARE = 0.5  # of the seeds with an ordinary day
_RESTORE_BY_S = 18.0
_RECOVERY_S = 15      # that the operator works longer if there is a restore
_DAY_RATE = 12.0      # the operator works for well under a minute


def surroundings_of(seed: int, relays: bool = False,
                    ordinary_day: Optional[float] = None) -> Tuple[str, ...]:
    """Return those of a seed; `relays` and `ordinary_day` are as on the command line."""
    rng, has_day = Random(f'surroundings {seed}'), bool(rate_of(seed, ordinary_day))
    drawn = {RELAYS: rng.random() < _SHARE or relays, LIDARS: rng.random() < _SHARE,
             WALLS: rng.random() < _SHARE, DAY: has_day,
             TRACKED: rng.random() < _TRACKED_SHARE and has_day,
             LIBERTIES: rng.random() < _RARE_SHARE, NARROW: rng.random() < _RARE_SHARE}
    drawn[RESTORE] = rng.random() < _RARE_SHARE and not drawn[RELAYS]
    bases = Random(f'base {seed}')
    drawn[bases.choice(list(base_features()))] = bases.random() < _SHARE
    return tuple(name for name in SURROUNDINGS if drawn.get(name))


def with_surroundings(setup: Document, surroundings: Collection[str], folder: Path,
                      ordinary_day: Optional[float] = None) -> Document:
    """Return a scenario with some surroundings; the map of its walls is written to a folder."""
    scenario = dict(setup)
    if base := base_among(surroundings):
        scenario.update(site={**scenario['site'], 'pose_error_m': pose_error_m(base)},
                        world={**scenario['world'], 'base': base})
        speed_mps = min(scenario['robot']['speed_mps'], BASES[base].speed_max_mps)
        scenario['robot'] = {**scenario['robot'], 'speed_mps': speed_mps}
    if LIBERTIES in surroundings:
        *_, (name, robot) = scenario['robots'].items()
        scenario['robots'] = {**scenario['robots'], name: {**robot, 'vda5050': True}}
        scenario = with_liberties(scenario, has_slow_lanes=NARROW in surroundings)
    if RESTORE in surroundings:
        scenario['events'] = restore_events(Random(f'restore {scenario["seed"]}'),
                                            'restore_without_enrolling', _RESTORE_BY_S)
        scenario['duration_s'] += _RECOVERY_S
    if RELAYS in surroundings:
        scenario['relays'] = 2
    if LIDARS in surroundings:
        scenario = with_lidar_profiles(scenario, [
            name for name, robot in scenario['robots'].items() if not robot.get('vda5050')])
    if NARROW in surroundings:
        scenario = with_narrow_lanes(scenario)
    if WALLS in surroundings:
        scenario.update(site=with_walls(scenario['site'], folder / scenario['name']), lidar=True)
    if DAY in surroundings:  # robots pass what stands in a lane, where the site has room
        world = {**scenario['world'], 'day_ends_s': scenario['duration_s'],
                 'track_forklifts': TRACKED in surroundings}
        scenario.update(ordinary_day=ordinary_day or _DAY_RATE, world=world,
                        site=with_room(scenario['site']))
    return scenario

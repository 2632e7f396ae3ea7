# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generates the scenarios of plain `swarm verify`: a small warehouse, random clients, faults."""

from dataclasses import asdict, replace
from random import Random
from typing import Any, Dict, List

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.sim.actors import workers
from robot_swarm_orch.sim.hardware.pallets import draw_readers
from robot_swarm_orch.sim.injection.catalog import DRAWN
from robot_swarm_orch.sim.injection.injector import Fault
from robot_swarm_orch.sim.injection.ranges import FaultRanges
from robot_swarm_orch.sim.scenarios.parse_actors import RANGE_KEYS
from robot_swarm_orch.sim.shelves import with_shelves
from robot_swarm_orch.sim.verification import restore_scenarios
from robot_swarm_orch.sim.verification.profiles import FaultOptions, Schedule
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.node_names import node_name
from robot_swarm_orch.util.documents import Document

WAREHOUSE = {'columns': 6, 'blocks': 1, 'block_cells': 5, 'queue_cells': 1, 'spacing_m': 1.8}
ROBOT = RobotConfig(speed_mps=3.0, acceleration_mps2=3.0, brake_mps2=3.0, yaw_rate_radps=4.0,
                    yaw_acceleration_radps2=12.0)
WORLD = WorldOptions(pick_s=1.5, drop_s=1.5)
COORDINATOR = CoordinatorConfig(cluster_id='verify', snapshot_entries=150, park_after_s=2.0,
                                command_ttl_s=2.0, robot_silent_s=2.5, drop_wait_s=15.0)
EPOCH_S = 1_767_268_800.0
"""The true ROS time at the start of a run: 2026-01-01 12:00 UTC."""

# One seed in so many has:
_LIDARS_EVERY = 8
_FIVE_COORDINATORS_EVERY = 4
_TWO_SIZES_EVERY = 4
_BACKWARDS_EVERY = 4
_STOPS_EVERY = 5
_WORKERS_EVERY = 5
_PLUGIN_DIGITS = (8, 9)  # seeds that end in these have plugins; half of them have workers too
_PROFILES_WITH_STOPS = ('stops', 'vehicles')
_SMALL_ROBOTS = 'r00[1-4]'
_SNAPSHOT_OFTEN = 12  # entries between snapshots, where coordinators are to restart from them
_DURATION_S = 86_400  # the limits for recovery end a run long before


def generate_warehouse(seed: int, robots: int, schedule: Schedule, options: FaultOptions,
                       ordinary_day: float = 0.0) -> Document:
    """Return the scenario of a seed; an ordinary day lasts as long as the faults."""
    rng, profile = Random(f'fleet {seed}'), schedule.profile
    has_workers = not options.profile and seed % _WORKERS_EVERY == _WORKERS_EVERY - 1
    site: Document = {'warehouse': WAREHOUSE, **(workers.SITE if has_workers else {})}
    if _is_drawn(f'sizes {seed}', _TWO_SIZES_EVERY):
        site = with_shelves(site, _SMALL_ROBOTS, 4, 3)
    fleet = _robots(site, robots, with_vehicles=profile == 'vehicles')
    backwards_mps = 1.0 if _is_drawn(f'backwards {seed}', _BACKWARDS_EVERY) else 0.0
    scenario = {
        'name': f'{profile}_{seed}', 'seed': seed, 'site': site, 'duration_s': _DURATION_S,
        'step_s': 0.01, 'robots': fleet,
        'robot': _changes(replace(ROBOT, backwards_mps=backwards_mps)),
        'lidar': rng.randrange(_LIDARS_EVERY) == 0 or bool(ordinary_day),
        'network': {'delay_s_mean': rng.choice((0.0005, 0.002, 0.008)),
                    'loss_ratio': rng.choice((0.0, 0.0, 0.02))},
        **_coordinators(rng, schedule),
        'watchdog_from_stamp': profile == 'late_processes' and rng.random() < 0.3,
        'coordinator_network': {'delay_s_mean': rng.choice((0.0005, 0.002))},
        'disks': True, 'drift_ratio': options.drift_ratio, 'epoch_s': EPOCH_S,
        'ordinary_day': ordinary_day, 'world': {**_changes(WORLD), 'day_ends_s': schedule.heal_s},
        'pallets': {'restocks': True, 'readers': {
            name: reader.value for name, reader in draw_readers(seed, fleet).items()}},
        'actors': {**_actors(rng, seed, schedule, options), 'workers': has_workers},
        'faults': {'end_s': schedule.heal_s, **{
            key: list(getattr(options, key)) for key in RANGE_KEYS
            if getattr(options, key) != getattr(FaultRanges, key)}},
        'events': _events(seed, schedule)}
    if profile == 'late_processes':  # in other profiles, sensor faults may use up this margin
        scenario['checks'] = 'overshoot'
    if profile == 'vehicles':
        loss = Random(f'vehicles {seed}').choice((0.0, 0.05))
        scenario['broker'] = {'delay_s_mean': 0.02, 'loss_ratio': loss, 'duplicate_ratio': loss}
    if profile == restore_scenarios.PROFILE:
        return restore_scenarios.with_restores(scenario)
    return scenario


def _is_drawn(purpose: str, every: int) -> bool:
    return Random(purpose).randrange(every) == 0


def _changes(config: Any) -> Document:
    """Return the fields of some settings that differ from their defaults."""
    defaults = asdict(type(config)())
    return {name: value for name, value in asdict(config).items() if value != defaults[name]}


def _robots(drawing: Document, count: int, with_vehicles: bool) -> Dict[str, Document]:
    """Return the robots where the site places them; every second may be a VDA 5050 vehicle."""
    site = load_site(drawing)
    return {name: {'at': node_name(site, node), 'battery': 'random',
                   **({'vda5050': True} if with_vehicles and number % 2 == 0 else {})}
            for number, (name, node) in enumerate(site.place_robots(count))}


def _coordinators(rng: Random, schedule: Schedule) -> Document:
    is_hurried = schedule.profile == 'elections' and rng.random() < 0.5
    has_five = rng.randrange(2 if is_hurried else _FIVE_COORDINATORS_EVERY) == 0
    settings = _changes(COORDINATOR)
    if is_hurried:  # a short range of timeouts makes several stand at once, so that votes split
        settings['election_max_s'] = 0.17
    if schedule.has('restart_from_snapshot'):
        settings['snapshot_entries'] = _SNAPSHOT_OFTEN
    return {'coordinators': 5 if has_five else 3, 'coordinator': settings}


def _actors(rng: Random, seed: int, schedule: Schedule, options: FaultOptions) -> Document:
    clients = {'orders': rng.randint(6, 10), 'until_s': schedule.heal_s}
    if schedule.profile == 'recovery':  # they order early, so that loads are under way
        clients.update(until_s=0.3 * schedule.heal_s, sequence_ratio=0.3)
    clients['from_s'] = min(2.0, clients['until_s'])
    actors = {'clients': clients, 'plugins': not options.profile and seed % 10 in _PLUGIN_DIGITS}
    if schedule.profile in _PROFILES_WITH_STOPS or (
            not options.profile and _is_drawn(f'with stops {seed}', _STOPS_EVERY)):
        return {**actors, 'stops_from_s': options.start_s}
    return actors


def _events(seed: int, schedule: Schedule) -> List[Document]:
    faults = list(schedule.faults)
    if schedule.has('wrong_clocks'):  # then they are wrong from the start, too
        faults.insert(0, Fault(0.0, 'wrong_clocks', 0.0, f'clocks {seed}'))
    return [{'at_s': fault.at_s, 'inject': fault.kind, 'for_s': fault.lasts_s, 'draw': fault.draw,
             **({'size': fault.size} if DRAWN[fault.kind].size else {})} for fault in faults]

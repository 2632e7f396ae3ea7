# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulated pallets in racks and deep lanes: what forks reach, and what a robot runs into."""

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.checkers.pallet_contact_checks import PalletContactChecker
from robot_swarm_orch.sim.hardware.pallets import Mover, PalletOptions, Spot
from robot_swarm_orch.sim.orders import short_trips
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import LoadAction, LoadRequest, Pose

DRAWN = {
    'name': 'store', 'nodes': {name: [2 * x, 0] for x, name in enumerate('raxyz', -1)},
    'edges': [*map(list, ('ra', 'ax', 'xy', 'yz'))],
    'places': {'low': ['storage', 'r', {'height_m': 1.5, 'side': 'left'}],
               'top': ['storage', 'r', {'height_m': 3, 'side': 'left'}],
               **{name.upper(): ['storage', name] for name in 'xyz'}},
    'deep_lanes': {'lane': {'places': ['X', 'Y', 'Z']}},
    'robots': {'truck': {'names': 'r*', 'reach_m': 2}}}
SITE = load_site(DRAWN)


def store():
    return World(SITE, [('r1', SITE.places['low'].node)], RobotConfig(), 0,
                 WorldOptions(pick_s=0.1),
                 pallets=PalletOptions({'low': 'L', 'top': 'T', 'Y': 'P'}))


@pytest.mark.parametrize('place, parameters, reason', [
    ('low', {'height': 1.5, 'side': 'left'}, ''),
    ('low', {'side': 'left'}, 'low is at 1.5 m, but the height is 0.0'),
    ('low', {'height': 1.5, 'side': 'right'}, 'low is on the left, but the side is right'),
    ('top', {'height': 3.0, 'side': 'left'}, 'top is at 3 m, out of reach')])
def test_a_pick_in_a_rack_needs_its_height_its_side_and_the_reach(place, parameters, reason):
    world = store()
    world.request_load(0, LoadRequest('1', LoadAction.PICK, 'o', place, '',
                                      tuple(parameters.items())))
    world.step(0.2)
    assert (world.load(0).carrying, world.load(0).reason) == (not reason, reason)


@pytest.mark.parametrize('goal, to_m, is_loaded, is_recorded, touches', [
    ('X', 2, True, True, False), ('Y', 4, False, True, False), ('Y', 4, True, True, True),
    ('X', 3, False, True, True),  # only the outlines meet
    ('X', 4, False, True, True), ('Y', 6, False, True, True), ('Z', 6, True, False, False)])
def test_only_the_forks_of_an_empty_robot_may_enter_a_known_pallet(
        goal, to_m, is_loaded, is_recorded, touches):
    world = store()
    checker = PalletContactChecker(world, world.pallets, lambda _: is_recorded, lambda _: ())
    checker.sent('r1', SITE.places[goal].node)
    if is_loaded:
        world.pallets.move(world.pallets.labeled('L'), Spot('r1', True), Mover.ROBOT)
    for x_m in (*np.linspace(0, to_m, 30), *np.linspace(to_m, 0, 30)):
        world.put(0, Pose(x_m, 0.0, 0.0))
        checker.feed()
    assert checker.violations == ['0.00 s: r1 runs into P at Y'] * touches


@pytest.mark.parametrize('aside_m, touches', [(0.32, False), (0.5, True)])
def test_in_a_bend_a_robot_within_its_pose_error_is_still_on_its_way_in(aside_m, touches):
    site = load_site({**DRAWN, 'pose_error_m': 0.4, 'footprint_radius_m': 0.5,
                      'nodes': {**DRAWN['nodes'], 'z': [4, 2]}})
    world = World(site, [('r1', 0)], RobotConfig(), 0, pallets=PalletOptions({'Y': 'P'}))
    checker = PalletContactChecker(world, world.pallets, lambda _: True, lambda _: ())
    checker.sent('r1', site.places['Y'].node)
    for x_m in np.linspace(2, 3.9, 30):
        world.put(0, Pose(x_m, aside_m, 0.0))
        checker.feed()
    assert bool(checker.violations) == touches


def test_a_robot_may_set_a_pallet_down_where_it_stands():
    world = store()
    pallet = world.pallets.labeled('L')
    world.pallets.move(pallet, Spot('r1', True), Mover.ROBOT)
    checker = PalletContactChecker(world, world.pallets, lambda _: True, lambda _: ())
    for x_m in np.linspace(0, 2, 30):
        world.put(0, Pose(x_m, 0.0, 0.0))
        checker.feed()
    world.pallets.move(pallet, Spot('X'), Mover.ROBOT)
    checker.feed()
    assert checker.violations == []


@pytest.mark.parametrize('yaw_rad, touches', [(0.0, True), (0.5 * np.pi, False)])
def test_a_polygon_touches_a_pallet_with_its_outline(yaw_rad, touches):
    site = load_site({**DRAWN, 'robots': {'truck': {
        'names': 'r*', 'footprint': [[0.8, 0.2], [0.8, -0.2], [-0.3, -0.2], [-0.3, 0.2]]}}})
    world = World(site, [('r1', 0)], RobotConfig(), 0, pallets=PalletOptions({'Y': 'P'}))
    checker = PalletContactChecker(world, world.pallets, lambda _: True, lambda _: ())
    world.put(0, Pose(2.65, 0.0, yaw_rad))
    checker.feed()
    assert bool(checker.violations) == touches


@pytest.mark.parametrize('has_left', [False, True])
def test_the_side_of_a_robot_counts_anew_once_it_has_been_outside_the_lane(has_left):
    world, node = store(), SITE.places['X'].node
    pallet = world.pallets.labeled('P')
    world.pallets.move(pallet, Spot('r1', True), Mover.ROBOT)
    checker = PalletContactChecker(world, world.pallets, lambda _: True, lambda _: (node,))
    for way in (0, 4), (0, 0) if has_left else (4, 4), (4, 2), (2, 4):
        checker.sent('r1', node)
        if way[0] == 2:
            world.pallets.move(pallet, Spot('X'), Mover.ROBOT)
        for x_m in np.linspace(*way, 30):
            world.put(0, Pose(x_m, 0.0, 0.0))
            checker.feed()
    assert bool(checker.violations) != has_left


@pytest.mark.parametrize('is_entry_barred', [False, True])
def test_a_robot_that_is_put_behind_a_pallet_may_drop_and_leave_by_the_exit(is_entry_barred):
    site = load_site({
        **DRAWN, 'nodes': {**DRAWN['nodes'], 'out': [8, 0], 'b': [8, 4], 'c': [0, 4]},
        'edges': [*DRAWN['edges'], ['z', 'out'], ['out', 'b'], ['b', 'c'], ['c', 'a']],
        'deep_lanes': {'lane': {'places': ['X', 'Y', 'Z'], 'access': 'fifo'}}})
    world = World(site, [('r1', site.places['Y'].node)], RobotConfig(), 0,
                  pallets=PalletOptions({'low': 'L', 'X' if is_entry_barred else 'top': 'P'}))
    pallet = world.pallets.labeled('L')
    world.pallets.move(pallet, Spot('r1', True), Mover.ROBOT)
    checker = PalletContactChecker(world, world.pallets, lambda _: True, lambda _: ())
    checker.sent('r1', site.places['Z'].node)
    for way in (4, 6), (6, 8):
        for x_m in np.linspace(*way, 30):
            world.put(0, Pose(x_m, 0.0, 0.0))
            checker.feed()
        world.pallets.move(pallet, Spot('Z'), Mover.ROBOT)
    assert checker.violations == ['0.00 s: r1 runs into L at Z'] * (not is_entry_barred)


def test_the_first_short_trips_are_within_reach():
    site = load_site({**DRAWN, 'places': {**DRAWN['places'], 'park': ['parking', 'a']}})
    assert short_trips(site, 1) == (('low', 'X'),)

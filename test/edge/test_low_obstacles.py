# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots with a 3D lidar or a depth camera's cloud approach low obstacles, in virtual time."""

from cmath import rect
from math import inf, pi, radians, tan
from random import Random

import pytest
from robot_swarm_orch.domain.operator_commands import Takeover
from robot_swarm_orch.edge.ranging.blind_zone import blind_zone_of, BlindZone
from robot_swarm_orch.edge.ranging.clouds import RANGE_M
from robot_swarm_orch.sim.hardware.lidars import Lidar, parse_lidars
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import Motion

pytestmark = pytest.mark.tier('commit')

RADIUS_M, PERIOD_S = 0.3, 0.1
THINGS = [('box', 0.15, 0.3), ('pallet', 0.4, 0.6), ('forks', 0.5, 0.7), ('person', 0.04, 0.06)]


def distance_m(thing, point):
    local = (point - complex(thing.x_m, thing.y_m)) * rect(1.0, -thing.yaw_rad)
    return min((abs(complex(max(low.real - local.real, 0.0, local.real - high.real),
                            max(low.imag - local.imag, 0.0, local.imag - high.imag)))
                for low, high in thing.tines), default=abs(local) - thing.radius_m)


class Approach:
    """One robot on a straight lane, with the least gap to an obstacle."""

    def __init__(self, lidars, speed_mps, thing, seed=1, has_driven=True, **site):
        self.run = Run(load_scenario({
            'site': {'name': 'aisle', 'footprint_radius_m': RADIUS_M, 'pose_error_m': 0.2,
                     'nodes': {'p': [0, 0], 'a': [4, 0], 'c': [11, 0]},
                     'edges': [['p', 'a'], ['a', 'c']],
                     'racks': [[-2, 2.5, 14, 3.5], [-2, -3.5, 14, -2.5]],
                     'places': {'park': ['parking', 'p'], 'dock': ['station', 'c']}, **site},
            'duration_s': 200, 'step_s': PERIOD_S,
            'robot': {'footprint_radius_m': RADIUS_M, 'speed_mps': speed_mps},
            'robots': {'r001': {'at': 'park', 'lidars': lidars}},
            'orders': [{'kind': 'go', 'drop': 'dock', 'robot': 'r001'}]}), seed)
        self.fleet, self.world = self.run.fleet, self.run.fleet.world
        self.thing, self.speed_mps, self.gap_m, self.top_mps = thing, speed_mps, inf, 0.0
        self.zone = self._blind_zone()
        self.lowest_m = self.zone.lowest_object_m(speed_mps * PERIOD_S)
        self.world.obstacles = (thing,)
        if has_driven:  # so that it does not creep through its blind zone first
            self.drive(lambda: self.fleet.robots['r001'].range_input)
            memory = self.fleet.robots['r001'].range_input._sensors[0]._memory
            memory._unchecked_m, memory._has_left_start = 0.0, True

    def _blind_zone(self):
        setup = self.fleet.lidars['r001'][0].setup
        lidar = Lidar(self.world, 0, setup, 1)
        return blind_zone_of(lidar._measure(0.0).points_m.reshape(-1, 3), lidar.transform,
                             RADIUS_M, setup.model)

    def drive(self, until=lambda: False, for_s=inf):
        end_s = self.fleet.now_s + for_s
        while not until() and self.fleet.now_s < end_s:
            self.run.step()
            self.top_mps = max(self.top_mps, self.world.v[0])
            for one in self.world.obstacles:
                self.gap_m = min(self.gap_m, distance_m(
                    one, complex(self.world.x[0], self.world.y[0])) - RADIUS_M)
        return until()

    def stops(self):
        return self.drive(lambda: self.world.x[0] > 0.1 and self.world.v[0] < 0.005, 40.0)

    def drives_on(self, within_s=20.0):
        return self.drive(lambda: self.world.x[0] > self.thing.x_m, within_s)

    def arrives(self):
        self.drive(lambda: self.fleet.finished_orders, 60.0)
        return self.world.x[0] > 10.5

    def why(self):
        return self.fleet.why('r001')


def drawn(seed):
    """Return an approach to a thing that is about as high as the check states, or higher."""
    rng, (kind, *radii_m) = Random(seed), THINGS[seed % len(THINGS)]
    radius_m, speed_mps = rng.uniform(*radii_m), rng.uniform(0.5, 1.5)
    raised_m = rng.uniform(0.08, 0.4) if kind == 'forks' else 0.0
    while True:
        height_m = rng.choice([0.25, 0.5, rng.uniform(0.25, 1.0), rng.uniform(1.0, 1.8)])
        pitch_deg = rng.choice([0.0, rng.uniform(3.0, 25.0)])
        profile = rng.choice(['vlp16', 'os1_32', 'mid360', 'd435'])
        position = 'front' if profile == 'd435' else rng.choice(['center', 'front'])
        lidar = f'{profile} {position} height_m={height_m:.2f} pitch_deg={pitch_deg:.0f}'
        rings_deg = parse_lidars([lidar])[0].profile.rings_deg
        slope, rise = (tan(radians(one)) for one in (pitch_deg - rings_deg[0],
                                                     rings_deg[-1] - pitch_deg))
        zone = BlindZone(height_m, slope, 0.0, 0.1, rise)
        is_accepted = profile == 'd435' or not zone.is_tilted_too_far  # that has a lidar beside it
        if is_accepted and zone.lowest_object_m(speed_mps * PERIOD_S) < raised_m + Obstacle(
                0.0, 0.0, 1.0, kind).height_m:
            break
    # The robot reaches its speed, and the thing is outside its blind zone at the start.
    face_m = max(1.5 + 2.0 * speed_mps ** 2, min(height_m / slope, RANGE_M) + 1.0)
    side_m = 0.4 * radius_m if kind == 'forks' else radius_m + 0.2
    thing = Obstacle(face_m + radius_m + rng.random(), rng.uniform(-side_m, side_m), radius_m,
                     kind, yaw_rad=rng.choice([0.0, rng.uniform(0.0, pi)]), raised_m=raised_m)
    return Approach([lidar, *['microscan3'] * (profile == 'd435')], speed_mps, thing, seed)


def outcome(approach, stays_s=2.0):
    """Take the thing away after a stop; return how the robot gets past its place."""
    approach.stops()
    approach.drive(for_s=stays_s)
    approach.world.obstacles = ()
    if not approach.drives_on():  # it may be on its way to another look
        approach.drive(lambda: approach.world.x[0] > approach.thing.x_m
                       or 'stopped: it remembers' in approach.why(), 20.0)
    if approach.drives_on(0.0):
        return 'by itself'
    if 'remembers' not in approach.why():
        return f'not at all: {approach.why()}'
    approach.fleet.kill_robot('r001')
    approach.fleet.restart_robot('r001')
    return 'after a restart' if approach.drives_on(40.0) else f'not at all: {approach.why()}'


@pytest.mark.tier('rotation', but='^[0-3]]')
@pytest.mark.parametrize('seed', range(16))
def test_a_robot_stops_before_an_obstacle_and_drives_on_when_that_is_gone(seed):
    approach = drawn(seed)
    assert outcome(approach) in ('by itself', 'after a restart')
    assert approach.gap_m > 0.05


@pytest.mark.parametrize('mount, is_rejected', [
    ('height_m=0.25 pitch_deg=21', True), ('height_m=0.25 pitch_deg=15', False),
    ('height_m=0.6 pitch_deg=25', False)])
def test_a_mount_that_hides_raised_forks_is_recognized(mount, is_rejected):
    approach = Approach(f'os1_32 front {mount}', 1.0, Obstacle(5.0, 0.0, 0.2), has_driven=False)
    assert approach.zone.is_tilted_too_far == is_rejected


@pytest.mark.parametrize('kind, radius_m', [('box', 0.25), ('pallet', 0.5)])
def test_a_robot_passes_an_obstacle_that_it_no_longer_sees(kind, radius_m):
    approach = Approach('vlp16', 1.0, Obstacle(4.5, 0.1, radius_m, kind), passing={'free_m': 2.2})
    assert approach.arrives() and approach.gap_m > 0.05


def test_a_robot_that_only_memory_holds_beside_its_lane_says_so():
    box = Obstacle(5.5, 0.0, 0.25, 'box')
    approach = Approach('vlp16', 1.0, box, passing={'free_m': 1.3})
    world = approach.world
    assert approach.drive(lambda: abs(world.y[0]) > 0.5, 20.0)
    world.obstacles = box, *(Obstacle(world.x[0] + 1.9, y_m, 0.3, 'pallet')
                             for y_m in (-1.2, -0.6, 0.0, 0.6, 1.2))
    approach.drive(for_s=3.0)
    world.obstacles = ()
    assert not approach.drive(lambda: world.v[0] > 0.1, 1.0)
    assert 'remembers an obstacle' in approach.why()


def test_after_a_start_a_robot_crosses_its_blind_zone_slowly():
    approach = Approach('vlp16', 1.0, Obstacle(9.0, 2.0, 0.1), has_driven=False)
    assert approach.drive(lambda: approach.world.x[0] > 1.3, 10.0)
    assert approach.top_mps == pytest.approx(0.3) and 'has just started' in approach.why()
    assert approach.drive(lambda: approach.world.v[0] > 0.9, 4.0)


def held_by_memory():
    """Return a robot before the place of a pallet that it saw too late to keep it in view."""
    approach = Approach('vlp16', 1.0, Obstacle(9.0, 2.0, 0.1))
    approach.drive(lambda: approach.world.x[0] > 3.0)
    approach.thing = Obstacle(approach.world.x[0] + 1.7, 0.0, 0.1, 'pallet')
    approach.world.obstacles = (approach.thing,)
    assert approach.stops() and approach.gap_m > 0.1
    approach.world.obstacles = ()
    assert not approach.drives_on(1.0) and 'remembers an obstacle' in approach.why()
    return approach


def test_a_robot_that_only_memory_holds_drives_on_after_it_was_driven_back():
    approach = held_by_memory()
    fleet, back_m = approach.fleet, approach.world.x[0] - 1.5
    fleet.leading_replica().operate(fleet.now_s, Takeover('r001'), 'a person')
    fleet.joysticks['r001'] = Motion(-0.4, 0.0)
    assert approach.drive(lambda: approach.world.x[0] < back_m, 10.0)
    del fleet.joysticks['r001']
    approach.drive(for_s=1.0)
    fleet.leading_replica().operate(fleet.now_s, Takeover('r001', False), 'a person')
    assert approach.drives_on()


@pytest.mark.tier('rotation')
def test_a_robot_that_only_memory_holds_keeps_saying_so_and_drives_on_after_a_restart():
    approach = held_by_memory()
    texts = []
    approach.drive(lambda: texts.append(approach.why()), 22.0)
    assert any('the only route' in text for text in texts)
    assert all('remembers' in text for text in texts if 'remove' in text)
    assert outcome(approach) == 'after a restart'

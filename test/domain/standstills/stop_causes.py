# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Provokes stops with different causes in a simulated fleet, and tells where they happened."""

from math import inf
from typing import NamedTuple

from robot_swarm_orch.domain.operator_commands import Pause, Takeover
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import EmergencyStop, Order, OrderKind
from staged_fleet import Staged

ROBOT, ORDER = 'r001', 'trip'
HELD_S = 4.0
# One long lane with a door near its start.
SITE = load_site({
    'name': 'ring', 'nodes': {f'n{at}': [2 * at, 0] for at in range(46)},
    'edges': [[f'n{at}', f'n{at + 1}'] for at in range(45)],
    'devices': {'gate_3': {'nodes': ['n3'], 'opens_s': 0.5}},
    'places': {'park_1': ['parking', 'n0'], 'dock': ['station', 'n45']}})


class Truth(NamedTuple):
    """Where the simulated robot was at a time in the middle of its stop."""

    cause: str
    time_s: float
    x_m: float
    y_m: float


def _door(cluster, is_on):
    cluster.doors.doors['gate_3'].faults.sticks_until_s = inf if is_on else -inf


def _obstacle(cluster, is_on):
    cluster.world.obstacles = (Obstacle(cluster.world.x.item(0) + 3.0, 0.0, 0.3, 'box'),) * is_on


def _no_odometry(cluster, is_on):
    cluster.robots[ROBOT].odometry_until_s = inf if is_on else -inf


def _no_scan(cluster, is_on):
    cluster.robots[ROBOT].scan_until_s = inf if is_on else -inf


def _emergency_stop(cluster, is_on):
    cluster.stops.publish(cluster.now_s, EmergencyStop('kim', 2 - is_on, is_on, 'spill'), ROBOT)


def _no_link(cluster, is_on):
    cluster.network.heal()
    for name in cluster.hosts if is_on else ():
        cluster.network.cut(ROBOT, name)


def _no_leader(cluster, is_on):
    for name in cluster.hosts:
        (cluster.kill_replica if is_on else cluster.start_replica)(name)


def _paused(cluster, is_on):
    assert not cluster.operate(Pause(ROBOT, '', is_on))


def _manual(cluster, is_on):
    assert not cluster.operate(Takeover(ROBOT, is_on))


def _unresponsive(cluster, is_on):
    cluster.robots[ROBOT].frozen_until_s = inf if is_on else -inf


CAUSES = {switch.__name__[1:]: switch for switch in (
    _door, _obstacle, _no_odometry, _no_scan, _emergency_stop, _no_link, _no_leader, _paused,
    _unresponsive, _manual)}
"""What switches each cause on and off. One drive is long enough for all, in this order."""


def new_cluster(kind=Staged, **options):
    """Return a fleet whose only robot has just been sent down the lane."""
    cluster = kind(1, 1, SITE, **options)
    cluster.run(2.0)
    cluster.replicas[cluster.leader()].submit(
        cluster.now_s, Order(ORDER, 'trace', OrderKind.GO, '', 'dock', robot=ROBOT))
    return cluster


def provoke(cluster, cause) -> Truth:
    """Stop the driving robot for some seconds, and let it drive on."""
    world = cluster.world
    if cause == 'door':  # before the leader asks it to open
        _door(cluster, True)
    cluster.until(lambda: world.v[0] > 0.8 and (cause == 'door' or world.x[0] > 8.0))
    CAUSES[cause](cluster, True)
    cluster.until(lambda: abs(world.v[0]) < 0.005)
    cluster.run(HELD_S / 2)
    truth = Truth(cause, cluster.now_s, world.x.item(0), world.y.item(0))
    cluster.run(HELD_S / 2)
    CAUSES[cause](cluster, False)
    cluster.until(lambda: world.v[0] > 0.3)
    return truth

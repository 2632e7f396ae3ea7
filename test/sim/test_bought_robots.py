# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots that speak VDA 5050 among ours, in virtual time, with all that they do wrong in halls."""

from dataclasses import replace
import random

import pytest
from robot_swarm_orch.integrations.vda5050.virtual import Faults
from robot_swarm_orch.sim.checkers.checks import OrderJudge
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions, VehicleSetup
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.verification.profiles import FaultOptions
from robot_swarm_orch.sim.verification.trial import run_trial, Trial
from robot_swarm_orch.sim.verification.warehouse_scenarios import (
    COORDINATOR, ROBOT, WAREHOUSE, WORLD)
from robot_swarm_orch.site import load_site

BOUGHT = ('r001', 'r002', 'r003')
OPTIONS = FleetOptions(robot=replace(ROBOT, scan_required=False), coordinator=COORDINATOR,
                       world=WORLD, scans=False)
WRONG = (Faults(ignores_cancel=True), Faults(late_s=0.5), Faults(late_s=3.0),
         Faults(malformed_every=2), Faults(is_offline=True), Faults(is_deaf=True))
FAULTY_S, WHOLE_S = 60.0, 60.0


def mixed_fleet(robots, seed, vehicles, **more):
    return SimFleet(load_site({'name': 'hall', 'warehouse': WAREHOUSE}), robots, seed,
                    replace(OPTIONS, vehicles=VehicleSetup(vehicles, **more)))


def let_go_wrong(fleet, rng):
    """Change what one vehicle does wrong, or end its mind, or start that again."""
    name = rng.choice(BOUGHT)
    wrong = rng.choice((*WRONG, Faults(), Faults(), None))
    if wrong is None and fleet.robots[name].agent is not None:
        fleet.kill_robot(name)
    else:
        mend(fleet, name, wrong or Faults())


def mend(fleet, name, faults):
    """Let a vehicle do wrong only this, under a mind that lives."""
    fleet.bought[name].set_faults(faults)
    if fleet.robots[name].agent is None:
        fleet.restart_robot(name)


@pytest.mark.tier('commit')
@pytest.mark.parametrize('seed', [1, *(pytest.param(seed, marks=pytest.mark.tier('rotation'))
                                       for seed in range(2, 13))])
def test_none_touch_no_node_is_held_twice_and_orders_are_done_once(seed):
    """While vehicles do wrong, safety is asked; afterwards that all work again."""
    rng = random.Random(seed)
    fleet = mixed_fleet(5, seed, BOUGHT, broker=NetworkOptions(
        delay_s_mean=0.02, loss_ratio=0.1, duplicate_ratio=0.1))
    while fleet.now_s < FAULTY_S:
        fleet.run(rng.uniform(2.0, 6.0))
        let_go_wrong(fleet, rng)
    for name in BOUGHT:
        mend(fleet, name, Faults())
    before = set(fleet.client.done_s)
    fleet.run(WHOLE_S)
    done = fleet.client.done_s
    fleet.judges[OrderJudge].close({name: fleet.client.orders[name].drop for name in done})
    assert fleet.judges.violations() == []
    assert len(done) > len(before) and not fleet.stuck(40.0)


@pytest.mark.tier('commit')
def test_the_judge_sees_a_vehicle_that_drives_beyond_its_base():
    """A bad case: it drives on after its last released node, into others' ways."""
    fleet = mixed_fleet(5, 1, BOUGHT)
    fleet.run(10.0)
    for name in BOUGHT:
        fleet.bought[name].robot.drive = lambda body, now_s: replace(
            body.motion, speed_mps=1.0, yaw_rate_radps=0.0)
    fleet.run(20.0)
    assert fleet.judges.violations()


def test_a_disabled_vehicle_is_assigned_no_order():
    fleet = mixed_fleet(2, 1, ('r001',))
    fleet.bought['r001'].set_faults(Faults(fatal_error='driveFault'))
    fleet.run(6.0)
    robots = fleet.replicas[fleet.leader()].state.robots
    assert robots['r002'].order_id and not robots['r001'].order_id
    fleet.bought['r001'].set_faults(Faults())
    fleet.run(10.0, lambda: fleet.robots['r001'].report.order_id)
    assert fleet.robots['r001'].report.order_id


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('seed', range(1, 8))
def test_verify_draws_quirks_and_faults_of_vehicles(seed):
    outcome = run_trial(Trial(seed, 5, FaultOptions(profile='vehicles')))
    assert outcome.violations == [] and outcome.orders_done
    assert sum(' vehicle r' in line for line in outcome.log) > 6

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A standing robot frees the room around it by a guarantee, and keeps that guarantee."""

from dataclasses import replace

import pytest

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.free_zones.free_base import FreeBase
from robot_swarm_orch.edge.free_zones.free_gate import Gate
from robot_swarm_orch.edge.free_zones.neighbours import Neighbours
from robot_swarm_orch.edge.free_zones.standstill_guarantee import (
    GUARANTEE_S, Resting, StandstillGuarantee)
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import Mode, Motion, Odometry, Peer, Pose, STANDSTILL

pytestmark = pytest.mark.tier('commit')

AGILE = {'acceleration_mps2': 2.0, 'brake_mps2': 2.0, 'yaw_rate_radps': 2.5,
         'yaw_acceleration_radps2': 6.0}
CONFIG = RobotConfig(**AGILE)
AT_REST = Odometry(Pose(0.0, 0.0, 0.0), STANDSTILL, 0.0, 0.0)
FORWARD = Motion(0.5, 0.0)


def allowed_mps(standstill_s, age_s):
    """Return how fast a robot may start past a neighbor that stands 0.2 m beside its path."""
    neighbours = Neighbours()
    for seq in range(6):
        neighbours.hear(Peer('r2', 1, seq, Mode.AUTOMATIC, Pose(0.2, 0.9, 0.0), STANDSTILL, 0.35,
                             (), 10.0, standstill_s=standstill_s), 10.0)
    return Gate(CONFIG).limit(AT_REST, STANDSTILL, FORWARD, neighbours.table, 10.0 + age_s,
                              0.35).speed_mps


def test_a_guarantee_frees_the_room_around_a_robot_until_it_ends():
    assert allowed_mps(0.0, age_s=0.1) == 0.0
    assert allowed_mps(GUARANTEE_S, age_s=0.1) == FORWARD.speed_mps
    assert allowed_mps(GUARANTEE_S, age_s=GUARANTEE_S + 0.1) == 0.0


def test_no_guarantee_is_given_while_the_robot_moves_or_an_earlier_command_may_move_it():
    guarantee = StandstillGuarantee(CONFIG)
    guarantee.renew(9.0, AT_REST)
    assert guarantee.limit(9.0, FORWARD) == FORWARD
    guarantee.renew(9.0 + CONFIG.react_s - 0.01, AT_REST)
    guarantee.renew(10.0, replace(AT_REST, motion=FORWARD))
    assert guarantee.left_s(9.0) == 0.0
    guarantee.renew(10.0, AT_REST)
    assert guarantee.left_s(10.0) == GUARANTEE_S
    assert guarantee.limit(10.0 + GUARANTEE_S - 0.01, Motion(0.0, 1.0)) == STANDSTILL
    assert guarantee.limit(10.0 + GUARANTEE_S, FORWARD) == FORWARD


def test_a_long_stop_is_a_rest_but_brief_ones_that_recur_are_not():
    resting, on_its_way = Resting('r1'), FreeBase(False, (5.0, 0.0))
    assert not any(resting.is_due(0.1 * tick, AT_REST.pose, on_its_way, tick % 9 == 0)
                   for tick in range(99))
    assert [resting.is_due(now_s, AT_REST.pose, on_its_way, True)
            for now_s in (11.0, 12.0, 13.0)] == [False, False, True]


@pytest.mark.parametrize('yaw_rate_radps, gives_way', [(0.0, True), (0.2, False)])
def test_a_robot_gives_way_in_an_entrance_unless_it_is_turning(yaw_rate_radps, gives_way):
    resting, in_entrance = Resting('r1'), FreeBase(False, (5.0, 0.0), True)
    rests = [resting.is_due(0.1 * tick, Pose(0.0, 0.0, 0.1 * tick * yaw_rate_radps), in_entrance,
                            False) for tick in range(300)]
    assert any(rests) == gives_way
    assert rests.count(False) > 100


def hall_with_close_doors():
    """Return a run in which one robot leaves as another enters, with 0.25 m between them."""
    lanes = {'a': 0.0, 'b': 0.95}
    return Run(load_scenario({
        'duration_s': 45, 'step_s': 0.1, 'coordinators': 1, 'robot': AGILE,
        'network': {'loss_ratio': 0.3},
        'robots': {'r1': {'at': 'pad_a'}, 'r2': {'at': 'park_b'}},
        'orders': [{'kind': 'go', 'robot': 'r1', 'drop': 'park_a', 'at_s': 6},
                   {'kind': 'go', 'robot': 'r2', 'drop': 'pad_b', 'at_s': 10}],
        'site': {
            'footprint_radius_m': 0.35, 'pose_error_m': 0.1,
            'nodes': {f'{lane}{n}': [1.2 * (n - 2), y_m]
                      for lane, y_m in lanes.items() for n in range(3)},
            'edges': [['a0', 'a1'], ['a1', 'a2'], ['b0', 'b1'], ['b1', 'b2'],
                      ['a1', 'b1', 'both', 0.1]],  # slow, so that each takes its own entrance
            'places': {'park_a': ['parking', 'a0'], 'park_b': ['parking', 'b0'],
                       'pad_a': ['parking', 'hall', 5.5, -0.8],
                       'pad_b': ['parking', 'hall', 5.5, 2.0]},
            'free_zones': {'hall': {'polygon': [[3.0, -1.6], [6.3, -1.6], [6.3, 2.8], [3.0, 2.8]],
                                    'doors': ['a2', 'b2'], 'speed_mps': 1.0}}}}))


def test_robots_pass_each_other_in_close_entrances_and_keep_their_guarantees(monkeypatch):
    run, until_s = hall_with_close_doors(), {}
    fleet, phases = run.fleet, RobotAgent.phases

    def overheard(agent, inputs):
        for outputs in phases(agent, inputs):
            if outputs is not None and outputs.state is not None and outputs.state.standstill_s:
                until_s[agent.robot] = fleet.now_s + outputs.state.standstill_s
            yield outputs
    monkeypatch.setattr(RobotAgent, 'phases', overheard)

    def check_guarantees():
        for name, end_s in until_s.items():
            assert fleet.now_s > end_s or fleet.world.v[fleet.world.index_of[name]] == 0.0
    run.every(0.1, check_guarantees)
    result = run.finish()
    assert result.passed, result.summary()
    assert until_s


def test_a_robot_is_handed_over_to_an_operator_only_when_its_guarantee_has_ended(monkeypatch):
    run = hall_with_close_doors()
    fleet = run.fleet

    def promising():
        return [robot.agent for robot in fleet.robots.values()
                if robot.agent and robot.agent.standstill_s(robot.clock.at(fleet.now_s)) > 0.8]
    run.advance(45.0, until=promising)
    agent = promising()[0]
    phases = RobotAgent.phases
    monkeypatch.setattr(RobotAgent, 'phases', lambda one, inputs: phases(
        one, replace(inputs, manual=one is agent)))
    run.advance(0.5)
    assert not agent.is_by_hand
    run.advance(0.8)
    assert agent.is_by_hand

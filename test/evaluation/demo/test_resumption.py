# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which robots the demo times after a loss of quorum, by the reports of real agents."""

from grid_fleet import Fleet, PITCH_M, street
from robot_swarm_orch.evaluation.demo.fault_judges import AT_NODE_M, may_resume
from robot_swarm_orch.evaluation.demo.report import RESUME_BOUND_S
from robot_swarm_orch.types import Reason


def lose_quorum(fleet, robot):
    """Return whether the demo would time a robot, and whether it moves again within the limit."""
    leader = fleet.leader()
    fleet.kill_replica(leader)
    fleet.run(4.0)
    report, index = fleet.robots[robot].report, fleet.robots[robot].index
    assert report.safety == Reason.LEASE
    fleet.start_replica(leader)
    fleet.until(fleet.leader)
    fleet.run(RESUME_BOUND_S, until=lambda: fleet.world.v[index] != 0.0)
    return may_resume(report, fleet.site), fleet.world.v[index] != 0.0


def test_a_robot_with_reserved_lane_ahead_is_timed_and_resumes():
    fleet = Fleet(street(8), [((0, 0), (7, 0))])
    fleet.until(lambda: fleet.world.x[0] > 0.2)
    assert lose_quorum(fleet, 'r0') == (True, True)


def test_a_robot_that_has_moved_up_in_a_queue_waits_and_is_not_timed():
    fleet = Fleet(street(8), [((1, 0), (7, 0)), ((0, 0), (6, 0))])
    fleet.until(lambda: fleet.world.x[0] > PITCH_M + 0.9)
    fleet.kill_robot('r0')
    fleet.until(lambda: fleet.world.x[1] > AT_NODE_M and fleet.world.v[1] == 0.0)
    assert lose_quorum(fleet, 'r1') == (False, False)

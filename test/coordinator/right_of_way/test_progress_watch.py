# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""When a robot that waits for others, which keep driving, counts as starved."""

from types import SimpleNamespace

import pytest
from robot_swarm_orch.coordinator.right_of_way.progress_watch import ProgressWatch
from robot_swarm_orch.routing.move_graph import MoveGraph
from robot_swarm_orch.site import load_site

SITE = load_site({'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0]},
                  'edges': [['a', 'b'], ['b', 'c']]})
LIMIT_S = 100.0  # a minute, and twenty moves of two seconds


def starved_after_s(other_goals, is_scheduled):
    """Let robot 0 wait from 10 s on, while robot 1 gets goals at some times."""
    requests = {}
    watch = ProgressWatch(MoveGraph(SITE), requests, SimpleNamespace(stuck=lambda *_: set()),
                          lambda robot: False)

    def report(robot, goal, goal_s, wanted=()):
        requests[robot] = SimpleNamespace(
            number=robot, goal=goal, goal_s=goal_s, active_s=goal_s, end=robot,
            report=SimpleNamespace(held=(robot,), wanted=wanted))
        watch.observe(requests[robot])
    report(0, 2, 10.0, wanted=(1,))
    for goal_s, goal in other_goals.items():
        report(1, goal, goal_s)
    return next(time_s for time_s in range(30, 1000) if watch.stalled(time_s, is_scheduled)) - 11


@pytest.mark.parametrize('other_goals, is_scheduled, limits', [
    ({5: 0}, False, 1),
    ({5: 0}, True, 3),
    ({5: 0, 20: 2}, True, 3),
    ({15: 0, 20: 2}, True, 1),
], ids=['rules', 'an earlier journey', 'a later one has begun', 'a later one has ended'])
def test_a_schedule_gets_longer_until_it_lets_a_later_journey_overtake(other_goals, is_scheduled,
                                                                       limits):
    assert starved_after_s(other_goals, is_scheduled) == limits * LIMIT_S

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where a robot was last that is not heard any more, whoever leads."""

from coordinator_rig import Group, move
from robot_swarm_orch.types import OrderState
from test_order_acts import ready, until


def test_a_robot_that_falls_silent_is_where_it_reported_last():
    group = ready(robots=2)
    group.submit(move('o', 'shelf_3', 'shelf_1'))
    until(group, 'o', OrderState.ASSIGNED)
    robot = group.robots[group.status('o').robot]
    start = robot.node
    group.run(until=lambda: robot.node not in (start, *group.site.successors[start]))
    robot.silent = True
    assert group.views[-1].silent == ()
    group.run(until=lambda: group.views[-1].silent)
    last, = group.views[-1].silent
    x_m, y_m = group.site.xy[robot.node].tolist()
    assert (last.robot, last.node, last.x_m, last.y_m) == (robot.name, robot.node, x_m, y_m)

    # The next leader never heard it: it knows the nodes that the robot keeps.
    held = group.replicas[group.leader].state.keeper.nodes_of(int(robot.name[1:]))
    group.kill(group.leader)
    count = len(group.views)
    group.run(until=lambda: len(group.views) > count and group.views[-1].silent)
    then, = group.views[-1].silent
    assert then.robot == robot.name and then.node in held
    assert (then.x_m, then.y_m) == tuple(group.site.xy[then.node].tolist())
    robot.silent = False
    group.run(until=lambda: not group.views[-1].silent)


def test_a_robot_that_never_spoke_is_where_it_was_enrolled():
    group = Group(robots=1)
    group.robots['r0'].silent = True
    group.run(until=lambda: group.views and group.views[-1].silent)
    last, = group.views[-1].silent
    assert last.node == group.site.places['park_0'].node

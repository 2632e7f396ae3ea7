# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Whatever became of robot, load and order, people have a way to bring the robot back to its work.

Walked through are all combinations of where the order stood, of what happened to the robot, and of
where its load really is.
"""

from coordinator_rig import move
from order_rig import ROBOTS
import pytest
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import (
    CommandKind, Drain, OrderState, Outcome, SlotWord, Stranding, Unloading)
from test_order_acts import ask, ready, until
from test_order_laws import all_end, ask_the_laws, bring_to, happens, RESTING

TO_THE_ROBOT = {
    'nothing': (), 'silent': (ev.RobotLost('r0'),), 'silent and back': (
        ev.RobotLost('r0'), ev.RobotFound('r0')), 'started anew': (('boot', 'r0'),),
    'cleared': (('clear', 'r0', False),), 'cleared at the last moment': (('clear', 'r0', True),),
    'cleared and back': (('clear', 'r0', False), ('back', 'r0')),
    'drained': (ev.DrainSet('r0'),), 'paused': (ev.PauseSet('r0'),)}


def take_off(floor):
    """Let somebody take the load off the robot and tell nobody."""
    return floor.loaded.pop('r0', None) is not None


def say_elsewhere(floor):
    """Let somebody say that the load stands elsewhere, though it is still on the robot."""
    return 'r0' in floor.loaded and not floor.strand('r0', 'd1', is_true=False)


def put_on(floor):
    """Let somebody put a load on a robot that has nothing to do."""
    if floor.loaded or floor.state.robots['r0'].order_id:
        return False
    floor.loaded['r0'], floor.picks['by hand'] = 'by hand', 1
    return True


def put_to_work(floor):
    """Do what `swarm why` advises until each robot is idle and empty; fail if there is no way."""
    state = floor.state
    floor.apply(ev.PauseSet('r0', is_paused=False))
    order = state.live.get(state.robots['r0'].order_id)
    if order is not None and 'r0' not in floor.loaded and (
            floor.picks.get(order.order_id, 0) > floor.drops.get(order.order_id, 0)):
        if order.state in (State.DROPPING, State.SETTING_DOWN):
            floor.answer(Outcome.FAILED)  # its device finds nothing to set down
        assert floor.strand('r0', 'd1') == ''
    all_end(floor)
    ask_the_laws(floor)
    assert not floor.loaded and not state.live
    for robot in ROBOTS:
        happens(floor, ('back', robot))
        while state.robots[robot].open is not None:
            floor.command(robot)
            floor.answer(robot=robot)
        assert state.is_idle(robot) and robot not in state.pauses.drained


@pytest.mark.parametrize('state', RESTING, ids=lambda state: state.name)
def test_every_robot_can_be_put_to_work_again(state):
    walked = 0
    for acts in TO_THE_ROBOT.values():
        for truth in (lambda floor: True, take_off, say_elsewhere, put_on):
            for is_first in (True, False):
                floor = bring_to(state)
                is_so = truth(floor) if is_first else True
                for act in acts:
                    happens(floor, act)
                is_so = is_so if is_first else truth(floor)
                if is_so:
                    walked += 1
                    put_to_work(floor)
    assert walked >= 2 * len(TO_THE_ROBOT)


@pytest.mark.tier('commit')
def test_a_robot_with_a_load_of_no_order_brings_it_where_a_person_says():
    """It came back with a load that was said to stand elsewhere, so it gets no order."""
    group = ready(robots=2)
    group.submit(move('o'))
    until(group, 'o', OrderState.CARRYING)
    name = group.status('o').robot
    robot = group.robots[name]
    robot.carrying = True
    assert ask(group, Stranding(name, 'shelf_2', 'anna')) == (True, '')
    until(group, 'o.r1', OrderState.DONE)
    assert group.status('o.r1').robot != name, 'it could not pick'
    leader = group.replicas[group.leader]
    assert [row[:4] for row in leader.words()[0]] == [
        (name, group.site.node_near(*group.site.xy[robot.node]), 'load', 'shelf_2')]
    assert ask(group, Unloading(name, 'shelf_3', 'anna')) == (True, '')
    until(group, f'{name}.r1', OrderState.DONE)
    assert robot.node == group.site.places['shelf_3'].node
    assert [kind for kind, order_id, _ in robot.actions if order_id == f'{name}.r1'] == [
        CommandKind.DROP]
    robot.carrying = False
    group.submit(move('next', 'shelf_3', 'shelf_1'))
    until(group, 'next', OrderState.DONE)


def test_who_has_nothing_to_unload_and_where_nothing_can_go_is_said():
    group = ready(robots=2)

    def why_not(robot, place):
        done, reason = ask(group, Unloading(robot, place))
        assert not done
        return reason
    assert why_not('r9', 'shelf_3') == OrderReason.ROBOT_UNKNOWN(robot='r9')
    assert why_not('r0', 'shelf_3') == 'r0 reports no load'
    group.robots['r0'].carrying = True
    group.run(seconds=0.3)
    assert why_not('r0', 'shelv_3').startswith("unknown place 'shelv_3': did you mean")
    assert why_not('r0', 'park_0') == "place 'park_0' is for parking, not for loads"
    ask(group, SlotWord('shelf_3', True, 'old'))
    assert why_not('r0', 'shelf_3') == OrderReason.PLACE_HOLDS_LOAD(place='shelf_3', load='old')
    ask(group, Drain('r0'))
    assert why_not('r0', 'shelf_2') == OrderReason.DRAINED(who='r0', count=1)
    group.submit(move('o', 'shelf_0', 'shelf_1'))
    until(group, 'o', OrderState.ASSIGNED)
    assert why_not('r1', 'shelf_2') == (
        'r1 is executing order o: cancel the order to make it set its load down')

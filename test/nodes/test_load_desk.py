# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Coordinators that do not lead say where loads are; the leader finds orders by what they move."""

from dataclasses import replace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from coordinator_rig import move, ring_site  # noqa: E402,I100
from read_group import ReadGroup  # noqa: E402
from robot_swarm_orch.msg import LoadPlace  # noqa: E402
from robot_swarm_orch.srv import FindLoads, FindOrders  # noqa: E402
from robot_swarm_orch.types import Mode, Order, OrderKind  # noqa: E402


@pytest.fixture(scope='module')
def group(tmp_path_factory):
    """Return a group whose robots have moved a pallet."""
    made = ReadGroup(tmp_path_factory.mktemp('group'), robots=2, site=ring_site(kind='storage'))
    made.run(until=lambda: all(robot.book.mode == Mode.AUTOMATIC
                               for robot in made.robots.values()))
    made.submit(replace(move('o1'), load_id='PAL 07'))
    made.done('o1')
    made.run(seconds=0.5)
    yield made
    made.close()


def test_who_does_not_lead_answers_with_the_place_and_the_history(group):
    voter, answer = group.call(FindLoads.Request(load_id='PAL 07'))
    assert voter != group.leader
    place, = answer.loads
    assert (place.state, place.place, place.order_id) == (LoadPlace.STANDS, 'shelf_1', '')
    assert [(one.state, one.place, one.order_id) for one in answer.history] == [
        (LoadPlace.STANDS, 'shelf_1', 'o1'), (LoadPlace.CARRIED, 'shelf_1', 'o1'),
        (LoadPlace.STANDS, 'shelf_0', 'o1')]
    assert place.since == answer.history[0].since and place.since.sec > 1000


def test_the_leader_answers_if_it_is_asked_to_and_nobody_before_the_log_is_known(group):
    assert group.call(FindLoads.Request(load_id='PAL 07', by_leader=True))[0] == group.leader
    ahead = max(replica.state.index for replica in group.replicas.values()) + 1
    group.submit(Order('o2', 't', OrderKind.GO, '', 'shelf_2'))
    voter, _ = group.call(FindLoads.Request(load_id='PAL 07', index=ahead))
    assert group.replicas[voter].state.index >= ahead


@pytest.mark.parametrize('typed', ['pal 07', 'PAL-7', 'pal_07 '])
def test_a_name_is_known_however_it_is_typed(group, typed):
    assert group.call(FindLoads.Request(load_id=typed))[1].loads[0].load_id == 'PAL 07'


def test_names_that_may_be_meant_come_with_the_answer_that_there_is_none(group):
    answer = group.call(FindLoads.Request(load_id='PALL 07'))[1]
    assert not answer.loads and list(answer.near) == ['PAL 07']


def test_all_loads_and_all_that_places_hold_are_told(group):
    assert [one.load_id for one in group.call(FindLoads.Request())[1].loads] == ['PAL 07']
    slots = group.call(FindLoads.Request(slots=True))[1]
    assert (list(slots.places), list(slots.held)) == (['shelf_1'], ['PAL 07'])


def test_orders_are_found_by_their_load_with_what_they_ask_for(group):
    voter, answer = group.call(FindOrders.Request(load_id='pal 07', newest_first=True))
    assert voter == group.leader
    assert [status.order_id for status in answer.orders] == ['o1']
    facts, = answer.facts
    assert (facts.load_id, facts.pick, facts.drop) == ('PAL 07', 'shelf_0', 'shelf_1')
    assert 1000 < facts.accepted.sec <= facts.ended.sec
    assert not group.call(FindOrders.Request(load_id='PAL 8'))[1].orders

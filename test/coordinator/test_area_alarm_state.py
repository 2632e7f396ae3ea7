# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Alarms in areas, in the log and on the wire; a restored twin applies each entry too."""

from order_rig import Floor
import pytest
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.alarms import MOST
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.alarm_text import area_in, areas_of, with_area
from robot_swarm_orch.types import Alarm, AlarmEnd
from robot_swarm_orch.util.codec import pack

A, B, C = (4, 5), (6, 7), (8, 9)


def raised(area, source='anna'):
    return ev.AlarmRaised(source, 'smoke', area=area)


def test_only_the_robots_in_the_area_are_held():
    floor = Floor()
    floor.place()
    floor.assign()
    floor.until(State.AT_DROP)
    floor.apply(raised('east'), ev.AlarmCovered(('r0',), (A,)))
    assert floor.command() is None and floor.state.is_idle('r1')
    assert floor.flee() == ''
    floor.answer()
    assert floor.at() == State.TO_DROP and floor.command() is None
    floor.apply(ev.AlarmCovered((), (A,)))  # its refuge lies outside
    floor.until(State.DONE)
    assert (floor.picks, floor.drops) == ({'o': 1}, {'o': 1})


def test_alarms_and_operators_do_not_open_each_others_lanes():
    floor = Floor()
    shut = floor.state.keeper.shut_edges
    floor.apply(ev.WayBlocked((), (A,)), raised('east'), ev.AlarmCovered((), (A, B, C)))
    floor.apply(ev.WayBlocked((), (B, C)))
    assert 'stay closed' in floor.apply(ev.WayUnblocked((), (C,))).notes[0]
    assert shut == {A, B, C}
    floor.apply(ev.AlarmEnded(area='east'))
    assert shut == {A, B}


def test_the_end_in_one_area_leaves_all_other_alarms():
    floor = Floor()
    alarms = floor.state.alarms
    floor.apply(raised('east'), raised('east', 'ben'), raised('west'),
                ev.AlarmCovered(('r0', 'r1'), (A, B)))
    assert 'no alarm was raised for north' in floor.why_not(ev.AlarmEnded(area='north'))
    floor.apply(ev.AlarmEnded(area='east'))
    assert alarms.areas == {'west'} and alarms.holds('r0'), 'until the leader says who is inside'
    floor.apply(raised(''))
    floor.apply(ev.AlarmEnded(area='west'))
    assert alarms.is_site_wide and not floor.state.is_idle('r0') and not alarms.lanes
    assert floor.why_not(ev.AlarmCovered(('r0',), (A,)))
    floor.apply(ev.AlarmEnded())
    assert not alarms and floor.state.is_idle('r0') and not floor.state.keeper.shut_edges


def test_an_alarm_too_many_covers_the_whole_site():
    floor = Floor()
    floor.apply(*(raised(f'aisle_{number}') for number in range(MOST)))
    assert not floor.state.alarms.is_site_wide
    assert 'whole site' in floor.apply(raised('east')).notes[0]
    assert floor.state.alarms.is_site_wide


def test_events_without_an_area_keep_their_bytes():
    for event in (raised(''), ev.AlarmEnded()):
        assert len(pack(event)) + 2 <= len(pack(type(event)(**{
            **{name: getattr(event, name) for name in event.__slots__}, 'area': 'a'})))


@pytest.mark.parametrize('area', ('', 'upper', 'hall "B": east'))
@pytest.mark.parametrize('text', ('smoke', 'in "cellar": smoke', '": '))
def test_no_text_is_taken_for_an_area(area, text):
    assert area_in(with_area(text, area)) == area
    assert not areas_of([(with_area(text, area), 'anna'), (with_area(text, ''), 'ben')])


def test_an_earlier_leader_widens_an_alarm_and_ends_none_for_an_area():
    pytest.importorskip('robot_swarm_orch.srv', reason='the messages are not built')
    from robot_swarm_orch.nodes.messages.wire import Wire
    wire, alarm, end = Wire('s', 10), Alarm('smoke', area='upper'), AlarmEnd(area='upper')
    requests = [wire.write_operation(one) for one in (alarm, end, AlarmEnd())]
    assert [one.verb for one in requests] == [25, 30, 26], 'it knows 25 and 26 only'
    assert list(map(wire.read_operation, requests)) == [alarm, end, AlarmEnd()]
    requests[1].verb = 26
    assert wire.read_operation(requests[1]) == end

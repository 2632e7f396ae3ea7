# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One word on a part of the floor or on several robots: which act it takes, and what is told."""

import asyncio
from dataclasses import replace

import pytest
from robot_swarm_orch.domain.operator_commands import Blockage, Drain, Pause, Takeover, Together
from robot_swarm_orch.network.client.bulk_commands import Asked, carry_out, Misnamed, parts_now
from robot_swarm_orch.network.client.port import NoConsensus
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.named_areas import part_named, ways_in
from robot_swarm_orch.types import FleetView, LastPlace, Mode, Pose, Report

SITE = load_site({'warehouse': {'columns': 8, 'blocks': 2, 'block_cells': 5}, 'areas': {
    'dock': {'polygon': [[-1, -1], [30, -1], [30, 6], [-1, 6]]}}})
ROBOTS = 'r1', 'r2', 'r3'
ALL = {'verb': 'drain', 'is_all': True}


class Port:
    """A leader that does all it is told, and robots of which each stands at a place."""

    def __init__(self, at=(), refuses='', **view):
        self.acts, self._refuses = [], refuses
        self._reports = {robot: (Report(
            robot, 1, 1, Mode.AUTOMATIC, SITE.hash, (SITE.node_named(place),), (),
            Pose(0.0, 0.0, 0.0), order_id=order), 0.0) for robot, place, order in at}
        self._view = FleetView(3, 'c1', 9, SITE.hash, ('c1',), ROBOTS, (Mode.AUTOMATIC,) * 3,
                               view.pop('blocked', ()), 0, 0, 0, **view)

    def view(self):
        return self._view

    async def reports(self):
        return self._reports

    async def operate(self, act):
        self.acts.append(act)
        return (False, self._refuses) if self._refuses else (True, '')


def ask(port, verb, site=SITE, **whom):
    """Return what is told, once it was carried out."""
    return asyncio.run(carry_out(port, site, Asked(verb, **whom), 'ann'))


def test_an_aisle_is_closed_by_blocking_the_ways_into_it_and_who_is_inside_is_told():
    port = Port([('r1', 'storage_07_1_01', 'o1'), ('r2', 'storage_07_2_01', ''),
                 ('r3', 'storage_06_1_01', 'o3')])
    told = ask(port, 'close', area='aisle_07')
    assert port.acts == [Blockage((), ways_in(SITE, part_named('aisle_07', SITE).nodes), True,
                                  'ann')]
    assert told.text == 'aisle_07 is closed: 8 places; r1 is driving out; r2 is stopped inside'
    assert told.robots == ('r1', 'r2') and len(told.places) == 8


def test_a_robot_that_is_silent_is_where_it_was_last():
    last = LastPlace('r2', SITE.node_named('storage_07_1_02'), 0.0, 0.0)
    assert ask(Port(silent=(last,)), 'close', area='aisle_07').text.endswith(
        '; r2 is stopped inside')


def test_an_open_aisle_tells_what_is_still_blocked_inside_and_closed_around():
    shelf, near = 'storage_07_1_02', 'storage_07_1_03'
    edge = SITE.node_named(shelf), SITE.node_named(near)
    port = Port(blocked=(edge[0],), blocked_edges=(
        *ways_in(SITE, part_named('aisle_07', SITE).nodes), edge))
    told = ask(port, 'open', area='aisle_07')
    assert port.acts[0].is_blocked is False and edge not in port.acts[0].edges
    assert told.text == (f'aisle_07 is open: 8 places; {shelf} and {shelf}-{near} are still '
                         'blocked')


def test_all_between_two_places_says_that_both_ends_belong_to_it():
    told = ask(Port(), 'close', between=('storage_07_1_01', 'storage_07_1_03'))
    assert told.text == ('storage_07_1_01 - storage_07_1_03, both ends included, is closed: 3 '
                         'places')
    assert told.places == tuple(f'storage_07_1_0{number}' for number in (1, 2, 3))


def test_a_pause_of_a_part_is_one_act_by_its_name_and_so_is_its_end():
    port = Port([('r1', 'storage_07_1_01', ''), ('r2', 'storage_07_1_02', '')],
                paused=('aisle_07', 'aisle_07_1', 'dock', 'r2'))
    told = ask(port, 'pause', area='aisle_07').text
    assert told == 'aisle_07 is paused: r1 and r2 are pausing in it, and no robot enters'
    told = ask(port, 'resume', area='aisle_07').text
    assert told == 'aisle_07 is resumed; aisle_07_1 and r2 are still paused'
    assert port.acts == [Pause('', 'aisle_07', True, 'ann'), Pause('', 'aisle_07', False, 'ann')]


@pytest.mark.parametrize('whom, act, text', [
    ({'robots': ('r2',)}, Drain('r2', True, 'ann'), 'r2 gets no new orders'),
    ({'robots': ('r2', 'r1', 'r2')}, Together((Drain('r2', True, 'ann'), Drain(
        'r1', True, 'ann'))), 'r2 and r1 get no new orders'),
    ({'is_all': True}, Together(tuple(Drain(robot, True, 'ann') for robot in ROBOTS)),
     'all 3 robots get no new orders'),
    ({'area': 'aisle_06'}, Drain('r3', True, 'ann'), 'r3 gets no new orders')])
def test_robots_are_drained_by_their_names_all_or_where_they_are(whom, act, text):
    port = Port([('r1', 'storage_07_1_01', ''), ('r3', 'storage_06_1_01', '')])
    assert ask(port, 'drain', **whom).text == text
    assert port.acts == [act]


def test_only_those_that_are_drained_get_orders_again_and_if_there_are_none_nothing_is_done():
    port = Port(drained=('r3',))
    assert ask(port, 'undrain', is_all=True).text == 'r3 gets orders again'
    assert port.acts == [Drain('r3', False, 'ann')]
    port = Port()
    assert ask(port, 'undrain', is_all=True).done and not port.acts


def test_the_fleet_is_paused_as_the_fleet_and_robots_are_given_back_together():
    port = Port()
    assert ask(port, 'pause', is_all=True).text == 'all 3 robots are pausing'
    ask(port, 'automatic', robots=('r1', 'r2'))
    assert port.acts == [Pause('', '', True, 'ann'), Together((
        Takeover('r1', False, 'ann'), Takeover('r2', False, 'ann')))]


@pytest.mark.parametrize('whom, text', [
    ({'is_all': True}, 'all 3 robots resume; dock and r2 are still paused'),
    ({'robots': ('r1',)}, 'r1 resumes; the fleet is still paused')])
def test_who_lets_robots_go_on_is_told_which_other_pause_holds_them(whom, text):
    assert ask(Port(paused=('*', 'dock', 'r2')), 'resume', **whom).text == text


def test_a_fleet_is_paused_before_any_robot_is_enrolled():
    port = Port()
    port._view = replace(port.view(), robots=(), modes=())
    ask(port, 'pause', is_all=True)
    assert port.acts == [Pause('', '', True, 'ann')]


def test_a_refusal_is_told_with_the_robot_that_may_be_meant():
    told = ask(Port(refuses='R1 is unknown'), 'drain', robots=('R1',))
    assert (told.done, told.text) == (False, "R1 is unknown: did you mean 'r1'?")


@pytest.mark.parametrize('whom, where, says', [
    ({'area': 'aisle_7'}, 'area', "did you mean 'aisle_07'"),
    ({'area': 'storage_07_1_01'}, 'area', 'a single place'),
    ({'between': ('storage_07_1_01', 'storage_7_1_3')}, 'between/1', "mean 'storage_07_1_03'")])
def test_a_name_that_is_not_known_does_nothing_and_is_answered_with_the_nearest(
        whom, where, says):
    port = Port()
    with pytest.raises(Misnamed, match=says) as caught:
        ask(port, 'close', **whom)
    assert caught.value.where == where and not port.acts


@pytest.mark.parametrize('verb, whom, where', [
    ('close', {}, 'area'), ('close', {'robots': ('r1',)}, 'robots'),
    ('open', {'is_all': True}, 'is_all'), ('manual', {'is_all': True}, 'is_all'),
    ('drain', {'area': 'dock', 'robots': ('r1',)}, 'robots'), ('drain', {}, 'area'),
    ('pause', {'between': ('a',)}, 'between')])
def test_what_makes_no_sense_is_refused_before_anybody_is_asked(verb, whom, where):
    with pytest.raises(Misnamed) as caught:
        Asked(verb, **whom)
    assert caught.value.where == where


def test_without_a_site_file_the_leader_knows_where_to_pause_and_nobody_what_to_close():
    port = Port()
    told = ask(port, 'pause', site=None, area='dock').text
    assert told == 'dock is paused: robots inside stop, and no robot enters'
    with pytest.raises(Misnamed, match='--site-file'):
        ask(port, 'close', site=None, area='dock')


def test_without_a_leader_nobody_is_told_anything():
    port = Port()
    port.view = lambda: None
    port.leader = dict
    with pytest.raises(NoConsensus):
        ask(port, 'drain', is_all=True)


def test_all_parts_are_listed_with_what_was_done_to_them():
    view = Port(paused=('dock',), blocked_edges=ways_in(
        SITE, part_named('aisle_02_1', SITE).nodes)).view()
    parts = {part.area: part for part in parts_now(SITE, view)}
    assert parts['dock'].is_paused and not parts['dock'].is_closed
    assert [name for name, part in parts.items() if part.is_closed] == ['aisle_02_1']
    assert parts['aisle_02_1'].places == 4


def test_a_part_of_a_closed_or_paused_aisle_is_closed_or_paused_too():
    view = Port(paused=('aisle_03',), blocked_edges=ways_in(
        SITE, part_named('aisle_07', SITE).nodes)).view()
    told = {part.area: (part.is_closed, part.is_paused) for part in parts_now(SITE, view)}
    assert {name for name, what in told.items() if what == (False, True)} == {
        'aisle_03', 'aisle_03_1', 'aisle_03_2'}
    assert {name for name, what in told.items() if what == (True, False)} == {
        'aisle_07', 'aisle_07_1', 'aisle_07_2'}
    assert all(part.is_paused for part in parts_now(SITE, Port(paused=('*',)).view()))

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm doctor` and `swarm why` tell a network fault from a dead process, on either side."""

import json

from insight_values import machine, picture, report, safety
import pytest
from robot_swarm_orch.network.link.quality import (
    Gap, LinkState, peers_to_json, PeerStatus, RobotLinkStatus)
from robot_swarm_orch.operations.insight import doctor
from robot_swarm_orch.operations.insight.cause_table import LinkFault, Why
from robot_swarm_orch.operations.insight.causes import cause_of
from robot_swarm_orch.operations.insight.findings import Level
from robot_swarm_orch.operations.insight.link_checks import link_rows, link_table
from robot_swarm_orch.operations.insight.links import LinkBook, Links
from robot_swarm_orch.operations.insight.machine import Interface
from robot_swarm_orch.operations.insight.picture import Process
from robot_swarm_orch.types import Reason

UP, SILENT, CLOSED = LinkState.CONNECTED, LinkState.SILENT, LinkState.PORT_CLOSED
ALONE = {'leader': None, 'alive': frozenset(), 'voters': frozenset(), 'view': None}


def peer(state=UP, silent_s=0.0, loss=0.0):
    return PeerStatus('10.0.0.9', state, True, loss, 0.004, silent_s)


def own(first=UP, second=UP, gaps=()):
    return RobotLinkStatus('r1', 'a', {'a': first, 'b': second}, 0.0, 0.004, 0.0, len(gaps), gaps)


def seen_as(*peers, **robots):
    return Links({f'relay_{number}': {'r1': one} for number, one in enumerate(peers)}, robots)


def faults(seen, **of_machine):
    results = doctor.examine(doctor.Facts(machine(**of_machine), seen))
    return [one for found in results.values() for one in found if one.level > Level.OK]


@pytest.mark.parametrize('peers, code', [
    ((peer(SILENT, 50.0), peer(CLOSED, 50.5)), LinkFault.PROCESS_DEAD),
    ((peer(SILENT, 50.0), peer(SILENT, 50.5)), LinkFault.UNREACHABLE),
    ((peer(SILENT, 50.0), peer(CLOSED, 900.0)), LinkFault.UNREACHABLE),
    ((peer(CLOSED, 50.0), peer(LinkState.WRONG_KEY)), LinkFault.WRONG_KEY),
    ((peer(LinkState.UNENCRYPTED),) * 2, LinkFault.UNENCRYPTED),
    ((peer(SILENT, 3.0), peer()), LinkFault.NOT_REPORTING)])
def test_the_views_of_the_relays_are_merged_into_one_cause(peers, code):
    seen = picture(lost=('r1',), silent_s={'r1': 50.0}, links=seen_as(*peers))
    cause = cause_of(seen, 'r1')
    assert (cause.kind, cause.text.args['why'].code) == ('silent', code)
    assert {one.remedy for one in faults(seen)} == {cause.remedy}
    assert all(cause.text.args['why'] in one.text for one in faults(seen))


@pytest.mark.parametrize('has_keys', [True, False])
def test_a_fleet_with_keys_is_told_of_every_robot_that_does_not_encrypt(has_keys):
    old = [f'old{number:02}' for number in range(12)]
    peers = {'r1': peer()._replace(is_encrypted=True), **dict.fromkeys(old, peer())}
    seen = picture(links=Links({'a': peers, 'b': peers}), processes={
        '/a': Process('a', 0, '', counters={'signs_words': float(has_keys)})})
    assert [one.text for one in faults(seen)] == [
        f'12 links without encryption: {", ".join(old)}'] * has_keys


def test_a_safety_state_that_a_relay_has_kept_does_not_hide_the_outage():
    seen = picture(lost=('r1',), safeties={'r1': safety(Reason.STALE_ODOM)},
                   links=seen_as(peer(CLOSED, 9.0)))
    assert cause_of(seen, 'r1').text.code is Why.LINK_DOWN


@pytest.mark.parametrize('links, leading_s, duration', [
    (Links(), 60.0, 'for 1 s'), (Links(), 1.2, 'for at least 3 s (since before the last fail'),
    (seen_as(peer(SILENT, 50.0)), 1.2, 'for 50 s')])
def test_an_election_does_not_restart_the_time_offline(links, leading_s, duration):
    seen = picture(lost=('r1',), silent_s={'r1': 1.2}, leading_s=leading_s, links=links)
    assert duration in cause_of(seen, 'r1').text


@pytest.mark.parametrize('robot', ['r1', 'r2'])
def test_a_robot_that_has_left_the_relays_or_the_fleet_is_no_fault(robot):
    assert not faults(picture(report(robot), links=seen_as(*[peer(CLOSED, 90.0)] * 2)))


def test_a_dead_relay_and_the_last_one_are_warnings():
    (level, text), = own(UP, CLOSED).troubles()
    dead, last = faults(picture(report('r1'), links=seen_as(peer(), r1=own(UP, CLOSED)),
                                processes={'/r1/edge': Process('', level, f'1 robot; {text}')}))
    assert 'relay at b' in dead.text and 'start it' in dead.remedy
    assert 'only one relay is running' in last.text and dead.level == last.level == Level.WARN


def test_a_link_that_no_running_relay_knows_is_a_fault():
    last_heard = own()._replace(relays={}, silent_s=40.0)
    seen = picture(lost=('r1',), silent_s={'r1': 40.0}, links=seen_as(r1=last_heard))
    finding, = doctor.links(doctor.Facts(machine(), seen))
    assert finding.level == Level.ERROR and 'no link for 40 s' in finding.text


@pytest.mark.parametrize('state, remedy', [
    (UP, ''), (CLOSED, 'the network works'), (SILENT, 'Wi-Fi coverage'),
    (LinkState.NO_LEADER, 'receives no leases')])
def test_on_a_robot_only_its_link_counts(state, remedy):
    found = faults(picture(**ALONE, links=seen_as(r1=own(state, state))),
                   environment={'ROS_LOCALHOST_ONLY': '1'},
                   interfaces=(Interface('wlan0', True, False, False),))
    assert len(found) == {UP: 0, LinkState.NO_LEADER: 2}.get(state, 3)
    assert all(remedy in one.remedy and one.level == Level.ERROR for one in found[:2])


def test_a_robot_on_direct_dds_without_an_address_does_not_blame_the_coordinators():
    address, consensus = faults(picture(report('r1', Reason.LEASE), **ALONE), interfaces=(
        Interface('eth0', True, False, True),
        Interface('wlan0', True, False, True, has_address=False, is_wireless=True)))
    assert address.text == 'network fault on this machine: wlan0 has no address'
    assert 'reachable from here' in consensus.text and 'start' not in consensus.remedy


def test_relays_are_advised_for_many_edge_processes_on_dds():
    names = [f'r{number}' for number in range(10)]
    advice, = doctor.relays(doctor.Facts(machine(), picture(*map(report, names), processes={
        f'/{name}/edge': Process(name, 0, '') for name in names})))
    assert advice.level == Level.OK and 'use relays' in advice.remedy


def test_repeated_elections_are_named():
    finding, = faults(picture(report('r1'), leaders=((4, 'c1'), (5, 'c2'), (6, 'c1'))))
    assert finding.text == '2 elections within 3 s'


def test_a_hundred_links_fit_a_screen_with_the_worst_first():
    peers = {f'r{number}': peer(loss=0.2 * (number == 77)) for number in range(100)}
    seen = picture(*map(report, peers), links=Links({'a': peers, 'b': peers}, {
        'r1': own(gaps=(Gap(1.0, 2.0, 9.0, 700.0), Gap(3.0, 4.0, 1.5, 20.0)))}))
    poor, gaps = faults(seen)
    assert '20.0 % loss' in poor.text and 'r1 off for 1.5 s at x 3.0 y 4.0' in gaps.text
    table = link_table(link_rows(seen))
    assert [line.split()[0] for line in table[3:5]] == ['r77', 'r1'] and '90 more' in table[-1]
    assert len(link_table(link_rows(seen), True)) == 103
    assert json.loads(json.dumps(seen.links.to_plain()))['robots'][0]['loss_up'] == 0.2


def test_a_link_that_no_relay_reports_is_not_counted_as_unencrypted():
    assert link_table(Links({}, {'r1': own()}).rows())[1] == 'Links: 1 of 1 up'
    assert link_table(Links({'a': {'r1': peer()}}, {}).rows())[1].endswith('up, 0 encrypted')


def test_a_silent_relay_is_forgotten_and_a_silent_robot_keeps_its_gaps():
    book = LinkBook()
    book.receive('/relay', {'links': peers_to_json({'r1': peer()})}, 0.0)
    book.receive('/r1/edge', {'link': own(gaps=(Gap(1.0, 2.0, 3.0, 4.0),)).to_json()}, 0.0)
    book.receive('/r2/edge', {'link': '[1'}, 0.0)
    assert book.links(1.0).of('r1').relay == 'relay'
    row, = book.links(60.0).rows()
    assert (row.state, row.address, row.gaps[0].age_s) == (SILENT, None, 64.0)

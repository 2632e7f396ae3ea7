# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Emergency stops over HTTP: whom they reach, when they count as obeyed, what is written down."""

import asyncio
import json

from gateway_rig import GatewayRig, problem_of
import pytest
from robot_swarm_orch.domain.operator_commands import AuditNote
from robot_swarm_orch.domain.stops.overview import HeldStop
from robot_swarm_orch.gateway.audit.stop_watch import StopWatch
from robot_swarm_orch.gateway.middleware.tokens import Caller
from robot_swarm_orch.network.client.desk import Desk
from robot_swarm_orch.types import EmergencyStop
from virtual_fleet import VirtualFleet

pytestmark = pytest.mark.tier('commit')

FORM = (b'content-type', b'application/x-www-form-urlencoded')


@pytest.fixture
def rig(tmp_path):
    """Return a gateway over a fleet of two robots; `notes` are those said while somebody leads."""
    made = GatewayRig(tmp_path, body_max_bytes=2048, body_s=0.1)
    made.notes = []

    def take(question):
        if isinstance(question, AuditNote) and made.fleet.cluster.leader() is not None:
            made.notes.append(question)
    made.overhear(take)
    yield made
    made.close()


def stopped(rig):
    """Return which robots stand for a stop, by their own reports."""
    return [name for name, robot in rig.fleet.cluster.robots.items()
            if robot.report.emergency_stop]


def raw_stop(rig, body, *headers, path='/emergency-stop'):
    """Ask for a stop with raw bytes; return (status, document)."""
    length = (b'content-length', str(len(body)).encode())
    answers = rig.raw([{'type': 'http.request', 'body': body, 'more_body': False}], 'POST', path,
                      (length, *headers), token=rig.token('admin'))
    return answers[0]['status'], json.loads(b''.join(one.get('body', b'') for one in answers[1:]))


def noted(rig, count=1):
    """Return the notes that were written, once there are so many; let time pass meanwhile."""
    for _ in range(200):
        rig.call('GET', '/health/live', '')
        rig.run(asyncio.sleep(0.02))
        rig.fleet.cluster.run(0.1)
        if len(rig.notes) >= count:
            break
    return rig.notes


def test_a_stop_that_is_still_being_repeated_does_not_come_back_after_its_release(rig):
    first, second = rig.robots
    rig.fleet.cluster.kill_robot(second)  # it never confirms, so the stop is repeated

    async def sleep(for_s):
        await rig.fleet.sleep(for_s)
        await asyncio.sleep(0.0)
    desk = Desk(rig.fleet, rig.config, rig.fleet.clock, sleep=sleep)
    rig.fleet.attach(desk)

    async def stop_and_release():
        stopping = asyncio.create_task(desk.stop(EmergencyStop('kim', 1, True), ''))
        while not desk.last_stops():
            await asyncio.sleep(0.0)
        await sleep(0.1)
        assert not stopping.done()
        await desk.stop(EmergencyStop('kim', 2, False), '')
        return await stopping
    confirmed = rig.run(stop_and_release())
    assert not rig.fleet.cluster.robots[first].agent.latch.by
    assert confirmed[first]


def test_a_stop_that_one_robot_does_not_obey_is_no_success_and_names_it(rig):
    first, second = rig.robots
    rig.fleet.cluster.kill_robot(second)
    answer = rig.call('POST', '/emergency-stop')
    assert (answer.status_code, problem_of(answer)) == (503, 'not-obeyed')
    assert (answer.json()['obey'], answer.json()['missing']) == ([first], [second])
    assert second in answer.json()['detail']
    one = rig.call('POST', '/emergency-stop', json={'robot': second})
    assert (one.status_code, one.json()['missing']) == (503, [second])


def test_without_a_leader_a_live_robot_that_is_not_heard_is_missing_all_the_same(rig):
    first, second = rig.robots
    rig.fleet.kill_all()
    rig.fleet.cluster.kill_robot(second)
    rig.fleet.cluster.run(20.0)
    began_s = rig.fleet.clock()
    answer = rig.call('POST', '/emergency-stop')
    assert (answer.status_code, answer.json()['missing']) == (503, [second])
    assert rig.fleet.clock() - began_s >= 2.5, 'it is waited for as long as a stop has patience'


def test_a_robot_that_is_heard_late_is_waited_for(rig):
    first, second = rig.robots
    rig.fleet.kill_all()
    rig.fleet.cluster.run(20.0)
    began_s, hear = rig.fleet.clock(), rig.desk.hear_reports
    rig.desk.hear_reports = lambda reports: hear([
        one for one in reports if one.robot == first or rig.fleet.clock() > began_s + 1.5])
    answer = rig.call('POST', '/emergency-stop')
    assert answer.status_code == 200, answer.text
    assert answer.json()['obey'] == [first, second] and answer.json()['missing'] == []


@pytest.mark.parametrize('body', [
    b'{"reason":"fire"}', b'', b'{', b'fire!', b'\xff\xfe', b'[]', b'null', b'"r001"',
    b'{"robot":7}', b'{"robot":"r 001"}', b'{"robot":"r001","robot":"r002"}',
    b'{"robot":null,"zone":4}', b'{"reason":7}', b'{"reason":"a\\u0000b"}', b'{"robot_id":"r001"}',
    b' ' * 4000])
def test_a_stop_does_not_fail_for_its_form(rig, body):
    status, told = raw_stop(rig, body, FORM)
    assert status == 200, told
    assert stopped(rig) == told['obey'] == rig.robots


def test_what_was_wrong_with_a_stop_is_said(rig):
    for body, word in ((b'{', 'JSON'), (b'[]', 'object'), (b'{"robot":7}', 'robot'),
                       (b'{"robot_id":"r001"}', 'robot_id'), (b' ' * 4000, '2048')):
        assert word in raw_stop(rig, body, FORM)[1]['text']


def test_a_stop_whose_body_does_not_end_is_said_all_the_same(rig):
    answers = rig.raw([{'type': 'http.request', 'body': b'{"rea', 'more_body': True}, 5.0], 'POST',
                      '/emergency-stop', (FORM, (b'transfer-encoding', b'chunked')),
                      token=rig.token())
    assert answers[0]['status'] == 200 and stopped(rig) == rig.robots
    assert (b'connection', b'close') in [
        (name.lower(), value.lower()) for name, value in answers[0]['headers']]


def test_a_stop_that_names_a_robot_stops_that_one_alone_however_it_is_sent(rig):
    first, _ = rig.robots
    body = json.dumps({'robot': first, 'why': 'oil'}).encode()
    status, told = raw_stop(rig, body, FORM)
    assert (status, told['obey'], stopped(rig)) == (200, [first], [first])
    status, told = raw_stop(rig, b'{"robot":"r099"}')
    assert (status, stopped(rig)) == (404, [first])


@pytest.mark.parametrize('status, body, headers', [
    (415, b'{}', (FORM,)), (400, b'{', ()), (422, b'{"why":"over"}', ()),
    (422, b'{"robot":7}', ())])
def test_a_release_fails_for_its_form(rig, status, body, headers):
    assert rig.call('POST', '/emergency-stop').status_code == 200
    headers = headers or ((b'content-type', b'application/json'),)
    assert raw_stop(rig, body, *headers, path='/emergency-stop/release')[0] == status
    assert stopped(rig) == rig.robots


def test_a_stop_made_without_a_leader_is_in_the_log_once_there_is_one(rig):
    rig.fleet.kill_all()
    rig.fleet.cluster.run(5.0)
    assert rig.call('POST', '/emergency-stop', json={'reason': 'oil'},
                    token=rig.token(subject='kim')).status_code == 200
    rig.run(asyncio.sleep(0.1))
    rig.fleet.cluster.run(5.0)
    assert not rig.notes
    for name in ('c1', 'c2', 'c3'):
        rig.fleet.cluster.start_replica(name)
    rig.fleet.cluster.run(3.0)
    note = noted(rig)[0]
    assert note.operator_id == 'kim'
    assert (note.what, note.result[:25]) == ('emergency stop of all robots: oil',
                                             '2 of 2 robots confirmed, ')
    assert 'gateway_notes_dropped' not in rig.counts


def test_notes_of_stops_that_nobody_takes_do_not_pile_up_without_end(tmp_path):
    rig = GatewayRig(tmp_path, VirtualFleet(robots=1))
    rig.fleet.kill_all()

    async def fill():
        for _ in range(1000):
            rig.gateway.gate.keep_note(Caller('kim', 'operator'), 'emergency stop of r001', 'sent')
    rig.run(fill())
    assert rig.counts['gateway_notes_dropped'] == 500
    rig.close()


def test_a_note_of_a_stop_without_a_reason_reads_well(rig):
    rig.call('POST', '/emergency-stop', json={'robot': rig.robots[0]})
    assert noted(rig)[0].what == f'emergency stop of {rig.robots[0]}'
    rig.call('POST', '/emergency-stop/release', 'admin')
    assert noted(rig, 2)[1].what == 'release of the emergency stop of all robots'


@pytest.mark.parametrize('status, body', [
    (400, b'{'), (422, b'{"robot":"r001"}'), (422, b'[]'), (422, b'null'), (400, b'{"a":NaN}')])
@pytest.mark.parametrize('path', ['/fleet/pause', '/fleet/resume', '/robots/r001/drain'])
def test_a_body_where_none_is_read_is_refused_and_does_nothing(rig, path, status, body):
    acts, call = [], rig.fleet.call
    rig.fleet.call = lambda number, question: (acts.append(question), call(number, question))
    found, told = raw_stop(rig, body, (b'content-type', b'application/json'), path=path)
    assert (found, [act for act in acts if not isinstance(act, AuditNote)]) == (status, []), told
    assert raw_stop(rig, b'{}', (b'content-type', b'application/json'), path=path)[0] == 200


def test_releasing_the_fleet_leaves_a_robot_that_was_stopped_on_its_own_and_says_so(rig):
    _, second = rig.robots
    rig.call('POST', '/emergency-stop', json={'robot': second, 'reason': 'repair'})
    rig.call('POST', '/emergency-stop')
    told = rig.call('POST', '/emergency-stop/release', 'admin').json()
    assert stopped(rig) == [second] and f'Still active: stop of {second}' in told['text']
    assert [(one['scope'], one['robots'], one['reason']) for one in told['stops']] == [
        ('robot', [second], 'repair')]
    assert rig.call('GET', '/emergency-stop', 'viewer').json() == {'stops': told['stops']}


def test_a_release_that_names_the_stops_it_saw_leaves_one_that_came_since(rig):
    seen = rig.call('POST', '/emergency-stop', json={'reason': 'oil'}).json()['stops']
    rig.call('POST', '/emergency-stop', json={'reason': 'smoke'})
    names = [one['id'] for one in seen]
    wrong = rig.call('POST', '/emergency-stop/release', 'admin',
                     json={'stops': names, 'robot': rig.robots[0]})
    assert (wrong.status_code, problem_of(wrong)) == (422, 'invalid')
    told = rig.call('POST', '/emergency-stop/release', 'admin', json={'stops': names}).json()
    assert [one['reason'] for one in told['stops']] == ['smoke'] and stopped(rig) == rig.robots


def test_a_fleet_release_names_the_robots_of_release_0_1_that_it_leaves_stopped(rig):
    first, second = rig.robots
    topics, latch = rig.fleet.cluster.stops, rig.fleet.cluster.robots[second].agent.latch
    announce, hear = topics.tick_robot, latch.hear
    # Such a robot lists no stops, takes no relays, and rejects a `seq` from 2^62.
    topics.tick_robot = lambda now_s, name, own: name == second or announce(now_s, name, own)
    latch.hear = lambda act: not act.is_replayed and act.seq < 1 << 62 and hear(act)
    seen = rig.call('POST', '/emergency-stop').json()['stops']
    answer = rig.call('POST', '/emergency-stop/release', 'admin',
                      json={'stops': [one['id'] for one in seen]})
    assert (answer.status_code, answer.json()['obey'], stopped(rig)) == (503, [first], [second])
    assert f'still stopped: {second}. Release 0.1' in answer.json()['detail']


def test_a_gateway_whose_clock_stands_gives_each_stop_its_own_id(rig):
    now_s = rig.gateway.gate.wall_clock()
    rig.gateway.gate.wall_clock = lambda: now_s
    names = [one['id'] for one in rig.call('POST', '/emergency-stop').json()['stops']]
    rig.call('POST', '/emergency-stop')
    rig.call('POST', '/emergency-stop/release', 'admin', json={'stops': names})
    assert stopped(rig) == rig.robots


def test_a_stop_from_a_clock_that_is_years_behind_is_recorded_as_of_now():
    watch, now_s = StopWatch(), 1.8e9
    held = HeldStop(EmergencyStop('panel', 1, True, is_fleet=True, sent_ns=10 ** 10))
    watch.look(0.0, now_s, now_s, [held], None)
    assert [note.time_ms for _, note in watch.pending()] == [1000 * now_s]

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a map lives on, over HTTP: the page, the site, frames, where robots wait, and why."""

import gzip
import json
from pathlib import Path
import re

from gateway_rig import GatewayRig, problem_of
import pytest
import robot_swarm_orch
from robot_swarm_orch.gateway.wait_heatmap import Heatmap, SLOT_S
from robot_swarm_orch.types import Mode, Pose, Reason, Report
from virtual_fleet import SITE

DESK = Path(robot_swarm_orch.__file__).parent / 'gateway' / 'desk'
# A declaration file stands for a script that the gateway generates.
FILES = sorted(str(path.relative_to(DESK)).replace('.d.ts', '.js') for path in DESK.rglob('*')
               if path.is_file())


@pytest.fixture
def rig(tmp_path):
    """Return a gateway over a fleet of two robots."""
    made = GatewayRig(tmp_path)
    yield made
    made.close()


def test_the_page_is_served_to_anybody_and_loads_nothing_from_elsewhere(rig):
    for name in ('', 'editor/', *FILES):
        answer = rig.call('GET', f'/desk/{name}', role='')
        assert answer.status_code == 200, name
        assert "default-src 'none'" in answer.headers['content-security-policy'], name
        assert not re.search(r'(?:src|href|url|import|from)\s*[=(]?\s*[\'"]?(?:https?:)?//',
                             answer.text), name


def test_the_front_door_leads_people_to_the_page_and_programs_to_the_routes(rig):
    people = rig.call('GET', '/', role='', headers={'Accept': 'text/html,*/*;q=0.8'})
    assert people.headers['location'] == '/desk/'
    assert rig.call('GET', '/', role='').headers['location'] == '/docs'


def test_a_gateway_may_do_without_the_page(tmp_path):
    rig = GatewayRig(tmp_path, desk=False)
    assert problem_of(rig.call('GET', '/desk/', role='')) == 'not-found'
    assert rig.call('GET', '/', role='', headers={'Accept': 'text/html'}
                    ).headers['location'] == '/docs'
    rig.close()


def test_a_client_that_has_the_site_is_not_sent_it_again(rig):
    first = rig.call('GET', '/site', headers={'Accept-Encoding': 'gzip'})
    assert first.json()['streets'] and len(first.json()['nodes']) == SITE.real_count
    again = rig.call('GET', '/site', headers={'If-None-Match': first.headers['etag']})
    assert (again.status_code, again.content) == (304, b'')


def test_the_site_is_packed_for_those_who_can_unpack(rig):
    plain = rig.raw((), path='/site', token=rig.token('viewer'))
    packed = rig.raw((), path='/site', token=rig.token('viewer'),
                     headers=[(b'accept-encoding', b'gzip')])
    assert gzip.decompress(packed[1]['body']) == plain[1]['body']


def test_who_calls_is_told_its_role(rig):
    assert rig.call('GET', '/me', 'viewer').json() == {
        'name': 'wms', 'role': 'viewer', 'demo': False}


def test_a_new_viewer_gets_a_full_frame_then_changes(rig):
    rig.fleet.want_reports(True)
    rig.gateway.film.frames.make(1.0)

    def move():
        rig.fleet.cluster.run(0.5)
        rig.fleet.want_reports(True)
        rig.gateway.film.frames.make(1.2)
        rig.gateway.hub.hear_frame()

    def frames(answers):
        return [json.loads(one['text'])['data'] for one in answers if 'text' in one]
    answers = rig.raw([{'type': 'websocket.connect'}, 0.05, move], path='/ws', kind='websocket',
                      query=b'topics=frames', token=rig.token('viewer'),
                      until=lambda answers: len(frames(answers)) >= 2)
    first, second = frames(answers)
    assert first['is_full'] and first['names'] == rig.robots
    assert 'is_full' not in second and second['number'] == first['number'] + 1


def test_the_newest_frame_can_be_asked_for(rig):
    rig.fleet.want_reports(True)
    rig.gateway.film.frames.make(1.0)
    frame, = rig.call('GET', '/frames').json()['frames']
    assert frame['is_full'] and len(frame['places']) == 5 * len(rig.robots)


def test_a_moment_that_the_event_log_does_not_keep_is_not_found(rig):
    answer = rig.call('GET', '/moment?time=5', 'viewer')
    assert problem_of(answer) == 'not-found' and 'event log' in answer.json()['detail']


@pytest.mark.parametrize('path', ['/robots/r001/why', '/orders/nobody/why'])
def test_why_something_does_not_get_on_is_told_with_its_causes(rig, path):
    told = rig.call('GET', path, 'viewer').json()
    assert told['text'] and told['causes'][0]['kind']


def test_a_fleet_without_stalls_says_so(rig):
    assert rig.call('GET', '/fleet/why', 'viewer').json() == {
        'subject': 'fleet', 'text': 'no robot is stalled', 'person_needed': False, 'causes': []}


def test_why_is_told_without_a_leader_too(rig):
    rig.fleet.kill_all()
    rig.fleet.cluster.run(5.0)
    told = rig.call('GET', '/robots/r001/why').json()
    assert 'no leader' in told['text'] and told['person_needed']


class Clock:
    """A clock to set."""

    def __init__(self):
        self.now_s = 1000.0

    def __call__(self):
        return self.now_s


def test_heat_counts_how_long_robots_that_want_to_go_on_stand():
    clock = Clock()
    heat = Heatmap(clock)
    waits = Report('r1', 1, 1, Mode.AUTOMATIC, 0, (7,), (8,), Pose(0.0, 0.0, 0.0), 0.0, 9,
                   safety=Reason.AUTHORITY)
    rests = Report('r2', 1, 1, Mode.AUTOMATIC, 0, (3,), (), Pose(0.0, 0.0, 0.0), 0.0, -1)
    for _ in range(11):
        heat.hear_report(waits)
        heat.hear_report(rests)
        clock.now_s += 0.2
    assert heat.since(60.0) == {7: pytest.approx(2.0)}
    clock.now_s += 3 * SLOT_S
    assert not heat.since(60.0)

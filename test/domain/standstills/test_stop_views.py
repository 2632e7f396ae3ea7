# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Every view gives the cause and the place of ten stops, a week later and after restarts."""

from contextlib import closing, redirect_stderr, redirect_stdout
from datetime import datetime
from functools import cache
from io import StringIO
import json
from math import dist
import re

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from gateway_rig import GatewayRig, problem_of  # noqa: E402,I100
from robot_swarm_orch.cli import main  # noqa: E402
from robot_swarm_orch.domain.standstills.causes import CAUSES as KNOWN  # noqa: E402
from stop_causes import CAUSES, HELD_S, ORDER, ROBOT  # noqa: E402
from stop_record_rig import answer_from, EPOCH_S, week_old_record, WEEK_S  # noqa: E402
from virtual_fleet import VirtualFleet  # noqa: E402

pytestmark = pytest.mark.tier('commit')


@pytest.fixture(params=CAUSES)
def truth(request):
    return week_old_record().truths[request.param]


@pytest.fixture(scope='module')
def get(tmp_path_factory):
    """Return what asks a gateway that was started after the stops."""
    fleet = answer_from(VirtualFleet(1), week_old_record().data)
    with closing(GatewayRig(tmp_path_factory.mktemp('gateway'), fleet)) as rig:
        yield lambda path: rig.call('GET', path, 'viewer')


@cache
def swarm(words, status=0):
    with redirect_stdout(StringIO()) as printed, redirect_stderr(printed):
        code = main([*words.split(), '--data', str(week_old_record().data)])
    assert code == status, printed.getvalue()
    return printed.getvalue()


def check(stops, truth):
    stop, = (one for one in stops if 0 <= truth.time_s - one['time_s'] <= one['duration_s'])
    assert stop['cause'] == truth.cause and stop['ended']
    assert dist((stop['x_m'], stop['y_m']), truth[2:]) < 0.5
    assert HELD_S - 0.5 < stop['duration_s'] < HELD_S + 3.5


def check_text(text, truth, cause=None):
    label = KNOWN[cause or truth.cause].label.lower()
    assert min(dist(map(float, place), truth[2:]) for place in re.findall(
        rf' at \((\S+), (\S+)\) near \w+: {label}', text)) < 0.5


def test_the_command_line_gives_cause_and_place(truth):
    for words in (f'why {ROBOT} --at {truth.time_s}', f'why {ORDER} --at {truth.time_s}',
                  f'log --robot {ROBOT}', f'replay --time {truth.time_s}',
                  f'replay --order {ORDER}'):
        check_text(swarm(words), truth)
    check([json.loads(line)['event']
           for line in swarm(f'log --order {ORDER} --json --stops').splitlines()], truth)
    place = json.loads(swarm(f'lost-time --since {EPOCH_S} --until {EPOCH_S + 999} --cause '
                             f'{truth.cause} --json'))['places'][0]
    assert dist((place['x_m'], place['y_m']), truth[2:]) < 0.5


def test_a_time_without_seconds_finds_each_stop_of_that_minute(truth):
    typed = datetime.fromtimestamp(truth.time_s).astimezone().isoformat
    check_text(swarm(f'why {ROBOT} --at {typed(timespec="minutes")}'), truth)
    assert 'same minute' not in swarm(f'why {ROBOT} --at {typed(timespec="seconds")}')


def test_the_gateway_gives_cause_and_place(get, truth):
    check(get(f'/standstills?robot={ROBOT}&order=newest').json()['stops'], truth)
    check(get(f'/standstills?order_id={ORDER}').json()['stops'], truth)
    frame = get(f'/moment?time={truth.time_s}').json()['frame']
    check([frame['facts']['0']['recorded']['stop']], truth)
    assert frame['facts']['0']['carrying'] is False and len(frame['facts']['0']['held']) == 1
    assert dist([cm / 100 for cm in frame['places'][1:3]], truth[2:]) < 0.5
    place = get(f'/reports/lost-time?cause={truth.cause}').json()['places'][0]
    assert dist((place['x_m'], place['y_m']), truth[2:]) < 0.5


def test_the_log_of_the_robot_names_the_stop_as_far_as_the_robot_can_know(truth):
    own = {'door': 'traffic', 'no_link': 'no_lease', 'no_leader': 'no_lease'}.get(truth.cause)
    check_text('\n'.join(fields['reason'] for event, fields in week_old_record().robot_log
                         if event == 'robot_stop_ended'), truth, own)


def test_replay_invents_neither_driving_nor_a_place(get):
    between_s, off_s = week_old_record().truths['obstacle'].time_s - 4.0, EPOCH_S + WEEK_S / 2
    for time_s, state in ((between_s, 'driving'), (off_s, 'unknown')):
        frame = get(f'/moment?time={time_s}').json()['frame']
        assert (frame['places'], frame['unplaced'][ROBOT]['recorded']['state']) == ([], state)
    assert 'it is not known what r001' in swarm(f'why {ROBOT} --at {off_s}', 1)
    assert 'waiting for a door (gate_3)' in swarm(f'why {ROBOT} --at {between_s}')


def test_bad_questions_are_rejected_with_advice(get):
    assert 'r001' in swarm(f'why r01 --at {EPOCH_S}', 2)
    assert '--at' in swarm('why r001', 2)
    assert '--since' in swarm('lost-time --since 1h --until 2h', 2)
    for query in ('cause=tea', 'cursor=x',
                  'since=2026-05-05T00:00:00Z&until=2026-05-04T00:00:00Z'):
        assert problem_of(get(f'/standstills?{query}')) == 'invalid'
    assert problem_of(get('/moment?time=5')) == 'not-found'

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a shift leader asks all day: one command and one request answers it, of a running fleet."""

from datetime import datetime, timezone

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('fastapi', reason='fastapi is not installed; see requirements/python.txt')

pytestmark = [pytest.mark.tier('rotation'), pytest.mark.dds]

SOON_S = 2.0


def wave(fleet):
    """Return two orders: one that comes too late, and one that comes much later."""
    soon = datetime.fromtimestamp(fleet.watcher.now_s() + SOON_S, timezone.utc)
    return {'orders': [
        {'order_id': 'w1-1', 'kind': 'move', 'pick': 'shelf', 'drop': 'desk', 'load_id': 'PAL 07',
         'group': 'W1', 'deadline': soon.isoformat()},
        {'order_id': 'w1-2', 'kind': 'go', 'drop': 'desk', 'group': 'W1',
         'not_before': '2036-01-31T18:00:00Z'}]}


@pytest.fixture(scope='module')
def fleet(new_module_fleet):
    """Return a fleet that has carried out one order of a wave."""
    fleet = new_module_fleet(gateway=True).start()
    fleet.until_robots_served()
    answer = fleet.http.post('/orders', json=wave(fleet))
    assert answer.json().get('accepted') == 2, answer.text
    with fleet.fast_forward():
        fleet.until_served('/groups/W1', lambda told: told['orders'].get('done') == 1)
    return fleet


@pytest.mark.parametrize('question, words, says, path, holds', [
    ('where is the pallet?', ('where', 'PAL 07'), 'desk', '/loads/PAL 07',
     lambda told: told['place'] == 'desk'),
    ('how does the wave do?', ('group', 'W1'), 'done', '/groups/W1',
     lambda told: (told['orders'].get('done'), told['live']) == (1, 1)),
    ('why does this order wait?', ('why', 'w1-2'), '2036-01-31', '/orders/w1-2/why',
     lambda told: '2036-01-31' in told['text']),
    ('what was late, and by how much?', ('orders', '--all'), ' late ', '/orders?state=done',
     lambda told: told['orders'][0]['late_s'] > 0),
    ('what did the fleet do today?', ('report', '--by', 'station'), 'desk', '/reports?by=station',
     lambda told: [(row['name'], row['figures']['done']) for row in told['rows']] == [
         ('desk', 1)]),
    ('what are the robots doing?', ('robots',), 'r001', '/robots',
     lambda told: len(told['robots']) == 2),
    ('what happened to this order?', ('log', '--order', 'w1-1'), 'desk', '/orders/w1-1',
     lambda told: told['history'][-1]['state'] == 'done'),
], ids=lambda value: value if isinstance(value, str) and value.endswith('?') else '')
def test_a_question_has_one_command_and_one_request(fleet, question, words, says, path, holds):
    fleet.until_served(path, holds)  # reports follow the log by a moment
    assert says in fleet.swarm(*words, timeout_s=20)[1], question

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How `swarm bench bridge` judges what a broker was told, and the clients that it makes."""

import asyncio
from collections import Counter
import json
import re

import pytest
from robot_swarm_orch.evaluation.benchmarks.services.bridge import (
    bridge_report, Customers, Heard, judge, LIFE, once, WAVE)
from robot_swarm_orch.evaluation.benchmarks.text import report_lines

LIVES = ['a', 'b']
HEARD = [Heard(f'{order}-{kind}', kind, order) for order in LIVES for kind in LIFE]


def test_what_is_repeated_with_its_id_counts_once():
    told = judge(LIVES, [HEARD[0], HEARD[0], *HEARD])
    assert once([HEARD[0], HEARD[0], *HEARD]) == HEARD
    assert told == {'events': 4, 'heard': 6, 'lost': 0, 'twice': 0, 'out_of_turn': 0}


@pytest.mark.parametrize('heard, wrong', [
    (HEARD[1:], 'lost'), ([*HEARD, HEARD[0]._replace(id='another')], 'twice'),
    ([HEARD[1], HEARD[0], *HEARD[2:]], 'out_of_turn')])
def test_what_is_lost_told_twice_or_out_of_turn_is_found(heard, wrong):
    told = judge(LIVES, heard)
    assert told[wrong] >= 1
    report = bridge_report(told, {}, 0, {})
    assert report['broken'] and any(line.startswith('BROKEN') for line in report_lines(report))


def test_commits_beside_the_bridge_are_compared_with_those_without():
    told, calm = judge(LIVES, HEARD), [0.01] * 200
    for at_work, is_kept in (([0.0104] * 200, True), ([0.0106] * 200, False)):
        report = bridge_report(told, {}, 0, {'at_rest': calm, 'at_work': at_work})
        assert (not report['broken']) == is_kept


def test_customers_repeat_each_word_until_all_of_it_counts():
    """The server hangs up on every fifth request, refuses every third, and takes one in part."""
    words, count = Counter(), iter(range(1, 10_000))

    async def serve(reader, writer):
        head = await reader.readuntil(b'\r\n\r\n')
        method, number = head.split(b' ')[0], next(count)
        status = 503 if number % 3 == 0 else 207
        length = re.search(rb'(?i)content-length: (\d+)', head)
        orders = json.loads(await reader.readexactly(int(length[1])))['orders'] if length else []
        body = json.dumps({'orders': [
            {'status': 429 if number == 1 else 201} for _ in orders]}).encode()
        if number % 5:
            writer.write(b'HTTP/1.1 %d X\r\nContent-Length: %d\r\n\r\n%s' % (
                status, len(body), body))
            words[method] += status == 207 and number > 1
        writer.close()

    async def run():
        server = await asyncio.start_server(serve, '127.0.0.1', 0)
        customers = Customers(server.sockets[0].getsockname()[1], 'token',
                              ({'order_id': f'o{number}'} for number in range(1000)))
        await customers.run(5 * WAVE - 1, at_once=2)
        server.close()
        return customers
    customers = asyncio.run(run())
    assert len(set(customers.told)) == 5 * WAVE - 1 and words == {b'POST': 5, b'DELETE': 5}
    assert customers.repeated >= 5

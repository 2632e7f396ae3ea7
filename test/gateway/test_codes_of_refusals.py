# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Every code with which a coordinator refuses is understood by all who hear it."""

import io
import json
from pathlib import Path

import pytest
from robot_swarm_orch.domain.error_codes import coded, Refusal
from robot_swarm_orch.gateway.problems import KINDS, OF_REFUSAL, Problem
from robot_swarm_orch.gateway.routes.orders import judge
from robot_swarm_orch.operations.telemetry.event_log import EventLog
from robot_swarm_orch.operations.telemetry.trail import CoordinatorTrail
from robot_swarm_orch.types import Order, OrderKind, OrderState, OrderStatus

ORDER = Order('o1', 'mine', OrderKind.GO, '', 'desk')


def refused(code):
    """Return a status that refuses the order."""
    return OrderStatus('o1', 'mine', 3, 0, OrderState.REFUSED, reason=coded(code, 'so it is'))


@pytest.mark.parametrize('code', Refusal)
def test_the_gateway_answers_with_the_problem_of_the_table(code):
    with pytest.raises(Problem) as raised:
        judge(ORDER, refused(code))
    assert raised.value.kind == OF_REFUSAL[code]
    assert '[' not in raised.value.document['detail']


@pytest.mark.parametrize('code', Refusal)
def test_the_log_tells_words_and_code_apart(code):
    stream = io.StringIO()
    log = EventLog('c1', 'json', stream)
    CoordinatorTrail(log).status(refused(code))
    log.close()
    line = json.loads(stream.getvalue())
    assert (line['reason'], line['code']) == ('so it is', code.value)


@pytest.mark.parametrize('code', Refusal)
def test_the_command_line_reads_it_off_the_message_and_prints_the_words(code):
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    from robot_swarm_orch.cli.verbs.order_verbs import sentence
    from robot_swarm_orch.nodes.messages.wire import Wire
    wire = Wire('ring')
    heard = wire.read_status(wire.write_status(refused(code)))
    assert heard.reason == coded(code, 'so it is')
    assert sentence(heard) == 'o1 rejected (so it is)'


def test_the_error_reference_lists_every_code():
    page = (Path(__file__).resolve().parents[2] / 'docs/reference/errors.md').read_text('utf-8')
    assert all(f'| `{code.value}` |' in page for code in Refusal)
    table = page.partition('## HTTP errors')[2]
    rows = [row.split('|') for row in table.splitlines() if '|' in row]
    assert not [kind for kind, (status, _) in KINDS.items()
                if not any(str(status) in row[1] and f'`{kind}`' in row[2] for row in rows)]

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What probes of a process are answered, over HTTP too."""

from http import HTTPStatus
import time
from urllib.error import HTTPError
from urllib.request import Request, urlopen

import pytest
from robot_swarm_orch.operations.telemetry.exporter import Collector, Exporter
from robot_swarm_orch.operations.telemetry.probes import HANGS_S, LIVE, READY, Standing
from robot_swarm_orch.util.metrics import Metrics

OK, NO = HTTPStatus.OK, HTTPStatus.SERVICE_UNAVAILABLE


def test_who_has_yet_to_start_neither_lives_nor_is_ready():
    assert Standing().answers(5.0) == {LIVE: (NO, 'starting'), READY: (NO, 'starting')}


def test_who_lacks_something_lives_but_nobody_counts_on_it():
    standing = Standing()
    standing.say(5.0, 'no leader is known')
    assert standing.answers(6.0) == {LIVE: (OK, 'alive'), READY: (NO, 'no leader is known')}
    standing.say(6.0, '')
    assert standing.answers(7.0) == {LIVE: (OK, 'alive'), READY: (OK, 'ready')}


def test_a_loop_that_hangs_is_no_life():
    standing = Standing()
    standing.say(5.0, '')
    assert standing.answers(5.0 + HANGS_S)[LIVE][0] is OK
    assert {status for status, _ in standing.answers(5.1 + HANGS_S).values()} == {NO}


@pytest.fixture
def ask():
    """Return a function that asks an exporter, and the standing behind it."""
    pytest.importorskip('prometheus_client', reason='prometheus_client is not installed')
    standing = Standing()
    exporter = Exporter(Collector(Metrics(), 'ring'), 0, standing=standing)

    def asked(path, method='GET'):
        address = f'http://127.0.0.1:{exporter.port}{path}'
        try:
            with urlopen(Request(address, method=method), timeout=10.0) as answer:
                return answer.status, answer.read().decode()
        except HTTPError as error:
            with error:
                return error.code, error.read().decode()
    yield asked, standing
    exporter.close()


def test_probes_ask_at_the_port_of_the_metrics(ask):
    asked, standing = ask
    standing.say(time.monotonic(), 'catching up')
    assert asked(LIVE) == (200, 'alive\n')
    assert asked(READY) == (503, 'catching up\n')
    assert asked(f'{READY}?from=kubelet', 'HEAD') == (503, '')
    assert asked('/metrics', 'HEAD') == (200, '')
    assert 'series_dropped' in asked('/metrics')[1]

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The cost of signatures is told for each kind of word, and its sum."""

import json

import pytest
from robot_swarm_orch.evaluation.benchmarks.catalog import AuthenticationOptions
from robot_swarm_orch.evaluation.benchmarks.harness import run_bench
from robot_swarm_orch.evaluation.benchmarks.services.authentication import streams

pytest.importorskip('cryptography', reason='cryptography is not installed')


def test_each_kind_of_word_is_timed_and_the_sum_is_that_of_its_rows(capsys):
    run_bench(AuthenticationOptions(5, 20), as_json=True)
    told = json.loads(capsys.readouterr().out)
    assert [row['word'] for row in told['words']] == [stream.name for stream in streams(5)]
    assert all(row['seal_us'] > 0.0 and row['open_us'] > 0.0 for row in told['words'])
    assert told['cores'] == pytest.approx(sum(row['cores'] for row in told['words']))

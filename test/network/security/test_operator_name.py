# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Commands and stops are recorded under the owner of the key."""

from robot_swarm_orch.cli import main
from robot_swarm_orch.network.security.key_files import KEYS, operator_name


def test_the_name_is_that_in_the_key_and_the_unix_account_only_without_one(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv('LOGNAME', 'service')
    monkeypatch.delenv(KEYS, raising=False)
    assert operator_name() == 'service'
    for words in ('init --site plant', 'issue operator ann bob'):
        assert main(['keys', *words.split()]) == 0
    (tmp_path / 'keys/ann.key').rename('keys/operator.key')
    monkeypatch.setenv(KEYS, 'keys/operator.key')
    assert (operator_name(), operator_name('keys/bob.key')) == ('ann', 'bob')

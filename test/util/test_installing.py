# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a person is told to type works in the Python that they have."""

import shlex
import sys
import sysconfig

import pytest
from robot_swarm_orch.util.dependencies import needed_for
from robot_swarm_orch.util.missing_packages import pip_install


@pytest.mark.parametrize('is_own, is_managed, flags', [
    (False, True, ' --user --break-system-packages'), (False, False, ''), (True, True, '')],
    ids=['Ubuntu 24.04', 'Ubuntu 22.04', 'a virtual environment'])
def test_pip_is_told_what_it_wants_to_hear(monkeypatch, tmp_path, is_own, is_managed, flags):
    monkeypatch.setattr(sys, 'prefix', '/mine' if is_own else sys.base_prefix)
    monkeypatch.setattr(sysconfig, 'get_path', lambda name: str(tmp_path))
    monkeypatch.setattr(sys, 'path', [])  # whichever NumPy is installed
    if is_managed:
        (tmp_path / 'EXTERNALLY-MANAGED').touch()
    assert pip_install('onnxruntime') == f'python3 -m pip install onnxruntime{flags}'


def test_the_command_asks_for_the_versions_that_the_extras_need():
    """Ubuntu 24.04 has paho-mqtt 1.6, which would satisfy a bare name."""
    needed = [one.requirement for one in needed_for('doors', 'brokers')]
    assert any(one.startswith('paho-mqtt>=2') for one in needed)
    command = shlex.split(pip_install(' '.join(one.partition('>')[0] for one in needed)))
    assert command[4:4 + len(needed)] == needed

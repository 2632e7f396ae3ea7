# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The descriptors of operator commands agree with the code, and are enough for a new command."""

from dataclasses import dataclass, fields
import os
from pathlib import Path
import subprocess
import sys

import pytest
from robot_swarm_orch.coordinator.state import events, fleet_state
from robot_swarm_orch.domain import audit
from robot_swarm_orch.domain.command_descriptor import Argument, Kind
from robot_swarm_orch.domain.operator_commands import command, DESCRIPTORS
from robot_swarm_orch.gateway.settings import ROLES

pytestmark = pytest.mark.tier('commit')

HERE = Path(__file__).parent


@pytest.mark.parametrize('descriptor', DESCRIPTORS.values(), ids=DESCRIPTORS)
def test_a_descriptor_names_only_what_exists(descriptor):
    own = {one.name for one in fields(descriptor.type)}
    assert {'operator_id', *descriptor.fixed, *(one.name for one in descriptor.arguments)} <= own
    assert descriptor.role in ROLES[1:] and descriptor.category in audit.COMMANDS + audit.ROUTINE
    assert descriptor.name not in ('stop', 'release'), 'the audit trail has these for stops'
    if descriptor.event:
        event = getattr(events, descriptor.event)
        assert event in fleet_state._APPLY, 'add it to APPLY beside the function that applies it'
        assert 'operator_id' in event.__dataclass_fields__


@pytest.mark.parametrize('name, verb, arguments, message', [
    ('drain', 250, (), 'taken'), ('nap', 13, (), 'taken'),
    ('nap', 250, (Argument('a', Kind.TEXT, ''), Argument('b', Kind.NUMBER, '')), 'carrier'),
    ('nap', 250, (Argument('a', Kind.NODE, ''),), 'cannot be generated')])
def test_a_descriptor_that_cannot_work_is_rejected(name, verb, arguments, message):
    with pytest.raises(ValueError, match=message):
        command(name, verb, 'rest', *arguments)(dataclass(type('Nap', (), {})))


def test_a_new_command_works_in_every_interface_by_its_descriptor_alone(tmp_path):
    pytest.importorskip('robot_swarm_orch.srv', reason='the messages are not built')
    pytest.importorskip('fastapi', reason='the gateway is not installed')
    folders = [str(one) for one in HERE.parent.iterdir() if one.is_dir()]
    subprocess.run(
        [sys.executable, HERE / 'new_commands.py', tmp_path], check=True, timeout=300.0,
        env={**os.environ, 'PYTHONPATH': os.pathsep.join([*sys.path, *folders])})

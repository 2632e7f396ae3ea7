# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A layout validates a new field without further code, or rejects it when it is defined."""

from dataclasses import make_dataclass

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.errors import WireError  # noqa: E402
from robot_swarm_orch.msg import TaskCommand  # noqa: E402
from robot_swarm_orch.nodes.messages.layout import layout, TEXT  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402


def test_fields_are_matched_by_name_and_validated_by_type():
    kind = make_dataclass('Value', ['robot', 'place', 'deadline_s'])
    write, read = layout(kind, TaskCommand)
    wire, value = Wire('north'), kind('r1', 'dock', 1.5)
    assert read(wire, write(wire, value)) == value
    with pytest.raises(WireError, match='TaskCommand.place'):
        read(wire, write(wire, kind('r1', 'x' * 300, 1.5)))


@pytest.mark.parametrize('field, rules, says', [
    ('ttl_s', {}, 'Value.ttl_s needs'), ('parameters', {}, 'Value.parameters needs'),
    ('color', {'color': TEXT}, 'Value.color needs'), ('place', {'plac': TEXT}, 'no field plac')])
def test_a_field_that_would_be_lost_or_unchecked_is_rejected(field, rules, says):
    with pytest.raises(TypeError, match=says):
        layout(make_dataclass('Value', [field]), TaskCommand, **rules)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A publisher knows which stops would end with it."""

from dataclasses import replace

import pytest
from robot_swarm_orch.domain.stops.relay import StopState
from robot_swarm_orch.domain.stops.sent_stops import FLEET, SentStops
from robot_swarm_orch.domain.stops.stop_set import stop_id
from robot_swarm_orch.types import EmergencyStop

STOP = EmergencyStop('ann', 1, True, is_fleet=True)


@pytest.mark.parametrize('state', [
    StopState(('r001',), (STOP,)), StopState(('c1',), (), True, (stop_id(STOP),))])
def test_a_fleet_stop_is_kept_until_somebody_else_lists_it(state):
    sent = SentStops()
    sent.note_sent(STOP, '')
    sent.receive(StopState(('c1',), (replace(STOP, source='bob'),), True))
    assert sent.kept_for() == [FLEET]
    sent.receive(state)
    sent.note_sent(STOP, '')  # a repeat
    assert not sent.kept_for()


def test_a_release_counts_for_its_own_scope():
    sent = SentStops()
    for robot in ('', 'r001', 'r002'):
        sent.note_sent(replace(STOP, is_fleet=not robot), robot)
    sent.note_sent(EmergencyStop('ann', 2, False), 'r002')
    assert sent.kept_for() == [FLEET, 'r001']
    sent.note_sent(EmergencyStop('ann', 3, False, is_fleet=True), '')
    assert sent.kept_for() == ['r001']

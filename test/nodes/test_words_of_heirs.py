# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What is said of heirs, queues, ways and full streets comes through the wire whole."""

from dataclasses import replace
from math import inf, nan

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.serialization import deserialize_message, serialize_message  # noqa: E402
from robot_swarm_orch.errors import WireError  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.types import (  # noqa: E402
    FleetView, Grant, Mode, Peer, Pose, Report, STANDSTILL, Vow, Ways)

WIRE, HERE = Wire('north', 10), Pose(1.0, 2.0, 0.0)
PEER = Peer('r1', 1, 2, Mode.AUTOMATIC, HERE, STANDSTILL, 0.75, (4, 5), 0.0,
            vows=(Vow(3, 70, 3, inf), Vow(4, 71, 5, 0.3)))
REPORT = Report('r1', 1, 2, Mode.AUTOMATIC, 3, (4, 5), (6, 7), HERE, load_mass_kg=0.0, battery=1.0,
                follows=True, heir_of=(6,), followed=(3, 4))
WAYS = Ways((1, 2, 3, 7, 7), bytes((3, 0, 2)), (-0.5, 0.0, 1.25))
VIEW = FleetView(1, 'c1', 2, 3, (), ('r1', 'r2', 'r3'), (Mode.AUTOMATIC,) * 3, (), 0, 0, 0,
                 street_loads=bytes((0, 9, 255)), ways=WAYS)


def sent(msg):
    return deserialize_message(serialize_message(msg), type(msg))


def test_words_come_as_they_were_sent():
    grant = Grant('r1', 1, 2, 3, 4, 5, (4, 5), successions=((4, 71), (6, 72)), queue_moves=True,
                  advice_route=(5, 6, 7))
    assert WIRE.read_grant(sent(WIRE.write_grant(grant))) == grant
    assert WIRE.read_view(sent(WIRE.write_view(VIEW))) == VIEW
    assert WIRE.read_state(sent(WIRE.write_state(PEER)), 0.0) == PEER
    assert WIRE.read_report(sent(WIRE.write_report(REPORT))) == REPORT
    assert WIRE.read_report_bytes(serialize_message(WIRE.write_report(REPORT))) == REPORT


@pytest.mark.parametrize('vow', [Vow(4, 71, 5, nan), Vow(4, 71, 5, -1.0), Vow(4, 71, 10, 1.0)])
def test_a_vow_that_no_robot_makes_is_refused(vow):
    with pytest.raises(WireError, match='RobotState.vows'):
        WIRE.read_state(sent(WIRE.write_state(replace(PEER, vows=(vow,)))), 0.0)


def test_an_heir_of_no_node_of_the_site_is_refused():
    with pytest.raises(WireError, match='RobotReport.heir_of'):
        WIRE.read_report_bytes(serialize_message(WIRE.write_report(
            replace(REPORT, heir_of=(10,)))))


@pytest.mark.parametrize('ways, field', [
    (WAYS._replace(nodes=(1, 2, 3, 7)), 'way_nodes'),
    (WAYS._replace(nodes=(1, 2, 3, 7, 10)), 'way_nodes'),
    (Ways((1,) * 21, bytes((21, 0, 0)), WAYS.starts_s), 'way_nodes'),
    (Ways(WAYS.nodes, bytes((3, 2)), (0.0, 0.0)), 'way_counts'),
    (WAYS._replace(starts_s=(0.0,)), 'way_starts'),
    (WAYS._replace(starts_s=(0.0, nan, 0.0)), 'way_starts')])
def test_ways_that_no_leader_tells_are_refused(ways, field):
    with pytest.raises(WireError, match=f'FleetStatus.{field}'):
        WIRE.read_view(sent(WIRE.write_view(replace(VIEW, ways=ways))))

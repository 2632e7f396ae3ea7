# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""With message authentication, no clock keeps a stop from counting, or lets a replay release."""

from dataclasses import replace

from members import NOW_NS, ring
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rclpy.serialization import serialize_message  # noqa: E402
from robot_swarm_orch.domain.stops.relay import StopState  # noqa: E402
from robot_swarm_orch.network.security.message_authentication import (  # noqa: E402
    Refused, Signer, Verifier)
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.process.authentication_rules import RULES  # noqa: E402
from robot_swarm_orch.types import EmergencyStop  # noqa: E402
from std_msgs.msg import String  # noqa: E402

WIRE, DAY_NS = Wire('hall'), 86_400 * 10 ** 9
STOP = EmergencyStop('ann', 1, True)
UNNAMED = replace(STOP, active=False)
OPERATOR_TOPICS = (topics.EMERGENCY_STOP, topics.ROBOT_STOP)


def verify(topic, msg, sender, receiver, signed_ns, since_ns=NOW_NS - 10 ** 9):
    rule = RULES[topic.key]
    signed = Signer(ring(sender), topic.key, rule).seal(serialize_message(msg), signed_ns)
    return Verifier(ring(receiver), topic.key, rule, 'Message', since_ns).open(signed, NOW_NS)


@pytest.mark.parametrize('signed_ns', [NOW_NS + DAY_NS, NOW_NS - DAY_NS, 0])
@pytest.mark.parametrize('topic', OPERATOR_TOPICS, ids=lambda topic: topic.key)
def test_stops_and_releases_that_name_them_count_whatever_the_clock(topic, signed_ns):
    for act in (STOP, replace(UNNAMED, ends=('fleet-0123456789ab',))):
        assert verify(topic, WIRE.write_stop(act), 'ann', 'r1', signed_ns)


@pytest.mark.parametrize('signed_ns', [NOW_NS + DAY_NS, NOW_NS - DAY_NS])
def test_relayed_stops_and_alarms_count_whatever_the_clock(signed_ns):
    state = WIRE.write_stop_state(StopState(('r2',), (STOP,)))
    assert verify(topics.ROBOT_STOPS, state, 'r2', 'r1', signed_ns)
    assert verify(topics.FLEET_STOPS, state, 'c1', 'r1', signed_ns)
    assert verify(topics.ALARM, String(data='hall 2'), 'ann', 'c1', signed_ns)


@pytest.mark.parametrize('topic', OPERATOR_TOPICS, ids=lambda topic: topic.key)
def test_a_release_that_names_no_stops_counts_only_while_it_is_new(topic):
    msg = WIRE.write_stop(UNNAMED)
    assert verify(topic, msg, 'ann', 'r1', NOW_NS)
    for signed_ns in (NOW_NS - DAY_NS, NOW_NS + DAY_NS, NOW_NS - 2 * 10 ** 9):
        with pytest.raises(Refused, match='old|before'):
            verify(topic, msg, 'ann', 'r1', signed_ns)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What is read from the two subscriptions of a latched topic does not depend on clocks."""

from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.domain.stops.stop_set import StopSet  # noqa: E402
from robot_swarm_orch.msg import EmergencyStop  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.process.latched_inbox import LatchedInbox  # noqa: E402
from robot_swarm_orch.nodes.process.stop_topics import received_stops  # noqa: E402
from std_msgs.msg import Bool  # noqa: E402

NOW_NS, MINUTE_NS = 1_800_000_000 * 10 ** 9, 60 * 10 ** 9
STOP = EmergencyStop(source='panel', seq=1, active=True)
RELEASE = EmergencyStop(site_id='hall', source='admin', seq=1)


class Subscription:
    """Gives out what a test puts in."""

    handle, qos, has_news = None, SimpleNamespace(depth=1), True

    def __init__(self):
        self.queue = []

    def put(self, msg, sent_ns):
        self.queue.append((msg, {'source_timestamp': sent_ns, 'received_timestamp': NOW_NS,
                                 'publication_sequence_number': 1}))

    def all_told(self):
        queue, self.queue = self.queue, []
        return queue


@pytest.fixture
def topic():
    history, live = Subscription(), Subscription()
    return SimpleNamespace(history=history, live=live, inbox=LatchedInbox(history, live),
                           wire=Wire('hall'), stops=StopSet())


def is_stopped(topic):
    for act in received_stops(topic.inbox, topic.wire, True):
        topic.stops.apply(act)
    return bool(topic.stops.stops)


@pytest.mark.parametrize('part', ['history', 'live'])
def test_a_stop_from_a_slow_clock_is_not_sorted_before_a_release(topic, part):
    topic.live.put(RELEASE, NOW_NS)
    getattr(topic, part).put(STOP, NOW_NS - MINUTE_NS)
    assert is_stopped(topic)


def test_a_stop_in_a_history_counts_each_time_if_it_has_no_publication_time(topic):
    for seq in (1, 2):
        topic.history.put(STOP, 0)
        assert is_stopped(topic)
        topic.live.put(EmergencyStop(site_id='hall', source='admin', seq=seq), NOW_NS)
        assert not is_stopped(topic)


def test_a_release_that_its_clock_keeps_from_counting_is_reported(topic):
    topic.live.put(STOP, NOW_NS)
    topic.live.put(RELEASE, NOW_NS + MINUTE_NS)
    assert is_stopped(topic) and '+60.0 s' in topic.wire.refusals['EmergencyStop.stamp']


def test_a_restarted_panel_whose_clock_is_behind_switches_to_manual_mode(topic):
    topic.live.put(Bool(data=False), NOW_NS)
    assert not topic.inbox.newest().data
    topic.history.put(Bool(data=True), NOW_NS - MINUTE_NS)
    assert topic.inbox.newest().data


def test_a_late_history_does_not_leave_a_robot_in_manual_mode(topic):
    topic.live.put(Bool(data=False), NOW_NS)
    topic.inbox.newest()
    for is_on, sent_ns in ((True, NOW_NS - MINUTE_NS), (False, NOW_NS)):
        topic.history.put(Bool(data=is_on), sent_ns)
        assert topic.inbox.newest().data == is_on


@pytest.mark.parametrize('parts', [('history', 'live'), ('live', 'history'), ('history live',)])
def test_a_latched_publisher_is_received_after_its_clock_was_set_back(topic, parts):
    for msg, sent_ns in ((Bool(data=True), NOW_NS), (Bool(data=False), NOW_NS - MINUTE_NS)):
        received = []
        for together in parts:
            for part in together.split():
                getattr(topic, part).put(msg, sent_ns)
            received.append(topic.inbox.newest())
        assert [one for one in received if one is not None] == [msg]


def test_the_late_copy_of_an_earlier_message_does_not_end_manual_mode(topic):
    topic.live.put(Bool(data=False), NOW_NS)
    topic.inbox.newest()
    for is_on, sent_ns in ((False, NOW_NS - 2 * MINUTE_NS), (True, NOW_NS - MINUTE_NS)):
        topic.history.put(Bool(data=is_on), sent_ns)
    topic.live.put(Bool(data=False), NOW_NS - 2 * MINUTE_NS)
    assert topic.inbox.newest().data


def test_a_publisher_that_repeats_its_time_after_a_restart_is_received(topic):
    for is_on in (False, True):
        for part in topic.inbox.parts:
            part.put(Bool(data=is_on), NOW_NS)
        assert topic.inbox.all() == [Bool(data=is_on)]

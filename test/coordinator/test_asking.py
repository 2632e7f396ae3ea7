# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How old an answer of a device is, and which answers count."""

from robot_swarm_orch.coordinator.device_polling import DevicePolling


def test_an_answer_is_as_old_as_the_request_that_it_is_to():
    asking = DevicePolling(3, 0.5)
    first = asking.due(10.0)
    assert asking.due(10.4) is None
    second = asking.due(10.5)
    assert (asking.sent_s(first), asking.sent_s(second)) == (10.0, 10.5)


def test_an_answer_to_another_leader_or_an_older_one_says_nothing():
    before, asking = DevicePolling(2, 0.5), DevicePolling(3, 0.5)
    old, first, second = before.due(0.0), asking.due(0.0), asking.due(1.0)
    assert asking.sent_s(old) is None
    assert asking.sent_s(first, newest=second) is None
    assert asking.sent_s(second, newest=second) == 1.0


def test_what_is_new_is_asked_at_once():
    asking = DevicePolling(1, 0.5)
    assert asking.due(0.0) and asking.due(0.1) is None
    asking.hurry()
    assert asking.due(0.1)

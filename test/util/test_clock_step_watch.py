# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Waits are ended after each step back of the wall clock, and after nothing else."""

from contextlib import closing
from threading import Event

from robot_swarm_orch.util import clock_steps


def test_only_steps_back_wake(monkeypatch):
    offsets_s, seen_s, woken_at_s, done = [0.0, 0.01, 7200.0, 0.0, -0.01, -1.0], [], [], Event()

    def offset_s():
        if offsets_s:
            seen_s.append(offsets_s.pop(0))
        else:
            done.set()
        return seen_s[-1]
    monkeypatch.setattr(clock_steps, '_offset_s', offset_s)
    with closing(clock_steps.StepBackWatch(lambda: woken_at_s.append(seen_s[-1]))):
        assert done.wait(60.0)
    assert woken_at_s == [0.0, -1.0]

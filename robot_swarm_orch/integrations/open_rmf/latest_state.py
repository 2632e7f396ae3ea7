# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides whether the last state of an RMF door or lift still counts.

Ages are measured on our own clock, so the adapter's clock may be wrong. Its stamp only has to
change: an adapter made from RMF's lift template repeats its last state, with the old stamp, while
it cannot reach the lift.
"""

from math import inf
from typing import Generic, Optional, TypeVar

from robot_swarm_orch.integrations.open_rmf.messages import DoorState, LiftState

State = TypeVar('State', DoorState, LiftState)


class LatestState(Generic[State]):
    """The last state of one device. renewed_s: when its adapter last showed that it is current."""

    def __init__(self, name: str, topic: str, max_age_s: float):
        """Know no state yet; RMF's name of the device and the topic appear in faults."""
        self.state: Optional[State] = None
        self.renewed_s = -inf
        self._name, self._topic, self._max_age_s = name, topic, max_age_s

    def receive(self, now_s: float, state: State) -> None:
        """Take in a state. The first may be such a repetition, unless the adapter never stamps."""
        if not state.stamp_ns or self.state is not None and state.stamp_ns != self.state.stamp_ns:
            self.renewed_s = now_s
        self.state = state

    def fault(self, now_s: float) -> str:
        """Return why `state` does not count, '' if it does."""
        if self.state is None:
            return (f'no state of {self._name} on {self._topic}: check that its adapter runs in '
                    'this ROS domain, and its name in the device table')
        if now_s - self.renewed_s > self._max_age_s:
            return f'no current state of {self._name} on {self._topic}: check its adapter'
        return ''

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Waits in rcl for a few polled endpoints, without an executor."""

from threading import Lock
from typing import Iterable, Optional, Sequence
from weakref import WeakSet

from rclpy.context import Context
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.nodes.process.rclpy_internals import Poller, Wakeup
from robot_swarm_orch.nodes.process.services import Caller, CallInbox

_bells: 'WeakSet[Wakeup]' = WeakSet()  # of all wait sets
_bells_lock = Lock()


def wake_all() -> None:
    """End the present or the next wait of every wait set of this process."""
    with _bells_lock:
        bells = list(_bells)
    for bell in bells:
        bell.ring()


class WaitSet:
    """Waits in rcl until one of some polled endpoints has something new."""

    def __init__(self, context: Context, inboxes: Iterable[Inbox],
                 desks: Iterable[CallInbox] = (), callers: Iterable[Caller] = (),
                 bell: Optional[Wakeup] = None):
        """Listen to subscriptions, services, answers of other services, and a bell."""
        self._desks, self._callers, self._bell = tuple(desks), tuple(callers), bell
        self._heard: Sequence[int] = ()
        self.is_called = False  # whether the last wait found a call
        self.is_answered = False  # or the answer to one
        self._wakeup = bell or Wakeup(context)
        with _bells_lock:
            _bells.add(self._wakeup)
        self._poller = Poller(
            context, (inbox.handle for inbox in inboxes), (desk.handle for desk in self._desks),
            (caller.handle for caller in self._callers), (self._wakeup,))

    def wait(self, for_s: float, also: Optional[Inbox] = None) -> bool:
        """Wait up to `for_s`; return whether there is a message. One in `also` only wakes."""
        self._poller.wait(for_s, None if also is None else also.handle)
        ready = self._poller.ready
        called = ready('service') if self._desks else ()
        for desk in self._desks:
            desk.is_quiet = not called or desk.handle.key not in called
        self.is_called, self._heard = bool(called), ready('subscription')
        self.is_answered = bool(self._callers and ready('client'))
        if also is not None:
            self._heard = [key for key in self._heard if key != also.handle.key]
        return bool(called or self._heard or self.is_answered
                    or self._bell and ready('guard_condition'))

    def heard_only(self, inbox: Inbox) -> bool:
        """Return whether no other subscription had a word in the last wait."""
        return self._heard == [inbox.handle.key]

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Waits in rcl for a few polled endpoints, without an executor."""

from typing import Iterable, Optional, Sequence

from rclpy.context import Context
from rclpy.impl.implementation_singleton import rclpy_implementation as _rclpy
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.nodes.process.services import Caller, CallInbox


class Wakeup:
    """Wakes ears from another thread."""

    def __init__(self, context: Context):
        """Make one for the ears of a context."""
        self.handle = _rclpy.GuardCondition(context.handle)

    def ring(self) -> None:
        """Let the ears wake up, now or as soon as they wait again."""
        self.handle.trigger_guard_condition()


class WaitSet:
    """Waits in rcl until one of some polled endpoints has something new."""

    def __init__(self, context: Context, inboxes: Iterable[Inbox],
                 desks: Iterable[CallInbox] = (), callers: Iterable[Caller] = (),
                 bell: Optional[Wakeup] = None):
        """Listen to subscriptions, services, answers of other services, and a bell."""
        self._inboxes, self._desks = tuple(inboxes), tuple(desks)
        self._callers, self._bell = tuple(callers), bell
        self._handles = tuple(inbox.handle for inbox in self._inboxes)
        self._services = tuple(desk.handle for desk in self._desks)
        self._heard: Sequence[int] = ()
        self.is_called = False  # whether the last wait found a call
        self._wait_set = _rclpy.WaitSet(
            len(self._inboxes) + 1, int(bell is not None), 0, len(self._callers), len(self._desks),
            0, context.handle)

    def wait(self, for_s: float, also: Optional[Inbox] = None) -> bool:
        """Wait up to `for_s`; return whether there is a message. One in `also` only wakes."""
        wait_set = self._wait_set
        wait_set.clear_entities()
        for handle in self._handles:
            wait_set.add_subscription(handle)
        if also is not None:
            wait_set.add_subscription(also.handle)
        for handle in self._services:
            wait_set.add_service(handle)
        for caller in self._callers:
            wait_set.add_client(caller.handle)
        if self._bell is not None:
            wait_set.add_guard_condition(self._bell.handle)
        wait_set.wait(int(for_s * 1e9))
        called = wait_set.get_ready_entities('service') if self._desks else ()
        for desk in self._desks:
            desk.is_quiet = not called or desk.handle.pointer not in called
        self.is_called, self._heard = bool(called), wait_set.get_ready_entities('subscription')
        if also is not None:
            self._heard = [pointer for pointer in self._heard if pointer != also.handle.pointer]
        return bool(called or self._heard
                    or self._callers and wait_set.get_ready_entities('client')
                    or self._bell and wait_set.get_ready_entities('guard_condition'))

    def heard_only(self, inbox: Inbox) -> bool:
        """Return whether no other subscription had a word in the last wait."""
        return self._heard == [inbox.handle.pointer]

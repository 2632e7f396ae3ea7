# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A short-lived ROS node through which the command line meets one fleet.

The functions beside it in `*_verbs.py` take one, print for people (or JSON) and return the exit
status of the command.
"""

import asyncio
from dataclasses import replace
from functools import partial
from math import inf
import sys
from typing import Any, Callable, Coroutine, Iterator, List, Optional, Sequence
import uuid

from rclpy.executors import SingleThreadedExecutor
from robot_swarm_orch.errors import ConfigError, SwarmError
from robot_swarm_orch.network.client.desk import Desk, Patience
from robot_swarm_orch.network.client.port import NoConsensus
from robot_swarm_orch.network.client.simulation import age_scale, is_paused, PAUSED
from robot_swarm_orch.network.security.key_files import operator_name
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.connection import (  # noqa: F401 - released names
    Connection, on_domain, sites_on, where_else)
from robot_swarm_orch.nodes.client.probing import key_problem
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import is_robot_id
from robot_swarm_orch.nodes.process.clock import ObserverClock
from robot_swarm_orch.nodes.process.qos import profile
from robot_swarm_orch.types import FleetView

_LOOK_EVERY_S = 0.02
_AT_ONCE = 100
GONE_S = 15.0
"""Who follows something gives up when nobody has led for so long; an election takes less."""
_FIRST_SITE_S, _FURTHER_SITES_S = 3.0, 1.0  # for their discovery


class NoAnswer(SwarmError):
    """Nobody answered in time; the message says whom was asked and what to check."""


class FleetClient(Connection):
    """A connection whose calls block; the caller's thread serves it while they wait."""

    def __init__(self, site_id: str, timeout_s: float = 5.0):
        """
        Join ROS; raises ConfigError for a malformed site id, or keys that cannot be used.

        timeout_s: how long the fleet may take to answer.
        """
        if not is_robot_id(site_id):
            raise ConfigError(f'--site {site_id!r} is not a valid site id: use letters, digits, '
                              'underscores')
        super().__init__(Wire(site_id), f'swarm_cli_{uuid.uuid4().hex[:8]}',
                         make_clock=partial(ObserverClock, ros_ns=self.machine_ns))
        self._timeout_s = timeout_s
        self._desk: Optional[Desk] = None
        self._executor = SingleThreadedExecutor(context=self.node.context)
        self._executor.add_node(self.node)
        self._resources.callback(self._executor.shutdown, timeout_sec=1.0)
        self._has_clock: Optional[bool] = None

    def subscribe(self, topic, callback):
        """Listen on a topic of the table."""
        def on_bytes(data):
            if (msg := self.wire.hear(read_message, data, topic.message)) is not None:
                callback(msg)
        self.node.create_subscription(topic.message, topic.name(site=self.site_id), on_bytes,
                                      profile(topic), raw=True)

    @property
    def port(self) -> Desk:
        """Return the fleet as a `client.port.FleetPort`; its coroutines go to `run` or `call`."""
        if self._desk is None:
            self._loop = asyncio.new_event_loop()
            # Somebody waits at a terminal: every act is called again until it is answered.
            self._desk = self.open_port(self._loop, Patience(self._timeout_s), once=())
            self._resources.callback(self._close_port)
        return self._desk

    def _close_port(self) -> None:
        """End what waits at the port."""
        for task in asyncio.all_tasks(self._loop):
            task.cancel()
        self._step()
        self._loop.close()

    def run(self, asked: Coroutine[Any, Any, Any]) -> Any:
        """Return what a coroutine of the port returns, hearing the fleet meanwhile."""
        task = self._loop.create_task(asked)
        self.wait(inf, task.done)
        return task.result()

    def call(self, asked: Coroutine[Any, Any, Any], meet_s: float = 0.0) -> Any:
        """
        Return the leader's answer to a call of the port; raises NoAnswer.

        A call that meets none is lost, so it waits for the first coordinator. meet_s: from that
        one to the last.
        """
        if self.wait(self._timeout_s, lambda: self.radio.is_met):
            self.wait(meet_s)
            try:
                return self.run(asked)
            except NoConsensus as error:
                if error.reason:
                    raise
        asked.close()
        raise self._unanswered()

    def ask(self, question: Any) -> Any:
        """Return the leader's answer to a question such as GetOrder; raises NoAnswer."""
        return self.call(self.port.ask(question))

    def pages(self, question: Any) -> Iterator[Any]:
        """Yield the pages that answer a question, up to the last one; raises NoAnswer."""
        yield (page := self.ask(question))
        while page.next:
            yield (page := self.ask(replace(question, after=page.next)))

    def ask_all(self, questions: Sequence[Any]) -> List[Any]:
        """Return the answers to many questions, some asked at a time; raises NoConsensus."""
        async def answers(some: Sequence[Any]) -> List[Any]:
            return await asyncio.gather(*map(self.port.ask, some))
        return [answer for start in range(0, len(questions), _AT_ONCE)
                for answer in self.run(answers(questions[start:start + _AT_ONCE]))]

    def _unanswered(self) -> NoAnswer:
        return NoAnswer(f'no leader of site {self.site_id} answered within {self._timeout_s:g} s. '
                        + self.what_to_check())

    @property
    def is_paused(self) -> bool:
        """Return whether the fleet is simulated and its simulation is paused."""
        return is_paused(self.clock.simulation)

    def only_other_site(self) -> str:
        """Return the id of the only site on the domain, unless it is this one; else ''."""
        def is_here() -> bool:
            return self.site_id in sites_on(self.node)
        if not self.wait(min(self._timeout_s, _FIRST_SITE_S), lambda: bool(sites_on(self.node))):
            return ''
        sites = [] if self.wait(_FURTHER_SITES_S, is_here) else sites_on(self.node)
        return sites[0] if len(sites) == 1 else ''

    def what_to_check(self) -> str:
        """Return the advice for a fleet that does not answer."""
        return PAUSED if self.is_paused else (
            key_problem(self) or where_else(self.node, self.site_id))

    def wait(self, for_s: float, until: Callable[[], bool] = lambda: False) -> bool:
        """Hear what comes until something holds; False when the time is over before."""
        end_s = self.clock.timeout_s() + for_s
        while not until():
            left_s = end_s - self.clock.timeout_s()
            if left_s <= 0.0:
                return False
            if self._desk is None:
                self._executor.spin_once(timeout_sec=min(left_s, _LOOK_EVERY_S))
                self.clock.poll()
                self.follow_keys()
            else:
                self.poll(min(left_s, _LOOK_EVERY_S))
                self.radio.turn_on_demand(self.clock.timeout_s())
                self._step()
                self._executor.spin_once(timeout_sec=0.0)
        return True

    def _step(self) -> None:
        """Let the port's coroutines go on as far as they can."""
        self._loop.call_soon(self._loop.stop)
        self._loop.run_forever()

    def wait_while_led(self, until: Callable[[], bool], gone_s: float = GONE_S) -> bool:
        """Hear what comes until something holds; False once nobody has led for `gone_s`."""
        began_s, was_paused = self.clock.now_s(), False
        while not self.wait(1.0, until):
            if self.is_paused and not was_paused:
                print(f'swarm: still waiting. {PAUSED}', file=sys.stderr, flush=True)
            was_paused = self.is_paused
            heard_ago_s = self.port.leader()['heard_ago_s']
            if min(inf if heard_ago_s is None else heard_ago_s,
                   self.clock.now_s() - began_s) > gone_s * age_scale(self.clock.simulation):
                return False
        return True

    def now_ns(self) -> int:
        """Return the fleet's ROS time [ns]; simulation time only after `meet_clock`."""
        self.clock.poll()
        return self.clock.ros_ns()

    def fleet_time_s(self) -> float:
        """Return the fleet's ROS time [s], once it is known which clock that is; NoAnswer."""
        if not self.meet_clock():
            raise self._unanswered()
        return 1e-9 * self.now_ns()

    def meet_clock(self) -> bool:
        """
        Wait until it is known which clock the fleet follows; False if no fleet was found.

        A coordinator on simulation time opens its publisher of acknowledgements before that of
        leases, and DDS announces them in that order.
        """
        def is_published(topic: topics.Topic) -> bool:
            return self.node.count_publishers(topic.name(site=self.site_id)) > 0

        def is_received() -> bool:
            return self.clock.simulation is not None
        if self._has_clock is None:
            self._has_clock = self.wait(
                self._timeout_s, lambda: is_received() or is_published(topics.LEASE))
            if is_published(topics.SIMULATION_ACK) and not self.wait(self._timeout_s, is_received):
                self._has_clock = None
                raise NoAnswer(f'site {self.site_id} runs on simulation time, but its clock was '
                               f'not received within {self._timeout_s:g} s. Is the simulator '
                               'running?')
        return self._has_clock

    def machine_ns(self) -> int:
        """Return this machine's ROS time [ns]; sequence numbers use it, since it never pauses."""
        return self.node.get_clock().now().nanoseconds

    def view(self, timeout_s: float) -> FleetView:
        """Return the picture that whoever leads now has of the fleet; raises NoAnswer."""
        port = self.port
        if not self.wait(timeout_s, lambda: port.view() is not None):
            raise NoAnswer(
                f'no leader of site {self.site_id} was found within {timeout_s:g} s. '
                + self.what_to_check())
        self.wait(0.3)  # of two that believe to lead for a moment the newer one counts
        return port.last_view()


def operator() -> str:
    """Return who acts, for the record."""
    return operator_name()

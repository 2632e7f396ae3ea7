# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Detects other nodes that publish a robot's velocity commands or odometry.

A namespace belongs to one robot, but nothing in ROS sees to that: two sites on one domain may both
have an r001, and Nav2's controller may have been left running. Then two programs send to one
`cmd_vel`, or two bases speak on one `odom`. An edge node that finds that stands and says so.

A program that was killed stays in the graph until the middleware misses it, 20 s with Fast DDS. So
publishers that go by one name, as before and after a restart, count only while two are heard: then
the numbers of their messages jump back and forth.
"""

from collections import Counter
from random import uniform
from typing import FrozenSet, Iterable, Iterator, Optional

from rclpy.node import Node
from rclpy.qos import QoSProfile, ReliabilityPolicy
from robot_swarm_orch.domain.node_kinds import WATCHDOG
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.nodes.messages.wire_checks import type_name
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox, Traffic
from robot_swarm_orch.nodes.topics import CMD_VEL, ODOM, Topic

PERIOD_S = 0.5
"""How often the graph is asked; only who is found twice in a row is no passer-by [s]."""

QUESTIONS_PER_S = 6.0
"""
Of all robots in a process. ROS goes through every endpoint of the fleet for an answer, which takes
0.3 ms among 100 robots: in a simulation each is asked about less often, and not all at once.
"""

GONE_S = 25.0
"""After this time no middleware remembers a program that was killed [s]."""

_QOS = QoSProfile(depth=64, reliability=ReliabilityPolicy.BEST_EFFORT)


class CompetingPublishers:
    """Watches the topics of one robot that must have a single publisher."""

    def __init__(self, node: Node, message: Optional[type], guests: Iterable[str] = (),
                 robots: int = 1, needs_watchdog: bool = False):
        """
        Look at the topics of a node, which publishes `cmd_vel` as `message`; None: it does not.

        guests: names of nodes that may publish too, such as a joystick's. robots: in the process.
        needs_watchdog: also complain if `cmd_vel_watchdog` is not among the publishers.
        """
        self.word = ''
        self._was_found, self._due_s = False, 0.0
        self._topics = [_Watched(node, topic, kind, frozenset((*guests, WATCHDOG)))
                        for topic, kind in ((CMD_VEL, message), (ODOM, ODOM.message)) if kind]
        self._node, self._message, self._needs_watchdog = node, message, needs_watchdog
        self._alone_s = max(PERIOD_S, robots * len(self._topics) / QUESTIONS_PER_S)

    def look(self, now_s: float) -> str:
        """Return who else is there, '' if nobody; the graph is asked now and then only."""
        if now_s >= self._due_s:
            found = '; '.join(filter(None, (topic.look(now_s) for topic in self._topics)))
            self._due_s = now_s + (PERIOD_S if found else self._alone_s * uniform(0.5, 1.0))
            self.word = found if self._was_found else ''
            if self._needs_watchdog and (missing := self._missing_watchdog()):
                self.word, self._due_s = missing, now_s + PERIOD_S
            self._was_found = bool(found)
        return self.word

    def _missing_watchdog(self) -> str:
        name = self._node.resolve_topic_name(CMD_VEL.template)
        types = {one.topic_type for one in self._node.get_publishers_info_by_topic(name)
                 if one.node_name == WATCHDOG}
        if types and self._message and type_name(self._message) not in types:
            return SafetyDetail.NO_WATCHDOG(
                fault=f'that node publishes another type on {name}: correct its cmd_vel_stamped')
        if types:
            return ''
        return SafetyDetail.NO_WATCHDOG(fault=f'that node does not publish on {name}')

    def close(self) -> None:
        """Listen to nobody any more."""
        for topic in self._topics:
            topic.forget()


class _Watched:
    """One topic that must have a single publisher."""

    def __init__(self, node: Node, topic: Topic, message: type, guests: FrozenSet[str]):
        self._node, self._message, self._guests = node, message, guests
        self._name = node.resolve_topic_name(topic.template)
        self._inbox: Optional[Inbox] = None
        self._since_s = 0.0  # when it began to listen

    def look(self, now_s: float) -> str:
        """Return in words who publishes here, '' if it is one."""
        if self._node.count_publishers(self._name) <= 1:
            self.forget()
            return ''
        names = Counter(
            f'{info.node_namespace.rstrip("/")}/{info.node_name}'
            for info in self._node.get_publishers_info_by_topic(self._name)
            if info.node_name not in self._guests)
        if len(names) > 1:
            return f'{" and ".join(sorted(names))} publish on {self._name}'
        if sum(names.values()) > 1 and self._are_heard(now_s):
            return f'two nodes named {next(iter(names))} publish on {self._name}'
        return ''

    def _are_heard(self, now_s: float) -> bool:
        """Return whether more than one of several publishers of one name is alive."""
        if self._inbox is None:
            self._since_s = now_s
            self._inbox = Inbox(self._node, self._message, self._name, _QOS, Traffic())
        numbers = list(self._numbers(self._inbox))
        known = [number for number in numbers if number is not None]
        if len(known) < len(numbers):
            return now_s - self._since_s > GONE_S
        return has_two_voices(known)

    def _numbers(self, inbox: Inbox) -> Iterator[Optional[int]]:
        """Yield the publication numbers of what was heard; None where the middleware has none."""
        for _ in range(_QOS.depth):
            taken = inbox.handle.take(self._message, True)
            if taken is None:
                return
            yield taken[1]['publication_sequence_number']

    def forget(self) -> None:
        """Listen no longer."""
        if self._inbox is not None:
            self._inbox.close(self._node)
            self._inbox = None


def has_two_voices(numbers: Iterable[int]) -> bool:
    """
    Return whether publication numbers, in the order of arrival, come from two publishers.

    Those of one publisher grow. Of two that take turns, one has to be behind the other.
    """
    numbers = list(numbers)
    return any(after <= before for before, after in zip(numbers, numbers[1:]))

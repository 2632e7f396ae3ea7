# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks that a robot's topics have matching publishers and subscribers, and explains why not.

A topic without a publisher is silent like one whose driver hangs, and a base that listens for
another type, or in another namespace, just does not move. ROS says nothing of either. So an edge
node counts who is there, names the topic, and asks ROS's graph who comes close.

`look` returns {key of the topic: sentence}: what keeps the robot from its work, and who speaks to
it without being heard.
"""

from math import inf
from typing import Any, Dict, Iterable, List, Mapping, Optional, Tuple, TYPE_CHECKING

from geometry_msgs.msg import Twist
from rclpy.node import Node
from rclpy.qos import DurabilityPolicy, QoSProfile, ReliabilityPolicy
from robot_swarm_orch.edge.hosted_agent import HostedAgent
from robot_swarm_orch.edge.task_runner import Phase
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire_checks import type_name
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox

if TYPE_CHECKING:
    from robot_swarm_orch.nodes.robot.hosted_robot import HostedRobot
    from robot_swarm_orch.nodes.robot.settings import EdgeParams

# DDS needs a moment to find out who is there, longer in a large fleet [s].
GRACE_S = 5.0
# Who else has what is missing is looked up this often [s]. That takes milliseconds in a large
# fleet, so a process that hosts many robots names the topic and leaves it at that.
SEARCH_S = 10.0
# A payload device answers within this time [s].
ANSWER_S = 5.0
# One robot of a process after the other looks for publishers that it cannot hear [s].
TURN_S = 0.5
_NEAR_MAX = 3


class Line:
    """One topic of a robot, seen from its end (an Inbox or an Outlet)."""

    def __init__(self, node: Node, name: str, end: Any, message: type, means: str = '',
                 searches: bool = True):
        """`means`: what it is for the robot that nobody is there; '': it can do without."""
        self._searches = searches
        self.name, self.type, self.means = node.resolve_topic_name(name), type_name(message), means
        self._node, self._end = node, end
        self.listens = hasattr(end, 'newest')
        self._alone_s: Optional[float] = None
        self._searched_s, self._word = -inf, ''

    @property
    def is_choosy(self) -> bool:
        """Return whether there are publishers whose profile is less than what it asks for."""
        return self.listens and self._end.qos.reliability == ReliabilityPolicy.RELIABLE

    def partners(self) -> int:
        """Return how many publishers it hears, or how many subscriptions hear it."""
        return self._end.handle.publisher_count() if self.listens else self._end.listeners

    def lack(self, now_s: float) -> str:
        """Return what is missing, '' while somebody is there, or may be soon."""
        if self.partners():
            self._alone_s = None
            return ''
        if self._alone_s is None:
            self._alone_s, self._searched_s = now_s, -inf
        if now_s - self._alone_s < GRACE_S:
            return ''
        if now_s - self._searched_s >= SEARCH_S:
            self._searched_s = now_s
            does = 'publishes' if self.listens else 'subscribes to'
            self._word = (self._searches and self.unheard()
                          or f'no node {does} {self.name} ({self.type}){self._near()}')
        return f'{self._word}; {self.means}'

    def unheard(self) -> str:
        """Return who is on the topic without being matched, and why; '' if nobody is."""
        node = self._node
        if self.listens:
            there, does = node.get_publishers_info_by_topic(self.name), 'publishes'
        else:
            there, does = node.get_subscriptions_info_by_topic(self.name), 'subscribes to'
        for other in there:
            who = f'{other.node_namespace.rstrip("/")}/{other.node_name}'
            if 'UNKNOWN' in who:  # found by DDS, but not yet by ROS
                who = 'a node'
            if other.topic_type != self.type:
                return (f'{who} {does} {other.topic_type} on {self.name}, but {self.type} is '
                        'expected')
            why = self._misfit(other.qos_profile) if self.listens else ''
            if why:
                return f'{who} publishes on {self.name} with incompatible QoS: {why}'
        return ''

    def _misfit(self, offered: QoSProfile) -> str:
        """Return which policy of a publisher is less than what is asked for, '' if none is."""
        asked = self._end.qos
        if (asked.reliability == ReliabilityPolicy.RELIABLE
                and offered.reliability == ReliabilityPolicy.BEST_EFFORT):
            return 'it is best effort, but must be reliable'
        if (asked.durability == DurabilityPolicy.TRANSIENT_LOCAL
                and offered.durability == DurabilityPolicy.VOLATILE):
            return 'it is volatile, but must be transient local'
        return ''

    def _near(self) -> str:
        """Return which other topics have the type and somebody at the other end."""
        if not self._searches:
            return ''
        node = self._node
        count = node.count_publishers if self.listens else node.count_subscribers
        found = [name for name, types in node.get_topic_names_and_types()
                 if self.type in types and name != self.name and count(name)]
        if not 0 < len(found) <= _NEAR_MAX:
            return ''
        return (f", but one does on {' and '.join(sorted(found))}: start that node in the robot's "
                'namespace, or remap the topic')


_MEANS = {topics.ODOM: 'the robot cannot move without odometry',
          topics.POSE: 'the robot cannot move until it is localized',
          topics.ROBOT_MAP: 'with map_match_min, the robot cannot move without a map',
          topics.SCAN: 'the robot cannot move without laser scans',
          topics.CMD_VEL: 'the mobile base receives no commands'}
_STOPS = (topics.ROBOT_STOP.key, topics.EMERGENCY_STOP.key)


def wiring_of(hosted: 'HostedRobot[HostedAgent]', node: Node, site_id: str, stops: Inbox,
              options: 'EdgeParams', place: Tuple[int, int] = (0, 1)) -> 'ConnectionChecks':
    """
    Return the wiring of a robot whose topics stand on `node`.

    stops: the inbox of the fleet's emergency stop. place: the robot's among so many of the
    process; they take turns to look for whom they cannot hear.
    """
    index, crowd = place
    lines = {}
    for topic, end in {**hosted.ends, topics.EMERGENCY_STOP: stops}.items():
        if not (topic.is_from_others or topic in (topics.CMD_VEL, topics.LOAD_COMMAND)):
            continue
        message, means = topic.message, _MEANS.get(topic, '')
        if topic is topics.CMD_VEL and not options.cmd_vel_stamped:
            message = Twist
        if topic.flow == topics.SCAN.flow:
            means = _MEANS[topics.SCAN] if hosted.agent.config.scan_required else ''
        lines[topic.key] = Line(node, topic.name(site=site_id), end, message, means, crowd == 1)
    return ConnectionChecks(hosted, lines, TURN_S * crowd, TURN_S * index)


def wiring_troubles(hosted: Iterable['HostedRobot[HostedAgent]'],
                    now_s: float) -> List[Tuple[int, str]]:
    """Return (level, sentence) of what the topics of hosted robots lack, one for each topic."""
    by_topic: Dict[str, List[str]] = {}
    for robot in hosted:
        for topic, word in robot.wiring.look(now_s).items():
            by_topic.setdefault(topic, []).append(f'{robot.robot}: {word}')
    return [(2 if topic in _STOPS else 1,
             words[0] + (f' (and {len(words) - 1} more robots)' if words[1:] else ''))
            for topic, words in by_topic.items()]


class ConnectionChecks:
    """The topics of one hosted robot."""

    def __init__(self, hosted: 'HostedRobot[HostedAgent]', lines: Mapping[str, Line],
                 period_s: float, first_s: float = 0.0):
        """Watch lines by topic key; every `period_s` also for publishers that go unheard."""
        self.found: Dict[str, str] = {}
        self._hosted, self._lines = hosted, dict(lines)
        self._period_s, self._first_s = period_s, first_s
        self._due_s: Optional[float] = None
        self._unheard: Dict[str, str] = {}

    def look(self, now_s: float) -> Dict[str, str]:
        """Return what is missing now [s, steady clock]."""
        if self._due_s is None:
            self._due_s = now_s + self._first_s
        if now_s >= self._due_s:
            self._due_s = now_s + self._period_s
            self._unheard = {key: line.unheard() for key, line in self._lines.items()
                             if line.is_choosy}
        found = {**self._unheard, **{key: line.lack(now_s) for key, line in self._lines.items()
                                     if line.means}}
        found[topics.LOAD_STATE.key] = (self._payload(now_s)
                                        or found.get(topics.LOAD_STATE.key, ''))
        self.found = {key: word for key, word in found.items() if word}
        return self.found

    def _payload(self, now_s: float) -> str:
        """Return what the payload device owes the robot, '' if nothing."""
        runner, line = self._hosted.agent.runner, self._lines[topics.LOAD_STATE.key]
        waits_s = runner.unanswered_s(now_s)
        if runner.phase == Phase.WORKING and not waits_s:
            waits_s = now_s - self._hosted.load_heard_s
        if waits_s < ANSWER_S and not runner.lacks_device:
            return ''
        asked = self._lines[topics.LOAD_COMMAND.key]
        if not line.partners():
            return (f'the payload device is missing: no node publishes {line.name} ({line.type}), '
                    f'and {asked.partners()} subscribe to {asked.name}')
        if runner.lacks_device:
            return ''
        what = 'cancel ' if runner.cancels else ''
        return (f'the payload device does not respond: it was asked to {what}{runner.action} on '
                f'{asked.name}, but has not confirmed on {line.name} for {waits_s:.0f} s')

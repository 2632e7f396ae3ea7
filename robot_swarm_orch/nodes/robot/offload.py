# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Non-blocking client for offloaded inference of one robot's camera images."""

from dataclasses import replace
import random
import secrets
import time
from typing import Mapping, Optional

from rclpy.node import Node
from rclpy.utilities import get_rmw_implementation_identifier
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.offload_wire import read_answer, write_question
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.perception.onboard.crop import Scissors
from robot_swarm_orch.perception.onboard.offload_client import (
    doubts, heeded, more_careful, OffloadClient)
from robot_swarm_orch.perception.onboard.offload_rules import read_rules
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.types import Image, Sight
from robot_swarm_orch.util.breaker import Breaker
from std_msgs.msg import Header

# After so many questions in a row without an answer in time, none for a while [s].
FAILURES, OPEN_S, LONGEST_S = 3, 2.0, 60.0
_HOLD_S = 0.3  # for the next image, and the next tick


def round_trip_s(info: Mapping[str, int], asked_ns: int, knows_arrival: bool) -> float:
    """
    Return the time from a question until its answer arrived, by the answer's message info.

    Cyclone DDS does not know the arrival: it gives the time of reading, which is a tick later.
    The publication time stands in then, unless it shows that the sender's clock is wrong.
    """
    sent_ns, received_ns = info['source_timestamp'], info['received_timestamp']
    if not knows_arrival and asked_ns <= sent_ns <= received_ns:
        received_ns = sent_ns
    return 1e-9 * (received_ns - asked_ns)


class Offload:
    """What goes to perception nodes, and what comes back."""

    def __init__(self, robot: str, config: RobotConfig, eye: DetectorOptions, rules: str,
                 node: Node, host: Host):
        """Open the topics; ConfigError for rules that are none. host: as LaneCamera has it."""
        self._robot, self._config, self._eye = robot, config, eye
        self._look = OffloadClient(
            read_rules(rules), Breaker(FAILURES, OPEN_S, LONGEST_S, rng=random.Random()),
            secrets.randbits(61))
        self._scissors, self._wire, self._metrics = Scissors(), host.wire, host.metrics
        self._event_log = host.event_log
        self._out = host.endpoints.outlet(node, topics.LOOK_REQUEST)
        self._in = host.endpoints.inbox(node, topics.LOOK_ANSWER, robot=robot)
        self._trip = self._metrics.histogram('offload_s')
        self._metrics.count('offload_open', 0)
        self._was_closed, self._sent_ns = True, 0
        self._blocked: Optional[Sight] = None
        self._until_s = 0.0
        self._knows_arrival = (host.endpoints.link is not None
                               or 'cyclonedds' not in get_rmw_implementation_identifier())

    def held(self, sight: Sight) -> Sight:
        """Return a sight that is blocked while the last answer says so."""
        if self._blocked is None or time.monotonic() > self._until_s:
            return sight
        return more_careful(sight, self._blocked)

    def hear(self, sight: Sight) -> bool:
        """Take in what has been answered in time; return whether that newly blocks the lane."""
        now_s = time.monotonic()
        was_blocked = self._blocked is not None and now_s <= self._until_s
        self._blocked = self._blocked if was_blocked else None
        for msg, told in self._in.all_told():
            answer = self._wire.hear(read_answer, msg)
            if answer is None or answer.robot != self._robot:
                self._metrics.count('offloads.refused')
                continue
            took_s = round_trip_s(told, self._sent_ns, self._knows_arrival)
            question = self._look.hear(answer.seq, took_s, now_s)
            if question is None:
                self._metrics.count('offloads.late')
                continue
            self._metrics.count('offloads.answered')
            self._trip.observe(took_s)
            careful = heeded(replace(sight, blocked=False), question, answer.seen, self._eye,
                             self._config)
            self._blocked = careful if careful.blocked else None
            # Until the next answer can be there.
            self._until_s = now_s + question.rule.every_s + question.rule.deadline_s + _HOLD_S
        if self._look.gives_up(now_s):
            self._metrics.count('offloads.missed')
        self._note_circuit()
        return self._blocked is not None and not was_blocked

    def ask(self, image: Image, watch: object, sight: Sight, before: Optional[Sight],
            header: Header) -> None:
        """Ask about an image, if a rule says so; `sight` is what `watch` made of it."""
        now_s = time.monotonic()
        wanted = self._look.wants(doubts(watch, sight, image, self._eye), now_s)
        crop = None if wanted is None else self._scissors.cut(image, wanted[1])
        if wanted is None or crop is None:
            return
        question = self._look.ask(wanted[0], crop, before, now_s)
        msg = write_question(question, self._robot, header)
        self._sent_ns = time.time_ns()
        self._out.send(msg)
        self._metrics.count('offloads.asked')

    def _note_circuit(self) -> None:
        """Tell when perception nodes are given up for a while, and when one answers again."""
        is_closed = self._look.breaker.is_closed
        if is_closed != self._was_closed:
            self._was_closed = is_closed
            self._metrics.count('offload_open', -1 if is_closed else 1)
            self._event_log.event('offload_resumed' if is_closed else 'offload_paused',
                                  robot_id=self._robot)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A report of robots that make no progress: its text, and its form among the leader's waits."""

from dataclasses import asdict, dataclass
import json
from typing import Optional, Tuple

from robot_swarm_orch.domain.reasons import Reason
from robot_swarm_orch.domain.robot_reasons import Diagnosis, StallCause
from robot_swarm_orch.util.wording import joined

WAIT_KIND = 'stall'
"""The kind of a row of the leader's waits that carries a stall."""


CAUSES = {code.name: code for code in StallCause.codes()}
"""The causes by name. The most specific come first."""

OBSTRUCTED = StallCause.OBSTRUCTED.name
LIVELOCK = StallCause.LIVELOCK.name


@dataclass(frozen=True)
class Stall:
    """
    Robots that get no nearer to their goals, for one cause or at one place.

    places: names of where they are. node: the first of these. for_s: the longest time without
    progress [s]. cause: a key of CAUSES. culprit: the robot, device or place that it is about.
    Without robots, it is an obstacle that stays, and its place is the lane.
    """

    robots: Tuple[str, ...]
    places: Tuple[str, ...]
    node: int
    for_s: float
    cause: str
    culprit: str = ''

    @property
    def explanation(self) -> Reason:
        """Return the cause with its culprit."""
        return CAUSES.get(self.cause, StallCause.UNKNOWN)(culprit=self.culprit)

    @property
    def remedy(self) -> str:
        """Return what an operator can do."""
        return self.explanation.remedy()

    @property
    def text(self) -> str:
        """Return how long, who, where and why."""
        if not self.robots:
            return Diagnosis.LANE_OBSTRUCTED(lane=self.culprit, for_s=self.for_s)
        return Diagnosis.STALL(for_s=self.for_s, robots=joined(self.robots),
                               places=joined(self.places), why=self.explanation)

    @property
    def labels(self) -> Tuple[str, str, str]:
        """Return the labels of its metric: robots, place and cause."""
        return joined(self.robots), self.places[0], self.cause

    def as_wait(self) -> Tuple[str, int, str, str, float]:
        """Return a row of the waits. No robot has its name, so earlier releases ignore it."""
        return (f'{WAIT_KIND} {(self.robots or self.places)[0]}', self.node, WAIT_KIND,
                json.dumps(asdict(self), separators=(',', ':')), self.for_s)


def stall_from_json(text: str) -> Optional[Stall]:
    """Return the stall in the holder column of such a row; None if it is malformed."""
    try:
        row = json.loads(text)
        stall = Stall(tuple(map(str, row['robots'])), tuple(map(str, row['places'])),
                      int(row['node']), float(row['for_s']), str(row['cause']),
                      str(row['culprit']))
    except (KeyError, OverflowError, TypeError, ValueError):
        return None
    return stall if stall.places and (stall.robots or stall.cause == OBSTRUCTED) else None

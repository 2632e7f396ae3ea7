# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Obstacle reports that robots exchange directly, without a coordinator.

Each robot writes what it saw itself, and nothing else. Its news hold all of that and a number that
grows, so of each robot the newest news count. Whatever order they come in, however often, over
whom: who has heard the same news knows the same (a state-based CRDT: one register a robot, joined
by the higher number). Of what several robots say of one node, the last look counts.

The news advise: robots go round what they tell of. They never free a node or give one.
"""

from math import inf
from typing import Dict, FrozenSet, List, Mapping, Optional, Tuple

from robot_swarm_orch.site import Site
from robot_swarm_orch.types import FloorNews, Sighting

Way = Tuple[int, int]
"""From a neighbouring node, or from ANYWHERE, to a node."""

ANYWHERE = -1

LASTS_S = 180.0
"""So long what somebody saw counts; then a robot may go and look again [s]."""

PERSON, PERSON_LASTS_S = 'person', 10.0
"""What cameras call a person, and how long one counts: people go on [s]."""

PERSON_COST_S = 10.0
"""What driving into a node costs near which a person was just seen [s]."""

SIGHTINGS_MAX = 16
"""More than this one robot does not remember; the oldest go first."""

ANSWER_S = 0.5
"""Who is asked what it knows answers within this time, so that not all speak at once [s]."""

# Something new is told at once and again after these times, since words get lost [s].
_AGAIN_S = (0.15, 0.3, 0.6)
# What still counts is repeated this often, for who has missed all of that [s].
_REPEAT_S = 5.0


class ObstacleBoard:
    """All news that were heard; one for all robots of a process, or for a coordinator."""

    def __init__(self) -> None:
        """Know of nothing."""
        self._news: Dict[str, Tuple[int, Dict[Way, Tuple[str, float]]]] = {}
        self._blocked: Dict[Way, Tuple[str, float, str]] = {}
        self._is_stale, self._until_s = False, inf

    def hear(self, now_s: float, news: FloorNews) -> bool:
        """Take in a robot's news; return whether they are newer than what is known of it."""
        known = self._news.get(news.robot)
        if known is not None and known[0] >= news.seq:
            return False
        self._news[news.robot] = news.seq, {
            (one.start, one.node): (one.what, now_s - one.age_s) for one in news.sightings}
        self._is_stale = True
        return True

    def blocked(self, now_s: float) -> Mapping[Way, Tuple[str, float, str]]:
        """Return way -> (what lies there, when it was seen last [s], by whom)."""
        if self._is_stale or now_s >= self._until_s:
            last: Dict[Way, Tuple[float, str, str]] = {}
            for robot, (_, seen) in self._news.items():
                for way, (what, seen_s) in seen.items():
                    if now_s - seen_s < _lasts_s(what):
                        last[way] = max(last.get(way, (-inf, '', '')), (seen_s, robot, what))
            self._blocked = {way: (what, seen_s, robot)
                             for way, (seen_s, robot, what) in sorted(last.items()) if what}
            self._is_stale = False
            self._until_s = min((seen_s + _lasts_s(what)
                                 for what, seen_s, _ in self._blocked.values()), default=inf)
        return self._blocked

    def barred(self, now_s: float, site: Site) -> FrozenSet[Way]:
        """Return the ways of a site (from, to) that something bars, each in both directions."""
        return frozenset(way for start, node in self.blocked(now_s) if start != ANYWHERE
                         for way in ((start, node), (node, start)) if site.is_edge(*way))

    def people(self, now_s: float, site: Site) -> Dict[int, float]:
        """Return the cost of driving into each node of a site near which a person was seen [s]."""
        return {node: PERSON_COST_S for (_, node), (what, _, _) in self.blocked(now_s).items()
                if what == PERSON and site.is_point(node)}

    def all_news(self, now_s: float) -> List[FloorNews]:
        """Return what is known of each robot that saw something, for who comes new."""
        return [news_of(now_s, robot, seq, seen) for robot, (seq, seen) in self._news.items()
                if any(now_s - seen_s < _lasts_s(what) for what, seen_s in seen.values())]


def _lasts_s(what: str) -> float:
    """Return how long a sighting counts [s]."""
    return PERSON_LASTS_S if what == PERSON else LASTS_S


def news_of(now_s: float, robot: str, seq: int, seen: Mapping[Way, Tuple[str, float]],
            asks: bool = False) -> FloorNews:
    """Return the news about what a robot saw, way -> (what, when [s])."""
    return FloorNews(robot, seq, tuple(
        Sighting(node, what, now_s - seen_s, start)
        for (start, node), (what, seen_s) in seen.items()
        if now_s - seen_s < _lasts_s(what)), asks)


class OwnObstacles:
    """What one robot saw, and when to tell it."""

    def __init__(self, robot: str, board: ObstacleBoard):
        """Have seen nothing; `board` is what the robot goes by itself."""
        self.board = board
        self._robot, self._seq, self._has_asked = robot, 0, False
        self._seen: Dict[Way, Tuple[str, float]] = {}
        self._due: List[float] = []

    def note(self, now_s: float, node: int, what: str, start: int = ANYWHERE) -> None:
        """Write down what lies on the way to a node, '' for nothing; what goes on, each second."""
        way = start, node
        known = self._seen.pop(way, None)
        if known is not None and known[0] == what and now_s - known[1] < 1.0:
            self._seen[way] = known
            return
        self._seen[way] = what, now_s
        while len(self._seen) > SIGHTINGS_MAX:
            del self._seen[next(iter(self._seen))]
        self._seq += 1
        if known is None or known[0] != what:
            self._due = [now_s, *(now_s + after_s for after_s in _AGAIN_S)]

    def answer(self, now_s: float, after_s: float) -> None:
        """Tell all of it soon, for somebody who has just come."""
        if self._seen and not self._due:
            self._due = [now_s + after_s]

    def due(self, now_s: float, incarnation: int) -> Optional[FloorNews]:
        """Return what to tell now, None if nothing; a robot that has not joined is silent."""
        if not incarnation:
            return None
        asks = not self._has_asked
        if not asks and not (self._due and now_s >= self._due[0]):
            return None
        self._has_asked = True
        self._due = [due_s for due_s in self._due if due_s > now_s]
        news = news_of(now_s, self._robot, incarnation << 32 | self._seq, self._seen, asks)
        if news.sightings and not self._due:
            self._due = [now_s + _REPEAT_S]
        self.board.hear(now_s, news)
        return news

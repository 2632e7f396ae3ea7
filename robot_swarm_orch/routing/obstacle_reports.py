# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Obstacle reports: what the fleet believes to be in its lanes, and what that costs a route.

Each source publishes all its recent observations with a sequence number, and its highest number
applies. So messages may be lost, repeated, reordered or relayed (a state-based CRDT). Of the
observations of one lane, the latest applies. Reports are advice and change no reservation.
"""

from math import inf, log
from typing import Dict, FrozenSet, List, Mapping, NamedTuple, Optional, Tuple

from robot_swarm_orch.routing.lane_delays import directed, longest
from robot_swarm_orch.routing.obstacle_duration import expected_remaining_s
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import FloorNews, Sighting

Way = Tuple[int, int]
"""A lane as (start, end); with the start ANYWHERE, the surroundings of a node."""

ANYWHERE = -1

SOMETHING, OBJECT, PERSON = 'something', 'object', 'person'
"""What a lidar saw, what a camera saw and could not classify, and a camera's class for people."""

CLEAR = ''
"""The `what` of a free lane, as FloorSighting.msg defines it."""

OPERATOR = 'operator_'
"""The prefix of the sources that stand for an operator's `unblock`."""

LASTS_S, PERSON_LASTS_S = 180.0, 10.0
"""An observation is forgotten after this long; that of a person near a node sooner [s]."""

FRESH_S = 6.0
"""A report that nobody has confirmed for this long needs another look [s]."""

LASTING_S = 22.0
"""An obstacle is lasting if it is expected to delay a robot by this much [s]."""

PERSON_COST_S = 10.0
"""The cost of entering a node near which a person was just seen [s]."""

SIGHTINGS_MAX = 16
"""A source keeps this many observations, and drops the oldest."""

ANSWER_S = 0.5
"""Answers to a robot that has just started are spread over this time [s]."""

_RESEND_S = (0.0, 0.15, 0.3, 0.6)  # a change is sent several times, as messages get lost
_CONFIRM_S, _REPEAT_S = 1.5, 5.0   # until a confirmation is sent; between unchanged messages
_UPDATE_S = 1.0                    # observations and delays are renewed no more often
_DELAY_STEP = 1.25                 # delays are powers of this, so that route tables stay valid


class LaneReport(NamedTuple):
    """
    The latest observation of a lane; times are on the clock of the board's process [s].

    ends_s: when the obstacle will be gone, if its source knows. passing_s: the time lost by
    driving around it within the lane, if that is possible. position: a point of it [m; map frame].
    """

    start: int
    end: int
    what: str
    first_seen_s: float
    last_seen_s: float
    source: str
    ends_s: Optional[float] = None
    passing_s: Optional[float] = None
    position: Optional[Tuple[float, float]] = None

    @property
    def seen_for_s(self) -> float:
        """Return how long the obstacle is known to have been there."""
        return self.last_seen_s - self.first_seen_s

    @property
    def expires_s(self) -> float:
        """Return when the observation is forgotten."""
        is_brief = self.what == PERSON and self.start == ANYWHERE
        return min(self.last_seen_s + (PERSON_LASTS_S if is_brief else LASTS_S),
                   inf if self.ends_s is None else self.ends_s)

    @property
    def is_lasting(self) -> bool:
        """Return whether, when it was last seen, driving up to the obstacle was pointless."""
        return self.passing_s is None and self.remaining_s(self.last_seen_s) >= LASTING_S

    def is_fresh(self, now_s: float) -> bool:
        """Return whether the obstacle was seen a moment ago."""
        return now_s - self.last_seen_s < FRESH_S

    def remaining_s(self, now_s: float) -> float:
        """Return how much longer the obstacle is expected to stay."""
        if self.ends_s is not None:
            return max(0.0, self.ends_s - now_s)
        return expected_remaining_s(self.seen_for_s, now_s - self.last_seen_s)

    def delay_s(self, now_s: float) -> float:
        """Return the time that a robot is expected to lose in the lane."""
        return min(self.remaining_s(now_s), inf if self.passing_s is None else self.passing_s)

    def lanes(self, site: Site) -> List[Way]:
        """Return the directions of the lane that a site has; the source's may be another one."""
        return [lane for lane in ((self.start, self.end), (self.end, self.start))
                if site.is_edge(*lane)]


def undirected(lane: Way) -> Way:
    """Return the key of a lane in `ObstacleBoard.reports`."""
    return min(lane), max(lane)


class ObstacleBoard:
    """The reports that one process has received."""

    def __init__(self) -> None:
        """Start without reports."""
        self.vehicle_delays: Mapping[Way, float] = {}  # by tracked vehicles; set by the leader
        self._sources: Dict[str, Tuple[int, List[LaneReport]]] = {}
        self._blocked: Dict[Way, Tuple[str, float, str]] = {}
        self._reports: Dict[Way, LaneReport] = {}
        self._merged_s, self._valid_until_s = 0.0, inf

    def hear(self, now_s: float, news: FloorNews) -> bool:
        """Take in a source's message; return whether it is newer than the one known."""
        known = self._sources.get(news.robot)
        if known is not None and known[0] >= news.seq:
            return False
        self._sources[news.robot] = news.seq, [
            self._report_of(now_s, news.robot, one) for one in news.sightings]
        self._valid_until_s = -inf
        return True

    def _report_of(self, now_s: float, source: str, one: Sighting) -> LaneReport:
        first_s = seen_s = now_s - one.age_s
        if one.seen_for_s is not None:
            first_s -= one.seen_for_s
        elif known := self.report_on(now_s, (one.start, one.node)):  # from an earlier release
            first_s = min(first_s, known.first_seen_s)
        return LaneReport(one.start, one.node, one.what, first_s, seen_s, source,
                          None if one.remaining_s is None else seen_s + one.remaining_s,
                          one.passing_s, one.position)

    def _merge(self, now_s: float) -> None:
        """Find the latest observation of each lane."""
        in_order = sorted((one for _, reports in self._sources.values() for one in reports
                           if now_s < one.expires_s),
                          key=lambda one: (one.last_seen_s, one.source))
        latest = {(one.start, one.end): one for one in in_order}
        present = [one for one in in_order
                   if one.what != CLEAR and latest[one.start, one.end] is one]
        self._blocked = {(one.start, one.end): (one.what, one.last_seen_s, one.source)
                         for one in present}
        self._reports = {undirected((one.start, one.end)): one for one in present
                         if one.start != ANYWHERE}
        self._merged_s = now_s
        self._valid_until_s = min((min(one.expires_s, now_s + _UPDATE_S) for one in present),
                                  default=inf)

    def reports(self, now_s: float) -> Mapping[Way, LaneReport]:
        """Return the obstacles by `undirected` lane; a new object whenever costs may differ."""
        if now_s >= self._valid_until_s:
            self._merge(now_s)
        return self._reports

    def report_on(self, now_s: float, lane: Way) -> Optional[LaneReport]:
        """Return the report of an obstacle on a lane, seen from either end."""
        return self.reports(now_s).get(undirected(lane))

    def is_cleared_by_operator(self, lane: Way) -> bool:
        """Return whether the latest observation of a lane is an operator's."""
        latest = max((one for _, reports in self._sources.values() for one in reports
                      if (one.start, one.end) == lane),
                     key=lambda one: one.last_seen_s, default=None)
        return latest is not None and latest.source.startswith(OPERATOR)

    def blocked(self, now_s: float) -> Mapping[Way, Tuple[str, float, str]]:
        """Return (what, when last seen, source) by lane as reported, with people near nodes."""
        self.reports(now_s)
        return self._blocked

    def delays(self, now_s: float, site: Site) -> Dict[Way, float]:
        """Return what routes pay for each directed lane with an obstacle [s]."""
        return longest({
            lane: _DELAY_STEP ** round(log(max(1.0, one.delay_s(self._merged_s)), _DELAY_STEP))
            for one in self.reports(now_s).values() for lane in one.lanes(site)
        }, directed(self.vehicle_delays, site))

    def barred(self, now_s: float, site: Site) -> FrozenSet[Way]:
        """Return the directed lanes with an obstacle that cannot be passed, of any age."""
        return frozenset(lane for one in self.reports(now_s).values() if one.passing_s is None
                         for lane in one.lanes(site))

    def closed(self, now_s: float, site: Site, grace_s: float = 0.0) -> FrozenSet[Way]:
        """Return the directed lanes with a lasting obstacle that was fresh `grace_s` ago."""
        return frozenset(lane for one in self.reports(now_s).values()
                         if one.is_fresh(now_s - grace_s) and one.is_lasting
                         for lane in one.lanes(site))

    def people(self, now_s: float, site: Site) -> Dict[int, float]:
        """Return the cost of entering each node near which a person was just seen [s]."""
        return {node: PERSON_COST_S for (_, node), (what, seen_s, _) in self.blocked(now_s).items()
                if what == PERSON and now_s - seen_s < PERSON_LASTS_S and site.is_point(node)}

    def all_news(self, now_s: float) -> List[FloorNews]:
        """Return the message of each source that has observations, for a robot that starts."""
        return [FloorNews(source, seq, sightings)
                for source, (seq, reports) in self._sources.items()
                if (sightings := _sightings(now_s, reports))]


def _sightings(now_s: float, reports: List[LaneReport]) -> Tuple[Sighting, ...]:
    return tuple(Sighting(one.end, one.what, now_s - one.last_seen_s, one.start, one.seen_for_s,
                          None if one.ends_s is None else one.ends_s - one.last_seen_s,
                          one.passing_s, one.position)
                 for one in reports if now_s < one.expires_s)


def news_of(now_s: float, robot: str, seq: int, seen: Mapping[Way, Tuple[str, float]],
            asks: bool = False) -> FloorNews:
    """Return the message for single observations, given as lane -> (what, when [s])."""
    return FloorNews(robot, seq, _sightings(now_s, [
        LaneReport(*lane, what, seen_s, seen_s, robot)
        for lane, (what, seen_s) in seen.items()]), asks)


class OwnObstacles:
    """The observations of one source, and when to publish them."""

    def __init__(self, robot: str, board: ObstacleBoard, asks: bool = True):
        """Publish under a name, also to `board`; asks: begin by requesting the others' reports."""
        self.board = board
        self._source, self._seq, self._asks = robot, 0, asks
        self._seen: Dict[Way, LaneReport] = {}
        self._due_s: List[float] = []

    def report(self, now_s: float, lane: Way, what: str, remaining_s: Optional[float] = None,
               passing_s: Optional[float] = None, position: Optional[Tuple[float, float]] = None,
               since_s: float = inf) -> None:
        """Report or confirm an obstacle (see LaneReport); since_s: when it was first seen."""
        known = self.board.report_on(now_s, lane)
        first_s = min(now_s, since_s, known.first_seen_s if known else inf)
        self._record(LaneReport(*lane, what, first_s, now_s, self._source,
                                None if remaining_s is None else now_s + remaining_s,
                                passing_s, position))

    def clear(self, now_s: float, lane: Way) -> None:
        """Report that a lane is free, if an obstacle is reported from either end."""
        for one in (lane, lane[::-1]):
            if one in self.board.blocked(now_s):
                self._record(LaneReport(*one, CLEAR, now_s, now_s, self._source))

    def note(self, now_s: float, node: int, what: str, start: int = ANYWHERE) -> None:
        """Report what is near a node, or on the lane to it from `start`."""
        self.report(now_s, (start, node), what)

    def _record(self, new: LaneReport) -> None:
        lane, now_s = (new.start, new.end), new.last_seen_s
        old = self._seen.get(lane)
        is_same = old is not None and (old.what, old.passing_s) == (new.what, new.passing_s)
        if old is not None and is_same and now_s - old.last_seen_s < _UPDATE_S:
            return
        self._seen.pop(lane, None)
        self._seen[lane] = new
        if len(self._seen) > SIGHTINGS_MAX:
            del self._seen[next(iter(self._seen))]
        self._seq += 1
        known = self.board.blocked(now_s).get(lane)
        if not is_same or known is None or known[0] != new.what or now_s - known[1] >= FRESH_S:
            self._due_s = [now_s + after_s for after_s in _RESEND_S]
        else:
            self._send_by(known[1] + _CONFIRM_S)

    def _send_by(self, due_s: float) -> None:
        if not self._due_s or due_s < self._due_s[0]:
            self._due_s[:1] = [due_s]

    def answer(self, now_s: float, after_s: float) -> None:
        """Publish all observations soon, for a robot that has just started."""
        if self._seen:
            self._send_by(now_s + after_s)

    def due(self, now_s: float, incarnation: int) -> Optional[FloorNews]:
        """Return the message to publish now, if any; a robot that has not joined sends none."""
        if not incarnation or not (self._asks or self._due_s and now_s >= self._due_s[0]):
            return None
        news = FloorNews(self._source, incarnation << 32 | self._seq,
                         _sightings(now_s, list(self._seen.values())), self._asks)
        self._asks, self._due_s = False, [due_s for due_s in self._due_s if due_s > now_s]
        if news.sightings:
            self._send_by(now_s + _REPEAT_S)
        self.board.hear(now_s, news)
        return news

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a client knows of the stops in a fleet, and who has confirmed a stop or a release."""

from collections import Counter
from dataclasses import dataclass, replace
from datetime import datetime, timezone
from math import inf
from typing import Dict, Iterable, List, Optional, Sequence, Tuple, TYPE_CHECKING

from robot_swarm_orch.domain.stops.relay import FRESH_S, PERIOD_S, Stops, StopState
from robot_swarm_orch.domain.stops.stop_set import (
    earlier_id, OVERFLOW, published_s, stop_id, STOPS_MAX)
from robot_swarm_orch.types import EmergencyStop, Report

if TYPE_CHECKING:
    from robot_swarm_orch.util.documents import Document

# A robot that reports a stop for this long without publishing its stops runs an older release [s].
_OLDER_RELEASE_S = 2.0 * PERIOD_S
_REJECTED_SEQ = 1 << 62

NO_REASON = 'via the gateway', 'from the web UI'
"""What clients send for a stop without a reason."""


@dataclass(frozen=True)
class HeldStop:
    """A stop in force, and who keeps it."""

    stop: EmergencyStop
    robots: Tuple[str, ...] = ()
    coordinators: Tuple[str, ...] = ()

    @property
    def stop_id(self) -> str:
        """Return the id by which a release names it."""
        return stop_id(self.stop)

    def is_of(self, robot: str) -> bool:
        """Return whether its scope is a robot, or the fleet ('')."""
        return not self.stop.is_fleet and robot in self.robots if robot else self.stop.is_fleet

    def to_plain(self) -> 'Document':
        """Return it as JSON can carry it."""
        stop = self.stop
        time = datetime.fromtimestamp(published_s(stop), timezone.utc)
        return {'id': self.stop_id, 'scope': 'fleet' if stop.is_fleet else 'robot',
                'source': stop.source, 'reason': stop.reason,
                'time': f'{time:%Y-%m-%dT%H:%M:%S}Z' if published_s(stop) else None,
                'robots': list(self.robots), 'coordinators': list(self.coordinators)}

    def __str__(self) -> str:
        """Return scope, source and reason, for people."""
        stop = self.stop
        return (f'stop of {"all robots" if stop.is_fleet else ", ".join(self.robots)} by '
                f'{stop.source or "an unknown source"}'
                + (f' ({stop.reason})' if stop.reason else ''))


def naming(release: EmergencyStop, held: Iterable[HeldStop], robot: str) -> EmergencyStop:
    """Return a release that names the stops of one scope: of a robot, or of the fleet ('')."""
    return replace(release, ends=tuple(one.stop_id for one in held if one.is_of(robot)))


def affecting(held: Iterable[HeldStop], robots: Iterable[str]) -> List[HeldStop]:
    """Return the stops that keep any of some robots stopped; '' stands for all robots."""
    meant = set(robots)
    return [one for one in held
            if one.stop.is_fleet or '' in meant or not meant.isdisjoint(one.robots)]


def summary(held: Iterable[HeldStop], omitted: Sequence[str] = ()) -> List[str]:
    """Return a line for each stop, and one for all repeats of a stop, without omitted reasons."""
    held = [replace(one, stop=replace(one.stop, reason='')) if one.stop.reason in omitted else one
            for one in held]
    return [text + (f', {count} times: does its source still publish it?' if count > 2 else '')
            for text, count in Counter(map(str, held)).items()]


def older_release_notice(robots: Sequence[str]) -> str:
    """Return why a release of the fleet has left some robots stopped."""
    return (f'still stopped: {", ".join(robots)}. Release 0.1 cannot tell a stop of the fleet '
            "from a robot's own stop, so check each of these robots and release it by name")


class StopOverview:
    """The newest state of each robot and coordinator; times are on the client's clock [s]."""

    def __init__(self) -> None:
        """Start without any."""
        self.enrolled: Tuple[str, ...] = ()  # as a coordinator listed them with its last stop
        self._robots: Dict[str, Tuple[Stops, float]] = {}
        self._coordinators: Dict[str, Tuple[Stops, float]] = {}
        self._unexplained_s: Dict[str, float] = {}  # since when it reports a stop without a state

    def receive(self, state: StopState, now_s: float) -> None:
        """Take in a state."""
        for holder in state.holders:
            if state.is_coordinator:
                self._coordinators[holder] = state.stops, now_s
            else:
                self._robots[holder] = state.stops, now_s
                self._unexplained_s.pop(holder, None)
        if state.is_coordinator and state.stops:
            self.enrolled = state.enrolled

    def receive_report(self, report: Report, now_s: float) -> None:
        """Take in whether a robot is stopped, which robots of every release report."""
        if not report.emergency_stop:
            self._unexplained_s.pop(report.robot, None)
        elif self._stops_of(report.robot, now_s - FRESH_S) is None:
            self._unexplained_s.setdefault(report.robot, now_s)

    def held(self, now_s: float) -> List[HeldStop]:
        """Return the stops in force: those of the fleet first, then the oldest first."""
        found: Dict[str, Tuple[EmergencyStop, List[str], List[str]]] = {}
        for is_coordinator, holders in enumerate((self._robots, self._coordinators)):
            for holder, (stops, received_s) in sorted(holders.items()):
                for stop in stops if now_s - received_s <= FRESH_S else ():
                    _, robots, coordinators = found.setdefault(stop_id(stop), (stop, [], []))
                    (coordinators if is_coordinator else robots).append(holder)
        return sorted((HeldStop(stop, tuple(robots), tuple(coordinators))
                       for stop, robots, coordinators in found.values()),
                      key=lambda one: (not one.stop.is_fleet, one.stop.sent_ns))

    def older_robots(self) -> List[str]:
        """Return the robots that report a stop without listing it, as those of release 0.1 do."""
        return sorted(self._unexplained_s)

    def for_all_releases(self, release: EmergencyStop) -> EmergencyStop:
        """
        Return a release that robots of earlier releases read as it is meant.

        Those of eb45212d may know a stop by another id. Those of 0.1 would end their own stop
        with that of the fleet, so they get a `seq` that they reject.
        """
        ends = release.ends or ()
        others = (earlier_id(stop) for holders in (self._robots, self._coordinators)
                  for stops, _ in holders.values() for stop in stops if stop_id(stop) in ends)
        is_guarded = release.is_fleet and self._unexplained_s
        return replace(release, ends=tuple(dict.fromkeys((*ends, *others))),
                       seq=release.seq | _REJECTED_SEQ if is_guarded else release.seq)

    def knows_coordinator(self, name: str) -> bool:
        """Return whether a coordinator's state was ever received."""
        return name in self._coordinators

    def lacks_state(self, robot: str, now_s: float) -> bool:
        """Return whether a robot reports a stop, and its state is still to be expected."""
        return now_s - self._unexplained_s.get(robot, -inf) < _OLDER_RELEASE_S

    def robots_since(self, since_s: float) -> List[str]:
        """Return the robots whose state was received since some time."""
        return [robot for robot, (_, received_s) in self._robots.items() if received_s >= since_s]

    def confirms(self, robot: str, act: EmergencyStop, report: Optional[Report], since_s: float,
                 now_s: float) -> Optional[bool]:
        """
        Return whether a robot confirms an act that was first sent at `since_s`; None: no news.

        report: its newest one since then, if any. That a robot is stopped confirms no stop, since
        it may be another one, whose release would then let the robot go.
        """
        stops = self._stops_of(robot, since_s)
        names = {stop_id(stop) for stop in stops or ()}
        if act.active and stops is not None:
            return stop_id(act) in names or len(stops) > STOPS_MAX and any(
                stop.source == OVERFLOW and stop.is_fleet == act.is_fleet for stop in stops)
        if stops is not None and names.isdisjoint(act.ends or ()):
            return True
        if report is None:
            return None if stops is None else False
        if act.active:
            return robot in self._unexplained_s and not self.lacks_state(robot, now_s)
        return not report.emergency_stop

    def _stops_of(self, robot: str, since_s: float) -> Optional[Stops]:
        """Return a robot's stops, None if none of its states was received since some time."""
        stops, received_s = self._robots.get(robot, ((), -inf))
        return stops if received_s >= since_s else None

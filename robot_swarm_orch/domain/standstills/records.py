# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A stop, the messages that carry stops, and the queries of the stop record."""

from dataclasses import dataclass, replace
from enum import IntEnum
from typing import Callable, Dict, Iterable, Iterator, NamedTuple, Optional, Tuple

from robot_swarm_orch.errors import StorageError

PAGE_MAX = 500
END_OF_TIME_MS = 1 << 47
DAY_MS = 86_400_000
DURATION_MAX_MS = DAY_MS + 3_600_000
"""A stop that goes on for days is recorded as one for each day."""


@dataclass(frozen=True)
class Standstill:
    """One stop of one robot; `msg/Standstill.msg` explains the fields. None means unknown."""

    robot: str
    stop_id: int
    begin_ms: int
    duration_ms: int
    ended: bool
    cause: str
    detail: Optional[str] = None
    x_m: Optional[float] = None
    y_m: Optional[float] = None
    yaw_rad: Optional[float] = None
    position_error_m: Optional[float] = None
    place: Optional[str] = None
    order_id: Optional[str] = None
    carrying: bool = False
    lost_time: bool = False
    driven_ms: int = 0
    fleet_cause: Optional[str] = None
    fleet_detail: Optional[str] = None
    explained_ms: int = 0

    @property
    def end_ms(self) -> int:
        """Return the last time at which the robot is known to have been in this stop."""
        return self.begin_ms + self.duration_ms

    @property
    def best_cause(self) -> str:
        """Return the most specific cause that is known."""
        return self.fleet_cause or self.cause

    def merged(self, other: 'Standstill') -> 'Standstill':
        """Return what two versions of a stop say together; their order does not matter."""
        latest = max(self, other, key=lambda one: (one.ended, one.duration_ms))
        explained = max(self, other, key=lambda one: (
            one.explained_ms, one.fleet_cause or '', one.fleet_detail or ''))
        # A delayed message can only make a corrected time later.
        return replace(latest, begin_ms=min(self.begin_ms, other.begin_ms),
                       order_id=explained.order_id, lost_time=explained.lost_time,
                       fleet_cause=explained.fleet_cause, fleet_detail=explained.fleet_detail,
                       explained_ms=explained.explained_ms)


@dataclass(frozen=True)
class Batch:
    """Stops that a robot sends; sent_ms: its own ROS time."""

    robot: str
    batch_id: int
    sent_ms: int
    stops: Tuple[Standstill, ...]


@dataclass(frozen=True)
class Receipt:
    """The (robot, batch id) of batches that a coordinator has stored."""

    batches: Tuple[Tuple[str, int], ...]


@dataclass(frozen=True)
class Sync:
    """What a coordinator tells the others; see `msg/StandstillSync.msg`."""

    sender: str
    store_id: int
    newest: int
    known: Tuple[Tuple[int, int], ...]
    after: int
    upto: int
    stops: Tuple[Standstill, ...]


class View(IntEnum):
    """What a query returns; see `srv/GetStandstills.srv`."""

    LIST = 0
    LATEST = 1
    MOMENT = 2
    TOTALS = 3


@dataclass(frozen=True)
class StandstillQuery:
    """A question to the stop record; None or empty: no filter."""

    view: View = View.LIST
    since_ms: int = 0
    until_ms: int = END_OF_TIME_MS
    robot: Optional[str] = None
    order_id: Optional[str] = None
    causes: Tuple[str, ...] = ()
    lost_only: bool = False
    limit: int = PAGE_MAX
    cursor: Optional[str] = None


@dataclass(frozen=True)
class Total:
    """The time lost for a cause at a place; without a place, everywhere."""

    cause: str
    place: Optional[str]
    x_m: Optional[float]
    y_m: Optional[float]
    stops: int
    lost_ms: int


@dataclass(frozen=True)
class StandstillPage:
    """The answer to a query; reason: why there is none."""

    stops: Tuple[Standstill, ...] = ()
    totals: Tuple[Total, ...] = ()
    next: Optional[str] = None  # noqa: A003 - as in the other pages
    oldest_ms: int = 0
    catching_up: bool = False
    reason: Optional[str] = None

    def checked(self) -> 'StandstillPage':
        """Return this page; raises StorageError if it only says why there is no answer."""
        if self.reason:
            raise StorageError(self.reason)
        return self


Ask = Callable[[StandstillQuery], StandstillPage]


def all_stops(ask: Ask, query: StandstillQuery) -> Iterator[Standstill]:
    """Yield the stops of all pages of a list; raises StorageError."""
    while True:
        page = ask(query).checked()
        yield from page.stops
        if page.next is None:
            return
        query = replace(query, cursor=page.next)


def to_ms(time_s: float) -> int:
    """Return a time as the record has it, within the range that a query may name."""
    return round(max(0.0, min(1000.0 * time_s, END_OF_TIME_MS)))


class RobotMoment(NamedTuple):
    """A time, with the robot's last stop that began up to then and its next one."""

    time_ms: int
    last: Optional[Standstill] = None
    following: Optional[Standstill] = None

    @property
    def stop(self) -> Optional[Standstill]:
        """Return the stop that the robot is known to have been in."""
        return self.last if self.last and self.time_ms <= self.last.end_ms else None

    @property
    def state(self) -> str:
        """Return `stopped`, `driving` if the robot has reported that, or else `unknown`."""
        if self.stop:
            return 'stopped'
        later = self.following
        drove = later and later.begin_ms - later.driven_ms <= self.time_ms
        return 'driving' if drove else 'unknown'


def robot_moments(stops: Iterable[Standstill], time_ms: int) -> Dict[str, RobotMoment]:
    """Return the answer to a `View.MOMENT` by robot."""
    found: Dict[str, RobotMoment] = {}
    for stop in stops:
        moment = found.get(stop.robot, RobotMoment(time_ms))
        found[stop.robot] = (moment._replace(last=stop) if stop.begin_ms <= time_ms
                             else moment._replace(following=stop))
    return found

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a client asks of a fleet, and hears from it."""

from dataclasses import dataclass
from typing import Any, Dict, List, Optional, Protocol, Sequence, Tuple

from robot_swarm_orch.domain.loads import LoadPlace
from robot_swarm_orch.domain.simtime.state import ClockState, Command
from robot_swarm_orch.domain.stops.overview import HeldStop
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.types import (
    EmergencyStop, FleetView, LogLine, Order, OrderEvent, OrderStatus, Report)


class NoConsensus(SwarmError):
    """
    Nobody who leads has answered; `leader` says what is known, `retry_s` when to try again.

    reason: the word of a coordinator that could not decide, '' if none spoke.
    """

    def __init__(self, text: str, leader: dict, retry_s: float, reason: str = ''):
        """Remember what is known of the leader."""
        self.leader, self.retry_s, self.reason = leader, retry_s, reason
        super().__init__(text)


@dataclass(frozen=True)
class GetOrder:
    """A question: all about one order."""

    order_id: str


@dataclass(frozen=True)
class OrderPage:
    """The answer: the order, where it stands, and what happened to it; None each if unknown."""

    order: Optional[Order] = None
    status: Optional[OrderStatus] = None
    history: Tuple[OrderEvent, ...] = ()


@dataclass(frozen=True)
class ListOrders:
    """A question: a page of orders by id, after an id, of some states, a robot, a client."""

    states: tuple = ()
    robot: str = ''
    client: str = ''
    after: str = ''
    limit: int = 100


@dataclass(frozen=True)
class OrdersPage:
    """The answer, also to an OrderSearch; `next` is the `after` of the next page, '' for none."""

    orders: Tuple[OrderStatus, ...] = ()
    next: str = ''
    live: int = 0


@dataclass(frozen=True)
class GetGroup:
    """A question: how a group does, or that of an order, with what the order waits for."""

    group: str = ''
    order_id: str = ''


@dataclass(frozen=True)
class GroupPage:
    """
    The answer; `counts` has how many of its orders are in each state, by OrderState.

    group: '' if there is none. terms: what the order that was asked about says of others, of time
    and of its steps, for `orders.with_terms`; None if it is not known.
    """

    group: str = ''
    counts: Tuple[int, ...] = ()
    terms: Optional[Dict[str, Any]] = None


@dataclass(frozen=True)
class LoadsPage:
    """
    The answer to a LoadSearch: where loads are; of one load also where it was, the newest first.

    next: the `after` of the next page, '' if this is the last. near: names that may be meant, if
    there is no such load. held: of the slots, each storage place with a load, and that load.
    """

    loads: Tuple[LoadPlace, ...] = ()
    next: str = ''
    history: Tuple[LoadPlace, ...] = ()
    near: Tuple[str, ...] = ()
    held: Tuple[Tuple[str, str], ...] = ()


@dataclass(frozen=True)
class GetLog:
    """A question: a page of the log after an index, about an order or a robot."""

    after: int = 0
    limit: int = 100
    order_id: str = ''
    robot: str = ''


@dataclass(frozen=True)
class LogPage:
    """The answer; `next` is the `after` of the next page, `oldest` the oldest entry kept."""

    lines: Tuple[LogLine, ...] = ()
    next: int = 0
    oldest: int = 0


@dataclass(frozen=True)
class GetReport:
    """
    A question: the sums of the hours between each two times [s]; a `figures.Report` answers.

    group: a row for each of one of `figures.GROUPS`; '': one for the fleet.
    """

    bounds: Tuple[int, ...]
    group: str = ''


class Listener:
    """Receives the fleet's messages in the port's loop; a subclass overrides what it needs."""

    def hear_status(self, status: OrderStatus) -> None:
        """Take in what became of an order."""

    def hear_view(self, view: FleetView) -> None:
        """Take in the fleet at a glance."""

    def hear_report(self, report: Report) -> None:
        """Take in a robot's report; only while somebody wants them."""


class FleetPort(Protocol):
    """A fleet; all methods are called in one asyncio loop. The async ones raise NoConsensus."""

    async def submit(self, order: Order) -> OrderStatus:
        """Hand an order in; return its state once it is decided, which may be REFUSED."""

    async def submit_all(self, orders: Sequence[Order],
                         all_or_none: bool = False) -> List[OrderStatus]:
        """
        Hand many orders in, of which each may come after others of them; return their states.

        all_or_none: if one is refused, all are; for BATCH_MAX orders at most.
        """

    async def operate(self, act) -> Tuple[bool, str]:
        """Carry an operator's act (`acts`) out; return (done, reason), after commit if done."""

    async def ask(self, question):
        """Return the answer to a question such as GetOrder, GetReport, or a search."""

    async def reports(self) -> Dict[str, Tuple[Report, float]]:
        """Return the newest report of each robot that is heard, and its age [s]."""

    async def stop(self, act: EmergencyStop, robot: str,
                   patience_s: float = 2.5) -> Dict[str, Optional[bool]]:
        """
        Stop or release a robot, or all (''); return for each whether it confirms that.

        The message is repeated until all do, for `patience_s` at most. A release without `ends`
        names the stops of its scope that `stops` returns. Stops of the other scope remain.

        All are the enrolled robots and those that report; None stands for one that is silent.
        """

    async def stops(self) -> List[HeldStop]:
        """Return the stops in force, once the leader and all stopped robots have listed theirs."""

    def last_stops(self) -> List[HeldStop]:
        """Return the stops in force as far as they are known now."""

    def older_robots(self) -> List[str]:
        """Return the stopped robots of release 0.1, which a release of the fleet leaves so."""

    def enrolled(self) -> Optional[Tuple[str, ...]]:
        """Return the enrolled robots as last known, None if no coordinator has listed them."""

    async def explain(self, robot: str = '', order_id: str = '') -> dict:
        """Return why a robot, or else an order, does not get on (`insight.why.Answer`)."""

    def view(self) -> Optional[FleetView]:
        """Return the fleet at a glance, None if no leader was heard lately."""

    def last_view(self) -> Optional[FleetView]:
        """Return the fleet as a leader told it last, however long ago; None if none ever did."""

    def last_report(self, robot: str) -> Tuple[Optional[Report], float]:
        """Return the newest report that was heard of a robot, however old, and its age [s]."""

    def time_s(self) -> float:
        """Return the fleet's time, in which deadlines are [s since the epoch]."""

    def clock_s(self) -> float:
        """Return the clock for ages and durations: simulation time, else the steady clock [s]."""

    def simulation(self) -> Optional[ClockState]:
        """Return the state of the simulator's clock, None without a live simulator."""

    async def control_simulation(self, command: Command,
                                 value: float = 0.0) -> Optional[ClockState]:
        """Send a command to the simulator; return the state that confirms it, None if none did."""

    def leader(self) -> dict:
        """Return what is known of who leads, as JSON can carry it."""

    def listen(self, listener: Listener) -> None:
        """Tell a listener what is heard from now on."""

    def want_reports(self, wanted: bool) -> None:
        """Say that the listener wants (or does not want) reports; calls add up."""

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The interface of a dispatch phase, and what it reads."""

from abc import ABC, abstractmethod
from math import exp, inf
from typing import Dict, List, Optional, Sequence

from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.appointments import Appointments
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.batteries.energy_manager import EnergyManager
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.bid_book import BidBook
from robot_swarm_orch.coordinator.assignment.claims import Claims
from robot_swarm_orch.coordinator.assignment.decision_time import DecisionTime
from robot_swarm_orch.coordinator.assignment.digging import Digging
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.assignment.order_places import OrderPlaces
from robot_swarm_orch.coordinator.assignment.order_queue import OrderQueue
from robot_swarm_orch.coordinator.assignment.order_starts import Command, OrderStarts
from robot_swarm_orch.coordinator.assignment.place_groups import PlaceGroups
from robot_swarm_orch.coordinator.assignment.plugin_calls import PluginCalls
from robot_swarm_orch.coordinator.assignment.trip_schedule import TripSchedule
from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.util.weak_methods import weakly

Proposals = List[object]
"""Log events; the state checks each one when it is applied."""

_LOAD_S = 60.0  # time constant of the fleet's load


class Fleet:
    """What all phases know of robots, orders and places, for one leader and site version."""

    def __init__(self, view: Availability, command: Command, term: int):
        """Derive it from the replicated state."""
        self.view, self.command, self.time = view, command, DecisionTime(view.parts)
        self.bids = BidBook(term, view.config.bid_period_s)
        self.forecast, self.plugins = Forecast(view), PluginCalls(view)
        self.charging = EnergyManager(self.forecast, self.plugins)
        self.loads = view.graph.loads
        self.groups, self.starts = PlaceGroups(view, self.loads), OrderStarts(view, command)
        self.choice = self.groups.choice
        self.appointments = Appointments(view, self.starts)
        self.rules = Eligibility(self.forecast, self.charging, self.bids, self.starts,
                                 self.groups, self.appointments)
        view.graph.is_impossible = weakly(self.rules.is_impossible)
        self.digging = Digging(view, self.rules, self.choice)
        self.places = OrderPlaces(view, self.rules, self.groups, self.digging, self.charging)
        self.queue = OrderQueue(view, self.starts, self.groups)


class Round:
    """
    One round of dispatch.

    idle: the robots that could start on something new. load: the smoothed share of robots that
    work; a new leader assumes a busy fleet. charge_targets: the charge that robots need for the
    orders that the last match has left. approaches: where robots are to wait for later orders.
    not_put_back: how the load of each order has last failed to be put back.
    """

    def __init__(self, fleet: Fleet, idle: Sequence[Candidate] = (),
                 last: Optional['Round'] = None):
        """Begin with nothing claimed."""
        self.idle, self.claims = idle, Claims()
        self.trips = TripSchedule(fleet.view, fleet.rules, fleet.queue.urgency_s)
        self.charge_targets: Dict[str, float] = last.charge_targets if last else {}
        self.approaches: Dict[str, str] = last.approaches if last else {}
        self.not_put_back: Dict[str, str] = {}
        self.load: float = 1.0
        self.at_s: float = fleet.view.now_s if last else inf
        if last:
            working = len(fleet.view.state.engaged)
            weight = 1.0 - exp(-max(0.0, self.at_s - last.at_s) / _LOAD_S)
            self.load = last.load + weight * (working / max(1, working + len(idle)) - last.load)

    @property
    def unclaimed(self) -> List[Candidate]:
        """Return the idle robots that have got no order so far."""
        return [robot for robot in self.idle if robot.name not in self.claims.robots]


class Phase(ABC):
    """One kind of decision. It keeps only caches: a new instance replaces one that has failed."""

    def __init__(self, fleet: Fleet):
        """Start with empty caches."""
        self.fleet, self.view, self.state = fleet, fleet.view, fleet.view.state
        self.each = fleet.view.parts.containment.each

    @abstractmethod
    def propose(self, round_: Round) -> Proposals:
        """Return this phase's decisions, and add what they promise to `round_.claims`."""

    def why_waits(self, order_id: str) -> Optional[str]:
        """Return why this phase gave an order none of the robots that could do it."""
        return None

    def assign(self, round_: Round, robot: str, order: OrderRecord, why: str,
               drop: Optional[str]) -> Proposals:
        """Claim a robot for an order; return the events that start it."""
        round_.claims.robots[robot] = order.order_id
        with WorkingOn(order):
            return self.fleet.starts.begin(robot, order, why, drop)

    def transfer(self, round_: Round, order: OrderRecord, why: str,
                 robot: Optional[str] = None) -> Proposals:
        """Release a running order, and give it to another robot if there is one."""
        return [events.OrderReleased(order.order_id, order.robot, why),
                *(self.assign(round_, robot, order, why, order.target) if robot else ())]

    def available(self, round_: Round) -> List[str]:
        """Return the names of the idle robots that may still get an order."""
        return [robot.name for robot in round_.unclaimed
                if robot.name not in self.fleet.charging.plan.busy
                and self.fleet.rules.why_no_order(robot.name) is None]

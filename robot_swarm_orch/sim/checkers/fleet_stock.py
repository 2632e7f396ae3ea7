# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads what a fleet records about loads. This is the only part of the stock checks that does."""

from dataclasses import replace
from typing import Dict, Iterator, Optional, Tuple

from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.load_reports import Finding, LoadReport
from robot_swarm_orch.domain.order_reasons import UNKNOWN_PLACE
from robot_swarm_orch.sim.checkers.stock_facts import (
    Cause, Departed, Fenced, Job, Link, Met, Records, Settled, SlotsChanged, SlotStated, Step,
    Stranded, Update)
from robot_swarm_orch.sim.hardware.pallets import Spot
from robot_swarm_orch.types import CommandKind, OrderKind

_STEPS: Dict[int, Step] = {
    **dict.fromkeys((State.TO_PICK, State.AT_PICK), Step.FETCH),
    **dict.fromkeys((State.PICKING, State.PICK_IN_DOUBT), Step.PICK),
    **dict.fromkeys(saga.CARRYING, Step.CARRY),
    **dict.fromkeys((State.DROPPING, State.DROP_IN_DOUBT, State.SETTING_DOWN,
                     State.SET_DOWN_IN_DOUBT), Step.DROP)}


class FleetStock:
    """Applies the committed log to a state of its own, one event at a time."""

    def __init__(self) -> None:
        """Start with an empty log."""
        self.state = FleetState()
        self._records = Records()
        self._legs: Dict[str, Tuple[OrderRecord, int]] = {}  # robot -> its order and leg

    def updates(self, index: int, batch: events.Batch) -> Iterator[Update]:
        """Yield the records after each accepted event of an entry that may concern loads."""
        for event in batch.events:
            if isinstance(event, events.StateDigest):
                continue
            cause = self._cause(event)
            self.state.index = index - 1
            effects = self.state.apply(index, replace(batch, events=(event,)))
            if effects.refused or isinstance(event, events.AuthorityChanged):
                continue
            delivered = tuple(robot for robot, (order, leg) in self._legs.items()
                              if order.leg > leg or order.state == State.DONE)
            self._records = self._read()
            yield Update(self._records, cause, delivered, self._chain(event),
                         getattr(event, 'operator_id', None))

    def restore(self, snapshot: bytes) -> Records:
        """Go on from the first snapshot of a restored cluster; return its records."""
        self.state = FleetState.restore(snapshot)
        self._records = self._read()
        return self._records

    def _name(self, load: Optional[str]) -> Optional[str]:
        """Return a load id, unless the fleet has made it up from the id of an order."""
        return load if load and not self.state.ledger.is_provisional(load) else None

    def _read(self) -> Records:
        state, jobs = self.state, {}
        loads = {Spot(slot): self._name(load) for slot, load in state.ledger.stock.items()}
        self._legs = {order.robot: (order, order.leg) for name in state.busy()
                      if (order := state.live[name]).state in _STEPS}
        for robot, (order, _) in self._legs.items():
            step, which = _STEPS[order.state], 'pick'
            if step in (Step.CARRY, Step.DROP):
                loads[Spot(robot, True)] = self._name(order.load)
                which = 'set_down' if order.state in saga.SETTING_DOWN else 'drop'
            # A rescue names the load that it fetches; else it begins with the next leg.
            rescues = order.is_rescue and not order.leg and order.present.load_id
            jobs[robot] = Job(order.order_id, step, order.place(which) or None,
                              self._name(order.named_load),
                              bool(order.source or rescues), order.is_unloading)
        return Records(loads, jobs,
                       {key: one.place for key, one in state.ledger.differences.items()})

    def _cause(self, event: object) -> Cause:
        if isinstance(event, events.SlotSet):
            return (self._located(event.load_id, event.place) if event.is_occupied
                    else SlotStated(event.place, False))
        if isinstance(event, events.DifferenceResolved):
            asked = self.state.ledger.differences.get(event.difference)
            return self._located(asked.expected, event.place) if asked and asked.expected else None
        if isinstance(event, events.SlotsLaid):
            return SlotsChanged(frozenset(event.places))
        if isinstance(event, events.Cleared):
            return Fenced(event.robot)
        job = self._records.jobs.get(getattr(event, 'robot', ''))
        if job is None:
            return None
        if isinstance(event, events.LoadStranded):
            return Stranded(event.robot, None if event.place == UNKNOWN_PLACE else event.place)
        if isinstance(event, events.Settled):
            return Settled(event.robot, event.happened)
        if isinstance(event, events.CommandAcked) and job.place is not None:
            report = LoadReport.from_reason(event.reason)
            if report is not None and report.finding is not Finding.LOAD_READ:
                return Met(event.robot, job.place, report.finding is not Finding.NO_LOAD)
        return None

    def _located(self, load: str, place: Optional[str]) -> Cause:
        ledger, name = self.state.ledger, self._name(load)
        unsure = ledger.slot_of(load) if name is None or ledger.duplicate_of(load) else None
        if place is not None and place in ledger.slots:
            return SlotStated(place, True, name, unsure)
        return Departed(place, name, unsure)

    def _chain(self, event: object) -> Tuple[Link, ...]:
        """Return the orders for the load of a pick, unless one of them has a say in its turn."""
        if not isinstance(event, events.CommandSent) or event.kind != CommandKind.PICK:
            return ()
        load = self._records.jobs[event.robot].named
        orders = [order for order in self.state.live.values()
                  if any(leg.load_id == load for leg in (order.spec, *order.legs))]
        if any(one.kind != OrderKind.MOVE or one.place_groups or one.after or one.not_before_s
               or one.appointment_s or one.is_rescue or not one.pick for one in orders):
            return ()
        return tuple(Link(one.order_id, one.place('pick'), one.place('drop')) for one in orders)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A simulated person who answers guided recovery about loads by looking at the floor."""

from typing import Iterator, List, Optional, Union

from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.domain import recovery
from robot_swarm_orch.domain.operator_commands import Recovery, SlotWord
from robot_swarm_orch.domain.recovery import Incident, PlanRecovery
from robot_swarm_orch.sim.hardware.pallets import Pallets
from robot_swarm_orch.sim.pallet_work import WORDS_ONLY

Correction = Union[Recovery, SlotWord]


def answer_differences(leader: Replica, pallets: Pallets) -> List[Correction]:
    """Return the commands for the first stock difference that can be answered now."""
    for incident in leader.plan_recovery(PlanRecovery()).incidents:
        if incident.kind == recovery.STOCK_DIFFERENCE and (
                commands := list(_commands(incident, leader, pallets))):
            return commands
    return []


def answer_vanished_loads(leader: Replica, pallets: Pallets) -> Iterator[Correction]:
    """Yield where each load is that a waiting robot should have, but has not."""
    for incident in leader.plan_recovery(PlanRecovery()).incidents:
        if (incident.kind == recovery.IN_DOUBT and pallets.on(incident.robot) is None
                and leader.state.ledger.robot_of(incident.load_id)
                and (asked := _answer(incident, None, leader, pallets))
                and not (plan := leader.plan_recovery(asked)).problem):
            yield asked.confirmed(plan.confirmation, WORDS_ONLY)


def _commands(incident: Incident, leader: Replica, pallets: Pallets) -> Iterator[Correction]:
    """Yield the answer, and corrections for any other pallet that the person comes across."""
    ledger = leader.state.ledger
    place = ledger.differences[incident.robot].place
    asked = _answer(incident, place, leader, pallets)
    if asked is None:
        return
    plan, displaced = leader.plan_recovery(asked), ledger.stock.get(asked.load_at)
    if not plan.problem:
        yield asked.confirmed(plan.confirmation, WORDS_ONLY)
        there = pallets.at(place)
        if there is not None and there.label not in (None, incident.load_id,
                                                     ledger.stock.get(place)):
            yield SlotWord(place, True, str(there), WORDS_ONLY)
    elif displaced and displaced != incident.load_id:  # the stock has to be corrected first
        spot = pallets.labeled(displaced).spot
        if spot is not None and not spot.is_robot and spot.name in pallets.slots:
            yield SlotWord(spot.name, True, displaced, WORDS_ONLY)
        else:
            yield SlotWord(asked.load_at, False, '', WORDS_ONLY)


def _answer(incident: Incident, place: Optional[str], leader: Replica,
            pallets: Pallets) -> Optional[PlanRecovery]:
    """Return what the person sees; None while a robot has the missing pallet."""
    if place is not None and not incident.load_id:
        is_right = (pallets.at(place) is not None) == (place in leader.state.ledger.stock)
        return PlanRecovery(incident.robot,
                            load_is=recovery.DONE if is_right else recovery.NOT_DONE)
    spot = pallets.labeled(incident.load_id).spot
    if spot is None:
        return PlanRecovery(incident.robot, load_is=recovery.GONE)
    if spot.is_robot:
        return None
    if spot.name == place:
        return PlanRecovery(incident.robot, load_is=recovery.NOT_PICKED)
    return PlanRecovery(incident.robot, load_is=recovery.MOVED, load_at=spot.name)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What to do differently after a vehicle has rejected an order.

A factsheet does not tell all that a vehicle rejects. So each rejection adds one concession that
could explain its error. When none is left, those are withdrawn, and the round begins again.
Concessions that lead to an accepted order last for a while, because some cost speed.
"""

from dataclasses import replace
from enum import Enum
from math import inf
from typing import FrozenSet, Sequence, Tuple

from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet
from robot_swarm_orch.integrations.vda5050.navigation.headings import ORIENTATION, THETA
from robot_swarm_orch.integrations.vda5050.released_base import Stop
from robot_swarm_orch.integrations.vda5050.state import Fault

DEVIATION = 'order.nodes.nodePosition.allowedDeviationXY'

_PAUSE_MAX_S = 60.0  # before the next order
_KEPT_S = 600.0      # after the last rejection
# These are sent only where the site needs them, and there a vehicle gets no order without them.
_HEADINGS = frozenset((THETA.lower(), ORIENTATION.lower()))


class Concession(Enum):
    """One way to ask less of a vehicle. The value is shown to people."""

    NO_CORRIDOR = 'without corridors'
    KNOWN_START = 'without temporary nodes'
    APPROACH = 'with a drive onto the node before an action'
    BARE_ACTIONS = 'without unlisted action parameters'
    SHORT = 'with one edge at a time'
    NO_TOLERANCES = 'without allowed deviations'
    LISTED_ONLY = 'without optional fields'
    NO_POSITIONS = 'without node positions'


_ROUTE = (Concession.KNOWN_START, Concession.APPROACH, Concession.SHORT)
_FIELDS = (Concession.BARE_ACTIONS, Concession.NO_TOLERANCES, Concession.LISTED_ONLY,
           Concession.NO_POSITIONS)
_ANY = (Concession.KNOWN_START, Concession.BARE_ACTIONS, Concession.APPROACH, Concession.SHORT,
        *_FIELDS[1:])
# By `Fault.plain_kind`. Other types, such as the `orderError` of 2.x, can mean anything.
_REMEDIES = {
    **dict.fromkeys(('norouteerror', 'noroutetotarget', 'startnodeoutofrange'), _ROUTE),
    'insufficientmemory': (Concession.SHORT,),
    'unsupportedparameter': _FIELDS,
    'invalidorderaction': (Concession.BARE_ACTIONS,),
    **dict.fromkeys(('orderupdateerror', 'outdatedorderupdate', 'sameorderupdateid',
                     'orderupdatefollowingcancel', 'otherorderactive', 'mobilerobotnotavailable',
                     'unknownmapid'), ()),
}


class Fallbacks:
    """The concessions to one vehicle, and the pause before its next order."""

    def __init__(self) -> None:
        """Start without any."""
        self.made: FrozenSet[Concession] = frozenset()
        self.again_s = -inf  # no order is sent before this
        self.is_worth_retrying = False  # the rejected order would now be sent differently
        self._rejections, self._rejected_s = 0, -inf
        self._listed_only = Factsheet(), Factsheet(parameters=_HEADINGS)

    def sheet(self, published: Factsheet) -> Factsheet:
        """Return the factsheet to go by."""
        if not self.made or Concession.LISTED_ONLY not in self.made:
            return published
        if self._listed_only[0] is not published:
            self._listed_only = published, replace(
                published, parameters=published.parameters or _HEADINGS)
        return self._listed_only[1]

    def back_off(self, now_s: float) -> None:
        """Note a rejection."""
        self._rejections += 1
        self._rejected_s, self.is_worth_retrying = now_s, False
        self.again_s = now_s + min(_PAUSE_MAX_S, 2.0 ** min(self._rejections, 10))

    def end_pause(self) -> None:
        """Note that an order was accepted, or that the cause of rejections has gone."""
        self._rejections, self.again_s = 0, -inf

    def expire(self, now_s: float) -> None:
        """Withdraw old concessions. Call between orders: an update must repeat its first node."""
        if self.made and now_s - self._rejected_s >= _KEPT_S:
            self.made = frozenset()

    def concede(self, fault: Fault, stops: Sequence[Stop], sheet: Factsheet) -> None:
        """Choose what to change after the rejection of a message with some stops."""
        remedies: Tuple[Concession, ...] = _REMEDIES.get(fault.plain_kind, _ANY)
        if stops[-1].corridor_m is not None:
            remedies = (Concession.NO_CORRIDOR,)
        for remedy in remedies:
            if remedy not in self.made and _changes(remedy, fault, stops, sheet):
                self.made, self.is_worth_retrying = self.made | {remedy}, True
                return
        self.made = self.made.difference(remedies)


def _changes(concession: Concession, fault: Fault, stops: Sequence[Stop],
             sheet: Factsheet) -> bool:
    """Return whether a concession would change a message, and the factsheet allows it."""
    if concession is Concession.KNOWN_START:
        return stops[0].at is not None
    if concession is Concession.APPROACH:
        return bool(stops[0].actions) and not sheet.lists(DEVIATION)
    if concession is Concession.BARE_ACTIONS:
        return any(action.parameters and sheet.spec_of(action.kind).parameters is None
                   for action in stops[0].actions)
    if concession is Concession.SHORT:
        return len(stops) > 1 or stops[0].yaw_rad is not None
    if concession is Concession.NO_TOLERANCES:
        return sheet.parameters is None
    if concession is Concession.LISTED_ONLY:
        # This drops speed limits too, so it takes a factsheet or an error that asks for it.
        is_asked = fault.plain_kind == 'unsupportedparameter' or 'speed' in str(fault).lower()
        return sheet.parameters is None and (is_asked or sheet != Factsheet())
    return concession is Concession.NO_CORRIDOR or not sheet.lists('order.nodes.nodePosition')

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that the leader respects the pauses and drains that are in the log."""

from typing import Any, Callable, Iterable, Mapping, Optional, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.site import Site

_FLEET = ''


class RestrictionChecker(Checker):
    """Finds nodes granted to a paused robot, and orders assigned to a drained one."""

    def __init__(self) -> None:
        """Start without restrictions."""
        self._paused: Set[str] = set()
        self._drained: Set[str] = set()

    @classmethod
    def after_restore(cls, state: FleetState) -> 'RestrictionChecker':
        """Return the checker of a cluster that starts with the restrictions of a backup."""
        checker, pauses = cls(), state.pauses
        checker._paused = pauses.robots | ({_FLEET} if pauses.is_fleet else set())
        checker._drained = set(pauses.drained)
        return checker

    def feed(self, index: int, events: Iterable[Tuple[str, Any]], names: Sequence[str],
             owner: Mapping[int, int], site: Optional[Site] = None,
             awaited_by: Callable[[str], Sequence[int]] = lambda robot: ()) -> None:
        """
        Check one entry's events, each with the name of its class.

        names: robots by number. owner: the holder's number by node, before the entry. A
        restriction counts from the entry after the one that sets it. A paused robot is still
        granted the way out of a lift of `site`, since that was promised when it entered. A grant
        may also repeat the nodes of which it was the next holder already (`awaited_by`).
        """
        paused, drained = frozenset(self._paused), frozenset(self._drained)
        for kind, event in events:
            if kind == 'PauseSet' and not event.area:
                (self._paused.add if event.is_paused else self._paused.discard)(event.robot)
            elif kind == 'DrainSet':
                (self._drained.add if event.is_drained else self._drained.discard)(event.robot)
            elif kind == 'Retired':  # its ID may be enrolled again, for a new robot
                self._paused.discard(event.robot)
                self._drained.discard(event.robot)
            elif kind == 'TaskAssigned' and event.robot in drained & self._drained:
                self.violations.append(f'entry {index} assigns {event.order_id} to {event.robot}, '
                                       'which is drained')
            elif kind == 'AuthorityChanged' and paused:
                grants = [*((number, grant) for number, _, _, grant in event.rows),
                          *((number, (node,)) for number, node in event.heirs)]
                self.violations += [
                    f'entry {index} grants node {node} to {names[number]}, which is paused'
                    for number, grant in grants for node in grant
                    if owner.get(node) != number and paused & {_FLEET, names[number]}
                    and node not in awaited_by(names[number])
                    and not (site and _leaves_lift(site, owner, number, grant))]


def _leaves_lift(site: Site, owner: Mapping[int, int], robot: int, grant: Sequence[int]) -> bool:
    """Return whether a grant adds the landing of a lift that the robot holds already."""
    return any(landing in grant and owner.get(landing) != robot
               for cabin, device in site.guards.items()
               if device.is_lift and owner.get(cabin) == robot
               for landing in site.successors[cabin] if landing not in device.nodes)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks what robots do during an alarm (docs/reference/alarm_rules.md); it knows no leader."""

from typing import Callable, Collection, Dict, FrozenSet, Set, Tuple

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.escape_routes import alarm_nodes
from robot_swarm_orch.types import Mode, Report

OBEYS_S = 5.0
"""A robot that has been in touch with a leader for this long knows what to do [s]."""


class AlarmChecker(Checker):
    """Finds robots that work on in an alarm, enter its area, or stay in an escape route."""

    def __init__(self, may_stay: Callable[[str, int], bool] = lambda robot, node: False) -> None:
        """Start without an alarm; may_stay: whether a robot cannot, or must not, leave a node."""
        self._may_stay = may_stay
        self.areas: FrozenSet[str] = frozenset()  # '' is the whole site
        self._site_hash = 0
        self._outside: Set[str] = set()  # robots that were seen without a node of the areas
        # robot -> since when, its last command, and what it had reserved then
        self._held: Dict[str, Tuple[float, int, FrozenSet[int]]] = {}
        self._idle_s: Dict[str, float] = {}  # robot -> since when it has idled in an escape route

    def begin(self, area: str) -> None:
        """Note a committed alarm."""
        self.areas |= {area}
        self._outside.clear()

    def end(self, area: str) -> None:
        """Note that the alarms of an area have ended; '': all."""
        self.areas = self.areas - {area} if area else frozenset()
        self._held.clear()
        self._idle_s.clear()

    def resume(self, robot: str) -> None:
        """Note the end of a robot's pause; only now can it be sent to a refuge."""
        self._held.pop(robot, None)

    def feed(self, now_s: float, site: Site, report: Report, reserved: Collection[int],
             node: int, is_moving: bool, is_led: bool) -> None:
        """
        Look at a robot during an alarm.

        reserved: by the log. node, is_moving: the truth. is_led: it has a lease, and may drive.
        """
        if site.hash != self._site_hash:  # an area may have grown
            self._site_hash, self._outside = site.hash, set()
        robot, where = report.robot, site.node_names[node]
        nodes = alarm_nodes(site, self.areas - {''})
        if not reserved or report.mode != Mode.AUTOMATIC:  # a person may bring it into the area
            self._outside.discard(robot)
        elif nodes.isdisjoint(reserved) and node not in nodes:
            self._outside.add(robot)
        elif robot in self._outside and node in nodes and node in reserved and is_moving:
            self.report(now_s, f'{robot} has entered the area of an alarm at {where}', robot)
        if not (is_led and ('' in self.areas or nodes.issuperset(reserved))):
            self._held.pop(robot, None)
            self._idle_s.pop(robot, None)
            return
        since_s, command, had = self._held.get(robot) or (
            now_s, report.command_seq, frozenset(reserved))
        if any(site.guards[one].is_lift for one in reserved if one in site.guards):
            had = had.union(reserved)  # the way out of a lift is granted to a paused robot too
        self._held[robot] = since_s, report.command_seq, had
        # A robot whose reserved route ends in a refuge drives there, also if that was its goal.
        has_refuge = report.goal in site.refuges and report.goal in reserved
        drives_on = is_moving and report.goal >= 0 and not has_refuge
        # One that is sent nowhere finishes its reserved route, which takes a slow one long.
        drives_on = drives_on and not (had.issuperset(reserved) and self._may_stay(robot, node))
        if now_s - since_s > OBEYS_S and report.order_id and (
                report.command_seq != command or drives_on):
            self.report(now_s, f'{robot} works on {report.order_id} at {where} during an alarm',
                        robot)
        if node not in site.escape or is_moving or report.goal >= 0 or self._may_stay(robot, node):
            self._idle_s.pop(robot, None)
        elif now_s - self._idle_s.setdefault(robot, now_s) > OBEYS_S:
            self.report(now_s, f'{robot} stays in the escape route at {where} during an alarm',
                        robot)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Collects what a gateway knows of the fleet, and makes the rows of what needs a person of it."""

from dataclasses import replace
from typing import Callable, List, Optional, Sequence, Set, Tuple

from robot_swarm_orch.domain import recovery
from robot_swarm_orch.domain.needs import needs_from_json
from robot_swarm_orch.gateway.frames import SILENT_S
from robot_swarm_orch.network.client.port import FleetPort, NoConsensus
from robot_swarm_orch.network.client.simulation import age_scale, is_paused
from robot_swarm_orch.operations.attention import row as kinds
from robot_swarm_orch.operations.attention.fleet_rows import QUORUM_LOST
from robot_swarm_orch.operations.attention.listing import rows_of
from robot_swarm_orch.operations.attention.row import Row
from robot_swarm_orch.operations.insight.picture import Picture, waits_from_json
from robot_swarm_orch.operations.upkeep.finding import Finding, KINDS as UPKEEP_KINDS
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Lease

UpkeepSource = Callable[[], Optional[Sequence[Finding]]]
"""Returns the findings of the upkeep check, None while they are unknown."""

DISCOVERY_S = 15.0
"""A gateway that has just started needs this long to discover the fleet [s]."""

# And this long to sample the diagnostics of a large one; until then, no upkeep alert ends [s].
_SURVEY_S = 120.0
_OWN_FAULTS = recovery.MISPLACED, recovery.POSE_UNCERTAIN, recovery.IN_DOUBT
_OF_VIEW = kinds.ALARM, kinds.NO_QUORUM, kinds.ROBOT_OFFLINE, kinds.QUEUE_FULL
_OF_WAITS = kinds.STALL, kinds.COORDINATOR_OFFLINE, kinds.INTERNAL_ERROR, kinds.CONFIRMATION
_OF_NEEDS = (kinds.ORDER_BLOCKED, kinds.ORDER_FAILED, kinds.RECOVERY, kinds.STOCK_DIFFERENCE,
             kinds.DEVICE)


class FleetWatch:
    """Runs in the gateway's event loop."""

    def __init__(self, port: FleetPort, site: Callable[[], Optional[Site]], upkeep: UpkeepSource):
        """Know nothing of the leader yet."""
        self._port, self._site, self._upkeep = port, site, upkeep
        self._of_leader: Optional[Picture] = None
        self._offline: Sequence[str] = ()
        self._reporting: Sequence[str] = ()
        self._hears_robots = False

    @property
    def is_complete(self) -> bool:
        """Return whether the leader's part of the list is known."""
        return self._of_leader is not None and self._of_leader.needs is not None

    @property
    def suspects_robots(self) -> bool:
        """Return whether the leader knows of robots whose reports would tell of a fault."""
        needs = self._of_leader and self._of_leader.needs
        return bool(needs and (needs.has_unfit_robots or any(
            one.kind in _OWN_FAULTS for one in needs.incidents)))

    def hear_robots(self, is_wanted: bool) -> None:
        """Begin or end to receive the robots' reports, which costs most in a large fleet."""
        if is_wanted != self._hears_robots:
            self._hears_robots = is_wanted
            self._port.want_reports(is_wanted)

    async def ask(self) -> None:
        """Fetch what the leader has published on /diagnostics."""
        port = self._port
        try:
            why = None if port.view() is None else await port.explain()
        except NoConsensus:
            why = None
        if why is None or any(one['kind'] == 'no_answer' for one in why['causes']):
            self._of_leader = None
            return
        words, self._offline = why.get('leader_words', {}), why.get('offline_coordinators', ())
        self._of_leader = Picture(
            '', 0.0, waits=waits_from_json(words.get('waits', '')),
            needs=needs_from_json(words.get('needs', '')),
            internal_errors=tuple(why.get('internal_errors', {}).items()))
        # Those that wait to be enrolled are not in the fleet status.
        self._reporting = tuple(await port.reports()) if self._hears_robots else ()

    def rows(self, running_s: float) -> Tuple[List[Row], Set[str]]:
        """Return the rows, and the kinds that could be checked. running_s: the gateway's age."""
        port = self._port
        view, simulation, findings = port.view(), port.simulation(), self._upkeep()
        if view is None:
            self._of_leader = None
        fresh_s, site = SILENT_S * age_scale(simulation), self._site()
        reports = {report.robot: report for report, age_s in map(
            port.last_report, dict.fromkeys((*(port.enrolled() or ()), *self._reporting)))
            if report is not None and age_s <= fresh_s}
        picture = replace(
            self._of_leader or Picture('', 0.0), reports=reports, view=view,
            stops=tuple(port.last_stops()), simulation=simulation,
            lease=None if view is None else Lease(view.term, view.leader_id, 0, 0.0, ()),
            site=site if site and (view is None or view.site_hash == site.hash) else None)
        rows = rows_of(picture, findings or (), self._offline if self._of_leader else ())
        if view is None and not is_paused(simulation) and (
                port.last_view() is not None or running_s > DISCOVERY_S):
            rows.insert(0, QUORUM_LOST)
        return rows, {
            # A gateway that is cut off from everybody cannot know that a stop has ended.
            *[kinds.STOP] * bool(view or picture.stops or reports),
            *_OF_VIEW * (view is not None), *[kinds.ROBOT_FAULT] * bool(reports),
            *_OF_WAITS * (self._of_leader is not None), *_OF_NEEDS * self.is_complete,
            *UPKEEP_KINDS * (findings is not None and running_s > _SURVEY_S)}

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What the leader does while the site changes: the steps of `state/site_versions.py`.

Sites take a while to work out, so they are made in a workshop, beside the path of consensus, and a
step is taken once what it needs is ready.

An offline robot cannot confirm the new version. If the change does not affect it
(`site/change_impact.py`), the leader registers the boot ABSENT for it, and confirms for that boot.
The robot keeps its nodes but gets no others, and no lease, until it joins again, which it can do
only with the version in force. To the log this is an ordinary restart.
"""

from math import inf
from typing import Callable, Dict, Iterable, List, Mapping, Optional, Tuple, Union

from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.keeper import ABSENT, NOBODY
from robot_swarm_orch.coordinator.state.load_following import followed_places
from robot_swarm_orch.coordinator.state.site_versions import in_the_way
from robot_swarm_orch.domain.error_codes import coded, Refusal
from robot_swarm_orch.domain.reasons import Reason
from robot_swarm_orch.domain.robot_reasons import JoinCondition
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.change_impact import ChangeImpact
from robot_swarm_orch.site.changes import changes_between
from robot_swarm_orch.site.loading import packed
from robot_swarm_orch.site.versions import (
    Drawing, first_drawing, next_drawing, SiteWord, Ways)
from robot_swarm_orch.types import first_seq, Leg, Order, Report, SiteChange
from robot_swarm_orch.util.background_jobs import BackgroundJobs, Job

SIZE_MAX = 1 << 20
"""Bytes that a site file may have, compressed: an entry of the log carries two."""

_SAID_MAX = 20  # things in the way of a change, in one word
# Robots are told again and again while they go over, and for a while after; then now and then [s].
_HURRY_S, _HURRIES_S, _CALM_S = 1.0, 10.0, 60.0
_NO_CONDITION = JoinCondition.NONE()

Step = Union[events.SiteTold, events.BootRegistered, events.SiteTaken, events.SiteOpened]


def proposal(act: SiteChange, now: Drawing,
             why_not_change: Callable[[Drawing, str], str] = lambda now, text: '',
             robots: Iterable[str] = ()) -> Tuple[Optional[events.SiteProposed], str]:
    """
    Return (the event of an act, ''), or (None, why not).

    why_not_change: a background job. robots: the names of the fleet's robots.
    """
    text = packed(act.text)
    if len(text) > SIZE_MAX:
        return None, (f'the site file has {len(text) >> 10} KiB, compressed: more than the '
                      f'{SIZE_MAX >> 10} KiB that a running fleet accepts')
    why_not = why_not_change(now, act.text)
    if why_not:
        return None, why_not
    try:
        coming = next_drawing(now, text, robots)
        changes = changes_between(now, coming)
    except SiteError as error:
        return None, str(error)
    return events.SiteProposed(
        now, coming, changes.new.hash, tuple(sorted(changes.gone)), changes.closing,
        changes.places, act.operator_id, act.note), ''


def fence_unaffected(offline: Mapping[str, Optional[str]]) -> List[Step]:
    """Return the events that let a change go on without robots; offline: why each is affected."""
    robots = sorted(robot for robot, why in offline.items() if why is None)
    if not robots:
        return []
    return [*(events.BootRegistered(robot, ABSENT) for robot in robots),
            events.SiteTaken(tuple((robot, ABSENT) for robot in robots))]


class SiteChanges:
    """For one leadership: takes a change of the site from step to step, and tells robots of it."""

    def __init__(self, state: FleetState, site: Site, workshop: BackgroundJobs):
        """Begin; the fleet hears at once which site it has."""
        self._state, self._site, self._workshop = state, site, workshop
        self._taken: Dict[str, int] = {}
        self._due_s, self._changed_s = -inf, -inf  # when to tell it next, and when it changed last
        self._told = (-1, False, False)
        self._impact: Optional[Job] = None  # of the change in progress, once a robot is offline

    @property
    def now(self) -> Drawing:
        """Return the drawing in force."""
        return self._state.versions.now or first_drawing(self._site)

    def hear(self, report: Report) -> None:
        """Note that a robot keeps to the version that comes."""
        versions = self._state.versions
        coming = versions.coming
        if (versions.is_told and coming is not None and report.site_hash == coming.hash
                and versions.taken.get(report.robot) != report.boot_id):
            self._taken[report.robot] = report.boot_id

    def ask(self, now_s: float) -> None:
        """Note that a robot drives by a site that is not the fleet's."""
        self._due_s = min(self._due_s, now_s + _HURRY_S)

    def join_condition(self, number: int) -> Reason:
        """Return the `reason` of a robot's grant: a hash does not tell all versions apart."""
        keeper, version = self._state.keeper, self._state.versions.number
        if version and keeper.last_seq[number] == first_seq(keeper.incarnations[number]):
            return JoinCondition.SITE_VERSION(number=version)
        return _NO_CONDITION

    def why_not(self, order: Order) -> str:
        """Return why an order has to wait until the site has changed, '' if it has not."""
        coming = self._state.versions.coming
        if coming is None or not coming.places:
            return ''
        parts: Tuple[Union[Order, Leg], ...] = (order, *order.legs)
        found = {place for part in parts
                 for place in (part.pick, part.drop, *part.alternates, *part.places)}
        found.update(followed_places(self._state.ledger, order))
        there = sorted(found.intersection(coming.places))
        return coded(Refusal.QUEUE_FULL, f'a site change in progress affects {there[0]}: try '
                     'again later') if there else ''

    def due(self, is_quiet: Callable[[int], bool] = lambda number: False) -> List[Step]:
        """
        Return the events of the next step.

        is_quiet(robot's number): whether it has been silent for so long that it cannot be moving.
        """
        versions, keeper = self._state.versions, self._state.keeper
        if not versions.is_told:
            self._impact = None
        if versions.coming is None:
            return []
        if versions.is_told and self._taken:
            taken, self._taken = tuple(sorted(self._taken.items())), {}
            return [events.SiteTaken(taken)]
        # A robot that has just joined again still counts as lost for a moment.
        if fences := fence_unaffected({
                robot: why for robot, why in self._offline().items()
                if is_quiet(number := keeper.numbers[robot]) or keeper.boots[number] == ABSENT}):
            return fences
        job = versions.coming.coming, Ways.NEW if versions.is_told else Ways.BOTH
        if in_the_way(self._state) or not self._workshop.is_ready(job):
            return []
        return [events.SiteOpened() if versions.is_told else events.SiteTold()]

    def _offline(self) -> Dict[str, Optional[str]]:
        """Return the offline robots that have not switched, and why the change affects each."""
        versions, keeper = self._state.versions, self._state.keeper
        change = versions.coming
        if change is None or not versions.is_told:
            return {}
        robots = [robot for robot, boot_id in zip(keeper.names, keeper.boots)
                  if self._state.robots[robot].lost
                  and boot_id not in (NOBODY, versions.taken.get(robot))]
        if robots and self._impact is None:
            self._impact = self._workshop.start(
                lambda: ChangeImpact(changes_between(change.now, change.coming)))
        if self._impact is None or not self._impact.is_ready():
            return {}
        impact = self._impact.result()
        return {robot: impact.why_affected(robot, keeper.reserved_by(keeper.numbers[robot]))
                for robot in robots}

    def word(self, now_s: float) -> Optional[SiteWord]:
        """Return what robots are to be told now, None if they know."""
        versions = self._state.versions
        if not self._state.keeper.site_hash:  # a new fleet: the log has no site to name yet
            return None
        stage = (versions.number, versions.coming is not None, versions.is_told)
        if stage != self._told:
            self._told, self._changed_s = stage, now_s
        elif now_s < self._due_s:
            return None
        is_calm = versions.coming is None and now_s >= self._changed_s + _HURRIES_S
        self._due_s = now_s + (_CALM_S if is_calm or versions.now is None else _HURRY_S)
        coming = versions.coming if versions.is_told else None
        return SiteWord(
            versions.number, self._state.keeper.site_hash, self.now, versions.before,
            None if coming is None else coming.coming, 0 if coming is None else coming.hash,
            versions.coming is not None,
            tuple(in_the_way(self._state, self._offline())[:_SAID_MAX]),
            tuple(line[:] for line in versions.history))

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Processes operator commands on the leader, from the request to the reply.

Each act is checked, proposed with what else is decided, and answered once it is applied. Some take
a while before that: a site that is worked out, an order that may be known to another leader, all
orders of a group.
"""

from contextlib import contextmanager
from dataclasses import replace
from typing import Any, Callable, Dict, Iterator, List, Optional, Set, Tuple

from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.deep_lane_guard import DeepLaneGuard
from robot_swarm_orch.coordinator.event_log.wording import rejection_text
from robot_swarm_orch.coordinator.fire_panels import FirePanels
from robot_swarm_orch.coordinator.order_group_commands import (
    Answer, GroupCommands, OF_GROUPS, sum_up)
from robot_swarm_orch.coordinator.questions import Questions
from robot_swarm_orch.coordinator.recovery.planner import plan_recovery
from robot_swarm_orch.coordinator.replication.group import LEADER_CHANGED
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.site_changes import proposal, SiteChanges
from robot_swarm_orch.coordinator.state.alarms import note_on_proposed, widened
from robot_swarm_orch.coordinator.state.earlier_rules import affected_orders
from robot_swarm_orch.coordinator.state.events import (
    AlarmRaised, CommandSent, DependenciesRepaired, DestinationChanged, EARLIER_RULES,
    LedgerOpened, LoadStranded)
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.operating import event_of, events_of, why_unknown
from robot_swarm_orch.coordinator.state.order_acts import lost_by_earlier_rules
from robot_swarm_orch.coordinator.state.records import Effects
from robot_swarm_orch.coordinator.state.unloading import unload, why_not_unload
from robot_swarm_orch.domain.operator_commands import (
    given_by, Recovery, Retirement, SchedulePause, Stranding)
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.recovery import PlanRecovery, RecoveryPlan, STOCK_DIFFERENCE
from robot_swarm_orch.site.named_areas import part_named, part_names
from robot_swarm_orch.types import Alarm, AlarmEnd, Clearance, SiteChange, Together, Unloading
from robot_swarm_orch.util.background_jobs import Job
from robot_swarm_orch.util.spelling import composed, did_you_mean

_SITES_WAITING_MAX = 3


class Requests:
    """
    The requests of one leadership.

    For reading: `answers`, (request_id, done, reason) of those that are settled; who tells them
    takes them out. `earlier_members` is kept up to date by the replica: the coordinators whose
    release knows only the rules of `state/earlier_rules.py`.
    """

    def __init__(self, parts: Context, state: FleetState, reports: ReportBook,
                 changing: SiteChanges,
                 panels: FirePanels, questions: Questions, command: Callable[..., CommandSent],
                 is_coming: Callable[[str], bool],
                 lane_guard: Optional[Callable[[], DeepLaneGuard]] = None):
        """
        Have none yet.

        command: makes the event of a command (`Commanding.to_place`). is_coming(order_id): whether
        an order was handed in that is not committed yet.
        """
        self.answers: List[Answer] = []
        self.earlier_members: Tuple[str, ...] = ()
        self.may_open_ledger = True  # whether all members can read LedgerOpened
        self._may_need_repair = True
        self._parts, self._state, self._reports = parts, state, reports
        self._changing, self._panels, self._questions = changing, panels, questions
        self._command, self._is_coming = command, is_coming
        self._lane_guard = lane_guard
        self._acts: List[Tuple[object, object]] = []           # (event, request id) to be proposed
        self._unloadings: List[Tuple[Unloading, object]] = []  # (act, request id)
        self._recoveries: List[Tuple[Recovery, object]] = []
        self._destinations: List[Tuple[DestinationChanged, object]] = []  # not checked yet
        self._proposals: List[Tuple[SiteChange, Job, object]] = []  # sites being checked
        self._group_acts = GroupCommands(state)
        # By the index of the entry that decides them: (position there, event, request id).
        self._open: Dict[int, List[Tuple[int, object, object]]] = {}

    @contextmanager
    def contained(self, request_id: object) -> Iterator[None]:
        """Reject a request, and drop its events, if the work on it raises."""
        count = len(self._acts)
        try:
            yield
        except Exception as error:
            failure = self._parts.containment.contain('an operator command', error)
            del self._acts[count:]
            self._take(None, request_id, failure.rejection)

    def add(self, event: object) -> None:
        """Let an event be proposed that nobody has asked for."""
        self._acts.append((event, None))

    def answer_after(self, event: object, request_id: object, why_not: str) -> None:
        """Answer a request once an event is committed, or at once with why it is rejected."""
        self._take(event, request_id, why_not)

    def take(self, now_s: float, act: object, request_id: object) -> None:
        """Take in a person's act (see `acts`); answered after commit."""
        if isinstance(act, Unloading):
            self._unloadings.append((act, request_id))
            return
        if isinstance(act, Recovery):
            self._recoveries.append((act, request_id))
            return
        if isinstance(act, SiteChange):
            self._take_site(act, request_id)
            return
        if isinstance(act, (*OF_GROUPS, Together)):
            self._questions.doubt(act, request_id)  # another leader may know more of them
            return
        event, why_not = event_of(act, self._parts.site)
        if isinstance(act, Alarm):
            event = replace(event, raised_s=self._parts.ros_time(), area=composed(act.area))
            event = self._parts.containment.call(
                'an alarm', None, self._in_known_area, event) or widened(event, 'internal error')
        elif isinstance(act, AlarmEnd):
            site, area = self._parts.site, composed(act.area)
            panels = {panel: counts for panel, counts in site.panels.items()
                      if area in ('', site.panel_areas.get(panel))}
            why_not = self._panels.why_not_end(now_s, panels) or (
                area and self.why_too_early('alarms in areas'))
            event = replace(event, excused=self._panels.silent(now_s, panels), area=area)
        elif isinstance(act, SchedulePause):
            why_not = self.why_too_early('paused schedules')
        elif isinstance(act, Retirement) and not self._state.ledger.is_open:
            # The ledger opens once all members run a release that can read both.
            why_not = 'upgrade all coordinators before you retire a robot'
        elif isinstance(event, DestinationChanged) and not self._state.ledger.is_open:
            why_not = 'upgrade all coordinators before you change a destination'
        elif isinstance(event, LoadStranded) and self.earlier_members:
            event, why_not = replace(event, rules=EARLIER_RULES), self._why_upgrade_first(event)
        if not why_not and self._lane_guard:
            why_not = self._lane_guard().why_not(event) or ''
        if not why_not and isinstance(act, Clearance):
            why_not = self._reports.why_not_clear(now_s, act.robot)
        if not why_not and why_unknown(event, self._state, self._is_coming):
            self._questions.doubt(event, request_id)  # another leader may know the order
        else:
            self._take(event, request_id, why_not)

    def why_too_early(self, feature: str) -> str:
        """Return which coordinators run a release that lacks a feature, '' if none does."""
        return (f'the earlier release on {", ".join(self.earlier_members)} does not support '
                f'{feature}') if self.earlier_members else ''

    def _in_known_area(self, event: AlarmRaised) -> AlarmRaised:
        """Return an alarm, which is never rejected: in doubt it covers the whole site."""
        area, site = event.area, self._parts.site
        cause = area and (self.why_too_early(f'an alarm in {area} alone') if part_named(area, site)
                          else f'unknown area {area!r}' + did_you_mean(area, part_names(site)))
        return widened(event, cause) if cause else event

    def _why_upgrade_first(self, event: LoadStranded) -> str:
        """Return why a load cannot be stranded while releases are mixed, '' if it can."""
        lost = lost_by_earlier_rules(self._state, event)
        return lost and (f'the earlier release on {", ".join(self.earlier_members)} would lose '
                         f'{lost}. Upgrade or remove those coordinators, then try again')

    def _take_repair(self) -> None:
        """Repair what earlier rules have left, as soon as all members can apply that."""
        if self._may_need_repair and not self.earlier_members and affected_orders(self._state):
            self._acts.insert(0, (DependenciesRepaired(), None))
        self._may_need_repair = bool(self.earlier_members)

    def _take_site(self, act: SiteChange, request_id: object) -> None:
        """Begin to work out a change of the site, unless too many others are waiting."""
        if len({one.text for one, *_ in self._proposals} | {act.text}) > _SITES_WAITING_MAX:
            self._take(None, request_id, 'other site files are still being checked: try again '
                       'later')
            return
        now, workshop = self._changing.now, self._parts.workshop
        robots = tuple(self._state.known_robots())
        job = workshop.screening.start(lambda: proposal(act, now, workshop.why_not_change, robots))
        self._proposals.append((act, job, request_id))

    def go_on(self, event: object, request_id: object) -> None:
        """Take up what was in doubt until a majority had answered (`Questions.answers`)."""
        if isinstance(event, OF_GROUPS):
            self.answers += self._group_acts.begin(event, request_id)
        elif isinstance(event, Together):
            several, why_not = events_of(event.acts, self._state.known_robots(), self._parts.site)
            self._acts += [(one, None) for one in several[:-1]]
            self._take(several[-1] if several else None, request_id, why_not)
        else:
            self._take(event, request_id, why_unknown(event, self._state, self._is_coming))

    def _take(self, event: object, request_id: object, why_not: str) -> None:
        """Let an act be proposed, or answer why it is not."""
        if why_not:
            self.answers.append((request_id, False, why_not))
        elif isinstance(event, DestinationChanged):
            self._destinations.append((event, request_id))
        else:
            self._acts.append((event, request_id))

    def take_destinations(self, now_s: float,
                          check: Callable[[float, DestinationChanged], object]) -> Set[str]:
        """
        Make changes of destination due, and return their orders; check: `amendments.checked`.

        They come first in their entry, and one for each order, to meet the state that was checked.
        """
        taken: Set[str] = set()
        if not self._destinations or self._recoveries:  # a recovery must come first, too
            return taken
        waiting, self._destinations = self._destinations, []
        for event, request_id in waiting:
            if event.order_id in taken or self._is_coming(event.order_id):
                self._destinations.append((event, request_id))
                continue
            with self.contained(request_id):
                result = check(now_s, event)
                if isinstance(result, str):
                    self._take(None, request_id, result)
                else:
                    self._acts.insert(len(taken), (result, request_id))
                    taken.add(event.order_id)
        return taken

    def plan(self, now_s: float, asked: PlanRecovery) -> Tuple[RecoveryPlan, Tuple[Any, ...]]:
        """Return the plan of a recovery and its commands, by the state as it is now."""
        plan, commands = plan_recovery(asked, self._state, self._reports, self._parts.site,
                                       self._parts.reach, now_s)
        if self._lane_guard:
            plan = self._lane_guard().checked(asked, plan, commands)
        return plan, () if plan.problem else commands

    def _take_recovery(self, now_s: float) -> None:
        """Plan one recovery again and put it first, so that it meets the state that it saw."""
        act, request_id = self._recoveries.pop(0)
        plan, commands = self.plan(now_s, PlanRecovery(
            act.robot, act.robot_is, act.robot_at, act.load_is, act.load_at))
        if plan.problem or plan.confirmation != act.confirmation:
            # Only a preview without a problem gives a confirmation, so a problem now is a change.
            is_recovered = act.robot in self._state.robots and not plan.incidents
            is_mistake = plan.problem and not act.confirmation and not is_recovered
            self._take(None, request_id, plan.problem if is_mistake
                       else OrderReason.RECOVERY_OUTDATED(robot=act.robot))
            return
        events: List[object] = []
        for command in (given_by(one, act.operator_id) for one in commands):
            if plan.incidents[0].kind == STOCK_DIFFERENCE:  # its plan consists of events
                events.append(command)
            elif isinstance(command, Unloading):
                events += unload(command, self._state, self._command)
            elif not isinstance(command, Stranding):
                events.append(event_of(command, self._parts.site)[0])
            elif self.earlier_members:
                self._take(None, request_id, f'upgrade {", ".join(self.earlier_members)} first, '
                           'or record the load with `swarm strand`')
                return
            else:  # its place may be UNKNOWN_PLACE
                events.append(LoadStranded(command.robot, command.place, command.operator_id))
        if events:
            self._acts[:0] = [*((event, None) for event in events[:-1]), (events[-1], request_id)]
        else:
            self.answers.append((request_id, True, ''))

    def _take_unloadings(self) -> None:
        """Let robots bring loads of no order away, by the state as it is now."""
        waiting, self._unloadings = self._unloadings, []
        for act, request_id in waiting:
            with self.contained(request_id):
                why_not = why_not_unload(act, self._state, self._reports, self._parts.site)
                if why_not:
                    self._take(None, request_id, why_not)
                    continue
                placed, assigned, *steps = unload(act, self._state, self._command)
                self._acts += [(placed, None), (assigned, request_id),
                               *((step, None) for step in steps)]

    def _take_proposals(self) -> None:
        """Let changes of the site be proposed that have been worked out."""
        waiting = []
        for act, job, request_id in self._proposals:
            if not job.is_ready():
                waiting.append((act, job, request_id))
                continue
            with self.contained(request_id):
                event, why_not = job.result()
                if event is not None:
                    event = replace(event, asked_s=self._parts.ros_time())
                self._take(event, request_id, why_not)
        self._proposals = waiting

    def due(self, now_s: float) -> List[object]:
        """Return the events to propose now; they come first in their entry."""
        if self._recoveries:
            with self.contained(self._recoveries[0][1]):
                self._take_recovery(now_s)
        elif self._unloadings:
            self._take_unloadings()
        self._take_repair()
        if self._proposals:
            self._take_proposals()
        self._acts += self._parts.containment.call('a group command', [], self._group_acts.due)
        if self.may_open_ledger and not self._state.ledger.is_open:
            # It follows recoveries that were planned without it; in a new fleet there are none.
            asked = (position for position, (_, request_id) in enumerate(self._acts)
                     if request_id is not None and not self._state.keeper.site_hash)
            self._acts.insert(next(asked, len(self._acts)), (LedgerOpened(), None))
        return [event for event, _ in self._acts] if self._acts else []

    def proposed(self, index: int) -> None:
        """Note the index of the entry with the events that were due."""
        asked = [(position, event, request_id)
                 for position, (event, request_id) in enumerate(self._acts)
                 if request_id is not None]
        self._acts = []
        if asked:
            self._open[index] = asked

    def just_applied(self) -> List[Tuple[int, object]]:
        """Return the position and event of each request in the entry that was just applied."""
        return [one[:2] for one in self._open.get(self._state.index, ())]

    def applied(self, effects: Effects) -> None:
        """Answer the requests that the entry just applied has decided."""
        refused = effects.refused
        self.answers += sum_up([
            (request_id, position not in refused,
             self._parts.containment.call('an explanation', why_not, rejection_text, event,
                                          why_not, self._parts.site)
             or effects.notes.get(position) or note_on_proposed(event))
            for position, event, request_id in self._open.pop(self._state.index, ())
            for why_not in [refused.get(position, '')]])

    def abandoned(self) -> List[Answer]:
        """Return answers to the requests that this leadership can no longer answer."""
        lost = [request_id for *_, request_id in (
            *self._acts, *self._unloadings, *self._recoveries, *self._proposals,
            *self._destinations) if request_id is not None]
        lost += self._questions.abandoned()
        lost += [request_id for asked in self._open.values() for *_, request_id in asked]
        return [(request_id, False, LEADER_CHANGED)
                for request_id in self._group_acts.requests_of(lost)]

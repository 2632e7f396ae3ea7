# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What was heard of one site while somebody listened: plain values, ages counted back from now."""

from dataclasses import dataclass, field
import json
from math import inf
import shlex
from typing import Dict, FrozenSet, Mapping, Optional, Tuple

from robot_swarm_orch.config import DEFAULT_SITE
from robot_swarm_orch.domain import own_places
from robot_swarm_orch.domain.needs import Needs
from robot_swarm_orch.domain.obstacle_list import ReportedObstacle
from robot_swarm_orch.domain.reasons import Reason
from robot_swarm_orch.domain.robot_reasons import Diagnosis, ObstacleReport
from robot_swarm_orch.domain.simtime.state import ClockState
from robot_swarm_orch.domain.stops.overview import HeldStop
from robot_swarm_orch.operations.insight.links import GONE, LinkRow, Links, SAME_OUTAGE_S
from robot_swarm_orch.operations.upkeep.survey import Survey
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import node_label
from robot_swarm_orch.types import FleetView, Grant, LastPlace, Lease, OrderStatus, Report, Safety


LACKS = 'lacks'
"""Key on /diagnostics under which an edge node says what its robot's topics lack."""

_NAMED_MAX = 6
_ROUNDING_S = 0.2


@dataclass(frozen=True)
class Wait:
    """
    What keeps a standing robot from its next node, in the leader's words.

    kind: as of `coordinator.right_of_way.wish.Obstacle`; `holder` of a `device` is its name. Or
    `load`: it waits for no node, but for a person, since it carries a load of no order; `holder`
    is where its last order was stranded, if it was. Or `stall`: the row is about no single robot
    (`insight/stalls.py`).
    """

    robot: str
    node: int
    kind: str
    holder: str = ''
    waited_s: float = 0.0


@dataclass(frozen=True)
class Process:
    """What a process says of itself on /diagnostics: level 0 to 2, a word, its share of a core."""

    name: str
    level: int
    word: str
    cores: float = 0.0
    counters: Mapping[str, float] = field(default_factory=dict)

    @property
    def words(self) -> Tuple[str, ...]:
        """Return the parts of its word, each about another thing."""
        return tuple(self.word.split('; '))


@dataclass(frozen=True)
class Picture:
    """
    The fleet as it was heard within `listened_s`. What is missing was not heard.

    reports, safeties, grants: the newest of each robot; the ages [s] of reports since they came,
    of safeties since the robot decided so. view, lease: the leader's newest words. waits,
    silent_s: what the leader says of robots that wait, and of those that it has not heard for a
    while [s].
    doors: what doors on the way say of themselves, by name.
    lacks: of each robot whose edge node speaks, what is missing at the other end of its topics, in
    words by topic.
    alive, voters: coordinators that spoke, and that are known to vote. leaders: (term, id) in the
    order in which they were heard, each change once. boots: boot ids of each robot, in the same
    manner. offsets_s: least arrival minus stamp of each sender's messages [s]. logs: cluster ids.
    simulation: the simulator's clock, None for a fleet in real time. members: the status of each
    coordinator (`group.read_word`). rejected: why the leader rejects a robot's signed reports.
    stops: the emergency stops in force. leading_s: for how long the leader has led, if known.
    all_obstacles: also people and new obstacles, if the leader was asked for them.
    running_clocks: the senders whose stamps were seen to advance. upkeep: what the nodes report
    of their machines. needs: the leader's part of the operator's list, None if it sent none.
    internal_errors: (part, description) of the exceptions that it has contained lately.
    """

    site_id: str
    listened_s: float
    domain: int = 0
    reports: Mapping[str, Report] = field(default_factory=dict)
    report_ages_s: Mapping[str, float] = field(default_factory=dict)
    safeties: Mapping[str, Safety] = field(default_factory=dict)
    safety_ages_s: Mapping[str, float] = field(default_factory=dict)
    grants: Mapping[str, Grant] = field(default_factory=dict)
    statuses: Mapping[str, OrderStatus] = field(default_factory=dict)
    view: Optional[FleetView] = None
    lease: Optional[Lease] = None
    lease_age_s: float = 0.0
    waits: Mapping[str, Wait] = field(default_factory=dict)
    silent_s: Mapping[str, float] = field(default_factory=dict)
    alive: FrozenSet[str] = frozenset()
    voters: FrozenSet[str] = frozenset()
    leaders: Tuple[Tuple[int, str], ...] = ()
    logs: FrozenSet[str] = frozenset()
    boots: Mapping[str, Tuple[int, ...]] = field(default_factory=dict)
    offsets_s: Mapping[str, float] = field(default_factory=dict)
    processes: Mapping[str, Process] = field(default_factory=dict)
    site: Optional[Site] = None
    lacks: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    doors: Mapping[str, str] = field(default_factory=dict)
    simulation: Optional[ClockState] = None
    members: Mapping[str, dict] = field(default_factory=dict)
    rejected: Mapping[str, str] = field(default_factory=dict)
    stops: Tuple[HeldStop, ...] = ()
    links: Links = field(default_factory=Links)
    leading_s: float = inf
    all_obstacles: Tuple[ReportedObstacle, ...] = ()
    running_clocks: FrozenSet[str] = frozenset()
    upkeep: Survey = field(default_factory=Survey)
    needs: Optional[Needs] = None
    internal_errors: Tuple[Tuple[str, str], ...] = ()

    @property
    def is_paused(self) -> bool:
        """Whether the fleet is simulated and paused, so that robots and leader send nothing."""
        return self.simulation is not None and self.simulation.paused

    @property
    def is_heard(self) -> bool:
        """Whether anything of the fleet was heard."""
        return bool(self.reports or self.alive or self.view or self.is_paused or self.links.relays)

    @property
    def obstacle_reports(self) -> Tuple[Reason, ...]:
        """Return the leader's reports of what lies in robots' way."""
        return tuple(word for process in self.processes.values()
                     for word in map(Diagnosis.read, process.words)
                     if word.code is Diagnosis.OBSTACLE)

    @property
    def obstacles(self) -> Tuple[str, ...]:
        """Return what lies in robots' way, and where, without the advice to remove it."""
        return tuple(ObstacleReport.read(str(report)).args['sighting']
                     for report in self.obstacle_reports)

    def is_known(self, robot: str) -> bool:
        """Return whether a robot is enrolled, or was heard."""
        return (robot in self.reports or robot in self.safeties or robot in self.lacks
                or self.view is not None and robot in self.view.robots)

    def robots(self) -> Tuple[str, ...]:
        """Return the ids of all known robots, ascending."""
        enrolled = () if self.view is None else self.view.robots
        return tuple(sorted({*self.reports, *self.lacks, *enrolled}))

    def lack(self, robot: str, topic: str) -> str:
        """Return what a robot lacks on a topic, '' if nothing, or if its edge node is silent."""
        return self.lacks.get(robot, {}).get(topic, '')

    def offline_s(self, robot: str) -> Optional[float]:
        """Return the age of a robot's last report; None if neither leader nor listener got one."""
        age_s = self.silent_s.get(robot, inf)  # a leader counts from its election
        return age_s if age_s < self.leading_s - _ROUNDING_S else self.report_ages_s.get(robot)

    def link(self, robot: str) -> Optional[LinkRow]:
        """Return a robot's link; None without one, or if it has left the fleet or the relays."""
        row, age_s = self.links.of(robot), self.offline_s(robot)
        if row is None or row.state not in GONE or self.view is None:
            return row
        is_outdated = age_s is not None and row.silent_s > age_s + SAME_OUTAGE_S
        return None if is_outdated or not self.is_known(robot) else row

    def mode_in_view(self, robot: str):
        """Return the leader's word on a robot's mode, None if it has none."""
        if self.view is None or robot not in self.view.robots:
            return None
        return self.view.modes[self.view.robots.index(robot)]

    def last_place(self, robot: str) -> Optional[LastPlace]:
        """Return where a robot was last that the leader does not hear, None if it hears it."""
        return None if self.view is None else next(
            (last for last in self.view.silent if last.robot == robot), None)

    def command(self, *words: str) -> str:
        """Return the command line of `swarm` that does something to this fleet, as it is typed."""
        site = () if self.site_id == DEFAULT_SITE else ('--site', self.site_id)
        return f'`{shlex.join(("swarm", *words, *site))}`'

    def release_command(self) -> str:
        """Return what ends the first stop in force; with one robot, that may be its own stop."""
        if self.stops and not self.stops[0].stop.is_fleet and self.stops[0].robots:
            return self.command('estop', '--release', '--robot', self.stops[0].robots[0])
        return self.command('estop', '--release')

    def own_place(self, robot: str, node: int) -> str:
        """Return the place of a robot's order, if it is one of several at a node; else ''."""
        own = self.waits.get(own_places.row_name(robot))
        return own.holder if own is not None and own.node == node else ''

    def place(self, node: int) -> str:
        """Return the name of the place at a node, '' if it has none or no site is known."""
        if self.site is None or not self.site.is_point(node):
            return ''
        place = self.site.place_at(node)
        return '' if place is None else place.name


def lacks_to_json(found: Mapping[str, str]) -> str:
    """Return what a robot's topics lack, in words by topic, as compact JSON."""
    return json.dumps(dict(found), separators=(',', ':'))


def lacks_from_json(text: str) -> Dict[str, str]:
    """Return what a robot's topics lack; {} when the text is none of ours."""
    return _table_from_json(text, str)


def _table_from_json(text, value_type):
    try:
        return {str(name): value_type(value) for name, value in json.loads(text).items()}
    except (AttributeError, TypeError, ValueError):
        return {}


def in_words(last: LastPlace, site: Optional[Site]) -> str:
    """Return where a robot was last, for people; site: names the place there, if it is known."""
    return f'{node_label(site, last.node)}, x {last.x_m:.1f} y {last.y_m:.1f} m'


def waits_to_json(rows) -> str:
    """Return rows (robot, node, kind, holder, waited [s]) as compact JSON."""
    return json.dumps([list(row) for row in rows], separators=(',', ':'))


def waits_from_json(text: str) -> Dict[str, Wait]:
    """Return the waits of a leader by robot; {} when the text is none of ours."""
    try:
        waits = [Wait(str(robot), int(node), str(kind), str(holder), float(waited_s))
                 for robot, node, kind, holder, waited_s in json.loads(text)]
    except (TypeError, ValueError):
        return {}
    return {wait.robot: wait for wait in waits}


def silent_from_json(text: str) -> Dict[str, float]:
    """Return for how long [s] a leader has not heard robots; {} when the text is none of ours."""
    return _table_from_json(text, float)


def doors_from_json(text: str) -> Dict[str, str]:
    """Return what doors say, by name; {} when the text is none of ours."""
    return _table_from_json(text, str)


def errors_from_json(text: str) -> Tuple[Tuple[str, str], ...]:
    """Return (part, description) of a leader's internal errors; () for any other text."""
    try:
        return tuple(_table_from_json(text, str).items())
    except RecursionError:  # anybody can publish diagnostics
        return ()


def some(names) -> str:
    """Return the first of some names or nodes as words."""
    words = ', '.join(map(str, names[:_NAMED_MAX]))
    return (words or 'none') + (', ...' if len(names) > _NAMED_MAX else '')

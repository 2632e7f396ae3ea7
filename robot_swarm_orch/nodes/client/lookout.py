# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Hears a fleet and makes a `Picture` of it: for `swarm why`, `swarm doctor` and `swarm top`.

Everything is polled and heard best effort, so nobody in the fleet waits for this listener; only
what is latched is asked for reliably. Of each robot's reports the newest one is kept as bytes and
read when a picture is made: a hundred robots cost a few percent of a core.
"""

from contextlib import suppress
from functools import partial
from math import inf
import time
from types import SimpleNamespace
from typing import Any, Callable, Dict, Iterable, Iterator, Optional, Tuple

from robot_swarm_orch.domain.needs import needs_from_json
from robot_swarm_orch.domain.stops.overview import StopOverview
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.client.current_leader import CurrentLeader
from robot_swarm_orch.network.client.simulation import age_scale, is_paused
from robot_swarm_orch.network.client.site_news import is_news
from robot_swarm_orch.network.security.rejections import why_robot_is_rejected
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.earlier_release import message_of
from robot_swarm_orch.nodes.messages.packed.codec import fields_of
from robot_swarm_orch.nodes.messages.packed.report_glance import head
from robot_swarm_orch.nodes.messages.robot_wire import read_safety
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import is_id, is_robot_id, seconds_of
from robot_swarm_orch.nodes.process.clock import SteadyClock
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.nodes.process.stop_topics import received_states
from robot_swarm_orch.operations.insight.group import read_word
from robot_swarm_orch.operations.insight.links import LinkBook
from robot_swarm_orch.operations.insight.picture import (
    doors_from_json, errors_from_json, LACKS, lacks_from_json, Picture, Process, silent_from_json,
    waits_from_json)
from robot_swarm_orch.operations.upkeep.survey import Surveyor
from robot_swarm_orch.site.versions import site_of
from robot_swarm_orch.types import Order, OrderKind
from robot_swarm_orch.util.metrics import Metrics

_LOOK_EVERY_S = 0.02
_ASK_EVERY_S = 0.5
# A message may take this long to be read [s, real]; in a fast simulation that is not its age.
_DELAY_S = 0.5
_CHANGES_MAX = 16
_PROCESS_GONE_S = 5.0
# What the leader's process says of waiting and silent robots on /diagnostics.
WAITS, SILENT, NEEDS = 'waits', 'silent', 'needs'


def site_statuses(msg: Any, site_id: str) -> Iterator[Tuple[Any, Dict[str, str]]]:
    """Yield the status of each process of a site in a DiagnosticArray, with its values."""
    for status in msg.status:
        if status.hardware_id == site_id:
            yield status, {pair.key: pair.value for pair in status.values}


def statuses_with(keys: Iterable[str], inbox: Any,
                  site_id: str) -> Iterator[Tuple[Any, Dict[str, str]]]:
    """Yield the `site_statuses` of new messages; those without any of the keys are not decoded."""
    encoded = [key.encode() + b'\0' for key in keys]
    for data in inbox.all_raw():
        if any(key in data for key in encoded):
            with suppress(RuntimeError):  # no such message
                yield from site_statuses(message_of(data, topics.DIAGNOSTICS.message), site_id)


class Lookout:
    """Listens to one site on a node that no executor serves, or not meanwhile."""

    def __init__(self, node, site_id: str, site=None, presence: bool = True, guard=None,
                 clock: Optional[SteadyClock] = None):
        """
        Open the fleet's topics.

        site: the site.Site to name places by, used if it is the fleet's; or a function that
        returns it, if the caller follows site changes itself. presence: whether to hear
        what tells who of the coordinators is alive. guard: signs questions (`sealing.Guard`).
        clock: the fleet's, which `look` polls; by default the node's.
        """
        self._clock = clock or SteadyClock(lambda: node.get_clock().now().nanoseconds)
        self.site_id = site_id
        self.wire = Wire(site_id)
        self._node, self._site = node, site
        self._endpoints = Endpoints(node, site_id, Traffic(), guard)
        self._inbox = partial(self._endpoints.tap, node)
        self._began_s = self._clock.timeout_s()
        self._in = SimpleNamespace(**{key: self._inbox(topic) for key, topic in (
            ('reports', topics.ROBOT_REPORT), ('leases', topics.LEASE),
            ('views', topics.FLEET_STATUS), ('statuses', topics.TASK_STATUS),
            ('health', topics.DIAGNOSTICS), ('sites', topics.SITE),
            ('robot_stops', topics.ROBOT_STOPS), ('fleet_stops', topics.FLEET_STOPS))})
        self._presence_in = self._inbox(topics.PRESENCE) if presence else None
        self._safety_in, self._grants_in = {}, {}
        self._reports, self._offsets, self._boots = {}, {}, {}
        self._first_stamps, self._running_clocks = {}, set()
        self._safeties, self._grants, self._statuses = {}, {}, {}
        self._lacks, self._members = {}, {}
        self._processes, self._leaders, self._logs = {}, [], set()
        self._alive, self._voters = set(), set()
        self._view = self._lease = None
        self._reign, self._stops = CurrentLeader(), StopOverview()
        self._lease_s, self._lease_bytes = 0.0, b''
        self._words = ({}, {}, {}, 0.0)
        self._needs, self._errors = None, ()
        self._links, self._terms, self._leading_s = LinkBook(), {}, inf
        self._orders_out, self._surveyor = None, Surveyor()

    def follow(self, robots: Iterable[str]) -> bool:
        """Listen to the limiters of some robots, too; return whether any of them is new."""
        fresh = [robot for robot in robots
                 if robot not in self._safety_in and is_robot_id(robot)]
        for robot in fresh:
            self._safety_in[robot] = self._inbox(topics.SAFETY_STATE, robot=robot)
            self._grants_in[robot] = self._inbox(topics.AUTHORITY, robot=robot)
        return bool(fresh)

    def has_heard(self, robots: Iterable[str]) -> bool:
        """Return whether the limiters of all these robots were heard."""
        return all(robot in self._safeties for robot in robots)

    def has_diagnosed(self, robot: str) -> bool:
        """Return whether a robot's edge node was heard on /diagnostics."""
        return robot in self._lacks

    def ask(self, order_id: str, for_s: float) -> None:
        """Ask the leader what has become of an order, until it answers or the time is over."""
        if not is_id(order_id):
            return
        # What was told when it was accepted does not say what keeps it waiting now.
        known = self._statuses.pop(order_id, None)
        end_s = self._clock.timeout_s() + for_s
        while order_id not in self._statuses and self._clock.timeout_s() < end_s:
            self.question(order_id)
            self.listen(min(_ASK_EVERY_S, end_s - self._clock.timeout_s()),
                        lambda: order_id in self._statuses)
        if known is not None:
            self._statuses.setdefault(order_id, known)

    def question(self, order_id: str) -> None:
        """Ask the leader once what has become of an order."""
        if not is_id(order_id):
            return
        if self._orders_out is None:
            self._orders_out = self._endpoints.outlet(self._node, topics.ORDER)
        self.wire.set_time(self._clock.ros_ns())
        # An order without a place is a question: see coordinator/questions.py.
        self._orders_out.send(self.wire.write_order(
            Order(order_id, '', OrderKind.GO, '', '')))

    def close(self) -> None:
        """Close all that it opened, on a node that goes on."""
        self._endpoints.close()

    def listen(self, for_s: float, until: Callable[[], bool] = lambda: False) -> bool:
        """Hear what comes until something holds; False when the time is over before."""
        end_s = self._clock.timeout_s() + for_s
        while True:
            self.look()
            if until():
                return True
            if self._clock.timeout_s() >= end_s:
                return False
            time.sleep(_LOOK_EVERY_S)

    def is_complete(self) -> bool:
        """Return whether the leader was heard, with its words on waits, and all its robots."""
        view = self._view
        if is_paused(self._clock.simulation):
            return view is not None  # nothing else will come
        return (view is not None and self._lease is not None and self._words[-1] > 0.0
                and all(robot in self._reports for robot in view.robots))

    def listens_s(self) -> float:
        """Return for how long it has listened [s]."""
        return self._clock.timeout_s() - self._began_s

    # -- hearing -----------------------------------------------------------------------------

    def look(self) -> None:
        """Take in all that has come."""
        self._clock.poll()
        now_s, ros_s = self._clock.now_s(), 1e-9 * self._clock.ros_ns()
        for data in self._in.reports.all_raw():
            self._hear_report(data, now_s, ros_s)
        for data in self._in.leases.all_raw():
            if (msg := self.wire.hear(fields_of, data, topics.LEASE.message)) is not None:
                self._hear_lease(msg, now_s, ros_s)
                self._lease_bytes = data
        for view in self.wire.hear_all(self.wire.read_view, self._in.views.all()):
            self._reign.hear_view(view)
        if is_paused(self._clock.simulation):
            self._reign.presume()
        self._view = self._reign.view
        for status in self.wire.hear_all(self.wire.read_status, self._in.statuses.all()):
            known = self._statuses.get(status.order_id)
            if known is None or status.seq >= known.seq:
                self._statuses[status.order_id] = status
        for state in received_states(self._in.robot_stops, self._in.fleet_stops, self.wire):
            self._stops.receive(state, now_s)
        for msg in self._in.health.all():
            self._hear_health(msg, time.monotonic())  # diagnostics come in real time
        for msg in self._presence_in.all() if self._presence_in is not None else ():
            self._hear_presence(msg)
        self._hear_robots(ros_s)

    def _hear_report(self, data, now_s, ros_s):
        if (found := self.wire.hear(head, data)) is None:
            return
        stamp_s, robot, boot_id = found
        self._reports[robot] = (data, now_s)
        self._note_stamp(robot, stamp_s, ros_s)
        boots = self._boots.setdefault(robot, [])
        if (not boots or boots[-1] != boot_id) and len(boots) < _CHANGES_MAX:
            boots.append(boot_id)

    def _note_stamp(self, name, stamp_s, ros_s):
        """Note whether a sender's clock runs, and its least offset: the others include waits."""
        if stamp_s > self._first_stamps.setdefault(name, stamp_s):
            self._running_clocks.add(name)
        known, offset_s = self._offsets.get(name), ros_s - stamp_s
        if known is None or offset_s < known:
            self._offsets[name] = offset_s

    def _hear_lease(self, msg, now_s, ros_s):
        lease = self.wire.hear(self.wire.read_lease, msg)
        if lease is None:
            return
        self._lease, self._lease_s = lease, now_s
        self._reign.hear_lease(lease)
        self._alive.add(lease.leader_id)
        self._note_stamp(lease.leader_id, seconds_of(msg.header.stamp), ros_s)
        if lease.group_id and lease.term < self._terms.get(lease.group_id, 0):
            return  # a deposed leader's last leases are no second fleet
        self._terms[lease.group_id] = lease.term
        who = (lease.term, lease.leader_id)
        if (not self._leaders or self._leaders[-1] != who) and len(self._leaders) < _CHANGES_MAX:
            self._leaders.append(who)

    def _hear_presence(self, msg):
        if msg.site_id != self.site_id or not is_id(msg.sender):
            return
        self._logs.add(msg.cluster_id)
        self._alive.add(msg.sender)

    def _hear_health(self, msg, now_s):
        is_ours = any(status.hardware_id == self.site_id for status in msg.status)
        for status in msg.status:
            values = {pair.key: pair.value for pair in status.values}
            if is_ours and LACKS in values:
                self._lacks[status.hardware_id] = lacks_from_json(values[LACKS]), now_s
            if status.hardware_id != self.site_id:
                continue
            if WAITS in values:
                self._words = (waits_from_json(values[WAITS]),
                               silent_from_json(values.get(SILENT, '{}')),
                               doors_from_json(values.get('doors', '{}')), now_s)
                self._needs = needs_from_json(values.get(NEEDS, ''))
                self._errors = errors_from_json(values.get('internal_errors', '{}'))
                with suppress(ValueError):
                    self._leading_s = float(values.get('leading_s', inf))
            self._links.receive(status.name, values, now_s)
            self._surveyor.receive(status.name, values, time.time(), now_s)
            word = read_word(values.get('group', ''))
            if word is not None:
                self._voters = set(word['voters'])
                self._members[word['node_id']] = word, now_s
            if 'metrics' in values:
                level = status.level[0] if isinstance(status.level, bytes) else int(status.level)
                before = self._processes.get(status.name)
                self._processes[status.name] = (level, status.message, values['metrics'],
                                                before and before[2], now_s)

    def _hear_robots(self, ros_s):
        for robot, inbox in self._safety_in.items():
            for msg in inbox.all():
                safety = self.wire.hear(read_safety, msg, robot)
                if safety is not None:
                    self._safeties[robot] = (safety, seconds_of(msg.header.stamp))
        for robot, inbox in self._grants_in.items():
            for grant in self.wire.hear_all(self.wire.read_grant, inbox.all()):
                if grant.robot == robot:
                    self._grants[robot] = grant

    # -- telling -----------------------------------------------------------------------------

    def picture(self) -> Picture:
        """Return what was heard until now."""
        simulation = self._clock.simulation
        delay_s = _DELAY_S * (age_scale(simulation) - 1.0)
        now_s, fleet_s = time.monotonic(), self._clock.now_s() - delay_s
        ros_s = 1e-9 * self._clock.ros_ns() - delay_s
        reports, ages = {}, {}
        for robot, (data, heard_s) in self._reports.items():
            report = self.wire.hear(self.wire.read_report_bytes, data)
            if report is not None:
                reports[robot], ages[robot] = report, max(0.0, fleet_s - heard_s)
        waits, silent, doors, words_s = self._words
        # Words of a leader that has fallen silent are no news.
        fresh = now_s - words_s < 3.0
        view = self._view
        voters = self._voters | set(() if view is None else view.coordinators)
        lease_age_s = max(0.0, fleet_s - self._lease_s)
        return Picture(
            self.site_id, self.listens_s(), self._node.context.get_domain_id(), reports,
            ages, {robot: safety for robot, (safety, _) in self._safeties.items()},
            {robot: ros_s - stamp_s for robot, (_, stamp_s) in self._safeties.items()},
            dict(self._grants), dict(self._statuses), view,
            self._lease if lease_age_s < 1.0 else None, lease_age_s, waits if fresh else {},
            silent if fresh else {}, frozenset(self._alive), frozenset(voters),
            tuple(self._leaders), frozenset(self._logs),
            {robot: tuple(boots) for robot, boots in self._boots.items()},
            {} if simulation or self._node.count_publishers('/clock') else dict(self._offsets),
            {name: _process(name, *told[:4]) for name, told in self._processes.items()
             if now_s - told[4] < _PROCESS_GONE_S},
            self._matching_site(reports),
            {robot: lacks for robot, (lacks, heard_s) in self._lacks.items()
             if now_s - heard_s < _PROCESS_GONE_S}, doors if fresh else {}, simulation,
            {name: word for name, (word, heard_s) in self._members.items()
             if now_s - heard_s < _PROCESS_GONE_S}, self._rejected(),
            tuple(self._stops.held(fleet_s)), self._links.links(now_s), self._leading_s,
            running_clocks=frozenset(self._running_clocks), upkeep=self._surveyor.survey(now_s),
            needs=self._needs if fresh else None, internal_errors=self._errors if fresh else ())

    def _rejected(self) -> dict:
        """Return why robots and the leader reject each other, by robot."""
        if not self._lease_bytes:
            return {}
        complaints = [told[1] for told in self._processes.values()]
        found = {robot: why_robot_is_rejected(self._lease_bytes, data, complaints)
                 for robot, (data, _) in self._reports.items()}
        return {robot: why for robot, why in found.items() if why}

    def _matching_site(self, reports):
        """Return the fleet's site: the known one, or as its leader tells it; None if neither."""
        hashes = {report.site_hash for report in reports.values()}
        if self._view is not None:
            hashes.add(self._view.site_hash)
        site = self._site() if callable(self._site) else self._follow_site()
        return site if site is not None and hashes == {site.hash} else None

    def _follow_site(self):
        """Return the leader's site, else the known one; building a new version takes a while."""
        word = self.wire.hear_newest(self.wire.read_site, self._in.sites)
        known = self._site
        # A new fleet's site has no hash yet, and the known one may be only the demo's.
        if word is not None and (known is None or not word.hash
                                 or is_news(word, known.hash, known.source)):
            self._site = site_of(word.now, word.before)
        return self._site


def _process(name, level, word, metrics, metrics_before) -> Process:
    """Return what a process said, with the share of a core between its last two words."""
    try:
        now = Metrics.from_json(metrics).counters
        before = Metrics.from_json(metrics_before).counters if metrics_before else {}
    except WireError:
        return Process(name, level, word)
    spent_s = now.get('cpu_s', 0.0) - before.get('cpu_s', 0.0)
    passed_s = now.get('wall_s', 0.0) - before.get('wall_s', 0.0)
    return Process(name, level, word, spent_s / passed_s if passed_s > 0.0 else 0.0, now)

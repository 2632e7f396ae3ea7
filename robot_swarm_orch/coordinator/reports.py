# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What the leader hears from robots: which boot counts, who joins, who is fenced, who is silent.

Only reports of a robot's registered boot count, and after it has joined only those of its present
incarnation. All others are answered, at a limited rate, with what to do: FENCED (stand, join
anew), REFUSED (with the reason) or UNENROLLED (a person enrols the robot first).

A new boot joins when no other boot of that robot can still be moving: none was heard for the lease
plus the time to brake. A new leader has heard nobody, so it counts every registered boot as heard
at the moment it began to lead. The same rule holds for clearing a robot away.
"""

from math import inf

from robot_swarm_orch.coordinator.state.keeper import ABSENT, NOBODY
from robot_swarm_orch.domain.order_reasons import Bar
from robot_swarm_orch.domain.robot_reasons import JoinRefusal
from robot_swarm_orch.types import Grant, GrantStatus, incarnation_of, Mode, Reason

_ANSWER_PERIOD_S = 0.5
_STRANGERS = 1000
_FIT_WITHIN_S = 1.0
_LOSSY_S = 3.0
_SPEED_MAX_MPS = 5.0  # the most that a robot can be configured to
_TWO_ALIVE = ('is running, so two robots or processes have this name: rename or stop one of '
              'them')
# Not IN_DOUBT: the log says whether a doubt is open, and a command ends one that was settled.
_UNFIT = frozenset((Reason.EMERGENCY, Reason.POSE, Reason.FENCED))
_OF_MODE = {Mode.MANUAL: Bar.MANUAL, Mode.JOINING: Bar.JOINING}


def _bar_of(report):
    """Return what a report shows to keep its robot from commands (Bar), None if nothing."""
    if report.emergency_stop:
        return Bar.STOPPED
    if report.mode != Mode.AUTOMATIC:
        return _OF_MODE.get(report.mode, Bar.NOT_READY)
    if 'unavailable' in report.errors:  # a VDA 5050 vehicle that takes no orders
        return Bar.NOT_READY
    return Bar.NOT_READY if report.safety in _UNFIT or not report.held else None


class _Heard:
    """What was heard of one robot; times are -inf-like `since_s` until it speaks."""

    __slots__ = ('incarnation', 'report', 'seq', 'heard_s', 'any_s', 'joining', 'joining_s',
                 'refused_s', 'double_s', 'pair', 'any_report', 'lost_s', 'bar')

    def __init__(self, since_s):
        self.incarnation = -1
        self.report = self.any_report = None
        self.bar = Bar.OFFLINE  # what `report` shows to keep it from commands
        self.seq = 0
        self.pair = None  # (robot, seq), if a lease can renew what it does
        self.heard_s = since_s
        self.any_s = since_s
        self.joining = NOBODY
        self.joining_s = since_s
        self.refused_s = -inf  # when another boot was refused because of this one
        self.double_s = -inf   # when this boot spoke after that other one
        self.lost_s = -inf     # when a gap in its sequence numbers was last seen


class ReportBook:
    """Everything heard during one leadership, which began at `now_s`."""

    def __init__(self, state, config, robot, term, now_s, site):
        """
        Count everybody as heard now; `config` is a CoordinatorConfig, `robot` a RobotConfig.

        site: whose streets are drawn for robots of some size.
        """
        self._state = state
        self._keeper = state.keeper
        self._config = config
        self._term = term
        self.since_s = now_s
        self._site = site
        self._heard = []
        self._answered = {}
        # The lease counts from the last word; then the robot notices, its base obeys and brakes.
        self.quiet_s = (config.lease_s + robot.tick_s + robot.actuation_delay_s
                        + robot.speed_mps / robot.brake_mps2)
        self._top_mps, self._brake_mps2 = robot.speed_mps, robot.brake_mps2
        self._lost_after_s = config.robot_silent_s
        self._allow_for_loads(site)
        self.refusals = []
        self.boots = {}
        self.sites = {}            # robot -> the site that the boot to register drives by
        self.has_stranger = False  # whether somebody drives by a site that is not the fleet's

    def _of(self, number):
        while len(self._heard) <= number:
            self._heard.append(_Heard(self.since_s))
        return self._heard[number]

    def change_site(self, site):
        """Go by another version of the site; who was about to join by the former asks again."""
        self._site = site
        self.boots.clear()
        self._allow_for_loads(site)

    def _allow_for_loads(self, site):
        """Assume that a silent robot has stopped only once it would have with a load."""
        brake_mps2 = site.loaded_limits().brake_mps2
        if brake_mps2 < self._brake_mps2:
            self.quiet_s += self._top_mps / brake_mps2 - self._top_mps / self._brake_mps2
            self._brake_mps2 = brake_mps2
            self._lost_after_s = max(self._lost_after_s, self.quiet_s)

    # One report

    def hear(self, now_s, report):
        """
        Take in a report; return the robot's number if the report counts, else None.

        Answers to reports that do not count gather in `refusals`, boots to register in `boots`.
        """
        keeper = self._keeper
        number = keeper.numbers.get(report.robot)
        if number is not None:
            heard = self._of(number)
            heard.any_s, heard.any_report = now_s, report
        if number is None or not keeper.enrolled[number]:
            self._answer(now_s, report, GrantStatus.UNENROLLED if report.mode == Mode.JOINING
                         else GrantStatus.FENCED, 'an operator must enrol it first')
            return None
        joining, is_absent = report.mode == Mode.JOINING, keeper.boots[number] == ABSENT
        self.has_stranger |= is_absent  # it may have missed versions that have the same hash
        if not joining and report.boot_id != keeper.boots[number]:
            self._answer(now_s, report, GrantStatus.FENCED, 'the site changed while it was offline'
                         if is_absent else 'another boot replaced it')
            return None
        # After an undo, the hash of the coming version can also be that of a version long past.
        if report.site_hash != keeper.site_hash and (
                is_absent or report.site_hash not in self._state.versions.hashes(keeper)):
            self.has_stranger = True
            self._answer(now_s, report, GrantStatus.REFUSED,
                         JoinRefusal.OTHER_ROADMAP(theirs=report.site_hash, ours=keeper.site_hash))
            return None
        if report.boot_id != keeper.boots[number]:
            self._join(now_s, number, heard, report)
            return None
        incarnation = keeper.incarnations[number]
        if not joining and incarnation_of(report.seq) != incarnation:
            self._answer(now_s, report, GrantStatus.FENCED, 'its incarnation has ended')
            return None
        if heard.incarnation != incarnation:
            heard.incarnation, heard.seq, heard.joining = incarnation, 0, NOBODY
            heard.pair = None
            heard.refused_s = -inf  # the boot that had to wait may be this one
        if report.seq <= heard.seq:
            return None
        if 0 < heard.seq < report.seq - 1:
            heard.lost_s = now_s
        heard.report, heard.seq, heard.heard_s = report, report.seq, now_s
        heard.bar = _bar_of(report)
        if self._top_mps < abs(report.speed_mps) <= _SPEED_MAX_MPS:  # it brakes for longer
            self.quiet_s += (abs(report.speed_mps) - self._top_mps) / self._brake_mps2
            self._top_mps = abs(report.speed_mps)
        may_move = joining or report.mode == Mode.AUTOMATIC
        heard.pair = (report.robot, report.seq) if may_move else None
        if now_s - heard.refused_s < self.quiet_s:
            heard.double_s = now_s
        return number

    def _join(self, now_s, number, heard, report):
        """Let a boot join that fits the site, unless another one may still be moving."""
        room_m = self._site.footprint_of(report.robot) + self._site.pose_error_m
        if report.footprint_radius_m > room_m + 1e-3:
            self._answer(now_s, report, GrantStatus.REFUSED, JoinRefusal.TOO_LARGE(
                sizes=f'its footprint_radius_m is {report.footprint_radius_m:.2f}, and the lanes '
                f'are designed for {room_m:.2f} m'))
            return
        registered = self._keeper.boots[number]
        ago_s = now_s - heard.heard_s
        if registered != NOBODY and ago_s < self.quiet_s:
            heard.refused_s = now_s
            self._answer(now_s, report, GrantStatus.REFUSED, JoinRefusal.OTHER_BOOT(
                does=_TWO_ALIVE if now_s - heard.double_s < self.quiet_s
                else f'reported {ago_s:.1f} s ago'))
        elif heard.joining not in (NOBODY, report.boot_id) and (
                now_s - heard.joining_s < self.quiet_s):
            self._answer(now_s, report, GrantStatus.REFUSED,
                         JoinRefusal.OTHER_BOOT(does='is joining'))
        else:
            heard.joining, heard.joining_s = report.boot_id, now_s
            self.boots[report.robot] = report.boot_id
            self.sites[report.robot] = report.site_hash

    def _answer(self, now_s, report, status, reason):
        """Answer a report that does not count, not too often."""
        last_s = self._answered.get(report.robot)
        if last_s is not None and now_s - last_s < _ANSWER_PERIOD_S:
            return
        if last_s is None and len(self._answered) >= _STRANGERS:
            self._answered.clear()
        self._answered[report.robot] = now_s
        # A robot ignores answers for a site version that it does not know. A fence names no node.
        site_hash = report.site_hash if status == GrantStatus.FENCED else self._keeper.site_hash
        self.refusals.append(Grant(
            report.robot, report.boot_id, site_hash, self._term, 0, 0, (), status,
            self._state.index, reason=f'{report.robot}: {reason}'))

    # What is known

    def registered(self, now_s, name):
        """Note that a boot was registered: its robot was heard a moment ago."""
        number = self._keeper.numbers[name]
        if self._keeper.boots[number] != ABSENT:
            self._of(number).heard_s = now_s
            self.boots.pop(name, None)

    def report_of(self, number):
        """Return the newest report that counts, or None."""
        return self._heard[number].report if number < len(self._heard) else None

    def any_report_of(self, number):
        """Return the newest report under a robot's name, even if it does not count, or None."""
        return self._of(number).any_report

    def is_quiet(self, now_s, number):
        """Return whether a robot has been silent for so long that it cannot be moving."""
        return now_s - self._of(number).any_s >= self.quiet_s

    def heard_seq(self, number):
        """Return the newest seq heard of the registered boot, 0 if none."""
        heard = self._of(number)
        return heard.seq if heard.incarnation == self._keeper.incarnations[number] else 0

    def is_heard(self, now_s, number, within_s):
        """Return whether the registered boot has reported within the last seconds."""
        heard = self._of(number)
        return (heard.report is not None and now_s - heard.heard_s <= within_s
                and heard.incarnation == self._keeper.incarnations[number])

    def has_losses(self, now_s, number):
        """Return whether a report of the robot went missing in the last seconds."""
        return now_s - self._of(number).lost_s < _LOSSY_S

    def lacks_a_node(self, number):
        """Return whether the robot's newest report shows that it does not know all it owns."""
        report = self._of(number).report
        return report is not None and not self._keeper.owned[number].issubset(report.held)

    def is_uninformed(self, number):
        """Return whether the robot lacks a node, or does not know who is heir of what."""
        keeper, report = self._keeper, self._of(number).report
        return report is not None and (
            self.lacks_a_node(number)
            or report.follows and report.heir_of != keeper.awaited.get(number, ())
            or set(report.followed) != keeper.heirs.keys() & keeper.owned[number])

    def why_unfit(self, now_s, number):
        """Return what keeps the robot from starting on a command now (Bar), None if nothing."""
        if not self.is_heard(now_s, number, _FIT_WITHIN_S):
            return Bar.OFFLINE
        return self._of(number).bar

    def unfit(self, now_s: float) -> list:
        """Return the names of the robots for which `why_unfit` has a reason."""
        keeper = self._keeper
        if keeper.names:
            self._of(len(keeper.names) - 1)  # so that all have a record
        return [name for name, heard, incarnation
                in zip(keeper.names, self._heard, keeper.incarnations)
                if heard.bar or heard.incarnation != incarnation
                or now_s - heard.heard_s > _FIT_WITHIN_S]

    def all_stopped(self):
        """
        Return whether every robot that is not lost says that an emergency stop latches it.

        The robots obey without a leader, and a coordinator may have missed the word that they
        heard: what they say of themselves is the truth.
        """
        keeper, robots = self._keeper, self._state.robots
        words = [heard.report for name, enrolled, heard in zip(
                     keeper.names, keeper.enrolled, self._heard)
                 if enrolled and heard.report is not None and not robots[name].lost]
        return bool(words) and all(report.emergency_stop for report in words)

    def why_not_clear(self, now_s, name):
        """Return why a robot can't be cleared away yet, '' if it can."""
        number = self._keeper.numbers.get(name)
        if number is None:
            return ''
        ago_s = now_s - self._of(number).any_s
        if not self.is_quiet(now_s, number):
            return (f'{name} may have reported as recently as {ago_s:.1f} s ago: switch it off '
                    f'and try again {self.quiet_s:.1f} s after its last report')
        return ''

    def silence(self, now_s):
        """Return (robots that have become lost, lost robots that were heard again)."""
        keeper, lost, found = self._keeper, [], []
        for number, name in enumerate(keeper.names):
            if not keeper.enrolled[number] or keeper.boots[number] == NOBODY:
                continue
            silent = now_s - self._of(number).heard_s > self._lost_after_s
            was_lost = self._state.robots[name].lost
            if silent and not was_lost:
                lost.append(name)
            elif was_lost and self.is_heard(now_s, number, self._config.robot_silent_s):
                found.append(name)
        return lost, found

    def ages_s(self, now_s):
        """Return (robot, how long ago it was heard [s]) of enrolled robots that ever joined."""
        keeper = self._keeper
        return [(name, now_s - self._of(number).heard_s)
                for number, name in enumerate(keeper.names)
                if keeper.enrolled[number] and keeper.boots[number] != NOBODY]

    def doubles(self, now_s):
        """Return the robots under whose name two boots have spoken lately."""
        return [name for name, heard in zip(self._keeper.names, self._heard)
                if now_s - heard.double_s < self.quiet_s]

    def lease_pairs(self, now_s):
        """Return (robot, newest seq heard) of all robots that a lease can renew."""
        limit_s = now_s - self._config.robot_silent_s
        return tuple([
            heard.pair for heard, incarnation in zip(self._heard, self._keeper.incarnations)
            if heard.pair and heard.heard_s >= limit_s and heard.incarnation == incarnation])

    def mode_of(self, number):
        """Return a robot's mode for the fleet view."""
        heard = self._of(number)
        if self._state.robots[self._keeper.names[number]].lost:
            return Mode.LOST
        return Mode.UNKNOWN if heard.report is None else Mode(heard.report.mode)

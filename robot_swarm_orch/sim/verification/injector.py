# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Does to a simulated fleet what a schedule says (`faults.py`), and undoes it again.

A fault that makes no sense at its moment, such as killing a leader when nobody leads, hits
somebody else or nobody; `done` lists what really happened. The injector also is the one who
restarts: a program that ended by itself comes back after a second, as under a supervisor.
`process_faults.py` and `simulated_operator.py` add the kinds of fault that are not handled here.

It stays within what the protocol promises to survive: a disk is wiped, or a coordinator replaced,
only while all others are up and the last such loss is made good.
"""

from collections import Counter
from contextlib import suppress
from heapq import heappop, heappush
import random

from robot_swarm_orch.errors import StorageError
from robot_swarm_orch.raft import VoteReply
from robot_swarm_orch.sim.disk import SimDisk
from robot_swarm_orch.sim.processes import Crash
from robot_swarm_orch.sim.verification.console import Console
from robot_swarm_orch.sim.verification.faults import between, FaultOptions, Schedule
from robot_swarm_orch.sim.verification.links import Links
from robot_swarm_orch.sim.verification.site_edits import SiteEdits
from robot_swarm_orch.site import written_out
from robot_swarm_orch.site.loading import drawing_in, unpacked
from robot_swarm_orch.types import Alarm, AlarmEnd, GroupAct, GroupVerb, SiteChange

_SUPERVISOR_S = 1.0


class _NoTarget(Exception):
    """Nothing that a fault could hit is there now."""


class Injector:
    """Carries a schedule out on one cluster."""

    def __init__(self, cluster, schedule: Schedule, options: FaultOptions):
        """Begin with the first fault."""
        self.cluster, self.schedule, self.options = cluster, schedule, options
        cluster.overhear = self.spoke
        self.console = Console(cluster)
        self.handlers = {}  # kind of fault -> who carries it out, if not this class
        self.done = []      # lines about what was done
        self.counts = Counter()  # faults that hit something, by kind
        self._switched_off = set()  # robots that nobody restarts
        self.healed = False
        self._waiting = list(reversed(schedule.faults))
        self._ends = []     # heap of (time, number, act)
        self._number = 0
        self.links = Links(cluster, self._later)
        self._down = set()  # coordinators that somebody will restart
        self._losses = []   # [(coordinator, index to be reached)] whose disk was lost
        self._voters_to_crash = 0
        self._retiring = None  # (old, new) while a coordinator is replaced
        self._edits = None     # the site as it was changed last

    # Time

    def step(self) -> None:
        """Do what is due."""
        now = self.cluster.now_s
        while self._ends and self._ends[0][0] <= now:
            heappop(self._ends)[2]()
        while self._waiting and self._waiting[-1].at_s <= now and not self.healed:
            self._hit(self._waiting.pop())
        if not self.healed and now >= self.schedule.heal_s:
            self.heal()
        cluster = self.cluster
        if len(cluster.replicas) + len(self._down) < len(cluster.hosts):
            for name in cluster.hosts:
                if name not in cluster.replicas and name not in self._down:
                    self._restart_later(name, _SUPERVISOR_S)
        if self._retiring and cluster.steps % 20 == 0:
            self._change_members()

    def _later(self, lasts_s, act):
        self._number += 1
        heappush(self._ends, (self.cluster.now_s + lasts_s, self._number, act))

    @property
    def count(self) -> int:
        """Return how many faults have hit something."""
        return sum(self.counts.values())

    def note(self, text: str) -> None:
        """Add a line to `done`."""
        self.done.append(f'{self.cluster.now_s:7.2f} s  {text}')

    def record(self, kind: str, what: str) -> None:
        """Count a fault that has hit something."""
        self.counts[kind] += 1
        self.note(f'{kind}: {what}')

    def _hit(self, fault):
        """Let one fault happen."""
        handler = self.handlers.get(fault.kind) or getattr(self, '_' + fault.kind, None)
        with suppress(_NoTarget):
            if what := handler and handler(fault, random.Random(f'{fault.draw}')):
                self.record(fault.kind, what)

    def heal(self) -> None:
        """End all faults: everybody runs, hears everybody, and has a good disk and sensors."""
        self.healed = True
        cluster = self.cluster
        self.note('all faults end')
        self.links.heal()
        self._ends.clear()
        self._down.clear()
        for host in cluster.hosts.values():
            host.frozen_until_s = min(host.frozen_until_s, cluster.now_s)
            if host.disk is not None:
                host.disk.heal()
                host.disk.crash_at = None
        for name in list(cluster.hosts):
            if name not in cluster.replicas:
                self._restart(name)
        for name, robot in list(cluster.robots.items()):
            robot.frozen_until_s = min(robot.frozen_until_s, cluster.now_s)
            robot.odometry_until_s = robot.scan_until_s = cluster.now_s
            robot.refuses_until_s, robot.other_base_m = cluster.now_s, 0.0
            cluster.seconds.pop(name, None)
            robot.stamp_offset_s = robot.ros_offset_s
            robot.journal.armed = ''
            self._reboot(name)
        self._later(_SUPERVISOR_S, self._end_alarm)

    # Coordinators

    def _up(self, rng):
        """Return the name of a coordinator that runs."""
        names = sorted(name for name, host in self.cluster.hosts.items()
                       if name in self.cluster.replicas
                       and not host.is_stopped(self.cluster.now_s))
        return _one_of(names, rng)

    def _leader(self, rng):
        return self.cluster.leader() or self._up(rng)

    def _rather_leader(self, rng, ratio):
        """Return the leader with this probability, else any coordinator that runs."""
        return self._leader(rng) if rng.random() < ratio else self._up(rng)

    def _disk_of(self, name):
        disk = self.cluster.hosts[name].disk
        if disk is None:
            raise _NoTarget
        return disk

    def _restart_later(self, name, lasts_s):
        self._down.add(name)
        self._later(lasts_s, lambda: self._restart(name))

    def _restart(self, name):
        """Start a coordinator's program; one whose disk refuses is tried again."""
        cluster = self.cluster
        self._down.discard(name)
        if name not in cluster.hosts or name in cluster.replicas:
            return
        try:
            cluster.start_replica(name)
        except StorageError as error:
            cluster.hosts[name].lose_program()
            if cluster.hosts[name].disk.free_bytes is None:
                cluster.judges.failed(name, error)
            else:
                self._restart_later(name, _SUPERVISOR_S)

    def _crash(self, name, lasts_s, rng):
        """Kill a coordinator, now and then with its power, and restart it later."""
        power = rng.random() < 0.5
        self.cluster.kill_replica(name, power)
        self._restart_later(name, lasts_s)
        return f'{name} {"loses power" if power else "is killed"} for {lasts_s:.2f} s'

    def _crash_leader(self, fault, rng):
        return self._crash(self._leader(rng), fault.lasts_s, rng)

    def _crash_coordinator(self, fault, rng):
        return self._crash(self._up(rng), fault.lasts_s, rng)

    def _crash_majority(self, fault, rng):
        names = sorted(self.cluster.replicas)
        rng.shuffle(names)
        chosen = names[:len(self.cluster.hosts) // 2 + 1]
        return ', '.join(self._crash(name, fault.lasts_s * rng.uniform(0.8, 1.2), rng)
                         for name in chosen)

    def _crash_at_write(self, fault, rng):
        name = self._rather_leader(rng, 0.6)
        disk = self._disk_of(name)
        disk.crash_at = disk.steps + rng.randint(1, 12)
        return f'{name} at disk operation {disk.crash_at}'

    def _flap_leaders(self, fault, rng):
        """Take the lead away several times in a row, by death or by a short cut."""
        times = rng.randint(2, 5)

        def strike(left):
            name = self.cluster.leader()
            if name is not None and not self.healed:
                if rng.random() < 0.5:
                    self._crash(name, rng.uniform(0.02, 1.2), rng)
                else:
                    self.links.cut_peers(name, rng.uniform(0.2, 1.2),
                                         rng.choice(('both', 'in', 'out')))
            if left:
                self._later(rng.uniform(0.15, 0.9), lambda: strike(left - 1))
        strike(times)
        return f'{times + 1} times'

    def _crash_voter(self, fault, rng):
        """Let the next votes be their givers' last words, and cut the leader off."""
        self._voters_to_crash += rng.randint(1, 3)
        name = self.cluster.leader()
        if name is not None:
            self.links.cut_peers(name, rng.uniform(0.3, 1.5), 'both')
        return f'{self._voters_to_crash} times'

    def spoke(self, name, outputs):
        """Kill a coordinator that has just voted, if that is to be."""
        if self._voters_to_crash and not self.healed and any(
                type(message) is VoteReply and message.granted for message in outputs.messages):
            self._voters_to_crash -= 1
            self._restart_later(name, 0.02)
            raise Crash('after a vote')

    def _rolling_restart(self, fault, rng):
        names = sorted(self.cluster.hosts)
        for number, name in enumerate(names):
            self._later(1.2 * number, lambda name=name: name in self.cluster.replicas
                        and self._crash(name, 0.6, rng))
        return ', '.join(names)

    def _freeze_leader(self, fault, rng):
        return self._freeze(self._leader(rng), fault)

    def _freeze_coordinator(self, fault, rng):
        return self._freeze(self._up(rng), fault)

    def _freeze(self, name, fault):
        self.cluster.freeze_replica(name, self.cluster.now_s + fault.lasts_s)
        return f'{name} for {fault.lasts_s:.2f} s'

    def _slow_disk(self, fault, rng):
        name = self._rather_leader(rng, 0.5)
        self._impair_disk(name, fault, 'sync_s', fault.size, 0.0)
        return f'{name}, {fault.size:.3f} s per sync, for {fault.lasts_s:.2f} s'

    def _full_disk(self, fault, rng):
        name = self._up(rng)
        self._impair_disk(name, fault, 'free_bytes', rng.choice((0, 40, 400, 4000)), None)
        return f'{name} for {fault.lasts_s:.2f} s'

    def _impair_disk(self, name, fault, what, value, usual):
        setattr(self._disk_of(name), what, value)
        hosts = self.cluster.hosts
        self._later(fault.lasts_s,
                    lambda: name in hosts and setattr(hosts[name].disk, what, usual))

    # Loss of a disk, and of a machine

    def _may_lose_a_disk(self):
        """Return whether all are up and have caught up with what was known when one was lost."""
        cluster = self.cluster
        self._losses = [
            (name, index) for name, index in self._losses
            if name in cluster.hosts and (
                name not in cluster.replicas or cluster.replicas[name].state.index < index)]
        return (not self._losses and not self._retiring and cluster.leader() is not None
                and len(cluster.replicas) == len(cluster.hosts) >= 3
                and all(host.disk is not None for host in cluster.hosts.values()))

    def _lose_disk(self, name):
        """Note that a coordinator starts anew, and from which entry on it counts again."""
        cluster = self.cluster
        newest = max(replica.raft.log.last_index for replica in cluster.replicas.values())
        cluster.kill_replica(name)
        cluster.hosts[name].disk = SimDisk()
        cluster.judges.wiped(name)
        return newest

    def _wipe_disk(self, fault, rng):
        if not self._may_lose_a_disk():
            return ''
        name = rng.choice(sorted(self.cluster.replicas))
        self._losses.append((name, self._lose_disk(name)))
        self._restart_later(name, fault.lasts_s)
        return f'{name} for {fault.lasts_s:.2f} s'

    def _replace(self, fault, rng):
        cluster = self.cluster
        if not self._may_lose_a_disk():
            return ''
        old = rng.choice(sorted(cluster.replicas))
        new = f'c{1 + max(int(name[1:]) for name in cluster.hosts)}'
        self._lose_disk(old)
        cluster.add_host(new)
        cluster.hosts[new].ros_offset_s = cluster.hosts.pop(old).ros_offset_s
        cluster.hosts[new].joins = True
        cluster.start_replica(new)
        self._retiring = (old, new)
        return f'{old} by {new}'

    def _change_members(self):
        """Add the new coordinator, then remove the old one: what a person would type."""
        old, new = self._retiring
        leader = self.console.leader()
        if leader is None:
            return
        members = leader.raft.members
        if new not in members.voters and new not in members.learners:
            self.console.send(GroupAct(GroupVerb.ADD, new))
        elif new in members.voters and old in members.voters:
            self.console.send(GroupAct(GroupVerb.REMOVE, old))
        elif new in members.voters:
            self._losses.append((new, leader.raft.commit_index))
            self._retiring = None

    # The site

    def _change_site(self, fault, rng):
        """Ask for a change, as a person would; customers' places stay where they are."""
        if self.console.leader() is None:
            return ''
        if self._edits is None:
            site = self.cluster.site
            self._edits = SiteEdits(written_out(drawing_in(unpacked(site.source))), rng,
                                    (*site.storage, *site.stations))
        words = self._edits.change(rng.randint(1, 4), rng)
        self.console.send(SiteChange(self._edits.text))
        return '; '.join(filter(None, words))

    def _miss_site_change(self, fault, rng):
        """Ask for a change, and keep a robot offline for long enough to be left behind."""
        cluster, robot = self.cluster, self._a_robot(rng)
        if not (words := self._change_site(fault, rng)):
            return ''
        name, how = robot.name, rng.choice(('killed', 'frozen', 'cut off'))
        lasts_s = self.console.leader().config.robot_silent_s + fault.lasts_s
        if how == 'killed':
            cluster.kill_robot(name)
            self._later(lasts_s, lambda: self._reboot(name))
        elif how == 'frozen':
            robot.frozen_until_s = cluster.now_s + lasts_s
        else:
            self.links.cut((), [pair for host in sorted(cluster.hosts)
                                for pair in ((host, name), (name, host))], lasts_s)
        return f'{name} is {how} for {lasts_s:.2f} s; {words}'

    # People

    def _alarm(self, fault, rng):
        """Raise an alarm, as a person would, who ends it later."""
        if self.console.send(Alarm('the hall')):
            self._later(fault.lasts_s, self._end_alarm)
            return 'raised'
        return ''

    def _end_alarm(self):
        """End the alarm; say so again until everybody knows."""
        replicas = self.cluster.replicas.values()
        if any(replica.state.alarms for replica in replicas) or not replicas:
            self.console.send(AlarmEnd())
            self._later(_SUPERVISOR_S, self._end_alarm)

    # Links

    def _isolate_leader(self, fault, rng):
        name = self._leader(rng)
        self.links.cut_peers(name, fault.lasts_s, 'both')
        return f'{name} for {fault.lasts_s:.2f} s'

    def _one_way(self, fault, rng):
        name = self._rather_leader(rng, 0.7)
        way = rng.choice(('in', 'out'))
        self.links.cut_peers(name, fault.lasts_s, way)
        return f'{name}, {way}, for {fault.lasts_s:.2f} s'

    def _split(self, fault, rng):
        """Divide everybody into two sides."""
        cluster = self.cluster
        names, robots = sorted(cluster.hosts), sorted(cluster.robots)
        rng.shuffle(names)
        one = set(names[:rng.randint(1, len(names) - 1)]) if len(names) > 1 else set()
        one |= {robot for robot in robots if rng.random() < 0.5}
        apart = [(a, b) for a in names + robots for b in names + robots
                 if a != b and (a in one) != (b in one)]
        hosts = set(names)
        self.links.cut([pair for pair in apart if hosts.issuperset(pair)],
                       [pair for pair in apart if not hosts.issuperset(pair)], fault.lasts_s)
        return f'{sorted(one & hosts)} from the rest for {fault.lasts_s:.2f} s'

    def _cut_robots(self, fault, rng):
        cluster = self.cluster
        robots = [robot for robot in sorted(cluster.robots) if rng.random() < 0.4]
        hosts = [name for name in sorted(cluster.hosts) if rng.random() < 0.7]
        way = rng.choice(('in', 'out', 'both'))
        pairs = [(name, robot) for robot in robots for name in hosts if way != 'out']
        pairs += [(robot, name) for robot in robots for name in hosts if way != 'in']
        self.links.cut((), pairs, fault.lasts_s)
        return f'{robots} from {hosts}, {way}, for {fault.lasts_s:.2f} s' if pairs else ''

    def _storm(self, fault, rng):
        options = self.options
        loss = between(rng, options.loss_ratio)
        self.links.spell(fault.lasts_s, loss_ratio=loss, drop_ratio=0.5 * loss,
                         duplicate_ratio=between(rng, options.duplicate_ratio),
                         delay_s_mean=between(rng, options.delay_s))
        return f'{loss:.0%} lost for {fault.lasts_s:.2f} s'

    def _hold_words(self, fault, rng):
        low, high = self.options.hold_s
        self.links.spell(fault.lasts_s, hold_ratio=fault.size, hold_s_min=low, hold_s_max=high)
        return f'{fault.size:.1%} for {fault.lasts_s:.2f} s'

    # Robots

    def _a_robot(self, rng):
        """Return a robot whose program runs, rather one that moves."""
        cluster = self.cluster
        alive = [robot for robot in cluster.robots.values() if robot.agent is not None]
        moving = [robot for robot in alive if abs(cluster.world.v[robot.index]) > 0.3]
        return _one_of(moving if moving and rng.random() < 0.7 else alive, rng)

    def _crash_robot(self, fault, rng):
        robot = self._a_robot(rng)
        self.cluster.kill_robot(robot.name)
        self._later(fault.lasts_s, lambda: self._reboot(robot.name))
        return f'{robot.name} for {fault.lasts_s:.2f} s'

    def switch_off(self, name: str) -> None:
        """Kill a robot's process, and leave it off until `switch_on`."""
        self._switched_off.add(name)
        self.cluster.kill_robot(name)

    def switch_on(self, name: str) -> None:
        """Start a robot that was switched off."""
        self._switched_off.remove(name)
        self._reboot(name)

    def _reboot(self, name):
        if self.cluster.robots[name].agent is None and name not in self._switched_off:
            self.cluster.restart_robot(name)

    def _crash_robot_at_write(self, fault, rng):
        robot = self._a_robot(rng)
        robot.journal.armed = rng.choice(('before', 'after'))
        self._later(fault.lasts_s + 8.0, lambda: self._reboot(robot.name))
        return f'{robot.name}, {robot.journal.armed}'

    def _freeze_robot(self, fault, rng):
        return self._impair(fault, rng, 'frozen_until_s')

    def _impair(self, fault, rng, until_s):
        """Let something of a robot fail for a while; `until_s` names the robot's field for it."""
        robot = self._a_robot(rng)
        setattr(robot, until_s, self.cluster.now_s + fault.lasts_s)
        return f'{robot.name} for {fault.lasts_s:.2f} s'

    def _jump_ros_time(self, fault, rng):
        robot = self._a_robot(rng)
        jump_s = fault.size * rng.choice((-1.0, 1.0))
        robot.ros_offset_s += jump_s
        # Drivers stamp by the same clock, but what they have queued has old stamps.
        self._correct_stamps(robot.name, rng.choice((0.0, 0.05, 0.3)))
        return f'{robot.name} by {jump_s:.2f} s'

    def _correct_stamps(self, name, after_s):
        robots = self.cluster.robots
        self._later(after_s,
                    lambda: setattr(robots[name], 'stamp_offset_s', robots[name].ros_offset_s))

    def _drift(self, fault, rng):
        cluster, most = self.cluster, self.options.drift_ratio
        host = rng.choice([*cluster.hosts.values(), *cluster.robots.values()])
        host.clock.set_drift(cluster.now_s, rng.uniform(-most, most))
        return f'{host.name} now {host.clock.drift:+.5f}'

    def _set_sensor_clock(self, fault, rng):
        robot = self._a_robot(rng)
        ahead_s = fault.size * rng.choice((-1.0, 1.0))
        robot.stamp_offset_s = robot.ros_offset_s + ahead_s
        self._correct_stamps(robot.name, fault.lasts_s)
        return f'{robot.name} by {ahead_s:.2f} s for {fault.lasts_s:.2f} s'

    def _second_program(self, fault, rng):
        robot = self._a_robot(rng)
        self.cluster.add_second(robot.name)
        self._later(fault.lasts_s, lambda: self.cluster.seconds.pop(robot.name, None))
        return f'{robot.name} for {fault.lasts_s:.2f} s'

    def _second_base(self, fault, rng):
        robot = self._a_robot(rng)
        robot.other_base_m = fault.size
        self._later(fault.lasts_s, lambda: setattr(robot, 'other_base_m', 0.0))
        return f'{robot.name}, {fault.size:.2f} m ahead, for {fault.lasts_s:.2f} s'

    def _refuse_words(self, fault, rng):
        return self._impair(fault, rng, 'refuses_until_s')

    def _stale_odometry(self, fault, rng):
        return self._impair(fault, rng, 'odometry_until_s')

    def _stale_scan(self, fault, rng):
        return self._impair(fault, rng, 'scan_until_s') if self.cluster.options.scans else ''


def _one_of(targets, rng):
    if not targets:
        raise _NoTarget
    return rng.choice(targets)

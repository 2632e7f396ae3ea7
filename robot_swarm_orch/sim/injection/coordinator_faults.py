# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Coordinators that die or freeze, and disks that fail."""

from random import Random
from typing import Optional

from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.raft import VoteReply
from robot_swarm_orch.sim.disk import SimDisk
from robot_swarm_orch.sim.injection.injector import Fault, Injector, NoTarget
from robot_swarm_orch.sim.injection.kinds import drawn
from robot_swarm_orch.sim.injection.links import Links
from robot_swarm_orch.sim.processes import Crash


@drawn()
def crash_leader(injector: Injector, fault: Fault, rng: Random) -> str:
    """Kill the leader, or cut its power."""
    return injector.crash(injector.leader(rng), fault.lasts_s, rng)


@drawn()
def crash_coordinator(injector: Injector, fault: Fault, rng: Random) -> str:
    """Kill any coordinator, or cut its power."""
    return injector.crash(injector.any_coordinator(rng), fault.lasts_s, rng)


@drawn(lasts='outage_s')
def crash_majority(injector: Injector, fault: Fault, rng: Random) -> str:
    """Kill a majority of the coordinators at once."""
    names = sorted(injector.fleet.replicas)
    rng.shuffle(names)
    majority = names[:len(injector.fleet.hosts) // 2 + 1]
    return ', '.join(injector.crash(name, fault.lasts_s * rng.uniform(0.8, 1.2), rng)
                     for name in majority)


@drawn()
def crash_at_write(injector: Injector, fault: Fault, rng: Random) -> str:
    """Cut a coordinator's power during one of its next disk writes."""
    name = injector.mostly_leader(rng, 0.6)
    disk = _disk_of(injector, name)
    disk.crash_at = disk.steps + rng.randint(1, 12)
    return f'{name} at disk operation {disk.crash_at}'


class _Voters:
    """Kills the next `doomed` coordinators that grant a vote."""

    def __init__(self, injector: Injector):
        self._injector, self.doomed = injector, 0
        injector.fleet.listeners.append(self._published)

    def _published(self, name: str, outputs: Outputs) -> None:
        if self.doomed and not self._injector.healed and any(
                type(message) is VoteReply and message.granted for message in outputs.messages):
            self.doomed -= 1
            self._injector.restart_later(name, 0.02)
            raise Crash('after a vote')


@drawn()
def crash_voter(injector: Injector, fault: Fault, rng: Random) -> str:
    """Force an election, and cut the power of coordinators just after they vote."""
    voters, leader = injector.part(_Voters), injector.fleet.leader()
    voters.doomed += rng.randint(1, 3)
    if leader is not None:
        injector.part(Links).isolate(leader, rng.uniform(0.3, 1.5), 'both')
    return f'{voters.doomed} times'


@drawn()
def flap_leaders(injector: Injector, fault: Fault, rng: Random) -> str:
    """Briefly kill or isolate one leader after another."""
    def strike(left: int) -> None:
        leader = injector.fleet.leader()
        if leader is not None and rng.random() < 0.5:
            injector.crash(leader, rng.uniform(0.02, 1.2), rng)
        elif leader is not None:
            injector.part(Links).isolate(leader, rng.uniform(0.2, 1.2),
                                         rng.choice(('both', 'in', 'out')))
        if left:
            injector.later(rng.uniform(0.15, 0.9), lambda: strike(left - 1))
    repeats = rng.randint(2, 5)
    strike(repeats)
    return f'{repeats + 1} times'


@drawn()
def rolling_restart(injector: Injector, fault: Fault, rng: Random) -> str:
    """Restart all coordinators, one after another."""
    def restart(name: str, delay_s: float) -> None:
        injector.later(delay_s, lambda: name in injector.fleet.replicas
                       and injector.crash(name, 0.6, rng))
    names = sorted(injector.fleet.hosts)
    for number, name in enumerate(names):
        restart(name, 1.2 * number)
    return ', '.join(names)


@drawn(lasts='frozen_s')
def freeze_leader(injector: Injector, fault: Fault, rng: Random) -> str:
    """Freeze the leader, as SIGSTOP does."""
    return _freeze(injector, injector.leader(rng), fault)


@drawn(lasts='frozen_s')
def freeze_coordinator(injector: Injector, fault: Fault, rng: Random) -> str:
    """Freeze any coordinator."""
    return _freeze(injector, injector.any_coordinator(rng), fault)


@drawn(lasts='spell_s', size='sync_s')
def slow_disk(injector: Injector, fault: Fault, rng: Random) -> str:
    """Let each disk sync of a coordinator take `size` seconds."""
    name = injector.mostly_leader(rng, 0.5)
    _impair_disk(injector, name, fault, 'sync_s', fault.size, usual=0.0)
    return f'{name}, {fault.size:.3f} s per sync, for {fault.lasts_s:.2f} s'


@drawn(lasts='spell_s')
def full_disk(injector: Injector, fault: Fault, rng: Random) -> str:
    """Fill the disk of a coordinator."""
    name = injector.any_coordinator(rng)
    _impair_disk(injector, name, fault, 'free_bytes', rng.choice((0, 40, 400, 4000)), usual=None)
    return f'{name} for {fault.lasts_s:.2f} s'


def _freeze(injector: Injector, name: str, fault: Fault) -> str:
    injector.fleet.freeze_replica(name, injector.fleet.now_s + fault.lasts_s)
    return f'{name} for {fault.lasts_s:.2f} s'


def _disk_of(injector: Injector, name: str) -> SimDisk:
    disk = injector.fleet.hosts[name].disk
    if disk is None:
        raise NoTarget
    return disk


def _impair_disk(injector: Injector, name: str, fault: Fault, field: str, value: float,
                 usual: Optional[float]) -> None:
    def repair() -> None:
        if name in injector.fleet.hosts:  # else it was replaced meanwhile
            setattr(_disk_of(injector, name), field, usual)
    setattr(_disk_of(injector, name), field, value)
    injector.later(fault.lasts_s, repair)

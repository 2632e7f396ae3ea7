# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Coordinators that lose their disk, or are replaced.

Raft promises to survive this only while all others are up and the last such loss is made good.
"""

from random import Random
from typing import List, Optional, Tuple

from robot_swarm_orch.sim.disk import SimDisk
from robot_swarm_orch.sim.injection.injector import Fault, Injector
from robot_swarm_orch.sim.injection.kinds import drawn
from robot_swarm_orch.types import GroupAct, GroupVerb

_COMMAND_STEPS = 20


class _Losses:
    """`catching_up` has each coordinator with a new disk, and the log index that it must reach."""

    def __init__(self, injector: Injector):
        self._fleet, self._console = injector.fleet, injector.console
        self.catching_up: List[Tuple[str, int]] = []
        self.replacement: Optional[Tuple[str, str]] = None  # old and new, while it lasts
        injector.each_step.append(self._change_members)

    def allows_another(self) -> bool:
        fleet = self._fleet
        self.catching_up = [
            (name, index) for name, index in self.catching_up if name in fleet.hosts
            and (name not in fleet.replicas or fleet.replicas[name].state.index < index)]
        return (not self.catching_up and not self.replacement and fleet.leader() is not None
                and fleet.options.disks and len(fleet.replicas) == len(fleet.hosts) >= 3)

    def lose_disk(self, name: str) -> None:
        fleet = self._fleet
        newest = max(replica.raft.log.last_index for replica in fleet.replicas.values())
        self.catching_up.append((name, newest))
        fleet.kill_replica(name)
        fleet.hosts[name].disk = SimDisk()
        fleet.judges.wiped(name)

    def _change_members(self) -> None:
        """Add the new coordinator and then remove the old one, as an administrator would."""
        if self.replacement is None or self._fleet.steps % _COMMAND_STEPS:
            return
        (old, new), leader = self.replacement, self._console.leader()
        if leader is None:
            return
        members = leader.raft.members
        if new not in members.voters and new not in members.learners:
            self._console.send(GroupAct(GroupVerb.ADD, new))
        elif new in members.voters and old in members.voters:
            self._console.send(GroupAct(GroupVerb.REMOVE, old))
        elif new in members.voters:
            self.catching_up.append((new, leader.raft.commit_index))
            self.replacement = None


@drawn()
def wipe_disk(injector: Injector, fault: Fault, rng: Random) -> str:
    """Kill a coordinator, and restart it under its name with an empty disk."""
    losses = injector.part(_Losses)
    if not losses.allows_another():
        return ''
    name = rng.choice(sorted(injector.fleet.replicas))
    losses.lose_disk(name)
    injector.restart_later(name, fault.lasts_s)
    return f'{name} for {fault.lasts_s:.2f} s'


@drawn()
def replace(injector: Injector, fault: Fault, rng: Random) -> str:
    """Kill a coordinator for good, and replace it through a membership change."""
    fleet, losses = injector.fleet, injector.part(_Losses)
    if not losses.allows_another():
        return ''
    old = rng.choice(sorted(fleet.replicas))
    new = f'c{1 + max(int(name[1:]) for name in fleet.hosts)}'
    losses.lose_disk(old)
    fleet.coordinators.add_host(new)
    fleet.hosts[new].ros_offset_s = fleet.hosts.pop(old).ros_offset_s
    fleet.hosts[new].joins = True
    fleet.start_replica(new)
    losses.replacement = old, new
    return f'{old} by {new}'

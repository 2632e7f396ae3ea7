# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Partitions, lost paths and bad links."""

from random import Random
from typing import List, Set, Tuple

from robot_swarm_orch.sim.injection.injector import Fault, Injector
from robot_swarm_orch.sim.injection.kinds import drawn, targeted, Targets
from robot_swarm_orch.sim.injection.links import Links
from robot_swarm_orch.sim.injection.process_faults import (
    needs_relays, PROCESSES, processes, read_process)
from robot_swarm_orch.sim.injection.ranges import between
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.sections import Section

_PATH = ' to '  # between the two ends in the target of `cut`


@drawn(lasts='cut_s')
def isolate_leader(injector: Injector, fault: Fault, rng: Random) -> str:
    """Cut the leader off from the other coordinators, but not from the robots."""
    name = injector.leader(rng)
    injector.part(Links).isolate(name, fault.lasts_s, 'both')
    return f'{name} for {fault.lasts_s:.2f} s'


@drawn(lasts='cut_s')
def split(injector: Injector, fault: Fault, rng: Random) -> str:
    """Partition coordinators and robots into two sides."""
    hosts, robots = sorted(injector.fleet.hosts), sorted(injector.fleet.robots)
    rng.shuffle(hosts)
    side = set(hosts[:rng.randint(1, len(hosts) - 1)]) if len(hosts) > 1 else set()
    side |= {robot for robot in robots if rng.random() < 0.5}
    apart = [(a, b) for a in hosts + robots for b in hosts + robots if (a in side) != (b in side)]
    between_hosts = [(a, b) for a, b in apart if a in hosts and b in hosts]
    injector.part(Links).cut(between_hosts, [pair for pair in apart if pair not in between_hosts],
                             fault.lasts_s)
    return f'{sorted(side.intersection(hosts))} from the rest for {fault.lasts_s:.2f} s'


@drawn(lasts='cut_s')
def one_way(injector: Injector, fault: Fault, rng: Random) -> str:
    """Cut the links between one coordinator and the others, in one direction."""
    name, direction = injector.mostly_leader(rng, 0.7), rng.choice(('in', 'out'))
    injector.part(Links).isolate(name, fault.lasts_s, direction)
    return f'{name}, {direction}, for {fault.lasts_s:.2f} s'


@drawn(lasts='cut_s')
def cut_robots(injector: Injector, fault: Fault, rng: Random) -> str:
    """Cut the links between some robots and some coordinators, in one or both directions."""
    robots = [robot for robot in sorted(injector.fleet.robots) if rng.random() < 0.4]
    hosts = [host for host in sorted(injector.fleet.hosts) if rng.random() < 0.7]
    direction = rng.choice(('in', 'out', 'both'))
    pairs = [(host, robot) for robot in robots for host in hosts if direction != 'out']
    pairs += [(robot, host) for robot in robots for host in hosts if direction != 'in']
    injector.part(Links).cut((), pairs, fault.lasts_s)
    return f'{robots} from {hosts}, {direction}, for {fault.lasts_s:.2f} s' if pairs else ''


@drawn(lasts='spell_s')
def storm(injector: Injector, fault: Fault, rng: Random) -> str:
    """Lose, duplicate, delay and reorder messages on all links."""
    ranges = injector.ranges
    loss = between(rng, ranges.loss_ratio)
    injector.part(Links).degrade(
        fault.lasts_s, loss_ratio=loss, drop_ratio=0.5 * loss,
        duplicate_ratio=between(rng, ranges.duplicate_ratio),
        delay_s_mean=between(rng, ranges.delay_s))
    return f'{loss:.0%} lost for {fault.lasts_s:.2f} s'


@drawn(lasts='spell_s', size='hold_ratio')
def hold_words(injector: Injector, fault: Fault, rng: Random) -> str:
    """Hold back the share `size` of all messages, by 0.5 to 60 s."""
    low_s, high_s = injector.ranges.hold_s
    injector.part(Links).degrade(fault.lasts_s, hold_ratio=fault.size, hold_s_min=low_s,
                                 hold_s_max=high_s)
    return f'{fault.size:.1%} for {fault.lasts_s:.2f} s'


class _NamedCuts:
    """The processes that are disconnected, and the paths that are cut."""

    def __init__(self, injector: Injector):
        self._fleet = injector.fleet
        self.disconnected: Set[str] = set()
        self.paths: Set[str] = set()
        self._pairs: List[Tuple[str, str]] = []

    def switch(self, names: Set[str], name: str, begins: bool) -> None:
        fleet = self._fleet
        (names.add if begins else names.discard)(name)
        relays = () if fleet.relays is None else fleet.relays.names
        pairs = [pair for one in self.disconnected
                 for other in (*fleet.robots, *fleet.hosts, *relays, 'doors', 'peers')
                 for pair in ((one, other), (other, one))]
        pairs += [('operator', one) for one in self.disconnected if one in relays]
        pairs += [path.partition(_PATH)[::2] for path in self.paths]
        for network in (fleet.network, fleet.coordinator_network):
            network.mend_pairs(self._pairs)
            network.cut_pairs(pairs)
        self._pairs = pairs


@targeted('reconnect', PROCESSES, processes, read_process)
def disconnect(injector: Injector, target: str, begins: bool) -> None:
    """Cut its network, except a vehicle's broker."""
    cuts = injector.part(_NamedCuts)
    cuts.switch(cuts.disconnected, target, begins)


def _paths(targets: Targets) -> List[Document]:
    return [{'from': sender, 'to': receiver}
            for relay in targets.relays for other in (*targets.robots, *targets.coordinators)
            for sender, receiver in ((relay, other), (other, relay))]


def _read_path(event: Section, action: str, targets: Targets) -> str:
    if action == 'restore' and not targets.relays:
        raise event.error('restore ends a cut to a relay, so it needs relays: add `relays: 2`; '
                          'for a backup, use `inject: back_up` and `inject: restore_backup`')
    needs_relays(event, action, targets)
    given = event.section(action, ('from', 'to'))
    ends = [given.name(key, [*targets.relays, *targets.robots, *targets.coordinators],
                       'robot, relay or coordinator') for key in ('from', 'to')]
    if sum(end in targets.relays for end in ends) != 1:
        raise given.error('exactly one of `from` and `to` must be a relay')
    return _PATH.join(ends)


@targeted('restore', '`{from: relay1, to: r001}`', _paths, _read_path)
def cut(injector: Injector, target: str, begins: bool) -> None:
    """Cut one direction between a relay and a robot or coordinator."""
    cuts = injector.part(_NamedCuts)
    cuts.switch(cuts.paths, target, begins)


@targeted('', 'Fraction of messages', lambda targets: [0.3],
          lambda event, action, targets: repr(event.number(action, 0.0, 0.0, 1.0)))
def message_loss(injector: Injector, target: str, begins: bool) -> None:
    """Lose messages on all links."""
    injector.part(Links).set_loss(float(target))

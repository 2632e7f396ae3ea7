# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The faults and confirmation prompts of `--staging` of `swarm chaos`.

The schedules are those of the scenarios, as far as signals to coordinators go: a fleet that is not
ours has no disk to empty and no words to forge. Who is killed is started again by whoever started
it first, so each fault waits until the last one is over.
"""

from typing import Callable, Dict, List, NamedTuple, Sequence, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.evaluation.demo.chaos import scenario_faults, SCENARIOS
from robot_swarm_orch.evaluation.demo.timeline import Fault, FREEZE, LATE, MAJORITY, parse_fault

STAGED = ('frozen-leader', 'majority-loss', 'rolling')


class Standing(NamedTuple):
    """A running fleet at a glance, for who is asked about it."""

    site_id: str
    domain: int
    robots: int
    moving: int
    leader: str


def staged_faults(name: str, coordinators: Sequence[str], seed: int) -> Tuple[Fault, ...]:
    """Return the faults of a scenario for a running fleet, in turn; raises ConfigError."""
    check(name in STAGED, f'scenario {name} needs its own fleet: on a running fleet, use one of '
          f'{", ".join(STAGED)}')
    written = scenario_faults(name, SCENARIOS[name].duration_s, tuple(coordinators), seed)
    once: Dict[Tuple[str, str], Fault] = {}
    for fault in map(parse_fault, written.split(',')):
        if fault.kind != LATE:
            once.setdefault((fault.kind, fault.target), fault)
    return tuple(once.values())


def victims(fault: Fault, leader: str, coordinators: Sequence[str]) -> List[str]:
    """Return whom a fault hits, the leader first."""
    if fault.target:
        return [fault.target]
    others = [name for name in coordinators if name != leader]
    return [leader, *others[:len(coordinators) // 2 if fault.kind == MAJORITY else 0]]


def is_agreed(fleet: Standing, faults: Sequence[Fault], ask: Callable[[str], str]) -> bool:
    """Ask the two questions; return whether both answers say to go on."""
    coming = ', then '.join(
        f'freeze {fault.target or "the leader"} for {fault.down_s:g} s' if fault.kind == FREEZE
        else f'kill {fault.target or "the leader"}'
        + (' and enough others to make a majority' if fault.kind == MAJORITY else '')
        for fault in faults)
    said = ask(
        f'Site {fleet.site_id} on ROS domain {fleet.domain}: {fleet.robots} robots, '
        f'{fleet.moving} of them moving; the leader is {fleet.leader}.\nThis will {coming}. '
        'Robots may stop anywhere and restart automatically.\n1. Is this a test fleet, and has '
        'everyone near it been warned? If so, type its site ID: ')
    if said.strip() != fleet.site_id:
        return False
    return ask('2. Are killed coordinators restarted automatically (systemd, ros2 launch, '
               'Kubernetes)? Type yes to begin: ').strip().lower() == 'yes'

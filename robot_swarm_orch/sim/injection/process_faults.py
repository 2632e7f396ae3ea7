# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Kills and suspends the processes that a scenario names."""

from typing import List

from robot_swarm_orch.sim.injection.injector import Injector
from robot_swarm_orch.sim.injection.kinds import targeted, Targets
from robot_swarm_orch.util.sections import Section

LEADER = 'leader'
"""In an event: the coordinator that leads at that time."""

PROCESSES = 'Robot, coordinator, `leader` or relay'


def processes(targets: Targets) -> List[str]:
    """Return the names of all processes."""
    return [LEADER, *targets.coordinators, *targets.robots, *targets.relays]


def read_process(event: Section, action: str, targets: Targets) -> str:
    """Return the process that an event names."""
    return event.name(action, processes(targets),
                      'robot, relay or coordinator' if targets.relays else 'robot or coordinator')


def needs_relays(event: Section, action: str, targets: Targets) -> None:
    """Raise ConfigError if the scenario has no relays."""
    if not targets.relays:
        raise event.error(f'{action} needs relays: add `relays: 2`')


@targeted('restart', PROCESSES, processes, read_process)
def kill(injector: Injector, target: str, begins: bool) -> None:
    """End its process."""
    fleet = injector.fleet
    (injector.kept_down.add if begins else injector.kept_down.discard)(target)
    if fleet.relays is not None and target in fleet.relays.names:
        (fleet.relays.kill if begins else fleet.relays.start)(target)
    elif target in fleet.robots:
        (fleet.kill_robot if begins else fleet.restart_robot)(target)
    elif target in fleet.hosts:  # else it was replaced
        fleet.kill_replica(target)  # `restart` may also name one that runs
        if not begins:
            fleet.start_replica(target)


def _read_relay(event: Section, action: str, targets: Targets) -> str:
    needs_relays(event, action, targets)
    return event.name(action, targets.relays, 'relay')


@targeted('wake', 'Relay', lambda targets: targets.relays, _read_relay)
def stall(injector: Injector, target: str, begins: bool) -> None:
    """Suspend its process, while its queues fill."""
    assert injector.fleet.relays is not None
    injector.fleet.relays.set_stalled(target, begins)

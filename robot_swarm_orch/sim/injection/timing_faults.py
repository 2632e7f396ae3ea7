# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Wrong ROS clocks, late processes, and restarts from snapshots."""

from random import Random

from robot_swarm_orch.domain.operator_commands import GroupAct, GroupVerb
from robot_swarm_orch.sim.injection.injector import Fault, Injector
from robot_swarm_orch.sim.injection.kinds import drawn
from robot_swarm_orch.sim.injection.ranges import between
from robot_swarm_orch.sim.process_delays import RandomDelays

_DELAYED_RATIO = 0.03  # of the points in the tick of a late robot
_CATCH_UP_S = 1.0      # until a restarted coordinator can take the lead


@drawn()
def wrong_clocks(injector: Injector, fault: Fault, rng: Random) -> str:
    """Set the ROS time of every machine wrong, by up to a day."""
    fleet, most_s = injector.fleet, injector.ranges.jump_s[1]
    for host in fleet.hosts.values():
        host.ros_offset_s = fleet.options.epoch_s + rng.uniform(-most_s, most_s)
    for robot in fleet.robots.values():
        robot.ros_offset_s = fleet.options.epoch_s + rng.uniform(-most_s, most_s)
        robot.stamp_offset_s = robot.ros_offset_s
    return f'each by up to {most_s:.0f} s'


@drawn(size='jump_s')
def jump_coordinator_time(injector: Injector, fault: Fault, rng: Random) -> str:
    """Set a coordinator's ROS time wrong by `size` seconds, either way."""
    name, error_s = injector.mostly_leader(rng, 0.7), fault.size * rng.choice((-1.0, 1.0))
    injector.fleet.hosts[name].ros_offset_s = injector.fleet.options.epoch_s + error_s
    return f'{name} is wrong by {error_s:.2f} s'


@drawn(lasts='spell_s', size='late_s')
def delay_robots(injector: Injector, fault: Fault, rng: Random) -> str:
    """Suspend some robots at any point of their ticks, for up to `size` seconds each time."""
    robots, from_stamp = injector.fleet.robots, injector.fleet.options.watchdog_from_stamp
    names = [name for name, robot in robots.items() if robot.delays is None and rng.random() < 0.5]
    if not names:
        return ''
    for name in names:
        robots[name].delays = RandomDelays(Random(rng.random()), _DELAYED_RATIO, fault.size,
                                           from_stamp)

    def end() -> None:
        for name in names:
            robots[name].delays = None
    injector.later(fault.lasts_s, end)
    return f'{", ".join(names)} by up to {fault.size:.2f} s, for {fault.lasts_s:.2f} s'


@drawn(lasts='spell_s', size='late_s')
def delay_coordinator(injector: Injector, fault: Fault, rng: Random) -> str:
    """Suspend a coordinator again and again, for up to `size` seconds each time."""
    fleet, name = injector.fleet, injector.mostly_leader(rng, 0.7)
    end_s = fleet.now_s + fault.lasts_s

    def suspend() -> None:
        delay_s = between(rng, (0.01 * fault.size, fault.size))
        if name in fleet.replicas and not fleet.hosts[name].is_stopped(fleet.now_s):
            fleet.freeze_replica(name, fleet.now_s + delay_s)
        if fleet.now_s + delay_s < end_s:
            injector.later(delay_s + rng.uniform(0.01, 0.2), suspend)
    suspend()
    return f'{name} by up to {fault.size:.2f} s, for {fault.lasts_s:.2f} s'


@drawn()
def restart_from_snapshot(injector: Injector, fault: Fault, rng: Random) -> str:
    """Restart one or all coordinators that have a snapshot; one of them then leads."""
    fleet = injector.fleet
    names = [name for name in sorted(fleet.replicas) if fleet.hosts[name].stored()[1] is not None]
    if not names:
        return ''
    if rng.random() < 0.25:
        return ', '.join(injector.crash(name, fault.lasts_s, rng) for name in names)
    name = rng.choice(names)
    injector.later(fault.lasts_s + _CATCH_UP_S,
                   lambda: injector.console.send(GroupAct(GroupVerb.TRANSFER, name)))
    return injector.crash(name, fault.lasts_s, rng) + ', then is asked to lead'

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots whose process, clock or sensors fail, and robots that share a name."""

from random import Random

from robot_swarm_orch.sim.injection.injector import Fault, Injector
from robot_swarm_orch.sim.injection.kinds import drawn

_NEXT_WRITE_S = 8.0  # by then a robot has mostly written to its journal


@drawn()
def crash_robot(injector: Injector, fault: Fault, rng: Random) -> str:
    """Kill a robot's process."""
    name = injector.any_robot(rng).name
    injector.fleet.kill_robot(name)
    injector.later(fault.lasts_s, lambda: injector.restart_robot(name))
    return f'{name} for {fault.lasts_s:.2f} s'


@drawn()
def crash_robot_at_write(injector: Injector, fault: Fault, rng: Random) -> str:
    """Kill a robot's process just before or after its next journal write."""
    robot = injector.any_robot(rng)
    robot.journal.armed = rng.choice(('before', 'after'))
    injector.later(fault.lasts_s + _NEXT_WRITE_S, lambda: injector.restart_robot(robot.name))
    return f'{robot.name}, {robot.journal.armed}'


@drawn(lasts='frozen_s')
def freeze_robot(injector: Injector, fault: Fault, rng: Random) -> str:
    """Freeze a robot's process."""
    return _impair(injector, fault, rng, 'frozen_until_s')


@drawn(size='jump_s')
def jump_ros_time(injector: Injector, fault: Fault, rng: Random) -> str:
    """Let a robot's ROS time jump by `size` seconds, either way."""
    robot, jump_s = injector.any_robot(rng), fault.size * rng.choice((-1.0, 1.0))
    robot.ros_offset_s += jump_s
    # Drivers stamp by the same clock, but what they have queued has old stamps.
    _correct_stamps(injector, robot.name, rng.choice((0.0, 0.05, 0.3)))
    return f'{robot.name} by {jump_s:.2f} s'


@drawn()
def drift(injector: Injector, fault: Fault, rng: Random) -> str:
    """Change the rate of one machine's steady clock."""
    fleet, most = injector.fleet, injector.fleet.options.drift_ratio
    machine = rng.choice([*fleet.hosts.values(), *fleet.robots.values()])
    machine.clock.set_drift(fleet.now_s, rng.uniform(-most, most))
    return f'{machine.name} now {machine.clock.drift:+.5f}'


@drawn(lasts='spell_s')
def stale_odometry(injector: Injector, fault: Fault, rng: Random) -> str:
    """Interrupt a robot's odometry."""
    return _impair(injector, fault, rng, 'odometry_until_s')


@drawn(lasts='spell_s')
def stale_scan(injector: Injector, fault: Fault, rng: Random) -> str:
    """Interrupt a robot's ideal lidar."""
    return _impair(injector, fault, rng, 'scan_until_s') if injector.fleet.options.scans else ''


@drawn(lasts='spell_s')
def second_program(injector: Injector, fault: Fault, rng: Random) -> str:
    """Start a second process with a robot's name, on the same base."""
    fleet, robot = injector.fleet, injector.any_robot(rng)
    if robot.name in fleet.relayed_peers:  # a simulated link has one end for each name
        return ''
    fleet.seconds[robot.name] = fleet.robot_processes.boot(robot.name, robot.index)
    injector.later(fault.lasts_s, lambda: fleet.seconds.pop(robot.name, None))
    return f'{robot.name} for {fault.lasts_s:.2f} s'


@drawn(lasts='spell_s', size='apart_m')
def second_base(injector: Injector, fault: Fault, rng: Random) -> str:
    """Mix a robot's odometry with that of a second base, `size` meters ahead."""
    robot = injector.any_robot(rng)
    robot.other_base_m = fault.size
    injector.later(fault.lasts_s, lambda: setattr(robot, 'other_base_m', 0.0))
    return f'{robot.name}, {fault.size:.2f} m ahead, for {fault.lasts_s:.2f} s'


@drawn(lasts='spell_s')
def refuse_words(injector: Injector, fault: Fault, rng: Random) -> str:
    """Let a robot reject most of its odometry as invalid."""
    return _impair(injector, fault, rng, 'refuses_until_s')


@drawn(lasts='spell_s', size='jump_s')
def set_sensor_clock(injector: Injector, fault: Fault, rng: Random) -> str:
    """Shift the stamps of a robot's sensor data by `size` seconds, either way."""
    robot, ahead_s = injector.any_robot(rng), fault.size * rng.choice((-1.0, 1.0))
    robot.stamp_offset_s = robot.ros_offset_s + ahead_s
    _correct_stamps(injector, robot.name, fault.lasts_s)
    return f'{robot.name} by {ahead_s:.2f} s for {fault.lasts_s:.2f} s'


def _impair(injector: Injector, fault: Fault, rng: Random, until_field: str) -> str:
    robot = injector.any_robot(rng)
    setattr(robot, until_field, injector.fleet.now_s + fault.lasts_s)
    return f'{robot.name} for {fault.lasts_s:.2f} s'


def _correct_stamps(injector: Injector, name: str, after_s: float) -> None:
    def correct() -> None:
        robot = injector.fleet.robots[name]  # its process may have restarted
        robot.stamp_offset_s = robot.ros_offset_s
    injector.later(after_s, correct)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Loads motion driver plugins by name (`edge/plugins.py`), built-in or third-party."""

from importlib import import_module
from typing import Callable, Optional

from rclpy.node import Node
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.plugins import MotionDriver
from robot_swarm_orch.errors import ConfigError


def cmd_vel(robot: str, config: RobotConfig, node: Node) -> None:
    """Return None: the agent follows its base by velocity commands."""


def nav2(robot: str, config: RobotConfig, node: Node) -> MotionDriver:
    """Return a driver that lets Nav2's controller server follow the base."""
    from robot_swarm_orch.nodes.robot.nav2 import Nav2Driver
    return Nav2Driver(robot, config, node)


DRIVERS = {'cmd_vel': cmd_vel, 'nav2': nav2}
"""Each is called with the robot's id, its RobotConfig and the edge node, a rclpy node."""


def driver_maker(name: str) -> Callable[[str, RobotConfig, Node], Optional[MotionDriver]]:
    """Return what makes a driver: one of DRIVERS, or `package.module:Class`; ConfigError."""
    if name in DRIVERS:
        return DRIVERS[name]
    path, colon, word = name.partition(':')
    if not (path and colon and word):
        raise ConfigError(f'driver {name!r} is neither {" nor ".join(DRIVERS)}, nor of the form '
                          'package.module:Class')
    try:
        return getattr(import_module(path), word)
    except (ImportError, AttributeError, ValueError) as error:
        raise ConfigError(f'driver {name!r} was not found ({error}): its package must be '
                          'installed where this node runs') from error


def make_driver(name: str, robot: str, config: RobotConfig, node: Node) -> Optional[MotionDriver]:
    """Return the driver of one robot, None for the agent's own; ConfigError if it is none."""
    driver = driver_maker(name)(robot, config, node)
    if driver is not None and not callable(getattr(driver, 'drive', None)):
        raise ConfigError(f'driver {name!r} has no method drive(body, base, speed_limit_mps)')
    return driver

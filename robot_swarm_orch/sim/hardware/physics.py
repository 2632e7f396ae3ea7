# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ways in which simulated bases may move, by name (`bodies.py` says what each offers)."""

from robot_swarm_orch.sim.hardware.base_profiles import IDEAL
from robot_swarm_orch.sim.hardware.bodies import KinematicBodies
from robot_swarm_orch.sim.hardware.real_bases import RealBases


def _kinematic_bodies(site, config, options, *more):
    """Return bodies that move as told, or with the flaws of the options' base."""
    return (KinematicBodies if options.base == IDEAL else RealBases)(site, config, options, *more)


def _mujoco_bodies(*arguments):
    """Return bodies whose wheels roll and slip; ConfigError where MuJoCo is missing."""
    from robot_swarm_orch.sim.hardware.mujoco_bodies import MujocoBodies
    return MujocoBodies(*arguments)


def _gazebo_bodies(site, config, options, *more):
    """Return bodies that Gazebo moves; ConfigError where it is missing."""
    if options.gazebo_world or options.gazebo_model:
        from robot_swarm_orch.sim.hardware.gazebo_models import GazeboModels
        return GazeboModels(site, config, options, *more)
    if options.drive == 'wheels':
        from robot_swarm_orch.sim.hardware.gazebo_wheels import GazeboWheels
        return GazeboWheels(site, config, options, *more)
    from robot_swarm_orch.sim.hardware.gazebo_bodies import GazeboBodies
    return GazeboBodies(site, config, options, *more)


def check_physics(name: str) -> None:
    """Raise ConfigError, which says what to install, if the engine of a physics is not here."""
    if name == 'mujoco':
        from robot_swarm_orch.sim.hardware.mujoco_model import load_mujoco
        load_mujoco()
    elif name == 'gazebo':
        from robot_swarm_orch.sim.gazebo.engine import find_gazebo
        find_gazebo()


DRIVES = 'forces', 'wheels'
PHYSICS = {'kinematic': _kinematic_bodies, 'mujoco': _mujoco_bodies, 'gazebo': _gazebo_bodies}

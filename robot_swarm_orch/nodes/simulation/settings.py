# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the simulation simulates; the simulator itself is imported when a value is checked."""

from dataclasses import dataclass
from typing import TYPE_CHECKING

from robot_swarm_orch.config import check_ranges, param
from robot_swarm_orch.simtime.state import parse_speed

if TYPE_CHECKING:
    from robot_swarm_orch.sim.world import WorldOptions


@dataclass(frozen=True)
class SimParams:
    """What the simulation simulates."""

    robot_count: int = param(10, 'robots in the simulated warehouse', 1, 100_000)
    seed: int = param(1, 'seed of everything random', 0, 1 << 62)
    truth_path: str = param('', 'file that gets what really happened, as JSON lines; empty: none')
    load_s: float = param(5.0, 'time of a pick and of a drop [s]', 0.0, 3600.0)
    step_s: float = param(0.05, 'period of the simulation [s]', 0.005, 0.1)
    speed: str = param(
        '1x', 'real-time factor to aim at with simulation_time, such as 0.5x or 2x, or max')
    physics: str = param(
        'kinematic', 'how bodies move: kinematic, exactly as they are told, or mujoco or gazebo, '
        'with wheels that slip, masses and contacts (needs MuJoCo or Gazebo)')
    slippery_patches: int = param(
        0, 'slippery patches on the lanes, unless the physics is kinematic', 0, 1000)
    slippery_friction: float = param(
        0.1, 'friction of wheels on a slippery patch; elsewhere it is 0.8', 0.01, 2.0)
    physics_step_s: float = param(0.02, 'step of the physics gazebo [s]', 0.001, 0.05)
    drive: str = param('forces', 'what moves robots in Gazebo: forces, or wheels, up to some 50 '
                       'robots')
    wheel_odometry: bool = param(
        False, 'odom is what the wheels alone say, and drifts; the localisation is on pose, as on '
        'a robot, and edge nodes need pose_source: pose')
    publish_clock: bool = param(
        False,
        'for nodes with use_sim_time: ROS time starts at 1 s and is published on /clock; with '
        'simulation_time it is published there in any case')
    camera_frames_per_s: float = param(
        0.0, 'camera images that all robots together get [1/s]; 0: no cameras', 0.0, 200.0)
    obstacles: tuple = param(
        (), 'what lies about, each `x y radius [kind [from [until]]]` [m; s]; kinds: pallet, '
        'forks, box, person')
    doors: bool = param(
        True, 'simulate the doors that the site file names, too; false: others answer for them')
    cmd_vel_stamped: bool = param(True, 'cmd_vel is a TwistStamped; false: a Twist')
    map_frame: str = param('map', 'frame of the poses in odom, or on pose with wheel_odometry')
    odom_frame: str = param('odom', 'frame of odom with wheel_odometry: <robot>/<frame>')
    base_frame: str = param('base_link', 'frame of the base: <robot>/<frame>')

    def __post_init__(self) -> None:
        """Check ranges, obstacles and the world's options."""
        from robot_swarm_orch.sim.hardware.obstacles import parse_obstacles
        check_ranges(self)
        parse_speed(self.speed)
        parse_obstacles(self.obstacles)
        self.world_options()

    def world_options(self) -> 'WorldOptions':
        """Return what the simulated hardware is like; ConfigError."""
        from robot_swarm_orch.sim.world import WorldOptions
        return WorldOptions(
            pick_s=self.load_s, drop_s=self.load_s, physics=self.physics,
            slippery_patches=self.slippery_patches, slippery_friction=self.slippery_friction,
            physics_step_s=self.physics_step_s, drive=self.drive)

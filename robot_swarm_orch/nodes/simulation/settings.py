# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""ROS parameters of the simulation node; the simulator is imported only to validate them."""

from dataclasses import dataclass, fields
from typing import TYPE_CHECKING

from robot_swarm_orch.config import check, check_ranges, param
from robot_swarm_orch.domain.ordinary_day import ordinary_day_param
from robot_swarm_orch.domain.simtime.state import parse_speed

if TYPE_CHECKING:
    from robot_swarm_orch.sim.world import WorldOptions


@dataclass(frozen=True)
class SimParams:
    """Simulated robots, physics and sensors."""

    robot_count: int = param(10, 'number of simulated robots', 1, 100_000)
    seed: int = param(1, 'random seed of the simulation', 0, 1 << 62)
    truth_path: str = param('', 'output file for the ground truth, as JSON lines; empty: none')
    load_s: float = param(5.0, 'duration of a simulated pick or drop [s]', 0.0, 3600.0)
    step_s: float = param(0.05, 'time step of the simulation [s]', 0.005, 0.1)
    speed: str = param(
        '1x', 'target real-time factor with simulation_time, such as 0.5x or 2x, or max')
    physics: str = param(
        'kinematic', 'physics engine: kinematic (robots move exactly as commanded), or mujoco or '
        'gazebo (wheel slip, mass and contacts; needs MuJoCo or Gazebo)')
    slippery_patches: int = param(
        0, 'number of slippery patches on the lanes; not for kinematic physics', 0, 1000)
    slippery_friction: float = param(
        0.1, 'wheel friction coefficient on a slippery patch; elsewhere it is 0.8', 0.01, 2.0)
    physics_step_s: float = param(0.02, 'time step of Gazebo physics [s]', 0.001, 0.05)
    drive: str = param(
        'forces', 'drive model in Gazebo: forces, or wheels (up to about 50 robots)')
    gazebo_world: str = param(
        '', 'SDF or xacro file of a Gazebo world that replaces the generated scenery; empty: none')
    gazebo_model: str = param(
        '', 'SDF, URDF or xacro file of a robot with DiffDrive and gpu_lidar; empty: none')
    model_robots: int = param(1, 'number of robots, from r001 on, that are gazebo_model', 1, 1000)
    model_lidar: bool = param(
        True, 'render the lidar of gazebo_model; false: compute its scans from the site file')
    wheel_odometry: bool = param(
        False, 'publish drifting wheel odometry on odom and the localization on pose, as on a '
        'real robot; edge nodes then need pose_source: pose')
    publish_clock: bool = param(
        False,
        'publish ROS time on /clock, starting at 1 s, for nodes with use_sim_time; with '
        'simulation_time, /clock is always published')
    camera_frames_per_s: float = param(
        0.0, 'total rate of simulated camera images, shared by all robots; 0: no cameras [1/s]',
        0.0, 200.0)
    obstacles: tuple = param(
        (), 'simulated obstacles, each `x y radius [kind [from [until]]] [walks x y trigger stay] '
        '[hidden_from_lidar]` [m; s]; kinds: pallet, forks, box, person, forklift; it walks to '
        'x y when a robot is within `trigger` of there, and back after `stay`')
    doors: bool = param(
        True, 'simulate the doors of the site file; false: other nodes publish their state')
    cmd_vel_stamped: bool = param(
        True, 'message type of cmd_vel; true: TwistStamped, false: Twist')
    publish_tf: bool = param(
        True, "publish robots' frames on /tf and on each robot's tf; false: another node does")
    map_frame: str = param('map', 'TF frame of the poses on odom, or on pose with wheel_odometry')
    odom_frame: str = param('odom', 'TF frame of odom with wheel_odometry, as <robot>/<frame>')
    base_frame: str = param('base_link', 'TF frame of the mobile base, as <robot>/<frame>')
    lidars: tuple = param(
        (), "lidars of every robot with real drivers' quirks, each `PROFILE [POSITION]`; edge "
        'nodes then need range_sensors; empty: one ideal lidar')
    lidar_faults: tuple = param(
        (), 'faults of lidars, each `ROBOT POSITION FAULT FROM UNTIL` [s]; faults: covered, '
        'frozen, unplugged')
    ordinary_day: float = ordinary_day_param()
    track_forklifts: bool = param(False, 'send the positions of manual forklifts to the fleet')

    def __post_init__(self) -> None:
        """Check ranges, obstacles, lidars and the world's options."""
        from robot_swarm_orch.sim.hardware.lidars import parse_lidars
        from robot_swarm_orch.sim.hardware.obstacles import parse_obstacles
        check_ranges(self)
        parse_speed(self.speed)
        parse_obstacles(self.obstacles)
        parse_lidars(self.lidars)
        check(bool(self.lidars or not self.lidar_faults), 'lidar_faults needs lidars: set both')
        self.world_options()

    def world_options(self) -> 'WorldOptions':
        """Return what the simulated hardware is like; ConfigError."""
        from robot_swarm_orch.sim.world import WorldOptions
        # The world's `step_s` is another: it divides longer steps of the node.
        shared = vars(self).keys() & {one.name for one in fields(WorldOptions)} - {'step_s'}
        return WorldOptions(pick_s=self.load_s, drop_s=self.load_s,
                            **{name: getattr(self, name) for name in shared})

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Shared code of nodes that host robots with a ROS interface to the mobile base."""

from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any, Optional, Sequence, TYPE_CHECKING

from geometry_msgs.msg import Twist, TwistStamped
from rclpy.node import Node
from robot_swarm_orch.edge.hosted_agent import HostedAgent
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.nodes.robot.assumptions import defaults_in, OF_CAMERA_POSE
from robot_swarm_orch.nodes.robot.body_host import BodyHost
from robot_swarm_orch.nodes.robot.competing_publishers import CompetingPublishers
from robot_swarm_orch.nodes.robot.connection_checks import wiring_of, wiring_troubles
from robot_swarm_orch.nodes.robot.fleet_outlets import FleetOutlets
from robot_swarm_orch.nodes.robot.hosted_robot import HostedRobot
from robot_swarm_orch.nodes.robot.nav2_rules import smoother_warning
from robot_swarm_orch.nodes.robot.pose_sources import transform_lookup
from robot_swarm_orch.nodes.robot.settings import EdgeParams
from robot_swarm_orch.nodes.topics import CMD_VEL
from robot_swarm_orch.perception.onboard.ground_projection import simulated_mount
from robot_swarm_orch.perception.onboard.options import DetectorOptions, EffortOptions

if TYPE_CHECKING:
    from robot_swarm_orch.nodes.robot.lane_camera import LaneCamera
    from robot_swarm_orch.nodes.robot.model_manager import ModelManager
    from robot_swarm_orch.nodes.robot.model_store import LoadedModel


class RosBases(BodyHost[Any]):
    """A host of such robots; `_options` are theirs."""

    _options: EdgeParams
    _eye: DetectorOptions
    _effort: EffortOptions
    _transforms: Any = None
    _lane_model: Optional['LoadedModel'] = None
    _lighter_models: Sequence['LoadedModel'] = ()
    _model_trouble = ''
    _cmd_vel = ''  # its full name, if this node runs on one robot and publishes there
    _models: Optional['ModelManager'] = None  # where models may be rolled out

    def build(self) -> None:
        """Make the robots, and let models be rolled out to their cameras."""
        super().build()
        if not (self._config.camera and self._eye.camera_signers and self._data_dir):
            return
        from robot_swarm_orch.nodes.robot.model_manager import ModelManager, PERIOD_S
        assert self._lane_model is not None
        self._models = ModelManager(
            self, self._io, {robot.robot: robot.camera for robot in self._hosted},
            self._lane_model, self._eye, Path(self._data_dir) / f'{self._robots[0]}.models')
        self.resources.callback(setattr, self, '_models', None)
        self.open_timer(PERIOD_S, self._models.step)

    def why_not_restart(self) -> str:
        """Name a robot that a person drives: a switch that is not latched would be forgotten."""
        for robot in self._hosted:
            if robot.is_switched_to_manual:
                return f'{robot.robot} is switched to manual mode'
        return super().why_not_restart()

    def _body(self, agent: HostedAgent, node: Node, fleet: Optional[FleetOutlets],
              stops_in: Inbox) -> HostedRobot[Any]:
        """Return a robot with its topics on a node; stops_in: hears the fleet's stops."""
        hosted: Any = HostedRobot(agent, node, self.endpoints, self.wire, self.metrics, fleet,
                                  self._options, self)
        hosted.wiring = wiring_of(hosted, node, self.site_id, stops_in, self._options,
                                  (len(self._hosted), len(self._robots)))
        message: type = TwistStamped if self._options.cmd_vel_stamped else Twist
        hosted.rivals = CompetingPublishers(
            node, message if agent.uses_cmd_vel else None, self._options.other_drivers,
            len(self._robots), self._options.cmd_vel_watchdog and not self._options.robots)
        self.resources.callback(hosted.rivals.close)
        if len(self._robots) == 1 and agent.uses_cmd_vel:
            self._cmd_vel = node.resolve_topic_name(CMD_VEL.template)
        if self._config.camera:
            hosted.camera = self._camera(agent.robot, node)
        if self._options.scan_start_service and not self._options.robots:
            self._keep_lidar_running(hosted)
        return hosted

    def _keep_lidar_running(self, hosted: HostedRobot[HostedAgent]) -> None:
        from robot_swarm_orch.nodes.robot.lidar_starter import LidarStarter, PERIOD_S
        starter = LidarStarter(self, self._options.scan_start_service,
                               lambda: hosted.scan_age_s() > self._config.scan_stale_s)
        self.resources.callback(starter.close)
        self.open_timer(PERIOD_S, starter.step)

    def _camera(self, robot: str, node: Node) -> 'LaneCamera':
        """Return one robot's camera; models are loaded once, and nothing of it without need."""
        from robot_swarm_orch.nodes.robot.lane_camera import LaneCamera
        from robot_swarm_orch.perception.model_loading import load_model
        if self._lane_model is None:
            self._lighter_models = [
                load_model(self._trusted(path, f'camera_lighter_{number}'), self._eye)
                for number, path in enumerate(self._effort.camera_lighter, 1)]
            self._lane_model = load_model(
                self._trusted(self._options.camera_model, 'camera_model'), self._eye)
            self.get_logger().info(f'camera model: {self._lane_model.name}')
        config, eye, footprint = self._config, self._eye, self.site.polygon_of(robot)
        if footprint is not None:
            # The models' range must reach from the front; the width comes with each image.
            front_m = max(x for x, _ in footprint.empty + footprint.loaded)
            config = replace(config, footprint_radius_m=max(front_m, 0.05))
            if self._options.robots and not self._states_camera_pose():
                eye = replace(eye, camera_forward_m=simulated_mount(footprint).forward_m)
        return LaneCamera(robot, config, [self._lane_model, *self._lighter_models],
                          eye, self._effort, node, self, self._locate(), self._data_dir,
                          self._states_camera_pose())

    def _states_camera_pose(self) -> bool:
        """Return whether a parameter says where the color camera is."""
        unstated = defaults_in(self._eye, OF_CAMERA_POSE).keys() - self._options.confirmed_defaults
        return len(unstated) < len(OF_CAMERA_POSE)

    def _locate(self) -> Any:
        """Return what finds a camera in TF; None in a simulation, or if none is to be found."""
        options = self._options
        if options.robots or self._states_camera_pose() and not self._effort.camera_depth:
            return None
        with suppress(ConfigError):  # without tf2_msgs, the defaults count and are warned of
            return partial(self.transforms().above_floor, options.base_frame)
        return None

    def _trusted(self, path: str, kept: str) -> str:
        """Return the model to load: as asked for, or the last one that was signed, as `kept`."""
        from robot_swarm_orch.perception.onnx_runtime import model_file, OWN_DETECTORS
        signers = self._eye.camera_signers
        if not (path and signers) or path in OWN_DETECTORS:  # came with this package
            return path
        from robot_swarm_orch.network.security.file_signatures import last_good, read_keys, verify
        keys, path = read_keys(signers), str(model_file(path))
        if not self._data_dir:  # then nothing is kept
            verify(path, keys)
            return path
        used, trouble = last_good(path, keys, Path(self._data_dir) / f'{kept}.onnx')
        self._model_trouble = self._model_trouble or trouble
        return str(used)

    def transforms(self) -> Any:
        """Return the look-up of transforms that all robots share; ConfigError without tf2_msgs."""
        if self._transforms is None:
            self._transforms = transform_lookup(self)
        return self._transforms

    def troubles(self) -> list:
        """Return what the robots find wrong, and what their topics lack."""
        return [(1, self._model_trouble)] * bool(self._model_trouble) + (
            self._models.troubles() if self._models else []) + wiring_troubles(
            self._hosted, self.clock.now_s()) + self._smoother_troubles() + super().troubles()

    def _smoother_troubles(self) -> list:
        """Return, and log, a warning if `cmd_vel` feeds a velocity smoother."""
        if not self._cmd_vel:
            return []
        warning = smoother_warning(self._cmd_vel, (
            info.node_name for info in self.get_subscriptions_info_by_topic(self._cmd_vel)))
        if warning:
            self.get_logger().warning(warning, throttle_duration_sec=60.0)
        return [(1, warning)] * bool(warning)

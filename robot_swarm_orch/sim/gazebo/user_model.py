# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A user's robot model: finds its DiffDrive and lidar, measures it, and makes named copies of it.

The fleet knows a robot by the point between its driven wheels, with x pointing forwards as in the
model's frame. Each copy gets a link there (`AXLE`) and topics below /model/<robot>.
"""

from copy import deepcopy
from math import cos, inf, sin, tau
from pathlib import Path
from typing import Dict, Iterator, Optional, Sequence, Tuple
from xml.etree.ElementTree import Element, fromstring

import numpy as np

from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.gazebo.server import AXLE
from robot_swarm_orch.sim.gazebo.user_files import read_sdf, set_text
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.description import Visual
from robot_swarm_orch.site.description.outline import fits_into, radius_of
from robot_swarm_orch.site.description.poses import rpy_of, xyz_of
from robot_swarm_orch.util.error_messages import located
from scipy.spatial.transform import Rotation

# A field of RobotConfig, and the limit of DiffDrive that it must not exceed.
_LIMITS = {'speed_mps': 'max_linear_velocity', 'acceleration_mps2': 'max_linear_acceleration',
           'brake_mps2': 'min_linear_acceleration', 'yaw_rate_radps': 'max_angular_velocity',
           'yaw_acceleration_radps2': 'max_angular_acceleration'}
_LIDAR_HZ_MIN, _LIDAR_HZ_DEFAULT, _ODOMETRY_HZ = 4.0, 10.0, 100
_FRAME_DEPTH_MAX = 100
_SLACK_RAD = 0.05  # by so much the beams of a lidar may miss a direction
_DROP_M = 0.05  # models start this high, since the floors of many worlds are a little above z = 0


class UserModel:
    """A differential-drive robot from an SDF, URDF or xacro file."""

    def __init__(self, path: str, lidar: bool = True):
        """Read and check the file; `lidar`: whether its lidar is used. Raises ConfigError."""
        self.path = path
        self._model = read_sdf(Path(path), 'model')
        drive = _drive_of(self._model)
        if drive is None:
            raise ConfigError(f'{path} has no DiffDrive system: add the plugin '
                              'gz-sim-diff-drive-system to the model')
        self.lidar_pose: Optional[np.ndarray] = None  # 4 x 4, relative to the axle
        self.lidar_period_s = 1.0 / _LIDAR_HZ_DEFAULT
        self._lidar_angles, self._lidar_reach_m = (0.0, tau), inf
        try:
            self._measure(drive)
            if lidar:
                self._find_lidar()
        except ValueError as error:
            raise ConfigError(f'{path} has an invalid number or pose ({error}): check it with '
                              '`gz sdf -k`') from error

    def _measure(self, drive: Element) -> None:
        """Find the axle, the footprint radius and the limits of the drive."""
        wheels = [[self._frame(self._model, (joint.text or '').strip(), 'joint')[:3, 3]
                   for joint in drive.findall(side)] for side in ('left_joint', 'right_joint')]
        check(all(wheels), f'the DiffDrive of {self.path} needs a left_joint and a right_joint')
        left, right = (np.mean(side, axis=0) for side in wheels)
        check(left[1] - right[1] > 10.0 * abs(left[0] - right[0]), f'the left wheel of '
              f'{self.path} is not on its +y side: the model must face along its x axis')
        self._axle = np.eye(4)
        self._axle[:3, 3] = 0.5 * (left + right)
        self._axle[2, 3] -= float(drive.findtext('wheel_radius', '0.2'))  # on the floor
        self._shapes = list(self._collisions(self._model, np.linalg.inv(self._axle)))
        with located(f'cannot measure {self.path}'):
            self.radius_m = radius_of(self._shapes)
        # DiffDrive also accepts limits for both motions, such as max_velocity.
        given = {name: drive.findtext(tag) or drive.findtext(
            tag.replace('_linear', '').replace('_angular', '')) for name, tag in _LIMITS.items()}
        self.limits = {name: abs(float(text)) for name, text in given.items() if text}

    def _find_lidar(self) -> None:
        """Find the pose and the period of the first lidar."""
        for link in self._model.findall('link'):
            for sensor in filter(_is_lidar, link.findall('sensor')):
                self.lidar_pose = pose = np.linalg.inv(self._axle) @ self._pose(
                    self._model, sensor, link.get('name', ''))
                first, last = (float(sensor.findtext(f'*/scan/horizontal/{end}_angle', '0'))
                               for end in ('min', 'max'))
                self._lidar_angles = first, last
                self._lidar_reach_m = (float(sensor.findtext('*/range/max', 'inf'))
                                       - float(np.hypot(*pose[:2, 3])))
                check(bool(self.lidar_covers(np.zeros(1))[0]), f'the first lidar of '
                      f'{self.path}, {sensor.get("name")}, does not scan ahead: put the front '
                      'lidar first, or use model_lidar:=false for computed scans')
                rate = float(sensor.findtext('update_rate', '0')) or _LIDAR_HZ_DEFAULT
                check(rate >= _LIDAR_HZ_MIN, f'the lidar of {self.path} scans at {rate:g} Hz: '
                      f'set its update_rate to at least {_LIDAR_HZ_MIN:g}')
                self.lidar_period_s = 1.0 / rate
                return
        raise ConfigError(f'{self.path} has no gpu_lidar sensor in its top-level model: add one, '
                          'or use model_lidar:=false for computed scans')

    def lidar_covers(self, angles_rad: np.ndarray) -> np.ndarray:
        """Return for directions in the robot's frame whether its lidar scans them."""
        assert self.lidar_pose is not None
        x, y = self.lidar_pose[:2, :2].T @ (np.cos(angles_rad), np.sin(angles_rad))
        first, last = self._lidar_angles
        return (np.arctan2(y, x) - first + _SLACK_RAD) % tau <= last - first + 2.0 * _SLACK_RAD

    def robot_parameters(self) -> Dict[str, float]:
        """Return the limits of the drive that are below the defaults of `RobotConfig`."""
        usual = RobotConfig()
        return {name: most for name, most in self.limits.items() if most < getattr(usual, name)}

    def check_site(self, site: Site, robots: Sequence[str]) -> None:
        """Raise ConfigError unless the model fits into the footprints of these robots."""
        for robot in robots:
            self._check_radius(site.footprint_of(robot))
            polygon = site.polygon_of(robot)
            check(polygon is None or fits_into(self._shapes, polygon.empty), f'{self.path} does '
                  f'not fit into the footprint of {robot}, measured from between the wheels: '
                  "enlarge the robot type's `footprint` in the site file")

    def _check_radius(self, radius_m: float) -> None:
        """Raise ConfigError unless the model fits into a footprint."""
        check(self.radius_m <= radius_m + 1e-6, f'{self.path} has a radius of {self.radius_m:.3f} '
              f'm, but the footprint is {radius_m:g} m: raise footprint_radius_m in the site file '
              'and the robot parameters')

    def check_config(self, config: RobotConfig) -> None:
        """Raise ConfigError if the edge node would expect more than the model can do."""
        self._check_radius(config.footprint_radius_m)
        for name in _LIMITS:
            most = self.limits.get(name, inf)
            check(getattr(config, name) <= most, f'{name} is {getattr(config, name):g}, but the '
                  f'DiffDrive of {self.path} allows {most:g}: lower it in the robot parameters')
        needed_m = config.footprint_radius_m + config.scan_margin_m + stop_distance_m(
            config.speed_mps, config.react_s + self.lidar_period_s, config.brake_mps2)
        check(needed_m <= self._lidar_reach_m, f'the lidar of {self.path} sees '
              f'{self._lidar_reach_m:.2f} m from the center, but the robot needs {needed_m:.2f} m '
              'to stop: raise its <range><max>, or lower speed_mps')

    def origin(self, pose: Sequence[float]) -> Sequence[float]:
        """Return x, y, z and yaw of the model's frame when its axle is at (x, y, yaw)."""
        (x, y, yaw), (ahead, left, up) = pose, self._axle[:3, 3].tolist()
        return (x - ahead * cos(yaw) + left * sin(yaw), y - ahead * sin(yaw) - left * cos(yaw),
                _DROP_M - up, yaw)

    def copy(self, robot: str, pose: Sequence[float]) -> Element:
        """Return the model of one robot at (x, y, yaw), with its own topics and frames."""
        model, prefix = deepcopy(self._model), f'/model/{robot}'
        model.set('name', robot)
        model[:] = [child for child in model if child.tag != 'pose']
        set_text(model, 'pose', '{} {} {} 0 0 {}'.format(*self.origin(pose)))
        for element in model.iter():
            text = (element.text or '').strip().lstrip('/')
            if text and element.tag.endswith('topic'):
                element.text = f'{prefix}/{text}'
            elif text and element.tag.endswith('frame_id'):
                element.text = f'{robot}/{text}'
        drive = _drive_of(model)
        assert drive is not None
        for tag, value in (('topic', f'{prefix}/cmd_vel'), ('odom_topic', f'{prefix}/odometry'),
                           ('odom_publish_frequency', _ODOMETRY_HZ)):
            set_text(drive, tag, value)
        for number, lidar in enumerate(filter(_is_lidar, model.iterfind('link/sensor'))):
            set_text(lidar, 'topic', f'{prefix}/scan{number + 1 if number else ""}')
            if not number:
                set_text(lidar, 'update_rate', 1.0 / self.lidar_period_s)
        wheel = model.find(f'joint[@name="{drive.findtext("left_joint", "").strip()}"]')
        assert wheel is not None
        model.append(fromstring(
            f'<link name="{AXLE}"><pose>{" ".join(map(str, self._axle[:3, 3]))} 0 0 0</pose>'
            '<inertial><mass>1e-4</mass><inertia><ixx>1e-8</ixx><iyy>1e-8</iyy><izz>1e-8</izz>'
            '</inertia></inertial></link>'))
        joint = Element('joint', name=f'{AXLE}_joint', type='fixed')
        set_text(joint, 'parent', self._chassis_of(wheel))
        set_text(joint, 'child', AXLE)
        model.append(joint)
        return model

    def _chassis_of(self, joint: Element) -> str:
        """Return the link at the root of the joints that lead to a wheel, past any suspension."""
        parents = {other.findtext('child', '').strip(): other.findtext('parent', '').strip()
                   for other in self._model.findall('joint')}
        link = joint.findtext('parent', '').strip()
        while link in parents:
            link = parents.pop(link)
        return link

    def _collisions(self, model: Element, origin: np.ndarray) -> Iterator[Visual]:
        """Yield the collision shapes of a model at `origin`, and of those nested in it."""
        for link in model.findall('link'):
            for part in link.findall('collision'):
                yield _shape(origin @ self._pose(model, part, link.get('name', '')), part)
        for nested in model.findall('model'):
            yield from self._collisions(nested, origin @ self._pose(model, nested, ''))

    def _frame(self, model: Element, name: str, tag: str = '', depth: int = 0) -> np.ndarray:
        """Return the pose of a link, joint, frame or nested model in a model, 4 x 4."""
        if name in ('', '__model__'):
            return np.eye(4)
        check(depth < _FRAME_DEPTH_MAX, f'the pose of {name} in {self.path} depends on itself')
        for kind in (tag,) if tag else ('link', 'joint', 'frame'):
            for element in model.findall(kind):
                if element.get('name') == name:
                    parent = element.findtext('child', element.get('attached_to', '')).strip()
                    return self._pose(model, element, parent, depth + 1)
        outer, _, inner = name.partition('::')
        for nested in model.findall('model') if not tag else ():
            if nested.get('name') == outer:
                return (self._pose(model, nested, '', depth + 1)
                        @ self._frame(nested, inner, depth=depth + 1))
        raise ConfigError(f'{self.path} has no {tag or "frame"} {name!r} in the model '
                          f'{model.get("name")}: correct the name')

    def _pose(self, model: Element, element: Element, parent: str, depth: int = 0) -> np.ndarray:
        """Return the pose of an element in a model; by default it is relative to `parent`."""
        pose, local = element.find('pose'), np.eye(4)
        if pose is not None:
            parent = pose.get('relative_to') or parent
            values = [float(word) for word in (pose.text or '').split()] or [0.0] * 6
            local[:3, 3] = values[:3]
            local[:3, :3] = (Rotation.from_quat(values[3:]) if len(values) == 7 else
                             Rotation.from_euler('xyz', values[3:], pose.get('degrees') == 'true')
                             ).as_matrix()
        return self._frame(model, parent, depth=depth) @ local


def _drive_of(model: Element) -> Optional[Element]:
    """Return the DiffDrive plugin of a model."""
    return next((plugin for plugin in model.findall('plugin')
                 if plugin.get('name', '').endswith('::DiffDrive')), None)


def _is_lidar(sensor: Element) -> bool:
    """Return whether a sensor is a lidar that Gazebo can simulate."""
    return sensor.get('type') in ('gpu_lidar', 'gpu_ray')


def _shape(pose: np.ndarray, collision: Element) -> Visual:
    """Return a collision shape at a pose; a capsule, cone or ellipsoid as a shape around it."""
    def numbers(tag: str, default: str = '1') -> Tuple[float, ...]:
        return tuple(map(float, collision.findtext(f'geometry/*/{tag}', default).split()))

    size: Tuple[float, ...]
    geometry = collision.find('geometry/*')
    kind = 'empty' if geometry is None else geometry.tag
    if kind in ('cylinder', 'cone', 'capsule'):
        (radius,), (length,) = numbers('radius'), numbers('length')
        kind, size = 'cylinder', (radius, length + 2.0 * radius * (kind == 'capsule'))
    elif kind == 'ellipsoid':
        kind, size = 'box', tuple(2.0 * radius for radius in numbers('radii', '1 1 1'))
    elif kind in ('box', 'mesh'):
        size = numbers('size' if kind == 'box' else 'scale', '1 1 1')
    else:
        kind, size = 'sphere', numbers('radius', '0')
    return Visual('', '', kind, size, xyz_of(pose), rpy_of(pose), (),
                  collision.findtext('geometry/mesh/uri', ''))

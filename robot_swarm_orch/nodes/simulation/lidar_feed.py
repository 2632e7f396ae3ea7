# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Publishes what the drivers of a simulated robot's lidars would."""

from array import array
from typing import List

from builtin_interfaces.msg import Time
import numpy as np
from rclpy.node import Node
from robot_swarm_orch.edge.ranging.model import Sweep
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.simulation.frame_tree import Edge
from robot_swarm_orch.nodes.simulation.settings import SimParams
from robot_swarm_orch.sim.hardware.lidars import Cloud, Lidar, parse_lidars, parse_outages
from robot_swarm_orch.sim.world import World
from sensor_msgs.msg import LaserScan, PointCloud2, PointField
from std_msgs.msg import Header

_POINT = np.dtype([('xyz', '<f4', 3), ('intensity', '<f4'), ('ring', '<u2'), ('time', '<f4')])
_FIELDS = [
    PointField(name=name, offset=offset, count=1,
               datatype=PointField.UINT16 if name == 'ring' else PointField.FLOAT32)
    for name, offset in {'x': 0, 'y': 4, 'z': 8, 'intensity': 12, 'ring': 16, 'time': 18}.items()]


class LidarFeed:
    """The lidars of one robot, and their topics."""

    def __init__(self, world: World, index: int, node: Node, endpoints: Endpoints,
                 options: SimParams):
        """Open the topics on the robot's own node."""
        self._world, self._index, self._options = world, index, options
        self._robot, self._setups = world.robots[index], parse_lidars(options.lidars)
        self._outages = [one for one in parse_outages(options.lidar_faults, self._setups,
                                                      world.robots) if one.robot == self._robot]
        self._outlets = [
            endpoints.outlet(node, topics.range_topic(one.topic, bool(one.profile.rings_deg)))
            for one in self._setups]
        self.reset()

    def reset(self) -> None:
        """Start again, after the world did."""
        self._lidars = [Lidar(self._world, self._index, setup, self._options.seed)
                        for setup in self._setups]

    def frames(self) -> List[Edge]:
        """Return the mounts of the lidars, for TF."""
        return [(self._options.base_frame, _frame(one), one.transform) for one in self._lidars]

    def publish(self, ros_ns: int) -> None:
        """Publish new scans; ros_ns: the ROS time of the world's last step."""
        now_s = self._world.time_s
        for lidar, outlet in zip(self._lidars, self._outlets):
            lidar.fault = next((one.fault for one in self._outages
                                if one.position == lidar.setup.position
                                and one.from_s <= now_s < one.until_s), None)
            if (raw := lidar.poll()) is not None:
                sec, nanosec = divmod(ros_ns - round(1e9 * (now_s - raw.taken_s)), 10 ** 9)
                header = Header(stamp=Time(sec=sec, nanosec=nanosec),
                                frame_id=f'{self._robot}/{_frame(lidar)}')
                outlet.send(_write_cloud(header, raw) if isinstance(raw, Cloud)
                            else _write_scan(header, raw, 1.0 / lidar.setup.profile.rate_hz))


def _frame(lidar: Lidar) -> str:
    return f'lidar_{lidar.setup.position}'


def _write_scan(header: Header, sweep: Sweep, period_s: float) -> LaserScan:
    return LaserScan(
        header=header, angle_min=sweep.angle_min_rad, angle_increment=sweep.angle_step_rad,
        angle_max=sweep.angle_min_rad + sweep.angle_step_rad * (len(sweep.ranges_m) - 1),
        scan_time=period_s, range_min=sweep.range_min_m, range_max=sweep.range_max_m,
        ranges=array('f', sweep.ranges_m.tobytes()))


def _write_cloud(header: Header, cloud: Cloud) -> PointCloud2:
    """Return an organized cloud with unaligned points, as the Velodyne driver sends it."""
    height, width, _ = cloud.points_m.shape
    points = np.zeros((height, width), _POINT)
    points['xyz'], points['ring'] = cloud.points_m, np.arange(width)
    return PointCloud2(header=header, height=height, width=width, fields=_FIELDS,
                       point_step=_POINT.itemsize, row_step=_POINT.itemsize * width,
                       data=array('B', points.tobytes()))

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs inside the image: the manual's mock robot, with its localization on /tf and on no topic."""

from math import cos, sin

from geometry_msgs.msg import TransformStamped
from nav2_shaped_robot import Nav2ShapedRobot
import rclpy
from tf2_msgs.msg import TFMessage


class TfRobot(Nav2ShapedRobot):
    """Publishes `map` to `odom` with each scan, and prints where it really is."""

    def __init__(self):
        super().__init__()
        self.destroy_publisher(self._pose_out)
        self._transforms_out = self.create_publisher(TFMessage, '/tf', 100)

    def _tell_pose(self, stamp, estimate):
        pass

    def _tell_scan(self, stamp):
        super()._tell_scan(stamp)
        true, odom = self._base.true, self._base.odom
        yaw = true.yaw - odom.yaw
        correction = TransformStamped(child_frame_id='odom')
        correction.header.stamp, correction.header.frame_id = stamp, 'map'
        shift, turn = correction.transform.translation, correction.transform.rotation
        shift.x = true.x - (cos(yaw) * odom.x - sin(yaw) * odom.y)
        shift.y = true.y - (sin(yaw) * odom.x + cos(yaw) * odom.y)
        turn.z, turn.w = sin(0.5 * yaw), cos(0.5 * yaw)
        self._transforms_out.publish(TFMessage(transforms=[correction]))
        print(f'at {true.x:.3f} {true.y:.3f};')


if __name__ == '__main__':
    rclpy.init()
    rclpy.spin(TfRobot())

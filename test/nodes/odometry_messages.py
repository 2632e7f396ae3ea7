# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Odometry as a driver makes it: as a message."""

from math import cos, sin

from robot_swarm_orch.nodes.messages.robot_wire import SIGMAS


def fill_odometry(msg, value):
    """Write a value into a message; the header stays."""
    at, turn = msg.pose.pose.position, msg.pose.pose.orientation
    at.x, at.y = value.pose.x_m, value.pose.y_m
    turn.z, turn.w = sin(0.5 * value.pose.yaw_rad), cos(0.5 * value.pose.yaw_rad)
    twist = msg.twist.twist
    twist.linear.x, twist.angular.z = value.motion.speed_mps, value.motion.yaw_rate_radps
    msg.pose.covariance[0] = msg.pose.covariance[7] = (value.pose_error_m / SIGMAS) ** 2
    return msg

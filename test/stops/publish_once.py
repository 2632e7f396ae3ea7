# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Publish one stop as `ros2 topic pub --once` does, with ROS's default QoS, and print when [ns].

It waits for the first subscription, publishes, and exits 0.1 s later.
"""

import sys
import time

import rclpy
from robot_swarm_orch.msg import EmergencyStop

if __name__ == '__main__':
    rclpy.init()
    node = rclpy.create_node('publish_once')
    publisher = node.create_publisher(EmergencyStop, sys.argv[1], 10)
    while not publisher.get_subscription_count():
        time.sleep(0.001)
    matched, sent_ns = publisher.get_subscription_count(), time.time_ns()
    publisher.publish(EmergencyStop(active=True))
    time.sleep(0.1)
    print(sent_ns, matched)
    node.destroy_node()
    rclpy.shutdown()

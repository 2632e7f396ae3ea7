# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Publish one stop as `ros2 topic pub --once` does, with ROS's default QoS, and print when [ns].

It waits for the first subscription, publishes, and exits once that is acknowledged. On a busy
machine the subscriber may need longer to discover it than the 0.1 s for which `--once` stays.
"""

import sys
import time

import rclpy
from rclpy.duration import Duration
from robot_swarm_orch.msg import EmergencyStop

if __name__ == '__main__':
    rclpy.init()
    node = rclpy.create_node('publish_once')
    publisher = node.create_publisher(EmergencyStop, sys.argv[1], 10)
    while not publisher.get_subscription_count():
        time.sleep(0.001)
    matched, sent_ns = publisher.get_subscription_count(), time.time_ns()
    publisher.publish(EmergencyStop(active=True))
    assert publisher.wait_for_all_acked(Duration(seconds=30))
    print(sent_ns, matched)
    node.destroy_node()
    rclpy.shutdown()

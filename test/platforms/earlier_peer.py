# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A program with the messages of release 0.1: it stops r001, and prints the fleet's stops."""

import rclpy
from robot_swarm_orch.msg import EmergencyStop

if __name__ == '__main__':
    assert 'ends' not in EmergencyStop.get_fields_and_field_types()
    rclpy.init()
    node = rclpy.create_node('earlier_peer')
    node.create_subscription(EmergencyStop, '/fleet/earlier/emergency_stop',
                             lambda stop: print(f'received {stop.reason}.', flush=True), 10)
    publisher = node.create_publisher(EmergencyStop, '/r001/emergency_stop', 10)
    node.create_timer(0.2, lambda: publisher.publish(
        EmergencyStop(source='earlier_panel', seq=1, active=True)))
    rclpy.spin(node)

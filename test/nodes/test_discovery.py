# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Who finds whom, and how soon.

Who joins a fleet on one machine is heard, and hears, within a second or so. With a discovery
server a robot sees who else drives it only as docs/how_to/middleware.md says.
"""

import os
import shutil
import signal
import socket
import subprocess
import sys

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
from robot_swarm_orch.operations import bringup  # noqa: E402

pytestmark = [pytest.mark.dds, pytest.mark.real_time]

JOINS = 8
# Told apart: announcements twice a second give 0.7 s at most; with Fast DDS's own, every 3 s,
# 12 of 24 joins took longer than the bound.
BOUND_S = 1.8
TALKER = """
import rclpy, sys
from std_msgs.msg import Empty
rclpy.init()
node = rclpy.create_node('talker')
outlet = node.create_publisher(Empty, 'word', 1)
node.create_timer(0.02, lambda: outlet.publish(Empty()))
print('talks', flush=True)
rclpy.spin(node)
"""
JOINER = """
import rclpy, time
from std_msgs.msg import Empty
rclpy.init()
node, heard = rclpy.create_node('joiner'), []
node.create_subscription(Empty, 'word', heard.append, 1)
began_s = time.monotonic()
while not heard and time.monotonic() < began_s + 20.0:
    rclpy.spin_once(node, timeout_sec=0.1)
print(time.monotonic() - began_s)
"""
COUNTER = """
import rclpy, sys, time
from std_msgs.msg import Empty
rclpy.init()
node = rclpy.create_node(f'driver_{sys.argv[1]}')
node.create_publisher(Empty, 'word', 1)
ear = node.create_subscription(Empty, f'other_{sys.argv[1]}', print, 1)
word = node.create_publisher(Empty, f'other_{3 - int(sys.argv[1])}', 1)
until_s, seen = time.monotonic() + 60.0, 0
# Once both are connected by a topic of their own, what they know of each other is complete soon.
while time.monotonic() < until_s and seen < 2:
    rclpy.spin_once(node, timeout_sec=0.1)
    seen = node.count_publishers('word')
    if word.get_subscription_count():
        until_s = min(until_s, time.monotonic() + 4.0)
print(seen, flush=True)
sys.stdin.readline()
"""


@pytest.mark.tier('commit')
@pytest.mark.skipif('fastrtps' not in os.environ.get('RMW_IMPLEMENTATION', 'rmw_fastrtps_cpp'),
                    reason='the profile under test is for Fast DDS')
def test_a_process_that_joins_hears_those_that_run_before_long():
    """Each in a process of its own, as commands and restarted coordinators are."""
    environment = bringup.one_host_environment(os.environ)
    talker = subprocess.Popen([sys.executable, '-c', TALKER], env=environment,
                              stdout=subprocess.PIPE, text=True)
    try:
        assert talker.stdout.readline() == 'talks\n'
        took_s = [float(subprocess.run([sys.executable, '-c', JOINER], env=environment, timeout=60,
                                       capture_output=True, text=True, check=True).stdout)
                  for _ in range(JOINS)]
    finally:
        talker.kill()
        talker.wait()
        talker.stdout.close()
    print('joined after [s]:', took_s)
    assert max(took_s) < BOUND_S, took_s


@pytest.mark.tier('commit')
@pytest.mark.parametrize('is_super, seen', [('TRUE', 2), ('FALSE', 1)])
def test_with_a_discovery_server_only_super_clients_see_who_else_drives(is_super, seen):
    """So an edge node finds another program on its cmd_vel; `swarm doctor` asks for it."""
    if shutil.which('fastdds') is None:
        pytest.skip('fastdds, the tool of Fast DDS, is not installed')
    with socket.socket(type=socket.SOCK_DGRAM) as free:
        free.bind(('127.0.0.1', 0))
        port = str(free.getsockname()[1])
    environment = {**os.environ, 'ROS_DISCOVERY_SERVER': f'127.0.0.1:{port}',
                   'ROS_AUTOMATIC_DISCOVERY_RANGE': 'SUBNET', 'ROS_SUPER_CLIENT': is_super,
                   'FASTDDS_BUILTIN_TRANSPORTS': 'UDPv4'}
    server = subprocess.Popen(['fastdds', 'discovery', '-i', '0', '-l', '127.0.0.1', '-p', port],
                              stdout=subprocess.DEVNULL, start_new_session=True)
    drivers = [subprocess.Popen([sys.executable, '-c', COUNTER, number], env=environment,
                                stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
               for number in '12']
    try:
        assert [int(driver.stdout.readline()) for driver in drivers] == [seen, seen]
    finally:
        os.killpg(server.pid, signal.SIGKILL)
        server.wait()
        for driver in drivers:
            driver.communicate('\n')

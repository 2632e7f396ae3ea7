# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The shipped DDS settings have their effect on real participants."""

from contextlib import ExitStack
import os
import re
import socket
import subprocess
import sys

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from ament_index_python import has_resource  # noqa: E402,I100
from fleet_rig import LANE  # noqa: E402
from robot_swarm_orch.about import share_dir  # noqa: E402
from robot_swarm_orch.evaluation.demo.namespaces import why_not  # noqa: E402
from robot_swarm_orch.operations.bringup import middleware  # noqa: E402

pytestmark = pytest.mark.dds
CYCLONE = 'rmw_cyclonedds_cpp'
needs_cyclone = pytest.mark.skipif(not has_resource('packages', CYCLONE),
                                   reason=f'{CYCLONE} comes with a ROS installation')
# Two hosts without multicast. `python -c "$1" NAME` runs on the second, then on the first.
TWO_HOSTS = """
up='ip link set lo up; ip address add $0/24 dev eth0; ip link set eth0 multicast off up'
unshare --net sh -ec "ip link add eth0 type veth peer name eth0 netns /proc/1/ns/net; $up"'
    exec "$@"' 10.0.0.50 "$0" -c "$1" laptop &
until ip link show eth0; do sleep 0.05; done
sh -ec "$up" 10.0.0.11
"$0" -c "$1" server
"""
SEES_THE_LAPTOP = """
import rclpy, sys, time
rclpy.init()
node = rclpy.create_node(sys.argv[1])
while sys.argv[1] == 'laptop' or 'laptop' not in node.get_node_names():
    time.sleep(0.05)
print('found')
"""
COUNTS_NON_BLOCKING = """
import os, psutil, rclpy
rclpy.init()
node = rclpy.create_node('sender')
print(sum(not os.get_blocking(one.fd) for one in psutil.net_connections('udp')))
"""


def isolated(script, program, variables):
    """Return the last word that a shell script prints in a network and process namespace."""
    if reason := why_not():
        pytest.skip(f'no network namespaces: {reason}')
    environment = {name: value for name, value in os.environ.items()
                   if not name.startswith(('ROS_', 'FAST', 'CYCLONE'))}
    done = subprocess.run(
        ['unshare', '--map-root-user', '--net', '--pid', '--mount-proc', '--kill-child',
         'sh', '-ec', script, sys.executable, program],
        env={**environment, **variables}, capture_output=True, text=True, timeout=120.0)
    assert done.returncode == 0, done.stderr
    return done.stdout.split()[-1]


@pytest.mark.tier('commit')
@pytest.mark.skipif(middleware.middleware_of(os.environ) != middleware.FAST_DDS,
                    reason='these are settings of Fast DDS')
@pytest.mark.parametrize('source', ['default', 'launch', 'unit', 'profile'])
def test_fast_dds_sends_without_blocking(source, pytestconfig):
    unit = (pytestconfig.rootpath / 'deploy/systemd/swarm-coordinator.service').read_text()
    variables = {'default': {}, 'launch': middleware.node_variables({}, uses_relays=False),
                 'unit': dict(re.findall(r'Environment=(FASTDDS\w+)=(.*)', unit)),
                 'profile': middleware.one_host_variables({}, apart=True)}[source]
    count = isolated('ip link set lo up; "$0" -c "$1"', COUNTS_NON_BLOCKING, variables)
    assert (int(count) > 0) == (source != 'default')


@needs_cyclone
def test_on_cyclone_a_listed_server_and_an_unlisted_laptop_meet_without_multicast():
    assert isolated(TWO_HOSTS, SEES_THE_LAPTOP, {
        'RMW_IMPLEMENTATION': CYCLONE, middleware.RANGE: 'SYSTEM_DEFAULT',
        'CYCLONEDDS_URI': str(share_dir() / 'config/cyclonedds_site.xml')}) == 'found'


@needs_cyclone
def test_on_cyclone_a_fleet_forms_when_the_ports_of_a_hundred_participants_are_taken(
        new_fleet, monkeypatch):
    monkeypatch.setenv('RMW_IMPLEMENTATION', CYCLONE)
    fleet = new_fleet(0, LANE, forked=False)
    with ExitStack() as taken:
        for index in range(100):
            taken.enter_context(socket.socket(type=socket.SOCK_DGRAM)).bind(
                ('127.0.0.1', 7410 + 250 * fleet.domain + 2 * index))
        command = fleet.start().run_python('leader', '-m', 'robot_swarm_orch.cli', 'leader',
                                           '--site', 'lane', '--timeout', '90')
        assert command.wait(120.0) == 0, fleet.exits()

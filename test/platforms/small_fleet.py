# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A fleet as it runs on site: a process per robot, real time, cameras, a gateway with tokens.

`.ci/platforms` runs this file on each platform. Its name keeps it out of the default suite.
"""

from dataclasses import replace
from importlib import import_module
import json
from pathlib import Path
import pkgutil
import socket
import subprocess
import sys
import time

import httpx
import numpy as np
import pytest
from rclpy.node import Node
import robot_swarm_orch
from robot_swarm_orch.gateway.middleware.tokens import issue
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.util.dependencies import DEPENDENCIES
from robot_swarm_orch.util.version_check import problem_of
from sensor_msgs.msg import Image

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / 'nodes'))
from fleet_rig import Fleet, PATIENCE_S, running, Watcher  # noqa: E402,I100

pytestmark = pytest.mark.dds

ROBOTS = ('r001', 'r002')
# The fleet on Ubuntu runs without the first two; the others are no packages of a platform.
NOT_INSTALLED = {'asyncua', 'authlib', 'launch', 'launch_ros', 'mujoco', 'nav2_msgs', 'pypibt',
                 'pyrvo'}


class Site:
    """A running fleet, seen over DDS and through its gateway."""

    def __init__(self, watcher, port, key):
        self.watcher, self._url, self._key = watcher, f'http://127.0.0.1:{port}/v1', key

    def _authorization(self):
        """Return the header with a new token: a release needs an unused one."""
        token = issue(self._key, 'wms', 'admin', 'swarm', self.watcher.fleet.site.name, 900.0,
                      time.time())
        return {'Authorization': f'Bearer {token}'}

    def answer(self, method, path, body=None, with_token=True):
        """Return the gateway's answer; repeat the request as long as a client should."""
        last, final = [], []

        def attempt():
            headers = self._authorization() if with_token else {}
            try:
                response = httpx.request(method, self._url + path, json=body, headers=headers,
                                         timeout=PATIENCE_S, trust_env=False)
            except httpx.TransportError as error:
                last[:] = [error]
            else:
                last[:] = [response.text]
                if response.status_code not in (429, 503):
                    final.append(response)

        attempt()
        self.until(lambda: final, (method, path, last), attempt)
        return final[0]

    def until(self, holds, what, again=None):
        """Wait for a condition; fail at once if a process has exited."""
        def holds_or_fails():
            assert not self.watcher.fleet.exits(), self.watcher.fleet.exits()
            return holds()
        return self.watcher.until(holds_or_fails, what, again)

    def until_field(self, path, holds, what):
        """Ask for a resource until `holds` is true of it."""
        last = []

        def ask():
            response = self.answer('GET', path)
            assert response.status_code == 200, response.text
            last[:] = [response.json()]
        self.until(lambda: last and holds(last[0]), (what, last), ask)

    def until_stopped(self, is_stopped):
        """Wait until every robot reports that it obeys an emergency stop, or that it does not."""
        self.until_field('/robots', lambda told: [
            robot['emergency_stop'] for robot in told['robots']] == [is_stopped] * len(ROBOTS),
            f'emergency_stop of all robots is {is_stopped}')


@pytest.fixture(scope='module')
def site(tmp_path_factory):
    """Start the fleet; afterwards, every process must end cleanly."""
    folder = tmp_path_factory.mktemp('fleet')
    fleet = Fleet(folder, robots=len(ROBOTS), forked=False, simulation_time=False)
    subprocess.run([sys.executable, '-m', 'robot_swarm_orch.cli', 'token', 'key', 'wms', '--keys',
                    'keys.json'], cwd=folder, timeout=PATIENCE_S, check=True)
    with socket.create_server(('127.0.0.1', 0)) as free:
        port = free.getsockname()[1]
    fleet.plan = replace(
        fleet.plan, coordinators=('c1', 'c2', 'c3'), robots_per_process=1, gateway=True, viz=True,
        action=True, gateway_parameters={'port': port, 'keys_file': str(folder / 'keys.json')},
        robot_parameters={'camera': True})  # without images, the robots drive slowly
    with running(fleet):
        watcher = Watcher(fleet)
        try:
            made = Site(watcher, port, json.loads((folder / 'wms.private.json').read_text()))
            made.until_stopped(False)
            yield made
        finally:
            watcher.close()
        for name in list(fleet.processes):
            assert fleet.end(name) == 0, fleet.said(name)
            assert 'Traceback' not in fleet.said(name), fleet.said(name)


def test_no_library_is_too_old():
    assert [problem for problem in map(problem_of, DEPENDENCIES) if problem] == []


def test_every_module_imports():
    """This covers the nodes that the fleet below does not start, and the optional libraries."""
    failures = {}
    for module in pkgutil.walk_packages(robot_swarm_orch.__path__, 'robot_swarm_orch.',
                                        onerror=lambda name: None):
        try:
            if not module.name.endswith('__main__') and '_s__rosidl' not in module.name:
                import_module(module.name)
        except Exception as error:
            missing = getattr(error.__cause__ or error, 'name', None) or ''
            if missing.partition('.')[0] not in NOT_INSTALLED:
                failures[module.name] = repr(error)
    assert failures == {}


@pytest.mark.parametrize('method, path', [
    ('GET', '/robots'), ('POST', '/orders'), ('POST', '/emergency-stop/release')])
def test_a_request_without_a_token_is_rejected(site, method, path):
    assert site.answer(method, path, with_token=False).status_code == 401


def test_an_order_is_done_after_a_stop_and_its_release(site):
    order = {'order_id': 'o1', 'kind': 'move', 'pick': 'shelf', 'drop': 'desk'}
    assert site.answer('POST', '/orders', order).status_code in (200, 201)
    site.until(lambda: any(report.speed_mps > 0.1 for report in site.watcher.reports.values()),
               'a robot drives')
    assert site.answer('POST', '/emergency-stop', {'reason': 'test'}).status_code == 200
    site.until_stopped(True)
    site.until(lambda: all(abs(report.speed_mps) < 0.01
                           for report in site.watcher.reports.values()), 'the robots are at rest')
    assert site.answer('POST', '/emergency-stop/release', {}).status_code == 200
    site.until_stopped(False)
    site.until_field('/orders/o1', lambda told: told['status']['state'] == 'done', 'it is done')


def test_a_robot_runs_the_lane_model_on_its_camera_images(site):
    node = Node('camera', namespace=f'/{ROBOTS[0]}', context=site.watcher.context,
                enable_rosout=False, start_parameter_services=False)
    images = site.watcher.endpoints.outlet(node, topics.IMAGE)
    detections = site.watcher.endpoints.inbox(node, topics.DETECTIONS)
    random = np.random.default_rng(1)

    def publish():
        blocks = random.integers(40, 220, (12, 16, 3), dtype=np.uint8)
        image = Image(height=120, width=160, encoding='rgb8', step=480,
                      data=blocks.repeat(10, 0).repeat(10, 1).tobytes())
        image.header.stamp = node.get_clock().now().to_msg()
        images.send(image)
    site.until(detections.all, 'the robot reports what it sees', publish)

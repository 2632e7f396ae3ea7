# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Jobs are shared by the processes of a Ray cluster; without one a person learns what to do."""

from importlib.util import find_spec
import os
import socket
import sys

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.ray_pool import LOCAL, shared_out

pytestmark = pytest.mark.tier('commit')


def test_without_ray_the_command_that_installs_it_is_named(monkeypatch):
    monkeypatch.setitem(sys.modules, 'ray', None)
    with pytest.raises(ConfigError, match='pip install ray'):
        list(shared_out(LOCAL, abs, [1], 1))


@pytest.mark.skipif(not find_spec('ray'), reason='Ray is not installed: ./swarm setup ray')
def test_results_come_in_the_order_of_the_jobs():
    assert list(shared_out(LOCAL, abs, [-3, 1, -2], 1)) == [3, 1, 2]


@pytest.mark.skipif(not find_spec('ray'), reason='Ray is not installed: ./swarm setup ray')
def test_a_local_cluster_stays_on_loopback_and_sends_no_http_requests():
    """Ray would ask cloud metadata services; a server of the test stands in for them."""
    def look(url):
        import ray
        import requests
        try:
            requests.get(url, timeout=1.0)
        except requests.RequestException as error:
            return ray.util.get_node_ip_address(), type(error).__name__

    before = os.environ.get('http_proxy')
    with socket.create_server(('127.0.0.2', 0)) as server:
        server.setblocking(False)
        found, = shared_out(LOCAL, look, ['http://%s:%d/' % server.getsockname()], 1)
        with pytest.raises(BlockingIOError):
            server.accept()
    assert found == ('127.0.0.1', 'InvalidProxyURL')
    assert os.environ.get('http_proxy') == before

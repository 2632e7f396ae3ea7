# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The fixtures of DDS tests: a fleet, and a ROS domain for the nodes of the test process."""

from contextlib import ExitStack
from typing import Any, Callable, Iterator

import pytest


def _fleets(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Callable[..., Any]]:
    """Return a function with the arguments of `Fleet` but its folder; its fleets end in time."""
    pytest.importorskip('rclpy', reason='ROS is not installed')
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    from fleet_rig import Fleet
    with ExitStack() as stack:
        yield lambda *arguments, **options: stack.enter_context(
            Fleet(tmp_path_factory.mktemp('fleet'), *arguments, **options))


new_fleet = pytest.fixture(_fleets, name='new_fleet')
new_module_fleet = pytest.fixture(_fleets, name='new_module_fleet', scope='module')


@pytest.fixture(scope='module', autouse=True)
def own_ros_domain(request: pytest.FixtureRequest) -> Iterator[None]:
    """Give each module with DDS tests a default domain of its own, so that it meets no other."""
    with pytest.MonkeyPatch.context() as patch:
        if 'mark.dds' in request.path.read_text(encoding='utf-8'):
            from free_domains import free_domain
            patch.setenv('ROS_DOMAIN_ID', str(free_domain()))
        yield

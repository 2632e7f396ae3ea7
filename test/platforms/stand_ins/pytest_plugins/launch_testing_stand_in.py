# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A stand-in for the pytest plugin of launch_testing, which every ROS 2 from apt loads.

Like that plugin, it imports each test module while pytest is still listing the folders, with its
own import mode. Whatever the import raises, even a skip, then ends the whole collection. Its hooks
take the argument `path` of pytest 7. It cannot run launch tests.
"""

from pathlib import Path

from _pytest.pathlib import import_path
import pytest


class LaunchHooks:
    """The hook through which the plugin of launch_testing_ros depends on this one."""

    @pytest.hookspec(firstresult=True)
    def pytest_launch_collect_makemodule(self, path, parent, entrypoint):
        """Return the collector of a launch test."""


def pytest_addhooks(pluginmanager):
    pluginmanager.add_hookspecs(LaunchHooks)


def pytest_addoption(parser):
    parser.addoption('--launch-args', action='append', nargs='*', default=[])


def pytest_configure(config):
    config.addinivalue_line('markers', 'launch_test: describes a launch test')


def pytest_pycollect_makemodule(path, parent):
    """Import the module, and return its collector, so that no later plugin is asked."""
    file = Path(path)
    try:
        module = import_path(file, root=None)
    except SyntaxError:
        module = None
    if hasattr(module, 'generate_test_description'):
        parent.ihook.pytest_launch_collect_makemodule(
            path=path, parent=parent, entrypoint=module.generate_test_description)
    collector = pytest.Package if file.name == '__init__.py' else pytest.Module
    return collector.from_parent(parent, path=file)

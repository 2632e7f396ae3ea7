# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Options, marks and scheduling of the suite, and which copy of the package it imports."""

from functools import lru_cache
import gc
from importlib.util import find_spec
import os
from pathlib import Path
import sys

import pytest

# `python -m pytest` (so `colcon test`) puts the checkout first on sys.path, where it would hide an
# installed package with its messages; plain `pytest` leaves it out, so that nothing could be
# imported without a build. Last on the path is right for both.
_CHECKOUT = str(Path(__file__).resolve().parent.parent)
sys.path[:] = [entry for entry in sys.path if entry not in ('', _CHECKOUT)] + [_CHECKOUT]
# Helper modules have unique names, and any test may import any of them.
sys.path += sorted(str(folder) for folder in Path(__file__).resolve().parent.iterdir()
                   if any(folder.glob('*.py')))
from suite_durations import Durations  # noqa: E402,I100
from suite_retries import Retries  # noqa: E402
from suite_skips import conditions_here, read_expected_skips, StrictSkips  # noqa: E402

# With Python's default of 700, a third of the time for collecting the tests is spent in the
# garbage collector. Older generations keep their defaults, so that dead fleets are still freed.
GC_THRESHOLD = 50_000
# Most DDS tests run in real time, so one worker runs them one after another: the DDS lane. They
# leave most of a core idle. The other workers fill that, at a lower priority.
DDS_LANE = 'dds'
OTHERS_NICE = 5
# These have ROS domains of their own and assert nothing about time, so they need no place in the
# lane, whose length bounds the time of the suite.
BESIDE_THE_LANE = frozenset({
    'test_action_and_client.py',
    'test_bad_files.py', 'test_crashes_over_dds.py', 'test_interfaces.py',
    'test_lifts_over_dds.py', 'test_shift_leader.py', 'test_signed_fleet.py',
    'test_site_over_dds.py', 'test_staging.py', 'test_tutorials.py', 'test_viz_node.py',
    'test_rviz_over_dds.py', 'test_work_over_dds.py'})


def pytest_addoption(parser):
    """Add the options of this suite."""
    parser.addoption('--slow', action='store_true', help='run the slow tests too (an hour)')
    parser.addoption('--planted-bugs', action='store_true',
                     help='run a sample of the slow tests that plant bugs in the product')
    parser.addoption('--strict-skips', action='store_true',
                     help='fail on a skip that test/suite/expected_skips.yaml does not list')
    parser.addoption('--durations-file', type=Path, help='write the time of each test there')


def pytest_configure(config):
    """Name the marks, so that a misspelt one is noticed, and register the plugins."""
    gc.set_threshold(GC_THRESHOLD)
    if find_spec('hypothesis'):
        from hypothesis import settings
        # A busy machine is no failure, and every run tries the same cases.
        settings.register_profile('steady', deadline=None, derandomize=True)
        settings.load_profile('steady')
    config.addinivalue_line('markers', 'slow: takes minutes; runs only with --slow')
    config.addinivalue_line('markers', 'planted_bugs: slow, but also runs with --planted-bugs')
    config.addinivalue_line('markers', 'dds: talks over DDS; runs in the DDS lane')
    config.addinivalue_line('markers', 'flaky: set from test/suite/retried_tests.yaml only')
    config.pluginmanager.register(Retries())
    if hasattr(config, 'workerinput'):
        return  # a worker of pytest-xdist; the controller gets all reports
    if config.getoption('--strict-skips'):
        config.pluginmanager.register(StrictSkips(read_expected_skips(), conditions_here()))
    if config.getoption('--durations-file'):
        config.pluginmanager.register(Durations(config.getoption('--durations-file')))


def pytest_collection_modifyitems(config, items):
    """Skip slow tests unless they were asked for, or named one by one; DDS comes first."""
    # Then the other tests that mostly wait, so that no core idles through them at the end.
    items.sort(key=lambda item: (_lane(item.path) != DDS_LANE,
                                 item.path.name not in BESIDE_THE_LANE))
    if config.getoption('--slow') or any('::' in arg for arg in config.args):
        return
    for item in items:
        is_sampled = config.getoption('--planted-bugs') and item.get_closest_marker('planted_bugs')
        if item.get_closest_marker('slow') and not is_sampled:
            item.add_marker(pytest.mark.skip(reason='slow: run it with --slow'))


def pytest_collection_finish():
    """Keep the garbage collector from searching the modules and tests again and again."""
    gc.collect()
    gc.freeze()


def pytest_runtest_setup(item):
    """Lower the priority of a worker that runs beside the DDS lane, or has finished it."""
    if hasattr(item.config, 'workerinput') and _lane(item.path) != DDS_LANE:
        os.nice(max(0, OTHERS_NICE - os.nice(0)))


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config, log):
    """Keep each file in one worker of pytest-xdist, and the DDS lane in one."""
    from xdist.scheduler import LoadScopeScheduling

    class Lanes(LoadScopeScheduling):
        """Scopes are files, but for the one of DDS."""

        def _split_scope(self, nodeid):
            return _lane(config.rootpath / nodeid.split('::')[0])

    config.option.loadscopereorder = False
    return Lanes(config, log)


@lru_cache(maxsize=None)
def _lane(file):
    """Return the lane of a test file. Whoever schedules knows no marks, so its text is read."""
    is_dds = 'pytest.mark.dds' in file.read_text(encoding='utf-8')
    return DDS_LANE if is_dds and file.name not in BESIDE_THE_LANE else str(file)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Options, marks and scheduling of the suite, and which copy of the package it imports."""

from contextlib import suppress
import fcntl
from functools import lru_cache
import gc
from importlib.util import find_spec
import os
from pathlib import Path
import re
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
from bootstrap.costs import read_costs  # noqa: E402,I100
from suite_durations import Durations  # noqa: E402
from suite_progress import Progress  # noqa: E402
from suite_quick import QuickTier  # noqa: E402
from suite_retries import Retries  # noqa: E402
from suite_skips import conditions_here, read_expected_skips, StrictSkips  # noqa: E402

# Each process that imports NumPy or SciPy would start threads that spin on the other cores.
os.environ.setdefault('OPENBLAS_NUM_THREADS', '1')
# With Python's default of 700, a third of the time for collecting the tests is spent in the
# garbage collector. Older generations keep their defaults, so that dead fleets are still freed.
GC_THRESHOLD = 50_000
# One worker runs the files whose subject is real time one after another: the real-time lane. They
# leave most of a core idle. The other workers fill that, at a lower priority.
REAL_TIME_LANE = 'real time'
OTHERS_NICE = 5


def pytest_addoption(parser):
    """Add the options of this suite."""
    parser.addoption('--quick', action='store_true',
                     help='leave out the files of test/suite/not_quick.yaml')
    parser.addoption('--all', action='store_true',
                     help='run all that CI runs: --extended and --planted-bugs')
    parser.addoption('--progress', action='store_true', help='print lines instead of dots')
    parser.addoption('--slow', action='store_true', help='run the slow tests too (an hour)')
    parser.addoption('--extended', action='store_true',
                     help='run the longer tests, seeds and sizes too')
    parser.addoption('--planted-bugs', action='store_true',
                     help='run a sample of the slow tests that plant bugs in the product')
    parser.addoption('--strict-skips', action='store_true',
                     help='fail on a skip that test/suite/expected_skips.yaml does not list')
    parser.addoption('--durations-file', type=Path, help='write the time of each test there')
    parser.addoption('--record-costs', action='store_true', help='update test/suite/costs.tsv')
    parser.addoption('--style-only', metavar='FILES',
                     help='check the style of these files only; separate them as in PATH')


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
    config.addinivalue_line('markers', 'extended(only, but): a long test; needs --extended')
    config.addinivalue_line('markers', 'dds: talks over DDS')
    config.addinivalue_line('markers', 'real_time: its subject is real time; runs in one lane')
    config.addinivalue_line('markers', 'flaky: set from test/suite/retried_tests.yaml only')
    config.pluginmanager.import_plugin('fleet_fixtures')
    config.pluginmanager.register(Retries())
    config.pluginmanager.register(Durations())
    if config.getoption('--all'):
        config.option.extended = config.option.planted_bugs = True
    elif config.getoption('--quick'):
        config.pluginmanager.register(QuickTier())
    if hasattr(config, 'workerinput'):
        return  # a worker of pytest-xdist; the controller gets all reports
    if config.getoption('--progress') and config.getoption('verbose') <= 0:
        config.pluginmanager.register(Progress(config))
    if config.getoption('--strict-skips'):
        config.pluginmanager.register(StrictSkips(read_expected_skips(), conditions_here()))


@pytest.hookimpl(hookwrapper=True)
def pytest_make_collect_report(collector):
    """Let one worker rewrite the assertions of a file; the others then load its bytecode."""
    if not isinstance(collector, pytest.Module):
        yield
        return
    with collector.path.open() as file:
        with suppress(OSError):  # NFS locks only files that are open for writing
            fcntl.flock(file, fcntl.LOCK_EX)
        yield


def pytest_collection_modifyitems(config, items):
    """Leave out the longer tiers unless they were asked for, or their tests named one by one."""
    # The expensive files come first, so that no core idles at the end.
    costs_s = read_costs(config.rootpath)
    items.sort(key=lambda item: (_lane(item.path) != REAL_TIME_LANE,
                                 -costs_s[item.nodeid.partition('::')[0]]))
    if config.getoption('--slow') or any('::' in arg for arg in config.args):
        return
    if config.getoption('--quick') and not config.getoption('--planted-bugs'):
        _deselect(config, items, lambda item: item.get_closest_marker('slow'))
    if not config.getoption('--extended'):
        _deselect(config, items, _is_extended)
    for item in items:
        is_sampled = config.getoption('--planted-bugs') and item.get_closest_marker('planted_bugs')
        if item.get_closest_marker('slow') and not is_sampled:
            item.add_marker(pytest.mark.skip(reason='slow: run it with --slow'))


def pytest_collection_finish():
    """Keep the garbage collector from searching the modules and tests again and again."""
    gc.collect()
    gc.freeze()


@pytest.fixture(scope='module', autouse=True)
def _frozen_heap():
    """Do the same with what earlier files have cached: a collection could take a minute."""
    gc.collect()
    gc.freeze()


def pytest_sessionfinish():
    """Skip pytest's last garbage collections: xdist interrupts a worker that needs 5 s to exit."""
    gc.freeze()


def pytest_runtest_setup(item):
    """Lower the priority of a worker that runs beside the real-time lane, or has finished it."""
    if hasattr(item.config, 'workerinput') and _lane(item.path) != REAL_TIME_LANE:
        os.nice(max(0, OTHERS_NICE - os.nice(0)))


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config, log):
    """Keep each file in one worker of pytest-xdist, and the real-time lane in one."""
    from xdist.scheduler import LoadScopeScheduling

    class Lanes(LoadScopeScheduling):
        """Scopes are files, but for the real-time lane."""

        def _split_scope(self, nodeid):
            return _lane(config.rootpath / nodeid.split('::')[0])

    config.option.loadscopereorder = False
    return Lanes(config, log)


@lru_cache(maxsize=None)
def _lane(file):
    """Return the lane of a test file. Whoever schedules knows no marks, so its text is read."""
    is_real_time = 'pytest.mark.real_time' in file.read_text(encoding='utf-8')
    return REAL_TIME_LANE if is_real_time else str(file)


def _deselect(config, items, is_unwanted):
    config.hook.pytest_deselected(items=list(filter(is_unwanted, items)))
    items[:] = [item for item in items if not is_unwanted(item)]


def _is_extended(item):
    """Return whether a test is extended; `only` and `but` are patterns for the ids of cases."""
    mark = item.get_closest_marker('extended')
    if mark is None:
        return False
    case = item.name.partition('[')[2]
    return bool(re.search(mark.kwargs.get('only', ''), case)) and not (
        'but' in mark.kwargs and re.search(mark.kwargs['but'], case))

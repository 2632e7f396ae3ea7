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
import random
import signal
import sys

import pytest

# `python -m pytest` (so `colcon test`) puts the checkout first on sys.path, where it would hide an
# installed package with its messages; plain `pytest` leaves it out, so that nothing could be
# imported without a build. Last on the path is right for both.
_CHECKOUT = str(Path(__file__).resolve().parent.parent)
sys.path[:] = [entry for entry in sys.path if entry not in ('', _CHECKOUT)] + [_CHECKOUT]
# Helper modules have unique names, and any test may import any of them.
sys.path += sorted({str(module.parent) for pattern in ('*/*.py', '*/*/*.py')
                    for module in Path(__file__).resolve().parent.glob(pattern)
                    if module.parent.name not in ('stand_ins', 'clients')})
from bootstrap.costs import read_costs  # noqa: E402,I100
from suite_durations import Durations  # noqa: E402
from suite_progress import Progress  # noqa: E402
from suite_retries import Retries  # noqa: E402
from suite_skips import (  # noqa: E402
    conditions_here, read_expected_skips, SkipSummary, StrictSkips)
from suite_tiers import add_options, has_paths, Tiers  # noqa: E402

# Each process that imports NumPy or SciPy would start threads that spin on the other cores.
os.environ.setdefault('OPENBLAS_NUM_THREADS', '1')
# colcon forbids bytecode; every process that a test starts would then compile the package.
os.environ.pop('PYTHONDONTWRITEBYTECODE', None)
sys.dont_write_bytecode = False
# A shell's background job ignores SIGINT, and so would the processes that tests interrupt.
if signal.getsignal(signal.SIGINT) == signal.SIG_IGN:
    signal.signal(signal.SIGINT, signal.default_int_handler)
# With Python's default of 700, a third of the time for collecting the tests is spent in the
# garbage collector. Older generations keep their defaults, so that dead fleets are still freed.
GC_THRESHOLD = 50_000
# One worker runs the files whose subject is real time one after another: the real-time lane. They
# leave most of a core idle. The other workers fill that, at a lower priority.
REAL_TIME_LANE = 'real time'
OTHERS_NICE = 5
WORKERS_MAX = 6


def pytest_addoption(parser):
    """Add the options of this suite."""
    add_options(parser)
    parser.addoption('--progress', action='store_true', help='print lines instead of dots')
    parser.addoption('--shuffle', type=int, metavar='SEED',
                     help='run the tests of each file in an order drawn from this seed')
    parser.addoption('--strict-skips', action='store_true',
                     help='fail on a skip that test/suite/expected_skips.yaml does not list')
    parser.addoption('--durations-file', type=Path, help='write the time of each test there')
    parser.addoption('--record-costs', action='store_true', help='update test/suite/costs.tsv')
    parser.addoption('--style-only', metavar='FILES',
                     help='check the style of these files only; separate them as in PATH')


@pytest.hookimpl(tryfirst=True)
def pytest_cmdline_main(config):
    """Run the whole suite on all cores if pytest-xdist is there, unless `-n` says otherwise."""
    option = config.option
    is_plain = not (option.help or has_paths(config) or option.collectonly or option.usepdb)
    if is_plain and getattr(option, 'numprocesses', 0) is None and not _is_worker(config):
        option.numprocesses = 'auto'


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_auto_num_workers():
    """Use more workers than cores, because tests over DDS mostly wait."""
    cores = len(os.sched_getaffinity(0))
    return 0 if cores == 1 else min(cores + 2, WORKERS_MAX)


def pytest_configure(config):
    """Name the marks, so that a misspelt one is noticed, and register the plugins."""
    gc.set_threshold(GC_THRESHOLD)
    if find_spec('hypothesis'):
        from hypothesis import settings
        # A busy machine is no failure, and without a seed every run tries the same cases.
        is_seeded = config.getoption('--hypothesis-seed', None) is not None
        settings.register_profile('steady', deadline=None, derandomize=not is_seeded)
        settings.load_profile('steady')
    config.addinivalue_line('markers', 'tier(name, only, but): see test/suite/suite_tiers.py')
    config.addinivalue_line('markers', 'dds: talks over DDS')
    config.addinivalue_line('markers', 'real_time: its subject is real time; runs in one lane')
    config.addinivalue_line('markers', 'flaky: set from test/suite/retried_tests.yaml only')
    option = config.option
    if option.help:
        return  # pytest has not parsed the other arguments
    if option.record_costs and (option.keyword or option.markexpr or '::' in str(config.args)):
        raise pytest.UsageError('--record-costs measures whole files: leave out -k, -m and ids')
    config.pluginmanager.import_plugin('fleet_fixtures')
    config.pluginmanager.register(Retries())
    config.pluginmanager.register(Durations())
    config.pluginmanager.register(Tiers(config))
    if _is_worker(config):
        return  # the controller gets all reports
    config.pluginmanager.register(SkipSummary())
    if config.getoption('--progress') and config.getoption('verbose') <= 0:
        config.pluginmanager.register(Progress(config))
    if config.getoption('--strict-skips'):
        config.pluginmanager.register(StrictSkips(read_expected_skips(), conditions_here()))


@pytest.hookimpl(tryfirst=True)
def pytest_pycollect_makemodule(module_path, parent):
    """
    Keep other plugins from importing a test file while its folder is listed.

    ROS's launch_testing does that, and a skip at the top of one file then ends the collection.
    """
    return pytest.Module.from_parent(parent, path=module_path)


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


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config, items):
    """Start with the expensive files, so that no core idles at the end."""
    if config.getoption('--shuffle') is not None:
        random.Random(config.getoption('--shuffle')).shuffle(items)
    costs_s = read_costs(config.rootpath)
    items.sort(key=lambda item: (_lane(item.path) != REAL_TIME_LANE,
                                 -costs_s[item.nodeid.partition('::')[0]], item.path))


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
    if _is_worker(item.config) and _lane(item.path) != REAL_TIME_LANE:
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


def _is_worker(config):
    """Return whether this process is a worker of pytest-xdist."""
    return hasattr(config, 'workerinput')


@lru_cache(maxsize=None)
def _lane(file):
    """Return the lane of a test file. Whoever schedules knows no marks, so its text is read."""
    is_real_time = 'pytest.mark.real_time' in file.read_text(encoding='utf-8')
    return REAL_TIME_LANE if is_real_time else str(file)

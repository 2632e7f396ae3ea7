# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""The suite's rules on retries, skips and slow tests, tried on a small suite with its conftest."""

from collections import Counter
from importlib.util import find_spec
import os
from pathlib import Path
import shutil
import subprocess
import sys

from bootstrap.costs import read_costs
import pytest
from suite_quick import QuickTier, read_patterns
from suite_retries import Retries
from suite_skips import CONDITIONS, read_expected_skips

TESTS = Path(__file__).resolve().parents[1]
XDIST = ('-p', 'xdist.plugin', '-n', '2')
needs_xdist = pytest.mark.skipif(not find_spec('xdist'), reason='pytest-xdist is absent')
FAILS_ONCE = """
import pytest
runs = []
def test_listed():
    runs.append('listed')
    assert runs.count('listed') > 1, 'the first failure'
def test_other():
    runs.append('other')
    assert runs.count('other') > 1
"""
SKIPS = """
import pytest
@pytest.mark.slow
def test_slow(): assert False
@pytest.mark.slow
@pytest.mark.planted_bugs
def test_sampled(): pass
"""


@pytest.fixture
def run(tmp_path):
    """Return a function that writes test modules and runs pytest on them."""
    folder = tmp_path / 'test'
    shutil.copytree(TESTS / 'suite', folder / 'suite', ignore=shutil.ignore_patterns('test_*'))
    shutil.copy(TESTS / 'conftest.py', folder)
    (tmp_path / 'bootstrap').symlink_to(TESTS.parent / 'bootstrap')
    (tmp_path / 'pytest.ini').write_text('[pytest]\ntestpaths = test\n')
    (folder / 'suite' / 'retried_tests.yaml').write_text('test/test_a.py::test_listed: a reason')

    def run_pytest(*arguments, **modules):
        for name, text in modules.items():
            (folder / f'{name}.py').write_text(text)
        done = subprocess.run(
            [sys.executable, '-m', 'pytest', '-q', *arguments], cwd=tmp_path, text=True,
            env={**os.environ, 'PYTEST_ADDOPTS': '', 'PYTEST_DISABLE_PLUGIN_AUTOLOAD': '1'},
            capture_output=True, timeout=300.0)
        return done.returncode, done.stdout + done.stderr
    return run_pytest


@pytest.mark.skipif(not find_spec('pytest_rerunfailures'), reason='pytest-rerunfailures is absent')
def test_only_a_listed_test_is_retried_and_its_first_failure_is_shown(run):
    status, output = run('-p', 'pytest_rerunfailures', test_a=FAILS_ONCE)
    assert status == 1 and '1 failed, 1 passed, 1 rerun' in output, output
    assert 'FAILED test/test_a.py::test_other' in output
    assert 'a reason' in output and 'AssertionError: the first failure' in output


def test_a_flaky_mark_outside_the_list_is_rejected(run):
    status, output = run(test_a='import pytest\n@pytest.mark.flaky\ndef test_a(): pass')
    assert status != 0 and 'test/test_a.py::test_a is marked flaky' in output


def test_expected_skips_pass_and_the_sample_runs_and_durations_are_written(run, tmp_path):
    status, output = run('--strict-skips', '--planted-bugs', '--durations-file=out/times.tsv',
                         test_a=SKIPS)
    assert status == 0 and '1 passed, 1 skipped' in output, output
    rows = [line.split('\t') for line in (tmp_path / 'out/times.tsv').read_text().splitlines()]
    assert {test for wall_s, cpu_s, test in rows if float(wall_s) >= 0.0 <= float(cpu_s)} == {
        'test/test_a.py::test_slow', 'test/test_a.py::test_sampled'}


@pytest.mark.parametrize('workers', [(), pytest.param(XDIST, marks=needs_xdist)],
                         ids=['alone', 'xdist'])
def test_an_unexpected_skip_of_a_test_or_module_fails_the_run(run, workers):
    status, output = run(
        '--strict-skips', *workers, test_a=SKIPS,
        test_b='import pytest\npytest.importorskip("absent", reason="no module")',
        # This message is expected, but of other tests.
        test_c='import pytest\ndef test_c(): pytest.skip("pypibt is not installed")\n'
               '@pytest.mark.xfail(reason="broken")\ndef test_d(): assert False')
    assert status == 1, output
    assert [line for line in output.splitlines() if line.startswith('UNEXPECTED SKIP')] == [
        'UNEXPECTED SKIP test/test_b.py: no module',
        'UNEXPECTED SKIP test/test_c.py::test_c: pypibt is not installed',
        'UNEXPECTED SKIP test/test_c.py::test_d: xfail: broken']


@needs_xdist
def test_real_time_tests_share_one_worker_and_the_others_run_at_a_lower_priority(run, tmp_path):
    test = ('import os, pytest\n{}def test_it():\n'
            '    open(__file__ + ".out", "w").write(f"{{os.getpid()}} {{os.nice(0)}}")')
    # The mark is spelled so that conftest.py does not put this file into the real-time lane.
    plain, timed = test.format(''), test.format('@pytest.mark.' + 'real_time\n')
    status, output = run(*XDIST, test_a=plain, test_b=timed, test_c=plain, test_d=timed)
    assert status == 0, output
    a, b, c, d = ((tmp_path / 'test' / f'test_{name}.py.out').read_text().split()
                  for name in 'abcd')
    assert b == d and int(b[1]) == os.nice(0)
    assert int(a[1]) == int(c[1]) == max(5, os.nice(0))


def test_extended_tests_run_only_when_asked_for(run):
    test = 'import pytest\ndef test_a(): pass\n@pytest.mark.extended\ndef test_b(): pass'
    assert '1 passed, 1 deselected' in run('--strict-skips', test_a=test)[1]
    assert '2 passed' in run('--extended')[1]
    cases = ('import pytest\n@pytest.mark.extended({})\n'
             '@pytest.mark.parametrize("x", "abc")\ndef test_a(x): assert x != "b"')
    assert '1 passed, 2 deselected' in run(test_a=cases.format('but="a"'))[1]
    assert '2 passed, 1 deselected' in run(test_a=cases.format('only="b"'))[1]


@needs_xdist
def test_costs_are_recorded_from_workers_and_the_most_expensive_file_starts_first(run, tmp_path):
    costs = tmp_path / 'test' / 'suite' / 'costs.tsv'
    costs.write_text('9\ttest/test_a.py\n7\ttest/test_gone.py\n')
    busy = ('import time\ndef test_it():\n    end_s = time.process_time() + 1.6\n'
            '    while time.process_time() < end_s: pass')
    status, output = run(*XDIST, '--record-costs', test_a='def test_it(): pass', test_b=busy)
    assert status == 0 and list(read_costs(tmp_path)) == ['test/test_b.py'], output
    assert run('--collect-only')[1].startswith('test/test_b.py::test_it\ntest/test_a.py')


def test_the_quick_tier_says_what_it_left_out_and_one_flag_runs_that(run, tmp_path):
    (tmp_path / 'test' / 'suite' / 'not_quick.yaml').write_text('need a crane: {.: [b]}')
    status, output = run('--quick', test_a=f'{SKIPS}def test_a(): pass',
                         test_b='import pytest\n@pytest.mark.extended\ndef test_b(): pass')
    assert status == 0 and '1 passed, 2 deselected' in output, output
    assert '1 files that need a crane' in output
    assert '3 passed, 1 skipped' in run('--all')[1]


def test_the_quick_tier_has_tests_of_every_package_and_fleets_over_dds():
    assert [pattern for patterns in read_patterns().values() for pattern in patterns
            if not any(TESTS.glob(pattern))] == []
    files = set(TESTS.glob('*/test_*.py'))
    quick = files.difference(*QuickTier().left_out.values())
    assert {file.parent.name for file in files} - {file.parent.name for file in quick} == {
        'desk'}
    assert {'test_smoke.py', 'test_fleet_over_dds.py'} <= {file.name for file in quick}


@needs_xdist
def test_progress_comes_in_whole_lines_and_names_a_failure_before_the_end(run):
    _, output = run(*XDIST, '--progress', test_a='def test_a(): assert 0\ndef test_b(): pass')
    assert (output.index('0 of 2 tests, failures: 0  test/test_a.py\n')
            < output.index('failed: test/test_a.py::test_a\n')
            < output.index('2 of 2 tests, failures: 1') < output.index('1 failed, 1 passed'))


def test_the_names_of_test_modules_are_unique():
    """Every folder is on the search path, so a second module of a name could not be imported."""
    names = Counter(path.name for path in TESTS.glob('*/*.py') if path.name != 'conftest.py')
    assert [name for name, count in names.items() if count > 1] == []


def test_the_lists_name_tests_that_exist_and_give_reasons():
    for test, reason in Retries().reasons.items():
        path, name = test.split('::')
        assert f'def {name}(' in (TESTS.parent / path).read_text(encoding='utf-8') and reason
    for entry in read_expected_skips():
        assert list(TESTS.parent.glob(entry.tests.partition('::')[0])), entry
        assert entry.message and entry.why and entry.when in CONDITIONS, entry

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""The suite's rules on retries, skips and tiers, tried on a small suite with its conftest."""

import ast
from collections import Counter
from importlib.util import find_spec
import os
from pathlib import Path
import random
import re
import shutil
import subprocess
import sys

from bootstrap.costs import read_costs
from bootstrap.rotation import BUDGET_S, divide
import pytest
from suite_retries import Retries
from suite_skips import CONDITIONS, read_expected_skips
from suite_tiers import QUICK, tier_of_file

pytestmark = pytest.mark.tier('commit')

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
NEVER_ROTATE = (
    'raft/*.py', 'domain/stops/*.py', 'network/security/*.py', 'network/link/*.py',
    'interfaces/*.py', 'package/*.py', '**/test_*safety*.py', '**/test_authority*.py',
    '**/test_*_limits.py', '**/test_late_processes.py', '**/test_inputs_that_fail.py',
    '**/test_l*_upgrade*.py', '**/test_earlier_*.py', '**/test_order_laws.py')
PASSES = 'def test_it(): pass\n'
TIERS = """
import pytest
def test_quick(): pass
@pytest.mark.tier('commit')
def test_commit(): pass
@pytest.mark.tier('rotation')
@pytest.mark.parametrize('seed', range(4))
def test_sweep(seed): pass
"""
# Like ROS's launch_testing, this plugin imports each test file while its folder is listed.
IMPORTS_EARLY = """
import runpy
def pytest_pycollect_makemodule(module_path):
    runpy.run_path(str(module_path))
"""
SKIPS_ITSELF = 'import pytest\npytest.importorskip("absent", reason="no module")'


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


def test_skips_of_other_tiers_are_expected_and_durations_are_written(run, tmp_path):
    status, output = run('--strict-skips', '--durations-file=out/times.tsv', test_a=TIERS)
    assert status == 0 and '1 passed, 5 skipped' in output, output
    rows = [line.split('\t') for line in (tmp_path / 'out/times.tsv').read_text().splitlines()]
    assert len({test for wall_s, cpu_s, test in rows if float(wall_s) >= 0.0 <= float(cpu_s)}) == 6


@pytest.mark.parametrize('workers', [(), pytest.param(XDIST, marks=needs_xdist)],
                         ids=['alone', 'xdist'])
def test_an_unexpected_skip_of_a_test_or_module_fails_the_run(run, workers):
    status, output = run(
        '--strict-skips', *workers, test_a=TIERS, test_b=SKIPS_ITSELF,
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


@pytest.mark.parametrize('arguments, passed', [
    (('--quick', 'test'), 1), (('test',), 2), (('--extended',), 2), (('--full',), 6),
    (('test/test_a.py::test_sweep',), 4)])
def test_flags_and_paths_choose_the_tiers(run, arguments, passed):
    status, output = run(*arguments, test_a=TIERS)
    assert status == 0 and f'\n{passed} passed' in output, output


@pytest.mark.parametrize('option, counts', [
    ('but="a"', '1 passed, 2 skipped'), ('only="b"', '2 passed, 1 skipped')])
def test_a_mark_chooses_among_cases(run, option, counts):
    assert counts in run(test_a=(
        f'import pytest\n@pytest.mark.tier("commit", {option})\n'
        '@pytest.mark.parametrize("x", "abc")\ndef test_a(x): assert x != "b"'))[1]


def test_a_misspelt_tier_is_rejected(run):
    status, output = run(test_a=f'import pytest\n@pytest.mark.tier("comit")\n{PASSES}')
    assert status != 0 and "test/test_a.py::test_it: write tier('commit') or" in output


def test_the_turns_run_every_rotating_test_once_and_can_be_repeated(run, tmp_path, monkeypatch):
    (tmp_path / 'test/suite/costs.tsv').write_text(''.join(
        f'{BUDGET_S / 2}\ttest/test_a.py::test_sweep[{seed}]\n' for seed in range(4)))
    seeds = []
    for turn in '12':
        monkeypatch.setenv('SWARM_TURN', turn)
        status, output = run('--ci', '-rp', test_a=TIERS)
        assert status == 0 and '4 passed, 2 skipped' in output, output
        assert f'SWARM_TURN={turn} repeats it' in output
        seeds.append(re.findall(r'PASSED .*test_sweep\[(\d)', output))
    assert seeds == [['2', '3'], ['0', '1']]


@pytest.mark.parametrize('seed', range(5))
def test_every_test_is_in_one_turn_and_only_a_single_test_exceeds_the_budget(seed):
    draw = random.Random(seed)
    costs_s = {f'test_{number}': draw.expovariate(1 / 40) for number in range(200)}
    groups = divide(costs_s, budget_s=100.0)
    assert sorted(test for group in groups for test in group) == sorted(costs_s)
    assert all(len(group) == 1 or sum(map(costs_s.get, group)) <= 100.0 for group in groups)


@needs_xdist
def test_costs_are_recorded_from_workers_and_the_most_expensive_file_starts_first(run, tmp_path):
    costs = tmp_path / 'test' / 'suite' / 'costs.tsv'
    costs.write_text('9\ttest/test_a.py\n7\ttest/test_gone.py\n')
    busy = ('import time\ndef test_it():\n    end_s = time.process_time() + 1.6\n'
            '    while time.process_time() < end_s: pass')
    status, output = run(*XDIST, '--record-costs', test_a=PASSES, test_b=busy)
    assert status == 0, output
    assert list(read_costs(tmp_path)) == ['test/test_a.py', 'test/test_b.py']
    assert run('--collect-only')[1].startswith('test/test_b.py::test_it\ntest/test_a.py')


def test_a_file_of_another_tier_is_not_imported_and_is_counted_as_skipped(run, tmp_path):
    marked = "import pytest\npytestmark = [\n    pytest.mark.tier('commit')]\nimport absent"
    status, output = run('--junit-xml=result.xml', test_a=TIERS, test_b=marked)
    assert status == 0 and '1 passed, 6 skipped' in output, output
    assert '2  tier commit: longer' in output and '4  tier rotation: takes turns' in output
    assert 'skipped="6" tests="7"' in (tmp_path / 'result.xml').read_text()


def test_a_skipped_file_ends_no_run_beside_a_plugin_that_imports_files_early(run, tmp_path):
    (tmp_path / 'imports_early.py').write_text(IMPORTS_EARLY)
    status, output = run('-p', 'imports_early', test_a=SKIPS_ITSELF, test_b=PASSES)
    assert status == 0 and '1 passed, 1 skipped' in output, output


def test_no_conftest_skips_while_it_is_imported():
    """With pytest 7, that skips the whole run."""
    for path in TESTS.rglob('conftest.py'):
        for statement in ast.parse(path.read_text(encoding='utf-8')).body:
            if not isinstance(statement, ast.FunctionDef):
                assert not re.search(r'skip\(', ast.unparse(statement)), path


@pytest.mark.parametrize('workers', [(), pytest.param(XDIST, marks=needs_xdist)],
                         ids=['alone', 'xdist'])
def test_a_run_without_tests_fails_with_a_status_that_colcon_does_not_ignore(run, workers):
    status, output = run(*workers, test_a=SKIPS_ITSELF)
    assert status == pytest.ExitCode.USAGE_ERROR and 'No test was collected' in output, output


def test_processes_of_tests_cache_their_bytecode_although_colcon_forbids_it(run, monkeypatch):
    monkeypatch.setenv('PYTHONDONTWRITEBYTECODE', '1')
    status, output = run(
        test_a='import os\ndef test_it(): assert "PYTHONDONTWRITEBYTECODE" not in os.environ')
    assert status == 0, output


def test_a_seed_gives_one_order_within_each_file(run):
    def order(*arguments):
        return re.findall(r'test/.*::.*', run('--co', *arguments, test_a=TIERS, test_b=TIERS)[1])
    plain, shuffled = order(), order('--shuffle=1')
    assert plain != shuffled == order('--shuffle=1')
    assert sorted(shuffled[:6]) == sorted(plain[:6])


def test_the_quick_tier_has_tests_of_every_package_and_fleets_over_dds():
    files = set(TESTS.glob('*/**/test_*.py'))
    quick = {file for file in files if tier_of_file(file) == QUICK}
    assert {file.parent.name for file in files} - {file.parent.name for file in quick} == {
        'desk'}
    assert {'test_smoke.py', 'test_fleet_over_dds.py'} <= {file.name for file in quick}


def test_tests_of_safety_consensus_and_compatibility_do_not_rotate():
    """Only these longer searches do, each beside a short one."""
    searches = {
        'test_no_release_ends_a_stop_that_it_was_not_meant_for',
        'test_no_stop_is_ignored_whatever_the_clocks_show',
        'test_no_two_robots_meet_and_the_invariant_holds_in_every_large_search_with',
        'test_no_robot_leaves_its_reservation_in_a_long_run'}
    rotating = set()
    for pattern in NEVER_ROTATE:
        files = list(TESTS.glob(pattern))
        assert files, pattern
        for file in files:
            for statement in ast.parse(file.read_text(encoding='utf-8')).body:
                if "tier('rotation'" in ast.unparse(statement):
                    rotating.add(getattr(statement, 'name', file.name))
    assert rotating == searches


@needs_xdist
def test_progress_comes_in_whole_lines_and_names_a_failure_before_the_end(run):
    _, output = run(*XDIST, '--progress', test_a='def test_a(): assert 0\ndef test_b(): pass')
    assert (output.index('0 of 2 tests, failures: 0  test/test_a.py\n')
            < output.index('failed: test/test_a.py::test_a\n')
            < output.index('2 of 2 tests, failures: 1 (last: test/test_a.py::test_a)')
            < output.index('1 failed, 1 passed'))


def test_the_names_of_test_modules_are_unique():
    """Every folder is on the search path, so a second module of a name could not be imported."""
    names = Counter(path.name for pattern in ('*/*.py', '*/*/*.py')
                    for path in TESTS.glob(pattern) if path.name != 'conftest.py')
    assert [name for name, count in names.items() if count > 1] == []


def test_the_lists_name_tests_that_exist_and_give_reasons():
    for test, reason in Retries().reasons.items():
        path, name = test.split('::')
        assert f'def {name}(' in (TESTS.parent / path).read_text(encoding='utf-8') and reason
    for entry in read_expected_skips():
        assert list(TESTS.parent.glob(entry.tests.partition('::')[0])), entry
        assert entry.message and entry.why and entry.when in CONDITIONS, entry


def test_the_help_lists_the_tiers(run):
    status, output = run('--help')
    assert status == 0 and '--commit' in output, output

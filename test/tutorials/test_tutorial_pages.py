# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The tutorial runner notices wrong pages, and the files that the pages show are valid."""

import re

import pytest
from robot_swarm_orch.site import load_site
from tutorial_page import missing_lines, parse_steps, read_page, Step, TUTORIALS
from tutorial_runner import ROOT, TutorialRunner


def first_yaml(text):
    """Return the first YAML block of a page."""
    return re.search(r'(?s)```yaml\n(.*?)```', text)[1]


def test_every_tutorial_is_run_by_a_test():
    tests = (ROOT / 'test' / 'tutorials' / 'test_tutorials.py').read_text()
    names = [path.stem for path in TUTORIALS.glob('*.md')]
    assert names
    assert all(f"('{name}'" in tests and parse_steps(read_page(name)) for name in names)


def test_steps_are_parsed_from_console_blocks_only():
    page = ('```console\n$ a \\\n    b\nout\n$ echo $?\n3\n```\n```bash\nc\n```\n'
            '```console\nmore\n^C\n```\n')
    assert parse_steps(page) == [Step('a b', ['out'], 3), Step('', ['more']), Step('^C')]


@pytest.mark.parametrize('documented, actual, matches', [
    ('order-1 done by r001 ...', 'order-1 is now done, robot r002', True),
    ('order-1 done', 'order-1 failed\norder-2 done', False),
    ('r001 AUTOMATIC', 'r001 JOINING\nr002 AUTOMATIC', False),
    ('  orders_lost   0', 'orders_lost 0', True),
    ('  orders_lost   0', 'orders_lost 1', False),
    ('  overlaps 0', 'overlaps 0.5', False),
    ('{"state":"done", ...}', '{"index":4,"state":"done"}', True),
    ('{"state":"done", ...}', '{"state":"failed"}', False),
    ('200', '201', False)])
def test_stable_parts_of_the_output_are_compared(documented, actual, matches):
    assert missing_lines([documented], actual) == ([] if matches else [documented])


@pytest.mark.parametrize('step', [
    Step('false'), Step('true', exit_code=1), Step('echo FAILED', ['PASSED']),
    Step('echo FAILED  # keep running', ['PASSED'])])
def test_a_step_that_differs_from_the_page_fails(tmp_path, step):
    with TutorialRunner(tmp_path) as runner, pytest.raises(AssertionError, match='exit code'):
        runner.run([step])


def test_the_example_in_the_site_format_reference_loads(tmp_path):
    path = tmp_path / 'site.yaml'
    path.write_text(first_yaml((ROOT / 'docs' / 'reference' / 'site_format.md').read_text()))
    assert set(load_site(path).places) == {'shelf_1', 'dock_1', 'park_1'}

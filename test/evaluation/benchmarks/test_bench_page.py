# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench page` rewrites the chosen sections, and the real page fits its commands."""

import json
from pathlib import Path
import re
import shlex

import pytest
from robot_swarm_orch.cli import main, parser
from robot_swarm_orch.evaluation.benchmarks.page import PAGE, render, SECTIONS
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
import yaml

ROOT = Path(__file__).resolve().parents[3]
REAL = yaml.safe_load((ROOT / SECTIONS).read_text('utf-8'))
OLD = 'top\n<!-- measured: a -->\nold\n<!-- end -->\n<!-- measured: b -->\nold\n<!-- end -->\n'


@pytest.fixture
def checkout(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for path, text in ((PAGE, OLD), (SECTIONS, json.dumps({
            'a': {'run': {'x': 'A=1 swarm bench orders --memory 7'}, 'text': '{x.orders} orders'},
            'b': {'run': {'x': 'swarm bench route --map none.map'}, 'text': '', 'long': True}}))):
        path.parent.mkdir(parents=True)
        path.write_text(text)


@pytest.mark.tier('commit')
def test_a_section_gets_its_figures_and_command_and_a_long_one_stays(checkout, capsys):
    assert main(['bench', 'page']) == 0
    new = PAGE.read_text()
    assert new != OLD == re.sub(r'7 orders\n\n\* `A=1 swarm bench .*', 'old', new)
    assert '[1/1, ' in capsys.readouterr().err
    SECTIONS.write_text(SECTIONS.read_text().replace('memory 7', 'memory 8'))
    assert main(['bench', 'page', '--reuse']) == 0 and '7 orders' in PAGE.read_text()


@pytest.mark.tier('rotation')
def test_a_section_that_fails_or_is_unknown_leaves_the_page_as_it_was(checkout, capsys):
    assert main(['bench', 'page', 'b']) == 1 and 'none.map' in capsys.readouterr().out
    assert main(['bench', 'page', 'c']) == 2 and 'choose from a, b' in capsys.readouterr().err
    assert PAGE.read_text() == OLD


@pytest.mark.tier('commit')
def test_a_section_draws_its_plot_or_says_which_figure_is_missing(checkout, capsys):
    pytest.importorskip('matplotlib', reason='matplotlib is not installed')
    for size in (1, 2):
        Path(f'reports/a-r{size}').mkdir(parents=True)
        Path(f'reports/a-r{size}/page.json').write_text(json.dumps({'cores': 1, 'measured': ''}))
    for line, status in (('rROBOTS.none', 1), ('rROBOTS.cores', 0)):
        assert not Path('load.png').exists()
        SECTIONS.write_text(json.dumps({'a': {
            'run': {'r1': 'swarm', 'r2': 'swarm'}, 'text': 'new', 'plot': {
                'file': 'load.png',
                'panels': {'Load': {'robots': [1, 2], 'lines': {'a': line}}}}}}))
        assert main(['bench', 'page', '--reuse', '--out', 'reports']) == status
    assert 'have no r1.none' in capsys.readouterr().out
    assert Path('load.png').read_bytes().startswith(b'\x89PNG')


def test_figures_get_units_and_missed_limits_are_named(capsys):
    report = {'took_s': [{'p 50': 0.0012}], 'share': 0.25, 'broken': ['slow'], 'measured': 'here'}
    section = {'run': {'x': 'swarm'}, 'text': '{x.took_s.0.p\n50}, {x.share:.0%}'}
    assert render(section, {'x': report}) == '1.2 ms, 25 %\n\n* `swarm` (here)'
    assert '`swarm` missed a criterion: slow' in capsys.readouterr().err
    with pytest.raises(BenchFailed, match='no x.none'):
        render({**section, 'text': '{x.none}'}, {'x': report})


def test_each_section_has_its_place_on_the_page_and_valid_commands():
    marks = re.findall(r'<!-- measured: (\S+) -->', (ROOT / PAGE).read_text('utf-8'))
    assert sorted(marks) == sorted(REAL)
    swarm = parser()
    for section in REAL.values():
        for command in section['run'].values():
            swarm.parse_args(shlex.split(command.partition('swarm ')[2]))


def test_the_figures_of_the_readme_are_on_the_page():
    section = (ROOT / 'README.md').read_text('utf-8').partition('## Performance')[2]
    results = re.findall(r'(?m)^\|.*\| (\d[\d.]*(?: m?s\b)?)[^|]*\|$', section)
    page = ' '.join((ROOT / PAGE).read_text('utf-8').split())
    assert len(results) >= 5
    assert [one for one in results if not re.search(rf'[ *]{re.escape(one)} ', page)] == []

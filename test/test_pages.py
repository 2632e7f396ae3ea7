# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Everything that pages name exists: links, anchors, files, modules, options, launch arguments.

`test_advice.py` checks the `swarm` commands that they show.
"""

from dataclasses import fields
from functools import cache
from pathlib import Path
import re

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.operations.insight.cause_table import Why
from robot_swarm_orch.operations.insight.doctor import CHECKS
from robot_swarm_orch.sim.sizing.settings import SizingSettings

ROOT = Path(__file__).resolve().parent.parent
PACKAGE = ROOT / 'robot_swarm_orch'
DOCS = ROOT / 'docs'
PAGES = [ROOT / 'README.md', *sorted([*ROOT.glob('deploy/**/*.md'), *DOCS.rglob('*.md')])]
SOURCES = [path for folder in ('robot_swarm_orch', 'launch', 'config', 'deploy', 'examples',
                               'test', 'msg', 'srv', 'bootstrap', 'training')
           for path in sorted((ROOT / folder).rglob('*'))
           if path.suffix in ('.py', '.yaml', '.yml', '.msg', '.srv', '.rviz')
           and path != Path(__file__)]
# Every file that may name a page, but for the tests of pages with their made-up names.
CITING = [path for pattern in ('*', '.ci/*', '.github/**/*', 'bootstrap/*', 'config/*',
                               'deploy/**/*', 'docs/**/*', 'examples/*', 'launch/*', 'msg/*',
                               'robot_swarm_orch/**/*', 'srv/*', 'test/**/*.py', 'training/*')
          for path in sorted(ROOT.glob(pattern))
          if path.is_file() and path.suffix not in ('.onnx', '.png', '.pyc', '.nbc', '.nbi')
          and path != Path(__file__) and path.parent != ROOT / 'test' / 'docs']
OTHERS_OPTIONS = {'--build-arg', '--user', '--break-system-packages', '--show-args',
                  '--times', '--keep-alive'}

_FENCE = re.compile(r'(?ms)^ *```.*?^ *```')
_LINK = re.compile(r'\]\(([^)\s]+)\)')
_TICKS = re.compile(r'`([^`]+)`')
_PATH = re.compile(r'(?<![\w/.<{~*-])((?:[\w.-]+/)*[\w-]+(?:\.launch)?'
                   r'\.(?:py|yaml|yml|xml|srv|msg|md))'
                   r'(?::\s(\w+)(?:\.(\w+))?)?(?![\w/*])')
_MODULE = re.compile(r'python3? -m (robot_swarm_orch[\w.]*)([^`\n]*)')
_RUN = re.compile(r'ros2 run robot_swarm_orch (\w+)')
_LAUNCH = re.compile(r'ros2 launch robot_swarm_orch (\S+\.launch\.py)((?:\\\n|[^`\n])*)')
_NAMED = re.compile(r'(?<![\w/])(?:\.\./)*docs/([\w/-]+\.\w+)(?:#([\w-]+)|[,;]? "([^"]+)")?')


def slug(heading):
    """Return the anchor that GitHub gives a heading."""
    text = re.sub(r'\[([^]]*)\]\([^)]*\)', r'\1', heading).lower()
    return re.sub(r'[^\w\- ]', '', text).strip().replace(' ', '-')


@cache
def anchors(path):
    """Return the anchors of a page."""
    text = _FENCE.sub('', path.read_text('utf-8'))
    return {slug(heading) for heading in re.findall(r'(?m)^#+ (.*)$', text)}


def broken_links(path, text):
    """Return the links of a page's text that lead nowhere."""
    for link in _LINK.findall(_FENCE.sub('', text)):
        target, _, anchor = link.partition('#')
        if '://' in link:
            continue
        there = (path.parent / target).resolve() if target else path
        if not there.exists() or anchor and anchor not in anchors(there):
            yield link


@cache
def files():
    """Return the files of the repository, as {name: [path, ...]}."""
    found = {}
    for folder in ('robot_swarm_orch', 'launch', 'config', 'deploy', 'docs', 'examples', 'msg',
                   'bootstrap', 'requirements', 'srv', 'test', 'training'):
        for path in (ROOT / folder).rglob('*'):
            found.setdefault(path.name, []).append(path)
    for path in ROOT.iterdir():
        found.setdefault(path.name, []).append(path)
    return found


def missing_files(text):
    """
    Return the files in backticks that are not there, and the names that are not in their file.

    A page may leave out `robot_swarm_orch/`, and folders where the name is enough. What is not
    Python and stands in no folder of ours may be a file of the reader's.
    """
    for ticks in _TICKS.findall(_FENCE.sub('', text)):
        for name, outer, inner in _PATH.findall(ticks):
            folder, _, last = name.rpartition('/')
            found = [path for path in files().get(last, ())
                     if path in (ROOT / name, PACKAGE / name) or not folder]
            ours = last.endswith('.py') or any(
                folder and (base / folder.split('/')[0]).is_dir() for base in (ROOT, PACKAGE))
            if not found and ours:
                yield name
            for word in filter(None, (outer, inner)):
                if found and not any(word in path.read_text('utf-8') for path in found):
                    yield f'{name}: {word}'


def missing_modules(text):
    """Return the modules that a page starts and Python would not, and options they have not."""
    for module, rest in _MODULE.findall(text):
        path = ROOT / f'{module.rstrip(".").replace(".", "/")}.py'
        source = path.read_text('utf-8') if path.exists() else ''
        if "__name__ == '__main__'" not in source:
            yield module
        own = rest.partition('--ros-args')[0]  # what follows is ROS's
        yield from (f'{module} {option}' for option in re.findall(r'--[\w-]+', own)
                    if f"'{option}'" not in source)


@cache
def options():
    """Return the options that any program of ours reads."""
    written = {option for path in SOURCES if path.suffix == '.py'
               for option in re.findall(r"'(--[\w-]+)'", path.read_text('utf-8'))}
    return written | {'--' + item.name.replace('_', '-') for item in fields(SizingSettings)}


def missing_options(text):
    """Return the options in backticks that no program of ours reads."""
    for ticks in _TICKS.findall(_FENCE.sub('', text)):
        option = re.match(r'--[\w-]+', ticks)
        if option and option[0] not in options() | OTHERS_OPTIONS:
            yield option[0]


def missing_nodes(text):
    """Return what `ros2 run` and `ros2 launch` would not find, arguments included."""
    programs = (ROOT / 'setup.py').read_text('utf-8')
    for program in _RUN.findall(text):
        if f'{program} = ' not in programs:
            yield program
    for name, given in _LAUNCH.findall(text):
        path = ROOT / 'launch' / name
        if not path.exists():
            yield name
            continue
        source = path.read_text('utf-8')
        source += ''.join((PACKAGE / 'nodes' / f'{module}.py').read_text('utf-8')
                          for module in set(re.findall(r'nodes\.(launch_\w+) import', source)))
        for argument in re.findall(r'(\w+):=', given):
            if not re.search(rf"['\"]{argument}['\"]|\b{argument}=", source):
                yield f'{name} {argument}'


def missing_pages(text):
    """Return the missing ones of `docs/PATH`, `docs/PATH#anchor` and `docs/PATH, "Heading"`."""
    flat = re.sub(r" ?'\s*\n\s*f?'|\s*\n\s*#?\s*", ' ', text)
    for name, anchor, heading in _NAMED.findall(flat):
        wanted = anchor or slug(heading)
        if not (DOCS / name).exists() or wanted and wanted not in anchors(DOCS / name):
            yield f'{name} {wanted}'.strip()


def long_lines(text):
    """Return the lines beyond 120 columns that are no table, link or code."""
    for line in _FENCE.sub('', text).splitlines():
        if len(line) > 120 and not line.startswith(('|', '![', '    ')):
            yield f'longer than 120: {line[:50]}...'


@pytest.mark.parametrize('path', PAGES, ids=lambda path: f'{path.parent.name}/{path.name}')
def test_what_a_page_names_is_there(path):
    text = path.read_text('utf-8')
    wrong = [*broken_links(path, text), *missing_files(text), *missing_modules(text),
             *missing_options(text), *missing_nodes(text), *long_lines(text)]
    assert not wrong, '\n'.join(wrong)


def test_the_index_links_every_page_in_the_order_of_its_toctrees():
    """The links are for GitHub, the toctrees for Sphinx."""
    index = (DOCS / 'index.md').read_text('utf-8')
    linked = re.findall(r'\]\(([\w/]+)\.md\)', index)
    listed = re.findall(r'(?m)^[\w/]+$', ''.join(_FENCE.findall(index)))
    pages = [str(path.relative_to(DOCS).with_suffix('')) for path in DOCS.rglob('*.md')]
    assert sorted(['index', *linked]) == sorted(pages)
    assert listed == [*linked, 'changelog']


def test_ci_runs_the_test_command_of_the_readme():
    readme = (ROOT / 'README.md').read_text('utf-8')
    assert re.search(r'(?m)^\./swarm test\b', readme) and '](docs/limitations.md)' in readme
    assert '\nexec ./swarm test --ci ' in (ROOT / '.ci' / 'run').read_text('utf-8')


def test_every_cause_and_check_is_explained(capsys):
    """What `swarm why` and `swarm doctor` tell programs can be looked up."""
    page = (DOCS / 'how_to' / 'troubleshoot.md').read_text('utf-8')
    kinds = {row.kind for row in Why.codes()} - {'own_state', 'under_way'}  # these get other kinds
    assert len(kinds) > 40 and not [kind for kind in kinds if f'`{kind}`' not in page]
    with pytest.raises(SystemExit):
        main(['doctor', '--help'])
    explained = re.findall(r'(?m)^  (\w+)  +\S', capsys.readouterr().out)
    assert sorted(explained) == sorted(check.name for check in CHECKS)


@pytest.mark.tier('commit')
def test_every_page_and_heading_that_a_file_names_exists():
    wrong = [f'{path.relative_to(ROOT)}: {name}' for path in CITING
             for name in missing_pages(path.read_text('utf-8', 'replace'))]
    assert not wrong, '\n'.join(wrong)


def test_what_is_not_there_is_noticed():
    """Each check can fail."""
    page = DOCS / 'reference' / 'topics.md'
    assert [*broken_links(page, '[a](none.md) [b](#none) [c](errors.md#no) [d](errors.md)')] == [
        'none.md', '#none', 'errors.md#no']
    assert [*missing_files('`edge/none.py` `edge/agent.py: RobotAgent.tock` `config/none.yaml` '
                           '`none.py` `my.yaml` `agent.py`')] == [
        'edge/none.py', 'edge/agent.py: tock', 'config/none.yaml', 'none.py']
    assert [*missing_modules('python -m robot_swarm_orch.none\npython3 -m robot_swarm_orch.types',
                             )] == ['robot_swarm_orch.none', 'robot_swarm_orch.types']
    assert [*missing_options('`--none 3` `--site`')] == ['--none']
    assert [*missing_nodes('ros2 run robot_swarm_orch none\nros2 launch robot_swarm_orch '
                           'robot.launch.py robot_id:=r1 none:=2')] == [
        'none', 'robot.launch.py none']
    assert [*missing_pages('docs/none.md, docs/index.md#none, docs/index.md, "No such" and '
                           'docs/reference/topics.md, "Override QoS"')] == [
        'none.md', 'index.md none', 'index.md no-such']
    assert len([*long_lines('a' * 121 + '\n|' + 'a' * 121)]) == 1

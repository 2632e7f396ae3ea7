# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line explains itself and answers mistakes in one line."""

import argparse
from pathlib import Path
import re
import shlex
import subprocess
import sys

from free_domains import free_domain
import pytest
from robot_swarm_orch.about import version
from robot_swarm_orch.cli import main, parser
from robot_swarm_orch.cli.commands import adder, COMMANDS, GROUPS, help_of
from robot_swarm_orch.cli.common import FleetVerb
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.demo.main import reserved_folder, Taken

ROOT = Path(__file__).resolve().parents[2]
PAGES = [path for path in (ROOT / 'README.md', *sorted((ROOT / 'docs').rglob('*.md')))
         if path.is_file()]
# A command of ours in a block of code: what follows `swarm` up to a comment, file or two spaces.
COMMAND = re.compile(
    r'^(?:\./|.*robot_swarm_orch |\$ )?swarm ([a-z].*?)(?:  .*|\s[#>].*)?$',
    re.MULTILINE)
SCRIPT_VERBS = ('setup', 'env', 'check', 'test', 'docs')

VERBS = ('demo', 'chaos', 'order', 'orders', 'robots', 'leader', 'estop', 'why', 'doctor', 'top',
         'coordinators', 'enrol', 'bench')


@pytest.mark.parametrize('verb', VERBS)
def test_every_verb_has_help(verb, capsys):
    with pytest.raises(SystemExit) as end:
        main([verb, '--help'])
    assert end.value.code == 0
    text = capsys.readouterr().out
    assert f'usage: swarm {verb}' in text
    assert '--' in text


def test_the_demo_runs_for_ten_minutes_unless_told_otherwise(monkeypatch):
    options = parser().parse_args(['demo', '--no-gateway'])
    monkeypatch.setattr('robot_swarm_orch.cli.simulate.demo._run', lambda chosen: chosen)
    chosen = options.verb(options)
    assert (chosen.robots, chosen.duration_s, chosen.seed, chosen.faults, chosen.out) == (
        100, 600.0, 1, 'default', 'swarm-report')
    assert not chosen.quick


@pytest.mark.parametrize('module, advice', [
    ('cv2', 'pip install "opencv-python-headless>='), ('rclpy', 'ROS 2 or')])
def test_a_missing_package_is_not_taken_for_missing_ros(module, advice, monkeypatch, capsys):
    monkeypatch.setitem(sys.modules, module, None)
    monkeypatch.setattr('robot_swarm_orch.cli.simulate.demo._run', lambda _: __import__(module))
    assert main(['demo', '--no-gateway']) == 2
    error = capsys.readouterr().err
    assert advice in error and ('ROS' in error) == (module == 'rclpy')


@pytest.mark.parametrize('arguments', [
    ['demo', '--robots', '0'], ['demo', '--duration', '-1'], ['demo', '--domain', '400'],
    ['demo', '--speed', 'fast'], ['demo', '--speed', '2', '--real-time'],
    ['juggle'], [], ['order', 'dock', '--mass', '-1'], ['settle']])
def test_a_wrong_argument_ends_with_usage(arguments, capsys):
    with pytest.raises(SystemExit) as end:
        main(arguments)
    assert end.value.code == 2
    assert 'usage: swarm' in capsys.readouterr().err


@pytest.mark.parametrize('words, usage, end', [
    ('robts', 'swarm [-h]', "'robts': did you mean 'robots'"),
    ('juggle', 'swarm [-h]', "'juggle'; `swarm --help` lists the commands"),
    ('order --pik x', 'swarm order', "--pik: did you mean '--pick'"),
    ('coordinators add c4 c5', 'swarm coordinators', 'unrecognized arguments: c5')])
def test_a_typing_error_gets_the_usage_of_its_command_and_a_hint(words, usage, end, capsys):
    with pytest.raises(SystemExit, match='2'):
        main(words.split())
    said = capsys.readouterr().err
    assert said.startswith(f'usage: {usage}') and end in said and 'choose from' not in said


def heavy_modules_after(*words):
    """Return which modules that take long to import a command loads."""
    code = ('import sys; from robot_swarm_orch.cli import main\ntry: main(sys.argv[1:])\n'
            'except SystemExit: pass\n'
            'print(*{"numpy", "scipy", "rclpy", "matplotlib", "onnxruntime"} & set(sys.modules))')
    done = subprocess.run([sys.executable, '-c', code, *words], check=True, capture_output=True,
                          text=True)
    return done.stdout.splitlines()[-1].split()


@pytest.mark.parametrize('words', [['--help'], ['juggle'], ['robots', '--help']], ids=' '.join)
def test_help_and_mistakes_are_answered_at_once(words):
    """If this fails, `python -X importtime -m robot_swarm_orch.cli --help` says who imports it."""
    assert not heavy_modules_after(*words)


@pytest.mark.tier('commit')
def test_a_module_that_takes_long_is_noticed():
    """The judge can fail: whoever reads maps needs NumPy."""
    assert 'numpy' in heavy_modules_after('map', '--help')


def test_what_help_lists_is_what_there_is():
    """Each command of the table is added by the function that it names, and no other one."""
    for name, (place, _) in COMMANDS.items():
        verbs = argparse.ArgumentParser().add_subparsers()
        adder(place)(verbs)
        assert set(verbs.choices) == {other for other, row in COMMANDS.items() if row[0] == place}
        assert name in verbs.choices


def test_help_lists_each_command_once_in_the_group_of_its_folder(monkeypatch, capsys):
    monkeypatch.setenv('COLUMNS', '200')
    with pytest.raises(SystemExit) as end:
        main(['--help'])
    assert end.value.code == 0
    sections = dict(re.findall(r'^(\S.*):\n((?:  .*\n)+)', capsys.readouterr().out, re.MULTILINE))
    assert list(GROUPS) == ['simulate', 'operate', 'monitor', 'sites', 'administer']
    assert list(sections) == ['Start with these', *GROUPS.values(), 'options']
    assert [line.split()[0] for line in sections['Start with these'].splitlines()] == [
        'demo', 'map', 'init', 'order', 'why']
    listed = [(*line.split(None, 1), group) for group, heading in GROUPS.items()
              for line in sections[heading].splitlines()]
    assert sorted(listed) == sorted(
        (name, help_of(name), 'administer' if name == 'completion' else place.split('.')[0])
        for name, (place, _) in COMMANDS.items())


def arguments_of(command):
    """Yield (command, name, help) for the options and subcommands of a parser, recursively."""
    for action in command._actions:
        if isinstance(action, argparse._SubParsersAction):
            helps = {choice.dest: choice.help for choice in action._choices_actions}
            for name, subcommand in action.choices.items():
                yield command.prog, name, helps.get(name)
                yield from arguments_of(subcommand)
        else:
            yield command.prog, action.dest, action.help


def test_every_option_and_subcommand_has_a_help_text():
    found = list(arguments_of(parser()))
    assert len(found) > len(COMMANDS)
    assert [one for one in found if not one[2] or one[2].startswith('(default')] == []


def test_the_version_is_that_of_the_package(capsys):
    with pytest.raises(SystemExit) as end:
        main(['--version'])
    assert end.value.code == 0
    assert capsys.readouterr().out.startswith(f'robot_swarm_orch {version()}')


def commands_of(page):
    """Return the commands of `swarm` in a page's blocks of code."""
    blocks = re.findall(r'```[a-z]*\n(.*?)```', page.read_text(encoding='utf-8'), re.DOTALL)
    found = [shlex.split(command) for block in blocks for command in COMMAND.findall(block)]
    return [words for words in found if words[0] not in SCRIPT_VERBS]


@pytest.fixture(scope='module')
def shared_parser():
    """Return one parser for all pages."""
    return parser()


@pytest.mark.skipif(not PAGES, reason='the pages are not installed with the package')
@pytest.mark.parametrize('page', PAGES, ids=lambda page: page.name)
def test_every_command_that_a_page_shows_is_understood(shared_parser, page):
    for words in commands_of(page):
        try:
            shared_parser.parse_args(words)
        except SystemExit:
            raise AssertionError(f'{page.name}: swarm {" ".join(words)}') from None


def test_the_pages_show_commands():
    assert len([words for page in PAGES for words in commands_of(page)]) > 10


def test_a_second_demo_is_kept_out_of_the_folder_that_a_first_one_writes(tmp_path):
    with reserved_folder(tmp_path / 'report'):
        with pytest.raises(Taken, match='choose another folder with --out'):
            reserved_folder(tmp_path / 'report')
    with reserved_folder(tmp_path / 'report'):
        pass


def test_a_folder_that_cannot_be_made_is_refused_by_name(tmp_path):
    (tmp_path / 'file').write_text('')
    with pytest.raises(ConfigError, match='--out .*file cannot be written'):
        reserved_folder(tmp_path / 'file')


def test_a_domain_that_is_none_is_refused_by_name(monkeypatch, capsys):
    monkeypatch.setenv('SWARM_DOMAIN_ID', 'abc')
    assert main(['demo']) == 2
    assert "SWARM_DOMAIN_ID: 'abc' must be a whole number from 0 to 101" in capsys.readouterr().err


def test_a_demo_with_physics_that_are_not_installed_says_what_to_install(
        monkeypatch, tmp_path, capsys):
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    monkeypatch.setitem(sys.modules, 'mujoco', None)
    assert main(['demo', '--physics', 'mujoco', '--out', str(tmp_path),
                 '--domain', str(free_domain())]) == 2
    assert 'pip install mujoco' in capsys.readouterr().err


def test_a_word_where_a_number_belongs_is_answered_in_words(capsys):
    with pytest.raises(SystemExit):
        main(['demo', '--robots', 'ten'])
    assert "'ten' must be a whole number of at least 1" in capsys.readouterr().err


def test_every_command_for_a_running_fleet_names_a_function_that_exists():
    pytest.importorskip('rclpy')
    parsers, verbs = [parser()], []
    for one in parsers:
        verbs.append(one.get_default('verb'))
        parsers += [child for action in one._actions
                    if isinstance(action, argparse._SubParsersAction)
                    for child in action.choices.values()]
    loaded = [verb.load() for verb in verbs if isinstance(verb, FleetVerb)]
    assert loaded and all(map(callable, loaded))

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Every command that code or docs name works as it is printed.

What stands in backticks, or in a block of shell lines, and begins with `swarm` is read by the
parser that would read it from a shell. Words in capitals stand for something of the reader's.
"""

import ast
import contextlib
from functools import cache
import io
from pathlib import Path
import re
import shlex

import pytest
from robot_swarm_orch.cli import parser
from robot_swarm_orch.perception.installation.catalog import RECOMMENDED

pytestmark = pytest.mark.tier('commit')

ROOT = Path(__file__).resolve().parent.parent
CODE = sorted((ROOT / 'robot_swarm_orch').rglob('*.py'))
DOCS = [ROOT / 'README.md', *sorted(ROOT.glob('docs/**/*.md'))]
OF_CHECKOUT = {'setup', 'env', 'check', 'test', 'docs'}  # what ./swarm itself does

_IN_TICKS = re.compile(r'`((?:\./)?swarm(?: [^`]*)?)`')
_BLOCK = re.compile(r'(?ms)^ *```\S*\n(.*?)^ *```')
_IN_BLOCK = re.compile(r'(?m)^ *((?:[A-Z_]+=\S+ )*(?:\./|ros2 run robot_swarm_orch )?'
                       r'swarm(?: .*?)?)(?: > \S+)?$')
_READERS_OWN = re.compile(r'\b[A-Z][A-Z_]*\b|\{\w*\}')
_INSTEAD = ('1', 'r001', 'a=b', 'random', RECOMMENDED)
_parser = cache(parser)  # building it takes far longer than parsing a line


def why_not(command, is_name_enough=True):
    """
    Return why a command line is refused, '' if it is not.

    is_name_enough: a command may be spoken of without what it needs.
    """
    words = shlex.split(command, comments=True)
    words = words[next(at for at, word in enumerate(words) if word.endswith('swarm')) + 1:]
    words = [word for word in words if word != '...']
    if not words or words[0] in OF_CHECKOUT or words[0] == 'COMMAND' or words == ['{}']:
        return ''
    for instead in _INSTEAD:
        with contextlib.redirect_stdout(io.StringIO()), \
                contextlib.redirect_stderr(io.StringIO()) as errors:
            try:
                _parser().parse_args([_READERS_OWN.sub(instead, word) for word in words])
                return ''
            except SystemExit as end:
                if end.code == 0:  # --help
                    return ''
        said = errors.getvalue().splitlines()[-1]
        if is_name_enough and 'required' in said and all(word.isalpha() for word in words):
            return ''
    return f'{command}: {said}'


def strings_of(tree):
    """Return the texts in a piece of source; what is filled in is `{}`."""
    for node in ast.walk(tree):
        if isinstance(node, ast.JoinedStr):
            yield ''.join(part.value if isinstance(part, ast.Constant) else '{}'
                          for part in node.values)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield node.value


def test_commands_in_the_docs_work_as_printed():
    """Whole lines may be copied, with the remark behind them."""
    wrong = []
    for path in DOCS:
        text = path.read_text(encoding='utf-8')
        found = [' '.join(command.split()) for command in _IN_TICKS.findall(text)]
        for block in _BLOCK.findall(text):
            found += _IN_BLOCK.findall(block.replace('\\\n', ' '))
        wrong += [f'{path.name}: {why}' for why in map(why_not, found) if why]
    assert not wrong, '\n'.join(wrong)


def test_commands_that_the_code_speaks_of_exist():
    """Help texts, docstrings and messages name no command that there is not."""
    wrong = [f'{path.relative_to(ROOT)}: {why}' for path in CODE
             for text in strings_of(ast.parse(path.read_text(encoding='utf-8')))
             for why in map(why_not, _IN_TICKS.findall(' '.join(text.split()))) if why]
    assert not wrong, '\n'.join(wrong)


def test_commands_in_errors_work_as_printed():
    """Who reads an error types what it says: so nothing that is needed may be missing."""
    wrong = [f'{path.relative_to(ROOT)}:{node.lineno}: {why}' for path in CODE
             for node in ast.walk(ast.parse(path.read_text(encoding='utf-8')))
             if isinstance(node, ast.Raise) for text in strings_of(node)
             for command in _IN_TICKS.findall(' '.join(text.split()))
             if (why := why_not(command, False))]
    assert not wrong, '\n'.join(wrong)


def test_what_swarm_why_and_doctor_advise_works_as_printed():
    """Their advice is made by `Picture.command`, from words that are written in the source."""
    wrong, count = [], 0
    for path in sorted((ROOT / 'robot_swarm_orch/operations/insight').glob('*.py')):
        source = path.read_text(encoding='utf-8')
        assert 'ros2 service call' not in source, f'{path.name}: {_RAW}'
        for node in ast.walk(ast.parse(source)):
            if isinstance(node, ast.Call) and getattr(node.func, 'attr', '') == 'command':
                words = [word.value if isinstance(word, ast.Constant) else 'X'
                         for word in node.args if not isinstance(word, ast.Starred)]
                lines = [shlex.join(['swarm', *words, *more]) for more in ((), ('X',))[
                    :1 + any(isinstance(word, ast.Starred) for word in node.args)]]
                whys = [why_not(line, False) for line in lines]
                wrong += [f'{path.name}:{node.lineno}: {whys[0]}'] * all(whys)
                count += 1
    assert count > 10 and not wrong, '\n'.join(wrong)


_RAW = 'a raw call skips the questions that a command asks: advise the command'


def test_a_command_that_is_wrong_is_noticed():
    """The judge can fail."""
    assert 'invalid choice' in why_not('swarm cleer r001')
    assert 'required' in why_not('swarm clear', False) and not why_not('swarm clear')
    assert 'unrecognized' in why_not('./swarm top    the fleet in a table')
    assert not why_not('SWARM_DOMAIN_ID=5 ./swarm order DROP --pick PLACE  # one order')

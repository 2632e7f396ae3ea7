# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Code and docstrings follow the ROS 2 style.

Ruff checks nearly all rules of ament_flake8 and ament_pep257, and the original checkers do the
rest. A ROS installation has no ruff; there ament's own linters run, which takes minutes.
"""

import ast
import contextlib
from functools import cache
from hashlib import sha256
from importlib.metadata import version
from importlib.util import find_spec
import json
import os
from pathlib import Path
import re
import subprocess
import sys

import pytest

pytestmark = pytest.mark.tier('commit')

ROOT = Path(__file__).resolve().parent.parent
PATHS = [ROOT / name for name in (
    'bootstrap', 'docs', 'examples', 'launch', 'robot_swarm_orch', 'setup.py',
    'setup_interfaces.py', 'setup_requirements.py', 'swarm', 'test', 'training')]
CONTINUATION_LINES = ['E122', 'E124', 'E125', 'E127', 'E128', 'E129', 'E131']
PLANTED = {
    'A001': 'list = 1', 'C408': 'a = dict()', 'D205': '"""One.\nTwo.\n"""', 'D400': '"""One"""',
    'D401': 'def f():\n    """Returns one."""', 'E111': 'if 1:\n  a = 1', 'E128': 'print(1,\n  2)',
    'E225': 'a=1', 'E302': 'a = 1\ndef f():\n    pass', 'E501': 'a = 1' + ' + 1' * 24,
    'F401': 'import os', 'F821': 'a = b', 'F824': 'a = 1\n\n\ndef f():\n    global a',
    'I100': 'import sys\nimport os', 'I101': 'from os import sep, name',
    'I201': 'import os\nimport yaml', 'Q000': 'a = "b"', 'W291': 'a = 1 '}
needs_ruff = pytest.mark.skipif(not find_spec('ruff'), reason='ruff is not installed')


def by_ruff(files):
    done = subprocess.run(
        [sys.executable, '-m', 'ruff', 'check', '--no-cache', '--exit-zero', '--output-format',
         'json', '--config', ROOT / 'pyproject.toml', *files], stdout=subprocess.PIPE, check=True)
    return ['{filename}:{location[row]}: {code} {message}'.format(**complaint)
            for complaint in json.loads(done.stdout)]


def by_ament(files, empty_folder):
    """Return the complaints of ROS's linters, which are slow if their folder has other files."""
    found = []
    for name, *options in (('ament_flake8', '--config', ROOT / 'setup.cfg'), ('ament_pep257',)):
        pytest.importorskip(name, reason=f'{name} is not installed')
        done = subprocess.run(
            [sys.executable, '-c', f'from {name}.main import main; raise SystemExit(main())',
             *options, *files], cwd=empty_folder, text=True, capture_output=True)
        found += [done.stdout, done.stderr] if done.returncode else []
    return found


@cache
def import_style():
    from flake8_import_order.styles import lookup_entry_point
    return lookup_entry_point('google')


def beyond_ruff(file):
    """Return complaints about continuation lines, the order of imports and unused `global`."""
    from flake8_import_order.checker import ImportOrderChecker
    import pycodestyle
    import pyflakes.checker

    found, source = [], file.read_text('utf-8')
    lines = pycodestyle.Checker(str(file), select=CONTINUATION_LINES)
    lines.report_error = lambda line, column, text, check: (
        text[:4] in CONTINUATION_LINES and found.append((line, text)))
    lines.check_all()
    imports = ImportOrderChecker(str(file), ast.parse(source))
    imports.options = {'import_order_style': import_style()}
    found += [(error.lineno, f'{error.code} {error.message}') for error in imports.check_order()
              if error.code != 'I202']
    if re.search(r'(?m)^ +(global|nonlocal) ', source):
        found += [(message.lineno, f'F824 {message.message % message.message_args}')
                  for message in pyflakes.checker.Checker(imports.tree).messages
                  if type(message).__name__ == 'UnusedIndirectAssignment']
    return [f'{file}:{line}: {text}' for line, text in found]


@pytest.fixture
def files(request):
    """Return the files to check: at least this one, or the tools would search for some."""
    found = {file for path in PATHS for file in ([path] if path.is_file() else path.rglob('*.py'))}
    only = request.config.getoption('--style-only')
    if only is not None:
        found &= {ROOT / name for name in only.split(os.pathsep)}
    return sorted(found | {Path(__file__).resolve()})


def test_code_and_docstrings_follow_the_ros_style(files, tmp_path):
    found = by_ruff(files) if find_spec('ruff') else by_ament(files, tmp_path)
    assert not found, '\n'.join(found)


@needs_ruff
def test_the_rules_that_ruff_lacks_hold_too(files):
    """A cache remembers the contents that have passed with these checkers."""
    rules = Path(__file__).read_bytes() + repr([sys.version, *map(
        version, ('flake8-import-order', 'pycodestyle', 'pyflakes'))]).encode()
    record = Path(os.environ.get('SWARM_CACHE') or ROOT / '.swarm', 'style', 'passed')
    passed, found = set(record.read_text().split() if record.exists() else ()), []
    for file in files:
        digest = sha256(rules + file.read_bytes()).hexdigest()
        if digest not in passed and (new := beyond_ruff(file)):
            found += new
        else:
            passed.add(digest)
    with contextlib.suppress(OSError):
        record.parent.mkdir(parents=True, exist_ok=True)
        record.write_text('\n'.join(passed))
    assert not found, '\n'.join(found)


@needs_ruff
def test_each_kind_of_planted_fault_is_found_as_by_the_linters_of_ros(tmp_path):
    planted = [tmp_path / f'{code.lower()}.py' for code in PLANTED]
    for file, source in zip(planted, PLANTED.values()):
        file.write_text(f'{source}\n')
    ours = by_ruff(planted) + [line for file in planted for line in beyond_ruff(file)]
    for report in map('\n'.join, (ours, by_ament(planted, tmp_path))):
        assert [code for code in PLANTED
                if not re.search(rf'{code.lower()}\.py.*{code}', report)] == [], report

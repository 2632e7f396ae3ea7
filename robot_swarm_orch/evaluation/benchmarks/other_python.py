# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs part of a benchmark elsewhere: in a peer's Python, or with another checkout's package."""

import inspect
import json
import os
from pathlib import Path
import subprocess
import sys
from typing import Callable, Dict, Sequence

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.error_messages import explained

_PACKAGE = Path(__file__).resolve().parents[2]
# Release 0.3.0 has the benchmarks at the top of the package, and earlier ones lack these.
_HOMES = ('evaluation.benchmarks', 'benchmarks')
_CALL = """
import importlib, json, sys
module, name = sys.argv[1:]
print(json.dumps(getattr(importlib.import_module(module), name)(*json.load(sys.stdin))))
"""
_CALL_FILE = """
import json, runpy, sys
path, name = sys.argv[1:]
print(json.dumps(runpy.run_path(path)[name](*json.load(sys.stdin))))
"""


def ask_python(python: str, arguments: Sequence[str], question: Json, patience_s: float,
               advice: str) -> str:
    """Return what the Python of `--peer` prints, given JSON on its input; raises ConfigError."""
    with explained(f'--peer {python}', OSError, subprocess.TimeoutExpired):
        done = subprocess.run([python, '-I', *arguments], input=json.dumps(question),
                              capture_output=True, text=True, timeout=patience_s, check=False)
    if done.returncode:
        last = (done.stderr.strip().splitlines() or ['no message'])[-1]
        raise ConfigError(f'--peer {python} failed: {last}; it must be a Python with {advice}')
    return done.stdout


def in_checkout(checkout: str, function: Callable[..., Json], *arguments: Json,
                **variables: str) -> Json:
    """Call a checkout's own version of a benchmark's function; '' is this checkout."""
    root = checkout_root(checkout) if checkout else _PACKAGE.parent
    inner = function.__module__.removeprefix(f'{_PACKAGE.name}.{_HOMES[0]}.')
    paths = [f'{_PACKAGE.name}.{home}.{inner}' for home in _HOMES]
    module = next((path for path in paths if (root / f'{path.replace(".", "/")}.py').exists()), '')
    if not module:
        raise ConfigError(f'{checkout} lacks this benchmark: compare with release 0.3.0 or later, '
                          'or run the comparison from a checkout of 0.3.0')
    return _call(root, (_CALL, module, function.__name__), arguments, variables)


def with_package_of(checkout: str, function: Callable[..., Json], *arguments: Json) -> Json:
    """Call this version of a function, whose file then imports the package of a checkout."""
    program = _CALL_FILE, os.path.abspath(inspect.getfile(function)), function.__name__
    return _call(checkout_root(checkout), program, arguments, {})


def _call(root: Path, program: Sequence[str], arguments: Sequence[Json],
          variables: Dict[str, str]) -> Json:
    done = subprocess.run(
        [sys.executable, '-c', *program], input=json.dumps(arguments).encode(), cwd=root,
        stdout=subprocess.PIPE, env={**os.environ, **variables})
    if done.returncode:
        raise BenchFailed(f'the run with the package in {root} failed, see above')
    return json.loads(done.stdout.splitlines()[-1])


def environments(against: Sequence[str]) -> Dict[str, Dict[str, str]]:
    """Return the environment of this version, and that of each set-up checkout with its ROS."""
    found = {'this version': {**os.environ, 'PATH': os.pathsep.join(
        [os.path.dirname(sys.executable), os.environ.get('PATH', '')])}}
    for checkout in against:
        text = subprocess.check_output(['bash', '-c', 'eval "$(./swarm env)" && env -0'],
                                       cwd=checkout_root(checkout), text=True)
        found[checkout] = dict(entry.split('=', 1) for entry in text.split('\0') if entry)
    return found


def checkout_root(checkout: str) -> Path:
    """Return the absolute path of a checkout; raises ConfigError for another folder."""
    if not Path(checkout, _PACKAGE.name).is_dir():
        raise ConfigError(f'{checkout} is not a checkout: it has no folder {_PACKAGE.name}')
    return Path(checkout).resolve()

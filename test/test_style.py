# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Code and docstrings follow the ROS 2 style, with the settings of setup.cfg."""

import contextlib
import gc
from importlib.util import find_spec
import io
import os
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parent.parent
PATHS = [str(ROOT / name) for name in (
    'bootstrap', 'docs', 'examples', 'launch', 'robot_swarm_orch', 'setup.py',
    'setup_interfaces.py', 'setup_requirements.py', 'swarm', 'test', 'training')]


def leave_docstrings_to_pep257(monkeypatch):
    """Keep flake8 from running pydocstyle on the files that the other test checks with it."""
    if find_spec('flake8_docstrings') and find_spec('ament_pep257'):
        from flake8_docstrings import pep257Checker
        run = pep257Checker.run
        monkeypatch.setattr(pep257Checker, 'run',
                            lambda self: iter(()) if self.filename.endswith('.py') else run(self))


@pytest.fixture
def paths(request):
    """Return all Python source, or that among the files of `--style-only` and this file."""
    only = request.config.getoption('--style-only')
    if only is None:
        return PATHS
    files = [ROOT / name for name in only.split(os.pathsep)]
    return [__file__] + [str(file) for file in files if file.is_file() and (
        str(file) in PATHS or file.suffix == '.py' and any(map(file.is_relative_to, PATHS)))]


@pytest.fixture
def frozen_heap():
    """Keep flake8's forked workers from collecting DDS objects of earlier tests, and crashing."""
    gc.freeze()
    yield
    gc.unfreeze()


def test_code_follows_the_ros_style(paths, tmp_path, monkeypatch, frozen_heap):
    """No complaint of flake8 with the plugins and rules of ament."""
    flake8 = pytest.importorskip('ament_flake8.main', reason='ament_flake8 is not installed')
    # It searches the current folder, .swarm included, and compares each file with all it finds.
    monkeypatch.chdir(tmp_path)
    leave_docstrings_to_pep257(monkeypatch)
    with contextlib.redirect_stdout(io.TextIOWrapper(io.BytesIO())):  # it lists every file
        status, errors = flake8.main_with_errors(
            argv=['--config', str(ROOT / 'setup.cfg'), *paths])
    assert status == 0, '\n'.join(errors)


def test_docstrings_follow_pep_257(paths):
    """No complaint of pydocstyle with the rules of ament."""
    pep257 = pytest.importorskip('ament_pep257.main', reason='ament_pep257 is not installed')
    assert pep257.main(argv=paths) == 0, 'see the lines above'

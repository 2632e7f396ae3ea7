# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Code and docstrings follow the ROS 2 style, with the settings of setup.cfg."""

import contextlib
import gc
from hashlib import sha256
from importlib.metadata import distributions
from importlib.util import find_spec
import io
import os
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parent.parent
PATHS = [str(ROOT / name) for name in (
    'bootstrap', 'docs', 'examples', 'launch', 'robot_swarm_orch', 'setup.py',
    'setup_interfaces.py', 'setup_requirements.py', 'swarm', 'test', 'training')]
LINTERS = ('flake', 'style', 'pep257', 'mccabe')


def leave_docstrings_to_pep257(monkeypatch):
    """Keep flake8 from running pydocstyle on the files that the other test checks with it."""
    if find_spec('flake8_docstrings') and find_spec('ament_pep257'):
        from flake8_docstrings import pep257Checker
        run = pep257Checker.run
        monkeypatch.setattr(pep257Checker, 'run',
                            lambda self: iter(()) if self.filename.endswith('.py') else run(self))


class Sources:
    """The Python files to check. A cache remembers the contents that have passed."""

    def __init__(self, request):
        """Find the files that have not passed this test with these rules and tools."""
        files = [file for path in map(Path, PATHS)
                 for file in ([path] if path.is_file() else path.rglob('*.py'))]
        only = request.config.getoption('--style-only')
        if only is not None:
            files = set(files) & {ROOT / name for name in only.split(os.pathsep)}
        # Only the linters count: which other packages are visible depends on the earlier tests.
        tools = sorted({f'{tool.name} {tool.version}' for tool in distributions()
                        if any(word in tool.name.lower() for word in LINTERS)})
        rules = f'{tools}{(ROOT / "setup.cfg").read_text()}{Path(__file__).read_text()}'.encode()
        self._digests = {str(file): sha256(
            rules + bytes(file.relative_to(ROOT)) + file.read_bytes()).hexdigest()
            for file in files}
        self._record = Path(os.environ.get('SWARM_CACHE') or ROOT / '.swarm', 'style',
                            request.node.name)
        self._passed = set(self._record.read_text().split() if self._record.exists() else ())
        # This file is always there, because the tools search the current folder if given nothing.
        self.paths = sorted({__file__} | {file for file, digest in self._digests.items()
                                          if digest not in self._passed})

    def remember(self):
        """Note that all files have passed."""
        with contextlib.suppress(OSError):
            self._record.parent.mkdir(parents=True, exist_ok=True)
            self._record.write_text('\n'.join(self._passed.union(self._digests.values())))


@pytest.fixture
def frozen_heap():
    """Keep flake8's forked workers from collecting DDS objects of earlier tests, and crashing."""
    gc.freeze()
    yield
    gc.unfreeze()


def test_code_follows_the_ros_style(request, tmp_path, monkeypatch, frozen_heap):
    """No complaint of flake8 with the plugins and rules of ament."""
    flake8 = pytest.importorskip('ament_flake8.main', reason='ament_flake8 is not installed')
    sources = Sources(request)
    # It searches the current folder, .swarm included, and compares each file with all it finds.
    monkeypatch.chdir(tmp_path)
    leave_docstrings_to_pep257(monkeypatch)
    with contextlib.redirect_stdout(io.TextIOWrapper(io.BytesIO())):  # it lists every file
        status, errors = flake8.main_with_errors(
            argv=['--config', str(ROOT / 'setup.cfg'), *sources.paths])
    assert status == 0, '\n'.join(errors)
    sources.remember()


def test_docstrings_follow_pep_257(request):
    """No complaint of pydocstyle with the rules of ament."""
    pep257 = pytest.importorskip('ament_pep257.main', reason='ament_pep257 is not installed')
    sources = Sources(request)
    assert pep257.main(argv=sources.paths) == 0, 'see the lines above'
    sources.remember()

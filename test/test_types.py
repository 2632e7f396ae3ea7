# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
New source says what its functions take and return, and that is true: mypy reads it.

test/mypy.toml says how strictly, and lists the older modules that are let off. A file that is not
listed is checked, so a new one is from the start.
"""

from pathlib import Path
import subprocess
import sys

import pytest

pytestmark = pytest.mark.tier('commit')

pytest.importorskip('mypy', reason='mypy is not installed; see requirements/python.txt')

ROOT = Path(__file__).resolve().parent.parent
ADVICE = """
What to do:
  new code                  annotate each function; Any is right for what ROS hands over untyped
  a listed module has moved change its name in test/mypy.toml
  a listed module is gone   take it out of test/mypy.toml
By hand: python -m mypy --config-file test/mypy.toml"""


def judged(*words):
    """Return mypy's exit status and what it says."""
    done = subprocess.run(
        [sys.executable, '-m', 'mypy', '--config-file', 'test/mypy.toml', *words], cwd=ROOT,
        capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def test_new_source_has_types_that_are_true():
    """No complaint of mypy."""
    status, said = judged()
    assert status == 0 and 'unused section' not in said, said + ADVICE


@pytest.mark.parametrize('code, named', [
    ('def half(number): return number / 2', 'no-untyped-def'),
    ('from robot_swarm_orch.util.spelling import is_id\nis_id(7)', 'arg-type')])
def test_source_without_types_or_with_wrong_ones_is_noticed(tmp_path, code, named):
    """The judge can fail."""
    (tmp_path / 'new.py').write_text(code)
    status, said = judged(str(tmp_path / 'new.py'))
    assert status == 1 and named in said

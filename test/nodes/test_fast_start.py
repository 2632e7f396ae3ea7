# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a node leaves out to start sooner, and that it still has what it needs."""

import inspect
import subprocess
import sys

import pytest

pytest.importorskip('rclpy', reason='rclpy is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')

from rclpy.impl import rcutils_logger  # noqa: E402
from robot_swarm_orch.nodes.process.rclpy_internals import log_without_source_lines  # noqa: E402

# The first line makes the package take this script for the installed executable.
IMPORTS = """
from robot_swarm_orch.nodes.edge_node import main
from robot_swarm_orch.msg import RobotReport
import numpy, sys
RobotReport.__class__.__import_type_support__()
assert RobotReport.__class__._TYPE_SUPPORT is not None
assert 'rosidl_parser.parser' not in sys.modules
assert 'f2py' not in numpy.__all__
numpy.testing.assert_equal(1, 1)
"""


@pytest.mark.tier('commit')
def test_a_node_imports_no_code_generator(tmp_path):
    script = tmp_path / 'edge_node'
    script.write_text(IMPORTS, encoding='utf-8')
    done = subprocess.run([sys.executable, str(script)], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


def test_the_logger_names_its_caller_without_searching_the_modules(monkeypatch):
    monkeypatch.setattr(rcutils_logger, 'inspect', inspect)  # restored afterwards
    log_without_source_lines()
    searches = []
    with monkeypatch.context() as patch:
        patch.setattr(inspect, 'findsource', searches.append)
        caller = rcutils_logger.CallerId()
    assert caller.file_path.endswith('test_fast_start.py')
    assert caller.function_name.startswith('test_the_logger') and not searches

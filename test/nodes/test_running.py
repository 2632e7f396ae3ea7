# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How the threads of a node's process share the cores, and how the process ends."""

import os
from pathlib import Path
import re
import subprocess
import sys

import pytest
from robot_swarm_orch.util.exit_deadline import SHUTDOWN_S

pytestmark = pytest.mark.tier('commit')

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')

PROGRAM = """
import os, threading
from robot_swarm_orch.nodes.process.running import wait_for_cores

def thread():
    made = threading.Thread(target=threading.Event().wait, daemon=True)
    made.start()
    return made.native_id

before, idle = thread(), thread()
os.sched_setscheduler(idle, os.SCHED_IDLE, os.sched_param(0))
wait_for_cores()
print(*map(os.sched_getscheduler, (0, before, thread(), idle)))
"""


@pytest.mark.skipif(os.sched_getscheduler(0) != os.SCHED_OTHER,
                    reason='the tests themselves run by another policy than the usual one')
def test_threads_of_before_and_after_wait_for_cores_but_one_with_a_policy_of_its_own_keeps_it():
    ran = subprocess.run([sys.executable, '-c', PROGRAM], capture_output=True, text=True)
    if 'OSError' in ran.stderr or 'PermissionError' in ran.stderr:
        pytest.skip('this system lets no thread choose its policy')
    assert list(map(int, ran.stdout.split())) == [os.SCHED_BATCH] * 3 + [os.SCHED_IDLE], ran.stderr


def test_a_node_that_was_started_with_a_higher_niceness_keeps_it():
    """Lowering it raises PermissionError for anybody but root, as under `nice swarm demo`."""
    program = ('import os; from robot_swarm_orch.nodes.process.running import step_back; '
               'os.nice(19); step_back(2); print(os.nice(0))')
    ran = subprocess.run([sys.executable, '-c', program], capture_output=True, text=True)
    assert ran.stdout == '19\n', ran.stderr


HANGING = """
import ctypes, signal, threading
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.util import exit_deadline

def hang_in_cleanup(node):
    exit_deadline.SHUTDOWN_S, exit_deadline._STACKS_S = 5, 4
    node.resources.callback(threading.Event().wait)

def hang_in_stop(node):
    exit_deadline.SHUTDOWN_S, exit_deadline._STACKS_S = 5, 4
    node.close_telemetry = threading.Event().wait

def hang_in_thread(node):
    exit_deadline.SHUTDOWN_S, exit_deadline._STACKS_S = 5, 4
    threading.Thread(target=threading.Event().wait).start()

def hang_in_destructor(node):
    exit_deadline.DESTRUCTORS_S = 1
    libc = ctypes.CDLL(None)
    libc.on_exit(libc.pause, None)

class Hanging(Host):
    def build(self):
        {hang}(self)
        {end}

entry_point(lambda: Hanging('viz'))()
"""
SIGTERM = 'signal.raise_signal(signal.SIGTERM)'


@pytest.mark.dds
@pytest.mark.parametrize('hang, end, status, printed', [
    ('hang_in_destructor', SIGTERM, 0, ''),
    ('hang_in_destructor', 'raise OSError("disk full")', 3, 'disk full'),
    ('hang_in_stop', 'raise OSError("disk full")', 3, 'most recent call first'),
    ('hang_in_thread', 'raise KeyError', 4, 'most recent call first'),
    ('hang_in_cleanup', SIGTERM, 1, 'most recent call first')])
def test_a_node_ends_although_its_shutdown_hangs(hang, end, status, printed, tmp_path):
    ran = subprocess.run([sys.executable, '-c', HANGING.format(hang=hang, end=end)], timeout=120.0,
                         env={**os.environ, 'ROS_HOME': str(tmp_path)}, capture_output=True,
                         text=True)
    assert ran.returncode == status and printed in ran.stderr, ran.stderr


@pytest.mark.parametrize('files, setting', [
    ('systemd/*.service', 'TimeoutStopSec='), ('compose.yaml', 'stop_grace_period: '),
    ('kubernetes/*.yaml', 'terminationGracePeriodSeconds: ')])
def test_a_node_ends_before_a_shipped_deployment_kills_it(files, setting):
    deploy = Path(__file__).resolve().parents[2] / 'deploy'
    assert SHUTDOWN_S < min(int(seconds) for file in deploy.glob(files)
                            for seconds in re.findall(rf'{setting}(\d+)', file.read_text()))

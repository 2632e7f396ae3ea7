# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A small demo for real: processes, DDS, a killed leader; and Ctrl-C leaves nothing behind."""

import json
import os
from pathlib import Path
import signal
import subprocess
import sys
import time

from demo_failures import ALL_TIMES, failures_but
from free_domains import free_domain
import pytest
from robot_swarm_orch.operations.bringup import one_host_environment

pytest.importorskip('rclpy', reason='ROS 2 is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

PATIENCE_S = 400.0  # a busy machine slows simulation time down


def demo(out, *arguments, domain=None):
    """Start a demo in a process group of its own."""
    return subprocess.Popen(
        [sys.executable, '-m', 'robot_swarm_orch.cli', 'demo', '--out', str(out), '--domain',
         str(domain or free_domain()), '--start-timeout', str(PATIENCE_S), *arguments],
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, start_new_session=True)


def fleet_processes(out):
    """Return the command lines of processes that belong to a demo."""
    found = []
    for folder in Path('/proc').glob('[0-9]*'):
        try:
            command = (folder / 'cmdline').read_bytes().replace(b'\0', b' ').decode()
        except OSError:
            continue
        if f'{out}/run/params' in command:
            found.append(command)
    return found


def test_a_killed_leader_changes_nothing_and_every_order_is_known(tmp_path):
    process = demo(tmp_path, '--robots', '3', '--duration', '24', '--faults', 'leader@8+6')
    try:
        text, _ = process.communicate(timeout=PATIENCE_S)
    finally:
        process.kill()
    assert process.returncode in (0, 1, 3), text
    report = json.loads((tmp_path / 'report.json').read_text())
    assert not failures_but(ALL_TIMES, report), text
    assert report['orders_accepted'] >= 10
    assert report['failover_s'] > 0.0
    assert report['reports_heard'] > 100
    assert report['leaders_per_term_max'] == 1
    assert {process['name'] for process in report['processes']} - {'gateway'} == {
        'coordinator_c1', 'coordinator_c2', 'coordinator_c3', 'sim', 'edge', 'action', 'demo'}
    assert (tmp_path / 'report.png').stat().st_size > 10_000
    assert fleet_processes(tmp_path) == []


@pytest.mark.tier('rotation')
def test_after_a_reset_in_a_fault_the_demo_starts_again_and_no_tick_is_late(tmp_path):
    domain = free_domain()
    process = demo(tmp_path, '--robots', '3', '--duration', '20', '--speed', 'max', '--no-gateway',
                   '--faults', 'replace@2+2', '--quick', domain=domain)
    try:
        assert any('started coordinator_c4' in line for line in process.stdout)
        subprocess.run([sys.executable, '-m', 'robot_swarm_orch.cli', 'sim', 'reset', '--timeout',
                        '30'], env=one_host_environment(os.environ, domain), check=True)
        text, _ = process.communicate(timeout=PATIENCE_S)
    finally:
        process.kill()
    assert 'the demo restarts' in text and process.returncode == 0, text
    assert '>> The leader is assigning' in text and '3 robots ran for' in text
    assert 'timings' not in text and 'timings' in (tmp_path / 'report.txt').read_text()
    report = json.loads((tmp_path / 'report.json').read_text())
    assert report['tick_overrun_ratio'] == 0.0 and report['orders_in_history'] >= 10
    assert fleet_processes(tmp_path) == []


def test_ctrl_c_ends_every_process(tmp_path):
    process = demo(tmp_path, '--robots', '3', '--duration', '60', '--faults', 'none')
    try:
        until_s = time.monotonic() + PATIENCE_S
        while len(fleet_processes(tmp_path)) < 5:
            assert time.monotonic() < until_s, 'the fleet did not start'
            time.sleep(0.05)
        process.send_signal(signal.SIGINT)
        text, _ = process.communicate(timeout=PATIENCE_S)
    finally:
        process.kill()
    assert process.returncode == 130, text
    assert fleet_processes(tmp_path) == []

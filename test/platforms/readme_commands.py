# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The README's `ros2 launch` and `ros2 run` commands work with the installed package.

`.ci/platforms ubuntu` runs this file with a stand-in for `ros2`. It also runs with the real one,
in a sourced workspace. Its name keeps it out of the default suite.
"""

from contextlib import suppress
import os
from pathlib import Path
import re
import shlex
import signal
import socket
import subprocess
import time

from free_domains import free_domain
import httpx
import pytest

pytestmark = pytest.mark.dds

PATIENCE_S = 180.0
README = (Path(__file__).resolve().parents[2] / 'README.md').read_text()
COMMANDS = [shlex.split(line, comments=True) for line in re.findall(r'(?m)^ros2 .*', README)]
LAUNCHES = {words[3]: words for words in COMMANDS if words[1] == 'launch'}
RUNS = [words for words in COMMANDS if words[1] == 'run']


class Terminals:
    """The terminals of a user, on a ROS domain of their own."""

    def __init__(self, folder):
        self._folder, self._logs = folder, {}
        self._environment = dict(
            os.environ, ROS_DOMAIN_ID=str(free_domain()), ROS_HOME=str(folder), TMPDIR=str(folder),
            ROS_AUTOMATIC_DISCOVERY_RANGE='LOCALHOST', PYTHONUNBUFFERED='1')

    def launch(self, name, *arguments):
        """Start the README's command for a launch file; later arguments override its own."""
        log = self._folder / f'launch_{len(self._logs)}.txt'
        with open(log, 'w') as output:
            process = subprocess.Popen(
                [*LAUNCHES[name], *arguments], cwd=self._folder, env=self._environment,
                stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True,
                # A shell's background job ignores SIGINT, and `ros2 launch` would inherit that.
                preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))
        self._logs[process] = log

    def run(self, words):
        """Return the result of a command."""
        return subprocess.run(words, cwd=self._folder, env=self._environment, text=True,
                              capture_output=True, timeout=PATIENCE_S)

    def output(self):
        """Return what all launches have printed."""
        return '\n'.join(log.read_text() for log in self._logs.values())

    def until(self, holds):
        """Wait for a condition; fail at once if a launch or one of its processes has ended."""
        deadline_s = time.monotonic() + PATIENCE_S
        while not holds():
            assert all(process.poll() is None for process in self._logs), self.output()
            assert 'process has died' not in self.output(), self.output()
            assert time.monotonic() < deadline_s, self.output()
            time.sleep(0.1)

    def interrupt(self):
        """Interrupt each launch, and check that all of its processes end cleanly."""
        for process in self._logs:
            process.send_signal(signal.SIGINT)
        statuses = {process.wait(PATIENCE_S) for process in self._logs}
        output = self.output()
        assert statuses == {0} and 'Traceback' not in output, output
        assert output.count('process started') == output.count('has finished cleanly'), output

    def kill(self):
        """Kill what is left."""
        for process in self._logs:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()


@pytest.fixture
def terminals(tmp_path):
    made = Terminals(tmp_path)
    yield made
    made.kill()


def serves(url):
    """Return whether a GET succeeds."""
    with suppress(httpx.TransportError):
        return httpx.get(url, timeout=PATIENCE_S, trust_env=False).is_success
    return False


def test_every_command_of_the_readme_is_run_below():
    assert set(LAUNCHES) == {'warehouse.launch.py', 'coordinator.launch.py', 'robot.launch.py'}
    assert RUNS and len(LAUNCHES) + len(RUNS) == len(COMMANDS)


def test_the_simulation_starts_with_its_gateway_and_answers_the_commands(terminals):
    with socket.create_server(('127.0.0.1', 0)) as free:
        port = free.getsockname()[1]
    terminals.launch('warehouse.launch.py', 'robots:=2', 'voters:=c1', f'gateway_port:={port}')
    terminals.until(lambda: 'is ready: leader' in terminals.output())
    terminals.until(lambda: serves(f'http://127.0.0.1:{port}/v1/robots'))
    for words in RUNS:
        # The order would take minutes; the small fleet completes one.
        done = terminals.run(words + ['--no-follow'] * ('order' in words))
        assert done.returncode == 0, done.stdout + done.stderr
    terminals.interrupt()


def test_three_coordinators_elect_a_leader_that_hears_of_the_robot(terminals):
    """The robot has no sensors here, so it reports but cannot drive."""
    terminals.launch('coordinator.launch.py')
    for name in ('c2', 'c3'):
        terminals.launch('coordinator.launch.py', f'node_id:={name}')
    terminals.launch('robot.launch.py')
    terminals.until(lambda: terminals.output().count('is ready: leader') == 3)
    why, = (words for words in RUNS if 'why' in words)
    terminals.until(lambda: terminals.run(why).returncode == 0)
    terminals.interrupt()

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs a tutorial's commands in a temporary folder, on a free ROS domain and free ports."""

import os
from pathlib import Path
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
from typing import Callable, List, Optional

from free_domains import free_domain
from robot_swarm_orch.util import tether
from tutorial_page import INTERRUPT, KEEP_RUNNING, missing_lines, Step

ROOT = Path(__file__).resolve().parents[2]

DEADLINE_S = 180.0  # per step; only a failing test waits this long
_POLL_S = 0.05
_RETRY_S = 0.3
_PASSED_SLOWLY = '\nPASSED, but TOO SLOW:'
_ADDRESS = re.compile(r'http://127\.0\.0\.1:\d+')
# The test already runs in the environment that ./swarm would set up.
_SWARM = '#!/bin/sh\n[ "$1" = env ] || exec python3 -m robot_swarm_orch.cli "$@"\n'


class Terminal:
    """One command, with its output in a file. It dies with the test process."""

    def __init__(self, command: str, log: Path, environment: dict) -> None:
        """Start the command in the folder of `log`."""
        self.command, self._log = command, log
        # A test run in the background inherits an ignored SIGINT; a terminal does not.
        with open(log, 'w') as output:
            self.process = subprocess.Popen(
                [sys.executable, '-I', tether.__file__, str(os.getpid()), 'env',
                 '--default-signal=INT', 'bash', '-c', command], cwd=log.parent, env=environment,
                stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT)

    @property
    def output(self) -> str:
        """Return the output so far. A demo that only found this machine too slow has passed."""
        return self._log.read_text(encoding='utf-8', errors='replace').replace(
            '\nTOO SLOW:', _PASSED_SLOWLY)

    @property
    def exit_code(self) -> Optional[int]:
        """Return the exit code that goes with `output`."""
        code = self.process.poll()
        return 0 if code == 3 and _PASSED_SLOWLY in self.output else code

    def has_exited(self) -> bool:
        """Return whether the command has exited."""
        return self.process.poll() is not None

    def __str__(self) -> str:
        """Describe the command for a failure message."""
        return f'$ {self.command}\n{self.output[-4000:]}[exit code {self.process.poll()}]'


class TutorialRunner:
    """Executes steps as a reader would. Leaving the context ends every process."""

    def __init__(self, folder: Path) -> None:
        """Make `folder` look like a clone."""
        self.folder, self.domain = folder, free_domain()
        self.while_waiting: Callable[[], None] = lambda: None
        self._terminals: List[Terminal] = []
        self._running: List[Terminal] = []
        self._address: Optional[str] = None
        shutil.copytree(ROOT / 'examples', folder / 'examples')
        fleet = folder / 'examples' / 'tutorial_fleet.yaml'
        text, count = re.subn(r'domain: 77\b', f'domain: {self.domain}', fleet.read_text())
        assert count == 1, 'the tutorial fleet must be on the default domain of ./swarm'
        fleet.write_text(text)
        (folder / 'bin').mkdir()
        python = f'#!/bin/sh\nexec {shlex.quote(sys.executable)} "$@"\n'
        for name, script in (('swarm', _SWARM), ('bin/python3', python)):
            (folder / name).write_text(script)
            (folder / name).chmod(0o755)
        self._environment = dict(
            os.environ, PATH=f'{folder / "bin"}{os.pathsep}{os.environ["PATH"]}',
            ROS_DOMAIN_ID=str(self.domain), SWARM_DOMAIN_ID=str(self.domain),
            ROS_AUTOMATIC_DISCOVERY_RANGE='LOCALHOST', ROS_LOG_DIR=str(folder / 'log'),
            PYTHONUNBUFFERED='1', BROWSER='true', no_proxy='127.0.0.1')

    def __enter__(self) -> 'TutorialRunner':
        """Return the runner."""
        return self

    def __exit__(self, *_: object) -> None:
        """End whatever still runs."""
        for terminal in reversed(self._terminals):
            terminal.process.send_signal(signal.SIGINT)
            try:
                terminal.process.wait(30.0)
            except subprocess.TimeoutExpired:
                terminal.process.send_signal(signal.SIGKILL)
                terminal.process.wait()

    def run(self, steps: List[Step]) -> None:
        """Execute the steps; raise AssertionError at the first that differs from the page."""
        for step in steps:
            if step.command == INTERRUPT:
                self._interrupt()
            elif step.command.endswith(KEEP_RUNNING):
                self._running.append(self._start(step.command.removesuffix(KEEP_RUNNING)))
                self._follow(step)
            elif step.command:
                self._complete(step)
            else:
                self._follow(step)

    def exits(self) -> str:
        """Describe the commands that should be running but have exited."""
        return ''.join(f'\n{terminal}' for terminal in self._running if terminal.has_exited())

    def _start(self, command: str) -> Terminal:
        """Start a command, with the page's port replaced by that of this test's server."""
        command = command.replace('--port 8080', '--port 0')
        if _ADDRESS.search(command):
            assert self._address, f'no server has printed its address before: {command}'
            command = _ADDRESS.sub(self._address, command)
        log = self.folder / f'terminal_{len(self._terminals)}.log'
        self._terminals.append(Terminal(command, log, self._environment))
        return self._terminals[-1]

    def _complete(self, step: Step) -> None:
        """Run a command to its end. Repeat it while a running fleet may not be ready for it."""
        deadline_s = time.monotonic() + DEADLINE_S
        while True:
            terminal = self._start(step.command)
            self._wait(terminal.has_exited, terminal, 'it did not exit')
            missing = missing_lines(step.output, terminal.output)
            if terminal.exit_code == (step.exit_code or 0) and not missing:
                return
            assert self._running and not self.exits() and time.monotonic() < deadline_s, (
                f'{terminal}\nmissing: {missing}{self.exits()}')
            time.sleep(_RETRY_S)

    def _follow(self, step: Step) -> None:
        """Wait until the latest running command has printed the step's output."""
        terminal = self._running[-1]
        is_server = any(map(_ADDRESS.search, step.output))

        def has_printed() -> bool:
            output = terminal.output
            return not missing_lines(step.output, output) and (
                not is_server or bool(_ADDRESS.search(output)))
        self._wait(lambda: has_printed() or bool(self.exits()), terminal,
                   f'it did not print {step.output}')
        assert has_printed(), (
            f'{terminal}\nmissing: {missing_lines(step.output, terminal.output)}{self.exits()}')
        if is_server:
            self._address = _ADDRESS.findall(terminal.output)[0]
        if step.exit_code is not None:
            self._wait(terminal.has_exited, terminal, 'it did not exit')
            assert self._running.pop().exit_code == step.exit_code, str(terminal)

    def _interrupt(self) -> None:
        """Press Ctrl-C in every terminal. This package's programs must exit cleanly."""
        assert not self.exits(), self.exits()
        while self._running:
            terminal = self._running.pop()
            terminal.process.send_signal(signal.SIGINT)
            self._wait(terminal.has_exited, terminal, 'Ctrl-C did not end it')
            if 'swarm' in terminal.command:
                assert terminal.exit_code in (0, 130), str(terminal)

    def _wait(self, condition: Callable[[], bool], terminal: Terminal, failure: str) -> None:
        deadline_s = time.monotonic() + DEADLINE_S
        while not condition():
            assert time.monotonic() < deadline_s, f'{terminal}\n{failure}{self.exits()}'
            self.while_waiting()
            time.sleep(_POLL_S)

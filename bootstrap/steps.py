# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Run set-up steps in parallel, with their output in log files and their progress on stderr."""

import contextlib
from dataclasses import dataclass, field
import os
from pathlib import Path
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
from typing import Callable, Dict, Iterable, Iterator, List, Optional, TextIO, Tuple

POLL_S = 0.1
LINE_INTERVAL_S = 10.0  # between progress lines when stderr is not a terminal
# An estimate needs this much time and this share of the work to be based on.
ESTIMATE_AFTER_S = 2.0
ESTIMATE_AFTER_SHARE = 0.15

# The current phase of a step, with its finished and total units; the total is 0 if unknown.
Progress = Tuple[str, int, int]


class SetupError(Exception):
    """The set-up cannot go on; the message says why and what to do, in one line."""


@dataclass
class Step:
    """A command of the set-up. `progress` gets the output that it has written so far."""

    title: str
    command: List[str]
    log: Path
    environment: Dict[str, str] = field(repr=False)
    progress: Callable[[str], Progress] = lambda output: ('', 0, 0)
    shown_lines: int = 30  # of the output, after a failure


class Estimate:
    """Describes a step's progress. The time left follows from the rate in the current phase."""

    def __init__(self) -> None:
        """Start outside any phase."""
        self._phase: Optional[str] = None
        self._since, self._done_before = 0.0, 0

    def describe(self, progress: Progress, now: float) -> str:
        """Return a text such as `downloading 40/150, about 11 s left`."""
        phase, done, total = progress
        if phase != self._phase or done < self._done_before:
            self._phase, self._since, self._done_before = phase, now, done
        if not total:
            return phase
        text = f'{phase} {min(done, total)}/{total}'
        elapsed, advanced = now - self._since, done - self._done_before
        if elapsed < ESTIMATE_AFTER_S or advanced < ESTIMATE_AFTER_SHARE * total or done >= total:
            return text
        return f'{text}, about {max(1, round(elapsed / advanced * (total - done)))} s left'


class Display:
    """One line that is redrawn on a terminal; elsewhere, a new line at intervals."""

    def __init__(self, stream: TextIO, now: float) -> None:
        """Write nothing yet."""
        self._stream, self._written = stream, now
        self._live = stream.isatty() and os.environ.get('TERM') != 'dumb'

    def status(self, text: str, now: float) -> None:
        """Show the current progress."""
        if self._live:
            self._write(f'\r\x1b[K{f"swarm: {text}"[:shutil.get_terminal_size().columns - 1]}')
        elif now - self._written >= LINE_INTERVAL_S:
            self._written = now
            self._write(f'swarm: {text}\n')

    def line(self, text: str) -> None:
        """Write a permanent line."""
        self.clear()
        self._write(f'swarm: {text}\n')

    def clear(self) -> None:
        """Erase the live line."""
        if self._live:
            self._write('\r\x1b[K')

    def _write(self, text: str) -> None:
        """Write without buffering."""
        print(text, end='', file=self._stream, flush=True)


class Running:
    """The process of a step."""

    def __init__(self, step: Step) -> None:
        """Start the command in a process group of its own, so that all of it can be stopped."""
        self.step, self.begin, self._estimate = step, time.monotonic(), Estimate()
        with open(step.log, 'a') as log:
            print(f'$ {shlex.join(step.command)}', file=log, flush=True)
            self._offset = log.tell()
            self.process = subprocess.Popen(
                step.command, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT,
                env=dict(step.environment, PYTHONUNBUFFERED='1'), start_new_session=True)

    def output(self) -> str:
        """Return what the command has written so far."""
        return self.step.log.read_bytes()[self._offset:].decode(errors='replace')

    def describe(self, now: float) -> str:
        """Return the title and the progress."""
        text = self._estimate.describe(self.step.progress(self.output()), now)
        return f'{self.step.title}: {text or f"{now - self.begin:.0f} s"}'

    def stop(self) -> None:
        """Interrupt the command and its children as Ctrl-C would, and wait for it."""
        for number in (signal.SIGINT, signal.SIGKILL):
            if self.process.poll() is None:
                os.killpg(self.process.pid, number)
                with contextlib.suppress(subprocess.TimeoutExpired):
                    self.process.wait(5.0)


def run_steps(*sequences: Iterable[Step]) -> None:
    """
    Run the sequences in parallel, and the steps of each in order.

    A generator is resumed only after its step has succeeded, so it can then write a stamp. If a
    step fails, this stops the others, shows the end of its output and raises SetupError.
    """
    display = Display(sys.stderr, time.monotonic())
    running: Dict[Iterator[Step], Running] = {}

    def advance(sequence: Iterator[Step]) -> None:
        step = next(sequence, None)
        if step is None:
            running.pop(sequence, None)
        else:
            display.line(f'{step.title} ...')
            running[sequence] = Running(step)

    # These signals do not reach the steps' process groups.
    handlers = {number: signal.signal(number, lambda received, frame: sys.exit(128 + received))
                for number in (signal.SIGHUP, signal.SIGTERM)
                if signal.getsignal(number) == signal.SIG_DFL}
    try:
        for steps in sequences:
            advance(iter(steps))
        while running:
            now = time.monotonic()
            display.status(' | '.join(job.describe(now) for job in running.values()), now)
            time.sleep(POLL_S)
            for sequence, job in list(running.items()):
                status = job.process.poll()
                if status:
                    display.clear()
                    print('\n'.join(job.output().splitlines()[-job.step.shown_lines:]),
                          file=sys.stderr)
                    raise SetupError(f'{job.step.title} failed with status {status}; '
                                     f'the whole output is in {job.step.log}')
                if status == 0:
                    display.line(f'{job.step.title}: done in {time.monotonic() - job.begin:.0f} s')
                    advance(sequence)
    finally:
        for job in running.values():
            job.stop()
        for number, handler in handlers.items():
            signal.signal(number, handler)
        display.clear()


def pip_progress(output: str, wanted: int, installed: int) -> Progress:
    """Return pip's progress; `installed` packages have been added to the environment so far."""
    names = re.search(r'^Installing collected packages: (.*)\n', output, re.MULTILINE)
    if names:
        return 'installing', installed, names[1].count(',') + 1
    found = re.findall(r'^(?:Collecting|Processing|Ignoring|Requirement already.* \(from -r) ',
                       output, re.MULTILINE)
    return ('downloading', len(found), wanted) if found else ('', 0, 0)  # uv does not count


def build_progress(output: str) -> Progress:
    """Return the progress of the message build, from the counters of Ninja or Make."""
    counters = re.findall(r'^\[ *(\d+)(?:/(\d+)|%)\] (?!Re-)', output, re.MULTILINE)
    if not counters:
        return 'configuring', 0, 0
    done, total = counters[-1]
    return 'compiling', int(done), int(total or 100)


def counted_progress(output: str) -> Progress:
    """Return the progress of a command that prints lines such as `3/8`."""
    counters = re.findall(r'^(\d+)/(\d+)$', output, re.MULTILINE)
    return ('compiling', int(counters[-1][0]), int(counters[-1][1])) if counters else ('', 0, 0)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How a benchmark is declared and run, and what all of them use: progress, timing, processes."""

from contextlib import AbstractContextManager, contextmanager, ExitStack, suppress
import gc
from importlib import import_module
import json
import multiprocessing
from pathlib import Path
import socket
import subprocess
import sys
import time
from typing import Any, Callable, Iterable, Iterator, List, Optional, Sequence, Tuple

from robot_swarm_orch.evaluation.benchmarks.catalog import BENCHMARKS
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.evaluation.benchmarks.text import report_lines
from robot_swarm_orch.util.error_messages import file_errors

HOST = '127.0.0.1'
MIB = 1 << 20
_ANSWER_S = 60.0


def run_bench(options: object, as_json: bool = False, out: str = '') -> int:
    """Measure and print, also to report.json and report.txt in `out`; 1 if a limit is exceeded."""
    declared = BENCHMARKS[type(options)]
    module = import_module(declared.module)
    folders = [Path(out or declared.out).resolve()] if declared.out else []
    with file_errors(f'--out {out} cannot be written'):
        for folder in folders:
            folder.mkdir(parents=True, exist_ok=True)
    report = module.build_report(options, *folders)
    content = json.dumps(report, indent=2)
    text = '\n'.join(report_lines(report, getattr(module, 'appendix', lambda _: ())(report)))
    for folder in folders:
        (folder / 'report.json').write_text(content + '\n', encoding='utf-8')
        (folder / 'report.txt').write_text(text + '\n', encoding='utf-8')
    print(content if as_json else text)
    return int(isinstance(report, dict) and bool(report.get('broken')))


def tell(text: str) -> None:
    """Print progress, apart from the report."""
    print(text, file=sys.stderr, flush=True)


def timed(function: Callable[..., Any], *arguments: Any, **named: Any) -> Tuple[float, Any]:
    """Return the CPU time of a call in this thread [s], and its result."""
    started_s = time.thread_time()
    result = function(*arguments, **named)
    return time.thread_time() - started_s, result


def side_by_side(function: Callable[..., Any], jobs: Iterable[Sequence[Any]]) -> List[Any]:
    """Return `function(*job)` of each job; two run at a time, each in a new process."""
    with multiprocessing.get_context('spawn').Pool(2, maxtasksperchild=1) as pool:
        return pool.starmap(function, jobs, chunksize=1)


def wait_until(holds: Callable[[], object], for_s: float, failure: str,
               step: Callable[[], object] = lambda: time.sleep(0.1)) -> None:
    """Repeat a step until something holds; raises BenchFailed."""
    end_s = time.monotonic() + for_s
    while not holds():
        if time.monotonic() > end_s:
            raise BenchFailed(f'{failure} within {for_s:g} s')
        step()


def quiet_collector() -> None:
    """Collect garbage as rarely as a fleet's nodes do, or its pauses would be measured."""
    gc.collect()
    gc.freeze()
    gc.set_threshold(50_000, 50, 100)


def resident_mib(pid: Optional[int] = None) -> float:
    """Return the memory of a process, by default this one."""
    import psutil
    return psutil.Process(pid).memory_info().rss / MIB


def family_mib(pid: int) -> float:
    """Return the memory of a process and of all its descendants."""
    import psutil
    process = psutil.Process(pid)
    return sum(resident_mib(one.pid) for one in (process, *process.children(recursive=True)))


def family_cpu_s(pid: Optional[int] = None) -> float:
    """Return the CPU time of a process, by default this one, and of all its descendants."""
    import psutil
    process = psutil.Process(pid)
    return sum(sum(one.cpu_times()[:2]) for one in (process, *process.children(recursive=True)))


def require_no_violation(fleet: Any) -> None:
    """Raise BenchFailed if a `SimFleet` has violated an invariant."""
    if violations := fleet.judges.violations():
        raise BenchFailed(f'the fleet violated invariants: {violations[:5]}')


def free_ports(count: int) -> List[int]:
    """Return ports of this machine that are not in use."""
    with ExitStack() as stack:
        return [stack.enter_context(socket.create_server((HOST, 0))).getsockname()[1]
                for _ in range(count)]


@contextmanager
def running(command: Sequence[str], log: Path) -> Iterator[None]:
    """Run a program during a `with` block."""
    with log.open('a', encoding='utf-8') as file, subprocess.Popen(
            command, stdout=file, stderr=file) as process:
        try:
            yield
        finally:
            process.terminate()


class Child(AbstractContextManager):
    """A process that runs `target(pipe, *arguments)` until `end`, or the end of a `with` block."""

    def __init__(self, name: str, target: Callable[..., None], *arguments: object):
        """Start it; `name` is for error messages."""
        spawn = multiprocessing.get_context('spawn')
        self._name = name
        self.pipe, theirs = spawn.Pipe()
        self._process = spawn.Process(target=target, args=(theirs, *arguments), daemon=True)
        self._process.start()
        theirs.close()  # or its exit would go unnoticed

    def receive(self, expected_s: float = 0.0) -> Any:
        """Return its next message, due after so long; raises BenchFailed."""
        if not self.pipe.poll(expected_s + _ANSWER_S):
            raise BenchFailed(f'the {self._name} process does not respond')
        try:
            return self.pipe.recv()
        except (EOFError, ConnectionError) as error:
            raise BenchFailed(f'the {self._name} process has exited') from error

    def ask(self, question: object) -> Any:
        """Send a message and return the answer."""
        with suppress(BrokenPipeError):  # `receive` reports it
            self.pipe.send(question)
        return self.receive()

    def end(self) -> None:
        """End the process."""
        self._process.kill()
        self._process.join()

    def __exit__(self, *_: object) -> None:
        """End the process."""
        self.end()

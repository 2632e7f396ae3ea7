# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the node of a process until shutdown; reports a failure as one line and an exit code."""

import contextlib
from math import inf
import os
from pathlib import Path
import signal
import sys
import time
import traceback
from types import FrameType
from typing import Any, Callable, List, Optional

import rclpy
from rclpy.executors import (
    Executor, ExternalShutdownException, MultiThreadedExecutor, SingleThreadedExecutor)
from rclpy.lifecycle import TransitionCallbackReturn
from rclpy.signals import SignalHandlerOptions
from robot_swarm_orch.about import resolve_pages
from robot_swarm_orch.errors import ConfigError, GivesWay, StorageError
from robot_swarm_orch.nodes.params import check_files, check_given
from robot_swarm_orch.nodes.process.clock import FollowerClock
from robot_swarm_orch.nodes.process.crash_reports import CrashReports
from robot_swarm_orch.nodes.process.executor_gate import ExecutorGate
from robot_swarm_orch.nodes.process.network_watch import (
    Network, NetworkWatch, PERIOD_S, read_network)
from robot_swarm_orch.nodes.process.rclpy_internals import log_without_source_lines
from robot_swarm_orch.nodes.process.restart import restart_at_exit
from robot_swarm_orch.nodes.process.wait_set import wake_all
from robot_swarm_orch.operations.bringup.middleware import stays_on_host
from robot_swarm_orch.util.clock_skew import NO_SIMULATOR
from robot_swarm_orch.util.clock_steps import StepBackWatch
from robot_swarm_orch.util.exit_deadline import ExitDeadline
from robot_swarm_orch.util.network_state import lacks_address

EXIT_CONFIG, EXIT_STORAGE, EXIT_FAILED = 2, 3, 4
GIVES_WAY = 'SWARM_EXIT_GIVES_WAY'
"""Variable with the exit code of who gives way for now, for whoever starts it again later."""

# A node with a pulse serves its parameters and lifecycle this often [s].
HOST_PERIOD_S = 0.05
# A node that still waits for the simulator's clock after this long says so [s].
SIMULATOR_LATE_S = 20.0
# A node that is asked to end may hand over what others wait for, no longer than this [s].
PARTING_S = 0.5
# A node that its manager shut down answers for so long what state it is in, then it ends [s].
LAST_WORDS_S = 2.0
# Signals to end that come within this time after the first one are the same wish [s].
SECOND_SIGNAL_S = 1.0
# A node that cannot listen on its address tries again when the network changes, or after this [s].
ADDRESS_RETRY_S = 10.0


class _Stop:
    """
    Set by SIGINT and SIGTERM; a second signal has the system's usual effect.

    A terminal and `ros2 launch` may both pass one Ctrl-C on: the second must come a while later.
    """

    def __init__(self, deadline: ExitDeadline) -> None:
        self._deadline = deadline
        self.asked = False
        self._asked_s = 0.0
        for number in (signal.SIGINT, signal.SIGTERM):
            signal.signal(number, self._ask)

    def _ask(self, number: int, frame: Optional[FrameType]) -> None:
        now_s = time.monotonic()
        if not self.asked:
            self.asked, self._asked_s = True, now_s
            self._deadline.start()
        elif now_s - self._asked_s > SECOND_SIGNAL_S:
            signal.signal(number, signal.SIG_DFL)
            os.kill(os.getpid(), number)


def run(make: Callable[[], Any], args: Optional[List[str]] = None) -> int:
    """
    Run the node that `make()` returns until SIGINT, SIGTERM or a failure; return an exit code.

    Errors that a person can mend are one line on stderr; only a fault of the program shows its
    traceback. The process must then exit with that code: `util/exit_deadline.py` enforces it.
    If the network came up too late for the node, that exit runs the command again.
    """
    deadline = ExitDeadline()
    code = _run(make, args, deadline)
    deadline.limit_destructors(code)
    return code


def _run(make: Callable[[], Any], args: Optional[List[str]], deadline: ExitDeadline) -> int:
    stop = _Stop(deadline)
    host = None
    network = read_network()

    def fail(text: str, code: int) -> int:
        deadline.start(code)
        return _complain(host, text, code)

    def restart() -> int:
        deadline.start(EXIT_FAILED)  # should the process hang, or the exec fail, a supervisor acts
        restart_at_exit(lambda: stop.asked)
        return EXIT_FAILED
    try:
        _init(args)
        host = make()
        network &= read_network(network)  # DDS has looked at some moment between the two
        check_given(host, host.site_id)
        host.aftermath = CrashReports(host)
        if reason := _spin(host, stop, network):
            code = restart()
            host.get_logger().warning(f'restarting: {reason}')
            _end(host)
            return code
        deadline.start()
        return _end(host)
    except GivesWay as error:
        return fail(f'configuration: {error}', int(os.environ.get(GIVES_WAY, EXIT_CONFIG)))
    except ConfigError as error:
        if not lacks_address(error):
            return fail(f'configuration: {error}', EXIT_CONFIG)
        _complain(host, f'waiting for the network: {error}', EXIT_CONFIG)
        _await_change(network, stop)
        return 0 if stop.asked else restart()
    except (StorageError, OSError) as error:
        return fail(f'storage: {error}', EXIT_STORAGE)
    except ExternalShutdownException:
        deadline.start()
        return 0
    except Exception as error:
        deadline.start(EXIT_FAILED)  # stderr may block
        with contextlib.suppress(OSError):
            traceback.print_exc()
        code = fail('stopped by an internal error, see above', EXIT_FAILED)
        if host is not None and host.aftermath is not None:
            host.event_log.close()  # its last lines belong to the report
            host.aftermath.crashed(error)
        return code
    finally:
        if host is not None:
            host.close_telemetry()
            if host.network_watch is not None:
                host.network_watch.close()
        rclpy.try_shutdown()


def entry_point(kind: Callable[..., Any], takes_arguments: bool = False) -> Callable[..., None]:
    """Return the `main` of a kind of node; takes_arguments: it is given those of the process."""
    def main(args: Optional[List[str]] = None) -> None:
        given = [sys.argv if args is None else args] * takes_arguments
        sys.exit(run(lambda: kind(*given), args))
    return main


def _init(args: Optional[List[str]]) -> None:
    """Start rclpy; ConfigError for arguments or parameter files that ROS does not understand."""
    check_files(sys.argv if args is None else args)
    log_without_source_lines()
    try:
        rclpy.init(args=args, signal_handler_options=SignalHandlerOptions.NO)
    except RuntimeError as error:  # the base of rclpy's own errors
        raise ConfigError(f'ROS rejected the arguments: {" ".join(str(error).split())}') from error


def step_back(nice: int) -> None:
    """Raise the niceness of all threads to `nice`. Only root could lower a higher one."""
    for thread in _threads():
        with contextlib.suppress(ProcessLookupError):  # it may have ended meanwhile
            os.setpriority(os.PRIO_PROCESS, thread,
                           max(nice, os.getpriority(os.PRIO_PROCESS, thread)))


def wait_for_cores() -> None:
    """
    Let no thread of this process take a core from another one when it wakes (sched(7)).

    Else each message interrupts its sender, for the middleware's thread that receives it.
    """
    for thread in _threads():
        with contextlib.suppress(OSError):  # it has ended, or a sandbox has one policy for all
            if os.sched_getscheduler(thread) == os.SCHED_OTHER:
                os.sched_setscheduler(thread, os.SCHED_BATCH, os.sched_param(0))


def _threads() -> List[int]:
    """Return the ids of all threads: the middleware's began before the parameters were known."""
    return [int(thread) for thread in os.listdir('/proc/self/task')]


def _await_change(network: Network, stop: _Stop) -> None:
    """Wait until the network has something new, or it is time to look a name up again."""
    until_s = time.monotonic() + ADDRESS_RETRY_S
    while not stop.asked and time.monotonic() < until_s and read_network(network) <= network:
        time.sleep(PERIOD_S)


def _spin(host: Any, stop: _Stop, network: Network) -> str:
    """Start the node, and serve it until asked to stop or a restart is due: then return why."""
    executor = _executor(host)
    executor.add_node(host)
    _start(host, stop)
    if host.uses_network() and not stays_on_host(os.environ):
        host.network_watch = NetworkWatch(host, host.polled_node, network)

    def wake() -> None:
        executor.wake()
        wake_all()
    with contextlib.closing(StepBackWatch(wake)):
        reason = _serve(host, executor, stop)
        until_s = time.monotonic() + PARTING_S
        while not host.part() and time.monotonic() < until_s:
            host.pulse.beat()
    executor.remove_node(host)
    return reason


def _start(host: Any, stop: _Stop) -> None:
    """Configure and activate the node, unless a manager does, and set its scheduling."""
    _await_clock(host, stop)
    if host.shared.autostart and not stop.asked:
        for trigger in (host.trigger_configure, host.trigger_activate):
            if trigger() != TransitionCallbackReturn.SUCCESS:
                raise host.failure or ConfigError('the node could not be started, see above')
    if host.shared.nice:
        step_back(host.shared.nice)
    if host.shared.in_batches:
        wait_for_cores()


def _serve(host: Any, executor: Executor, stop: _Stop) -> str:
    """Serve the pulse and the callbacks; return why to restart, '' to end."""
    due_s, gate = 0.0, ExecutorGate(host, executor)
    while not stop.asked and time.monotonic() < host.final_s + LAST_WORDS_S:
        if host.network_watch is not None and (reason := host.network_watch.why_restart()):
            return str(reason)
        if host.pulse is None:
            executor.spin_once(timeout_sec=HOST_PERIOD_S)
            continue
        host.pulse.beat()
        if host.clock.run > host.run:
            host.restart()
        now_s = time.monotonic()
        if now_s >= due_s:
            due_s = now_s + HOST_PERIOD_S
            gate.serve()
    return ''


def _await_clock(host: Any, stop: _Stop) -> None:
    """Open the clock; a node of a simulated fleet cannot be built before it knows the time."""
    host.open_clock()
    late_s = time.monotonic() + SIMULATOR_LATE_S
    while isinstance(host.clock, FollowerClock) and not (host.clock.is_connected or stop.asked):
        time.sleep(0.02)
        host.clock.poll()
        if time.monotonic() > late_s:
            late_s = inf
            host.get_logger().warning(NO_SIMULATOR)


def _executor(host: Any) -> Executor:
    """Return the executor that the parameters ask for."""
    if host.shared.executor == 'multi':
        return MultiThreadedExecutor(context=host.context)
    if host.shared.executor == 'events':
        from rclpy.experimental import EventsExecutor
        return EventsExecutor(context=host.context)
    return SingleThreadedExecutor(context=host.context)


def _end(host: Any) -> int:
    """Bring the robots to rest and take the node down, unless its manager has done that."""
    if host.final_s == inf:
        host.trigger_shutdown()
    host.destroy_node()
    return 0


def _complain(host: Any, text: str, code: int) -> int:
    """Say what is wrong, stop safely, and return the exit code."""
    program = Path(sys.argv[0]).stem.replace('__main__', 'swarm')  # a verb of the command line
    with contextlib.suppress(OSError):  # stderr may be on a full disk; robots must still stop
        print(f'{program}: {resolve_pages(text)}', file=sys.stderr, flush=True)
    if host is not None:
        host.active = False
        host.stop_safely()
    return code

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Ctrl-C while one of this package's programs starts: it ends without a traceback.

Imports take seconds, and a KeyboardInterrupt within one is printed, lost, or turned into an
ImportError by an extension module. Programs that only import this package are not affected.
"""

import os
import signal
import sys
from types import FrameType
from typing import Optional

EXIT_INTERRUPTED = 130
_PACKAGE = 'robot_swarm_orch'
_RETRY_S = 0.01


def end_quietly() -> None:
    """If this process is a node or `swarm`, let Ctrl-C end it until it sets a handler itself."""
    program = running_program()
    if not program:
        return
    if signal.getsignal(signal.SIGINT) is signal.default_int_handler:
        signal.signal(signal.SIGINT, _end_command if program == 'swarm' else _end_node)
    signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGINT])  # see `hold_back`


def hold_back() -> None:
    """Keep Ctrl-C pending across an `exec` of this same program, while Python starts."""
    if running_program():
        signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])


def raise_from_now_on() -> None:
    """Let Ctrl-C raise KeyboardInterrupt again, so that a command can clean up."""
    if signal.getsignal(signal.SIGINT) is _end_command:
        signal.signal(signal.SIGINT, _raise_outside_imports)


def running_program() -> str:
    """Return 'swarm' or the name of the node that this process runs, '' for other programs."""
    arguments = getattr(sys, 'argv', None) or ['']
    if arguments[0] == '-m':
        module = sys.orig_argv[-len(arguments)]
        if module == f'{_PACKAGE}.cli':
            return 'swarm'
        is_node = module.startswith(f'{_PACKAGE}.nodes.') and module.endswith(
            ('_node', '.launch_client'))
        return module if is_node else ''
    name = os.path.basename(arguments[0])
    if name != 'swarm' and not name.endswith('_node'):
        return ''
    try:
        with open(arguments[0], 'rb') as file:
            script = file.read(1024).decode(errors='replace')
    except OSError:
        return ''
    module = 'cli.start' if name == 'swarm' else f'nodes.{name}'
    # The scripts that pip and colcon generate for entry points.
    is_ours = (f'from {_PACKAGE}.{module} import main' in script
               or f"ENTRY-SCRIPT: '{_PACKAGE}" in script.replace('-swarm-', '_swarm_'))
    return name if is_ours else ''


def _end_node(number: int, frame: Optional[FrameType]) -> None:
    os._exit(0)  # as a running node does; nothing is open yet


def _end_command(number: int, frame: Optional[FrameType]) -> None:
    os._exit(EXIT_INTERRUPTED)


def _raise_outside_imports(number: int, frame: Optional[FrameType]) -> None:
    while frame is not None and 'importlib._bootstrap' not in frame.f_code.co_filename:
        frame = frame.f_back
    if frame is None:
        raise KeyboardInterrupt
    signal.signal(signal.SIGALRM, _raise_outside_imports)
    signal.setitimer(signal.ITIMER_REAL, _RETRY_S)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The process of one plugin: `python -m robot_swarm_orch.plugins.worker FD module:name`.

Requests are pickled argument tuples. Each reply is a line of JSON with `answer` or `error`, so the
coordinator never unpickles what a plugin made.
"""

from importlib import import_module
import inspect
import json
from operator import attrgetter
import pickle
from resource import getrusage, RUSAGE_THREAD
import socket
import sys
from time import monotonic, process_time
import traceback
from typing import Callable, Dict, Mapping

_TEXT_MAX = 300


def _load(target: str) -> Callable[..., object]:
    module, _, name = target.partition(':')
    function: Callable[..., object] = attrgetter(name)(import_module(module))
    try:
        inspect.signature(function).bind(None, None)
    except TypeError as error:
        raise TypeError(f'{name} must be a function of two arguments: {error}') from None
    return function


def _describe(error: BaseException) -> str:
    """Return an exception in one line, with the innermost line of the plugin's own code."""
    frames = [frame for frame in traceback.extract_tb(error.__traceback__)
              if frame.filename != __file__ and 'importlib' not in frame.filename]
    where = f' at {frames[-1].filename}:{frames[-1].lineno}' if frames else ''
    return f'{type(error).__name__}: {str(error)[:_TEXT_MAX]}{where}'


def call(function: Callable[..., object], arguments: tuple) -> Dict[str, object]:
    """Call a plugin, and return the reply for the coordinator."""
    before, started_s, cpu_s = getrusage(RUSAGE_THREAD).ru_nvcsw, monotonic(), process_time()
    try:
        answer = function(*arguments)
        if isinstance(answer, Mapping) and all(
                isinstance(text, str) for pair in answer.items() for text in pair):
            answer = dict(answer)
        elif not isinstance(answer, str):
            return {'invalid': repr(answer)[:_TEXT_MAX]}
    except BaseException as error:  # noqa: B036 - sys.exit() in a plugin is a failure like others
        return {'error': _describe(error)}
    # CPU time does not depend on other programs, but misses a sleep or a wait for I/O.
    has_waited = getrusage(RUSAGE_THREAD).ru_nvcsw > before
    return {'answer': answer,
            'took_s': monotonic() - started_s if has_waited else process_time() - cpu_s}


def main() -> None:
    """Load the plugin, and answer calls until the coordinator closes the connection."""
    connection = socket.socket(fileno=int(sys.argv[1]))

    def reply(message: Dict[str, object]) -> None:
        connection.sendall(json.dumps(message).encode() + b'\n')

    try:
        function = _load(sys.argv[2])
    except BaseException as error:  # noqa: B036
        reply({'error': _describe(error)})
        return
    reply({})
    with connection.makefile('rb') as requests:
        while requests.peek(1):
            reply(call(function, pickle.load(requests)))


if __name__ == '__main__':
    main()

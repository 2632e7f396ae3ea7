# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How to start and talk to the worker process that checks site files (`site_editor/`).

The cost of loading a site depends on its geometry, not on the size of its file: crossing lanes
take quadratic time and memory. So gateways and coordinators first load a site that is submitted to
them in a process that has limits and can be killed.
"""

from base64 import b64encode
from itertools import islice
import json
import os
import subprocess
import sys
from typing import Dict, List, Tuple

from robot_swarm_orch.site.versions import Drawing
from robot_swarm_orch.util.codec import pack
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.precedence import PRECEDENCE

LEADER_MEMORY_MB, LEADER_TIME_S = 1500, 120.0
"""What it may take to work out a change of the site that a leader is asked to apply."""

_ONE_THREAD = dict.fromkeys(('OPENBLAS_NUM_THREADS', 'OMP_NUM_THREADS', 'MKL_NUM_THREADS'), '1')
_REFUSED = b'{"refused"'
_GRACE_S = 5.0
_PIECES_AT_ONCE = 500
_NUMBA_FROM_MB = 500


def command(memory_mb: int, niceness: int = 10) -> List[str]:
    """Return the command line of a worker with a memory limit; by default others go first."""
    return [sys.executable, '-m', 'robot_swarm_orch.gateway.site_editor',
            str(memory_mb), str(niceness)]


def environment(memory_mb: int) -> Dict[str, str]:
    """Return the environment of a worker; one with little memory does without Numba's 110 MB."""
    lean = {'NUMBA_DISABLE_JIT': '1'} if memory_mb < _NUMBA_FROM_MB else {}
    return {**os.environ, **_ONE_THREAD, **lean}


def line_of(question: Document, within_s: float) -> bytes:
    """Return a question as a line. The worker ends itself soon after `within_s`, even orphaned."""
    line = bytearray()
    # Not json.dumps: that is one call into C, which holds up the thread that serves stops.
    pieces = json.JSONEncoder().iterencode({**question, 'within_s': within_s + _GRACE_S})
    while some := ''.join(islice(pieces, _PIECES_AT_ONCE)):
        line += some.encode()
        PRECEDENCE.give_way()
    return bytes(line) + b'\n'


def refusal_in(line: bytes) -> str:
    """Return why a worker rejects a question, '' if the line is an answer."""
    return json.loads(line)['refused'] if line.startswith(_REFUSED) else ''


def plan_question(now: Drawing, text: str, robots: Tuple[str, ...] = ()) -> Document:
    """Return the question what the text of a site file changes for a fleet of these robots."""
    return {'do': 'plan', 'text': text, 'now': b64encode(pack(now)).decode(), 'robots': robots}


def why_not_change(now: Drawing, text: str, memory_mb: int = LEADER_MEMORY_MB,
                   within_s: float = LEADER_TIME_S) -> str:
    """Work out a change of the site in a worker; return why it is rejected, '' if it is not."""
    try:
        # At normal priority: the client waits only a few seconds for the leader's answer.
        done = subprocess.run(command(memory_mb, 0), env=environment(memory_mb), timeout=within_s,
                              input=line_of(plan_question(now, text), within_s),
                              stdout=subprocess.PIPE)
    except subprocess.TimeoutExpired:
        return (f'this site takes more than {within_s:g} s to process: simplify it, or start a '
                'new fleet with it')
    except OSError as error:
        return f'the process that checks site files cannot be started: {error}'
    if not done.stdout.endswith(b'\n'):
        return (f'the process that checks site files ended with status {done.returncode}: check '
                'the file with `swarm map check FILE`')
    return refusal_in(done.stdout)

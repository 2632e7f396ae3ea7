# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Gives a test a ROS domain that no other test, demo or process on this machine uses."""

from collections import deque
import fcntl
import os
from pathlib import Path
import random
import tempfile
from typing import Deque

from robot_swarm_orch.operations.bringup.discovery import participants_on

DOMAINS = range(1, 101)
DEFAULTS = ('77', '78')  # of ./swarm and its tests
# A lock covers the time until a fleet has opened its ports; from then on the ports show its use.
LOCKS_KEPT = 6
_locks: Deque[int] = deque()


def free_domain() -> int:
    """Return a domain without DDS participants, locked against tests in other processes."""
    for domain in random.SystemRandom().sample(DOMAINS, len(DOMAINS)):
        if str(domain) in (*DEFAULTS, os.environ.get('ROS_DOMAIN_ID')):
            continue
        path = Path(tempfile.gettempdir()) / f'robot_swarm_orch-test-{os.getuid()}-{domain}.lock'
        lock = os.open(path, os.O_CREAT | os.O_RDWR, 0o600)
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            is_free = not participants_on(domain)
        except BlockingIOError:
            is_free = False
        if is_free:
            _locks.append(lock)
            if len(_locks) > LOCKS_KEPT:
                os.close(_locks.popleft())
            return domain
        os.close(lock)
    raise AssertionError('every ROS domain is in use: look for processes that a test left behind')

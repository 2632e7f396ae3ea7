# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs one task of a gateway (`gateway/sheet_worker.py`), and prints its result.

Standard input has the gateway's pickle of (task, time zone, arguments); an uploaded file is only
bytes in it. The arguments are the limits of memory [MB] and of CPU time [s].
"""

from importlib import import_module, resources
import os
from pathlib import Path
import pickle
import resource
import signal
import sys
import time
import zoneinfo

import psutil
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.order_tools import REJECTED

# The module of each task. Only one is imported: that of the preview takes half a second.
_MODULES = {'preview': 'preview', 'example': 'export', 'export': 'export', 'table': 'export'}
# Coordinators may share this machine. Beside a busy one, this leaves the quarter of a core that
# the timeout in `gateway/sheet_worker.py` assumes.
_NICENESS = 5


def _use_zone(name: str) -> None:
    """Make a zone the local one, by its file: the C library takes an unknown name for UTC."""
    files = [Path(folder, name) for folder in zoneinfo.TZPATH if Path(folder, name).is_file()]
    os.environ['TZ'] = f':{files[0] if files else resources.files("tzdata.zoneinfo") / name}'
    time.tzset()


def _limit_memory(memory_mb: int) -> None:
    """Limit the address space; beyond it, allocations raise MemoryError."""
    used, (_, hard) = psutil.Process().memory_info(), resource.getrlimit(resource.RLIMIT_AS)
    limit = used.vms - used.rss + memory_mb * 10 ** 6
    resource.setrlimit(resource.RLIMIT_AS, (
        limit if hard == resource.RLIM_INFINITY else min(limit, hard), hard))


def main() -> int:
    """Return 0 with the result, or REJECTED with the reason."""
    os.nice(max(0, _NICENESS - os.nice(0)))
    signal.setitimer(signal.ITIMER_PROF, float(sys.argv[2]))  # its signal ends the process
    task, zone, arguments = pickle.load(sys.stdin.buffer)
    run = getattr(import_module(f'{__package__}.{_MODULES[task]}'), task)
    if zone:
        _use_zone(zone)
    _limit_memory(int(sys.argv[1]))
    try:
        sys.stdout.buffer.write(run(**arguments))
        return 0
    except ConfigError as error:
        reason = str(error)
    except MemoryError:
        reason = f'this spreadsheet takes more than {sys.argv[1]} MB of memory: use fewer rows'
    sys.stdout.buffer.write(reason[:2000].encode('utf-8', 'replace'))
    return REJECTED


if __name__ == '__main__':
    sys.exit(main())

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs one task of a gateway (`gateway/order_tools/sheet_worker.py`), and prints its result.

Standard input has the gateway's pickle of (task, time zone, arguments); an uploaded file is only
bytes in it. The argument is a memory limit [MB].
"""

from importlib import resources
import os
from pathlib import Path
import pickle
import resource
import sys
import time
from typing import Callable, Dict
import zoneinfo

import psutil
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.order_tools import REJECTED
from robot_swarm_orch.order_sheets.export import example, export
from robot_swarm_orch.order_sheets.preview import for_page, preview

TASKS: Dict[str, Callable[..., bytes]] = {'preview': preview, 'example': example, 'export': export}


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
    os.nice(5)
    task, zone, arguments = pickle.load(sys.stdin.buffer)
    _use_zone(zone)
    _limit_memory(int(sys.argv[1]))
    try:
        sys.stdout.buffer.write(TASKS[task](**arguments))
        return 0
    except ConfigError as error:
        reason = for_page(str(error))
    except MemoryError:
        reason = f'this spreadsheet takes more than {sys.argv[1]} MB of memory: use fewer rows'
    sys.stdout.buffer.write(reason[:2000].encode('utf-8', 'replace'))
    return REJECTED


if __name__ == '__main__':
    sys.exit(main())

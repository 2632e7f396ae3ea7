# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A real coordinator's record process: it does the writing, and ends with the coordinator."""

from contextlib import suppress
from pathlib import Path
import signal

import psutil
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.coordinator.event_log.chronicle import Chronicle  # noqa: E402,I100
from robot_swarm_orch.coordinator.event_log.chronicle_file import NAME  # noqa: E402
from robot_swarm_orch.nodes.coordinator import record_worker  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind, OrderState  # noqa: E402

pytestmark = [pytest.mark.tier('rotation'), pytest.mark.dds]

LINE = {'name': 'line', 'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0]},
        'edges': [['a', 'b'], ['b', 'c']],
        'places': {'home': ['parking', 'a'], 'near': ['station', 'b'], 'far': ['station', 'c']}}
STARTING_S = 180.0

AS_FOR_A_LARGE_FLEET = """
from robot_swarm_orch.nodes.coordinator import record_process
from robot_swarm_orch.nodes.coordinator_node import main
record_process.ROBOTS_MIN = 1
main()
"""


def is_gone(process):
    with suppress(psutil.NoSuchProcess):
        return process.status() == psutil.STATUS_ZOMBIE
    return True


def test_no_entry_is_lost_when_either_process_is_killed(new_fleet):
    fleet, specs = new_fleet(1, LINE), {}
    for spec in bringup.processes(fleet.plan):
        specs[spec.kind] = spec
        fleet.run_spec(spec, AS_FOR_A_LARGE_FLEET if spec.kind == 'coordinator' else None)
    watcher = fleet.watcher.until_joined()

    def writer():
        """Return the child that has the event log open, and that file."""
        for child in psutil.Process(fleet.processes['coordinator_c1'].pid).children():
            with suppress(psutil.Error):
                paths = [Path(one.path) for one in child.open_files() if one.path.endswith(NAME)]
                if paths and record_worker.__name__ in child.cmdline():
                    return child, paths[0]

    def go(order_id, place):
        watcher.carry_out(Order(order_id, '', OrderKind.GO, '', place))

    first, path = watcher.until(writer, 'the event log has moved', patience_s=STARTING_S)
    first.kill()
    go('one', 'near')
    second, _ = watcher.until(writer, 'it has moved again', patience_s=STARTING_S)
    second.suspend()
    go('two', 'far')
    fleet.end('coordinator_c1', signal.SIGKILL)
    watcher.until(lambda: is_gone(second), 'the process ends with its coordinator')

    fleet.run_spec(specs['coordinator'], AS_FOR_A_LARGE_FLEET)
    third, _ = watcher.until(writer, 'it has moved after the restart', patience_s=STARTING_S)
    go('three', 'near')
    assert fleet.end('coordinator_c1', signal.SIGTERM) == 0 and is_gone(third)
    with Chronicle.of(path.parent) as kept:
        assert kept.reach()[0] == 1 and not kept.gaps()
        assert [kept.order_history(one)[-1].state for one in ('one', 'two', 'three')] == [
            OrderState.DONE] * 3

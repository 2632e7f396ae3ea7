# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench orders`: selects one of its measurements, and times the reading of spreadsheets."""

from datetime import datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory

from robot_swarm_orch.evaluation.benchmarks.catalog import OrdersOptions
from robot_swarm_orch.evaluation.benchmarks.driving import allocation, lane_fill, rack_allocation
from robot_swarm_orch.evaluation.benchmarks.figures import summary
from robot_swarm_orch.evaluation.benchmarks.harness import timed
from robot_swarm_orch.evaluation.benchmarks.services import (
    orders_memory, report_storage, snapshot_pause, state_growth)
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.integrations.sheets.orders import read_orders
from robot_swarm_orch.integrations.sheets.writing import write_table
from robot_swarm_orch.util.documents import Document, Json

_BEGIN = datetime(2026, 12, 24, 6)
_COLUMNS = ('Order', 'From', 'To', 'Priority', 'Deadline', 'Pallet', 'Weight', 'Wave')


def build_report(options: OrdersOptions) -> Json:
    """Return the report of the measurement that was asked for."""
    if options.places:
        return rack_allocation.measure(options.places, options.burst_robots, 60.0, options.seed)
    if options.lanes:
        return lane_fill.measure(options.lanes, options.seed)
    if options.growth:
        return state_growth.measure(options.growth, options.seed)
    with TemporaryDirectory(prefix='swarm-bench-orders-') as name:
        folder = Path(name)
        if options.memory:
            return orders_memory.measure(folder, orders_memory.MemoryBenchOptions(options.memory))
        if options.snapshots:
            return snapshot_pause.measure_sizes(folder, snapshot_pause.SnapshotBenchOptions())
        if options.days:
            return report_storage.measure(folder, report_storage.YearBenchOptions(options.days))
        if options.rows:
            return {'reading_s': {form: _reading_s(str(folder / f'orders.{form}'), options)
                                  for form in ('xlsx', 'csv')}}
    return allocation.build_report(allocation.AllocationBenchOptions(
        options.runs, options.seed, options.burst_robots))


def _reading_s(path: str, options: OrdersOptions) -> Document:
    """Write orders to a file; return the CPU time of reading it."""
    write_table(path, _COLUMNS, (
        [f'{number:06}', f'storage_{number % 40:02}_{number % 23:02}', f'station_{number % 12:02}',
         100 + number % 3, _BEGIN + timedelta(seconds=36 * number), f'PAL-{number:08}',
         200.5 + number % 800, f'W{number // 300}'] for number in range(options.rows)))
    found = read_orders(path, _BEGIN)
    if len(found.orders) != options.rows or found.problems:
        raise BenchFailed(f'{len(found.orders)} of {options.rows} orders were read from {path}')
    return summary([timed(read_orders, path, _BEGIN)[0] for _ in range(options.runs)])

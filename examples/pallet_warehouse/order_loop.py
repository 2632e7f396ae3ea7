# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Enters the stock of shift.yaml into a running fleet, and repeats its regular flows."""

from concurrent.futures import ThreadPoolExecutor
from itertools import count, cycle
from pathlib import Path
import signal
import subprocess
import sys

from robot_swarm_orch.api import Client, new_order
import yaml


def command(*arguments):
    """Run a `swarm` command; repeat it if it fails, as it can while the fleet starts."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())  # so that the command ends too
    if all(subprocess.call(['swarm', *arguments, '--site', 'pallets', '--timeout', '90'])
           for _ in range(5)):
        sys.exit(f'swarm {arguments[0]} failed five times, so no orders are submitted')
    signal.signal(signal.SIGTERM, signal.SIG_DFL)


def repeat(fleet, flows, numbers):
    """Submit the order of each flow in turn; a pallet that arrives gets the next number."""
    for turn, flow in enumerate(cycle(flows), 1):
        load_id = f'PAL-{next(numbers)}' if flow['pick'] == 'receiving' else ''
        order = new_order(pick=flow['pick'], drop=flow['drop'], load_id=load_id,
                          order_id=f'{flow["order_id"]}-{turn}')
        fleet.submit(order)
        status = fleet.wait(order.order_id)
        print(order.order_id, status.state.name, 'by', status.robot, flush=True)


def main():
    """Keep one order open for the bulk lane, and one for the rack and the staging lane."""
    shift = yaml.safe_load(Path(__file__).with_name('shift.yaml').read_text())
    stock = [f'{place}={load}' for place, load in shift['pallets']['stock'].items()]
    command('occupy', *stock)
    if 'agv1' in sys.argv:
        command('enrol', 'agv1', 'park_3')
    flows, numbers = [flow for flow in shift['orders'] if 'every_s' in flow], count(100)
    bulk = [flow for flow in flows if flow['order_id'].startswith('bulk')]
    with Client('ros://pallets') as fleet, ThreadPoolExecutor() as pool:
        list(pool.map(lambda some: repeat(fleet, some, numbers),
                      (bulk, [flow for flow in flows if flow not in bulk])))


if __name__ == '__main__':
    main()

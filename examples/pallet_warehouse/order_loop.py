# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Enters the stock of shift.yaml into a running fleet, and repeats its regular flows."""

from concurrent.futures import ThreadPoolExecutor
from itertools import count, cycle
from pathlib import Path
import subprocess

from robot_swarm_orch.api import Client, new_order
import yaml


def repeat(fleet, flows, numbers):
    """Submit the order of each flow in turn; a pallet that arrives gets the next number."""
    for flow in cycle(flows):
        load_id = f'PAL-{next(numbers)}' if flow['pick'] == 'receiving' else ''
        order = new_order(pick=flow['pick'], drop=flow['drop'], load_id=load_id)
        fleet.submit(order)
        status = fleet.wait(order.order_id)
        print(flow['order_id'], status.state.name, 'by', status.robot, flush=True)


def main():
    """Keep one order open for the bulk lane, and one for the rack and the staging lane."""
    shift = yaml.safe_load(Path(__file__).with_name('shift.yaml').read_text())
    stock = [f'{place}={load}' for place, load in shift['pallets']['stock'].items()]
    subprocess.run(['swarm', 'occupy', *stock, '--site', 'pallets', '--timeout', '120'],
                   check=True)
    flows, numbers = [flow for flow in shift['orders'] if 'every_s' in flow], count(100)
    bulk = [flow for flow in flows if flow['order_id'].startswith('bulk')]
    with Client('ros://pallets') as fleet, ThreadPoolExecutor() as pool:
        list(pool.map(lambda some: repeat(fleet, some, numbers),
                      (bulk, [flow for flow in flows if flow not in bulk])))


if __name__ == '__main__':
    main()

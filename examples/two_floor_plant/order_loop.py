# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Repeats the orders of shift.yaml in a running fleet for some seconds, and confirms them."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
import sys
import time

from robot_swarm_orch.api import Client, new_order, wait_in, Work
from robot_swarm_orch.types import Confirm
import yaml


def repeat(fleet, flows, until_s):
    """Submit the orders of some flows in turn until a time; return whether all were done."""
    while time.monotonic() < until_s:
        for flow in flows:
            confirm = Confirm(**flow['confirm']) if 'confirm' in flow else None
            order = new_order(pick=flow['pick'], drop=flow['drop'], robot=flow.get('robot', ''),
                              work=Work(confirm=confirm))
            fleet.submit(order)
            for status in fleet.watch(order.order_id):
                if wait := wait_in(status.reason):
                    fleet.confirm(order.order_id, wait)
            print(flow['order_id'], status.state.name, 'by', status.robot, flush=True)
            if status.state.name != 'DONE':
                return False
    return True


def main():
    """Keep one order open for each robot that orders name, and one for the forklifts."""
    until_s, by_robot = time.monotonic() + float(sys.argv[1]), {}
    for flow in yaml.safe_load(Path(__file__).with_name('shift.yaml').read_text())['orders']:
        if 'every_s' in flow:
            by_robot.setdefault(flow.get('robot'), []).append(flow)
    with Client('ros://plant') as fleet, ThreadPoolExecutor(len(by_robot)) as pool:
        return not all(pool.map(lambda flows: repeat(fleet, flows, until_s), by_robot.values()))


if __name__ == '__main__':
    sys.exit(main())

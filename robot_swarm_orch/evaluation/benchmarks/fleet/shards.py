# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench shards`: what a site that is flooded with orders takes from another on one machine.

Two shards of three coordinators each, on domains of their own. The quiet one gets an order after
another at a steady rate, each timed from handing it in to ACCEPTED. The other one gets its usual
rate and ten times as much, in turns, from a process of its own. Windows of both kinds alternate,
so that what else happens on the machine meets both.
"""

from contextlib import closing
import gc
import multiprocessing
from pathlib import Path
import time
from typing import Dict, List

from robot_swarm_orch.evaluation.benchmarks.catalog import ShardBenchOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above, summary
from robot_swarm_orch.evaluation.benchmarks.fleet.swarm_group import Client, SwarmGroup
from robot_swarm_orch.evaluation.benchmarks.harness import Child, tell
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed, Timers
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Order

RATIO_MAX = 1.2  # p99 of a commit in the quiet shard, with its neighbour flooded over calm
FLOOD = 10
_PATIENCE_S = 10.0
_WARM_S = 2.0  # of each window, not counted: the other shard's queue fills or drains


def build_report(options: ShardBenchOptions, folder: Path) -> dict:
    """Start both shards, and measure."""
    quiet = SwarmGroup(folder / 'quiet', Timers(), seed=options.seed, site_id='quiet',
                       domain=options.domains[0])
    busy = SwarmGroup(folder / 'busy', Timers(), seed=options.seed + 1, site_id='busy',
                      domain=options.domains[1])
    gc.collect()
    gc.freeze()
    with closing(quiet), closing(busy):
        quiet.open()
        busy.open()
        return _report(options, _measure(options, quiet, busy))


def _measure(options, quiet, busy) -> Dict[str, dict]:
    """Return the times of commits in the quiet shard, and the busy one's rate, of each kind."""
    spawn = multiprocessing.get_context('spawn')
    rate, accepted = spawn.Value('d', options.rate_per_s), spawn.Value('L', 0)
    found = {kind: {'commit_s': [], 'busy_per_s': []} for kind in ('calm', 'flooded')}
    with quiet.client() as client, \
            Child('flood', _flood, rate, accepted, busy.plan, options.seed) as flooder:
        for number in range(2 * options.windows):
            kind = ('calm', 'flooded')[number % 2]
            rate.value = options.rate_per_s * (FLOOD if kind == 'flooded' else 1)
            _window(options, client, quiet.order, _WARM_S)
            before, began_s = accepted.value, time.monotonic()
            found[kind]['commit_s'] += _window(options, client, quiet.order,
                                               options.window_s - _WARM_S)
            found[kind]['busy_per_s'].append(
                (accepted.value - before) / (time.monotonic() - began_s))
            if flooder.pipe.poll():  # it never sends, so its end is closed
                raise BenchFailed('the process that floods the other shard has exited')
            tell(f'window {number + 1} of {2 * options.windows}, {kind}')
    return found


def _window(options, client: Client, order_of, for_s: float) -> List[float]:
    """Hand orders in at a steady rate for a while; return how long each commit took [s]."""
    times, due_s, end_s = [], time.monotonic(), time.monotonic() + for_s
    while due_s < end_s:
        client.hear(max(0.0, due_s - time.monotonic()))
        if time.monotonic() < due_s:
            continue
        times.append(client.commit([order_of()], _PATIENCE_S))
        due_s = max(due_s + 1.0 / options.rate_per_s, time.monotonic())
    return times


def _flood(_, rate, accepted, plan, seed) -> None:
    """Hand orders in at a rate that changes, and count those that are accepted."""
    site = load_site(plan.site_file)
    client, stream = Client(plan.site_id, site.node_count, plan.domain), OrderStream(
        site, seed, 0)
    number, due_s, boot = 0, time.monotonic(), f'flood{time.time_ns()}'
    while True:
        accepted.value += len(client.accepted(max(0.0, due_s - time.monotonic())))
        now_s = time.monotonic()
        while due_s <= now_s:
            number += 1
            order, name = stream.next(), f'{boot}-{number}'
            client.send(Order(name, name, order.kind, order.pick, order.drop))
            due_s += 1.0 / rate.value


def _report(options, found) -> dict:
    """Return the figures, and whether the bound was kept."""
    kinds = {kind: {'commit_s': summary(values['commit_s']),
                    'busy_per_s': round(sum(values['busy_per_s']) / options.windows, 1)}
             for kind, values in found.items()}
    ratio = {name: kinds['flooded']['commit_s'][name] / kinds['calm']['commit_s'][name]
             for name in ('p50', 'p99')}
    return {'rate_per_s': options.rate_per_s, 'flood': FLOOD, 'windows': options.windows,
            'window_s': options.window_s, **kinds, 'ratio': ratio, 'bound': RATIO_MAX,
            'kept': ratio['p99'] <= RATIO_MAX,
            'broken': above('commit p99 beside a flood over that without', ratio['p99'],
                            RATIO_MAX)}

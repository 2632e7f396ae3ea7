# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench gateway --robots N`: the demo's fleet drives, and clients hear of orders.

What the clients should hear is heard here too, on the leader's own topic: its words bear the time
at which it said them, right after their commit.
"""

from pathlib import Path
import time

from robot_swarm_orch.evaluation.benchmarks.fleet.rig import FleetClient, Rig, UNLIMITED
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.services.gateway_moving import (
    bustle, moving_report, MovingBenchOptions, Span, work)
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.types import OrderState

_OPEN_S = 60.0
_FILL_PER_S = 20.0
_TAIL_S = 2.0  # for the last events to reach the clients


class Witness(FleetClient):
    """Notes when the leader told what: (order id, log index) -> [s, steady clock]."""

    def __init__(self, rig: Rig):
        """Join ROS."""
        super().__init__(rig)
        self.stamps = {}

    def orders(self, now_s):
        """Return none: they come over HTTP."""
        return ()

    def hear_sent(self, sent_s, status):
        """Note an order's state; a repetition is no news, a refusal is no event."""
        if status.state not in (OrderState.REFUSED, OrderState.UNKNOWN):
            self.stamps.setdefault((status.order_id, status.seq), sent_s)

    def span(self, requests, rate_per_s):
        """Hand requests in at a rate while the fleet is heard; return (Span, Load)."""
        for_s = len(requests) / rate_per_s
        with self.rig.load(0, requests, rate_per_s) as load:
            load.receive()
            before = self.watch.all_metrics()
            moving = self.go_on(for_s)
            counted = self.watch.all_metrics().since(before).counters
            return (Span(counted.get('ticks', 0), counted.get('tick_overruns', 0), moving),
                    load.receive(for_s))


def measure(options: MovingBenchOptions, folder: Path) -> dict:
    """Run the calm span and the one that is told; return the figures."""
    with Rig(folder, options.robots, [UNLIMITED]) as rig, Witness(rig) as fleet:
        fleet.wait_until_ready()
        stream = OrderStream(rig.site, 1, options.robots)
        fleet.span(work(stream, round(1.5 * options.robots)), _FILL_PER_S)
        fleet.go_on(options.warm_s)
        count = max(1, round(options.work_per_s * options.duration_s))
        calm, _ = fleet.span(work(stream, count), count / options.duration_s)
        tell('the baseline measurement is done')
        with rig.audience(options.websockets, options.server_sent) as audience:
            fleet.go_on(1.0)
            audience.wait_until_open(_OPEN_S)
            meter, begun_s = rig.meter(), time.monotonic()
            fleet.stamps.clear()
            told, load = fleet.span(bustle(stream, options), options.rate_per_s)
            cores = meter()
            fleet.go_on(_TAIL_S)
            stamps = {key: sent_s for key, sent_s in fleet.stamps.items()
                      if begun_s <= sent_s < begun_s + options.duration_s}
            report = audience.finish(stamps)
    return {**moving_report(load, report, stamps, {'calm': calm, 'told': told}, options),
            'cores': cores}

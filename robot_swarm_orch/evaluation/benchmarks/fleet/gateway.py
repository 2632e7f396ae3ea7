# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench gateway`: three coordinators, a gateway before them, and orders over HTTP."""

import asyncio
from pathlib import Path

from robot_swarm_orch.evaluation.benchmarks.catalog import GatewayOptions
from robot_swarm_orch.evaluation.benchmarks.fleet import gateway_kill, gateway_moving
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import get, Rig, UNLIMITED
from robot_swarm_orch.evaluation.benchmarks.harness import HOST, tell
from robot_swarm_orch.evaluation.benchmarks.services.gateway import (
    GatewayBenchOptions, hand_in, order_bodies, report)
from robot_swarm_orch.evaluation.benchmarks.services.gateway_kill import KillBenchOptions
from robot_swarm_orch.evaluation.benchmarks.services.gateway_moving import MovingBenchOptions
from robot_swarm_orch.evaluation.benchmarks.services.webhook_receivers import WebhookReceivers
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.util.documents import Document

_SETTLE_S = 5.0


def build_report(options: GatewayOptions, folder: Path) -> Document:
    """Return the report of the measurement that was asked for."""
    if options.kills:
        return gateway_kill.measure(
            KillBenchOptions(options.sockets, options.kills, options.rate_per_s or 50.0), folder)
    if options.robots:
        return gateway_moving.measure(MovingBenchOptions(
            options.robots, rate_per_s=options.rate_per_s or 120.0, duration_s=options.duration_s),
            folder)
    load = GatewayBenchOptions(options.rate_per_s or 300.0, options.duration_s,
                               options.connections, options.p99_max_s)
    if not options.webhooks:
        return _measure(load, folder, {})
    with WebhookReceivers(folder / 'webhooks', options.webhooks) as box:
        return {**_measure(load, folder, box.parameters), 'letters': box.taken()}


def _measure(options, folder, parameters) -> dict:
    """Hand orders in; return the figures."""
    with Rig(folder, gateways=[{**UNLIMITED, **parameters}]) as rig:
        tell('ready')
        token, cores, stream = rig.token(), rig.meter(), OrderStream(rig.site, 1, 0)
        load = asyncio.run(hand_in(
            HOST, rig.ports[0], token, order_bodies(iter(stream.next, None)), options))
        figures = {**report(load, options), 'cores': cores()}

        def is_counted():
            content = get(rig.ports[0], '/fleet', token)[1]
            return content and content['orders_waiting'] == figures['accepted']
        try:
            rig.until(is_counted, 'the leader did not count all accepted orders', _SETTLE_S)
        except BenchFailed as error:
            figures['broken'].append(str(error))
    return figures

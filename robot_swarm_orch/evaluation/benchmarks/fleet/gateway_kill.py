# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench gateway --kill N`: a gateway with many WebSockets is killed while orders go on.

Two gateways serve three coordinators. Orders come in at the second; at the first, which has the
limits that any user gets, clients listen on WebSockets. It is killed and, after the second that
`ros2 launch` waits too, started again.
"""

from itertools import islice
from pathlib import Path
import time

from robot_swarm_orch.evaluation.benchmarks.fleet.rig import Rig, UNLIMITED
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.services.gateway import order_bodies
from robot_swarm_orch.evaluation.benchmarks.services.gateway_kill import (
    kill_report, KillBenchOptions)
from robot_swarm_orch.sim.orders import OrderStream

RESPAWN_S = 1.0  # as launch_actions.Keeper
_OPEN_S = 60.0


def measure(options: KillBenchOptions, folder: Path) -> dict:
    """Hand orders in and kill; return the figures."""
    with Rig(folder, gateways=[{}, UNLIMITED]) as rig, rig.audience(options.sockets) as audience:
        audience.wait_until_open(_OPEN_S)
        tell('all clients connected')
        cores, killed_s = rig.meter(), []
        orders = islice(iter(OrderStream(rig.site, 1, 0).next, None),
                        round(options.rate_per_s * options.duration_s))
        with rig.load(1, list(order_bodies(orders)), options.rate_per_s) as load:
            first_s = load.receive()
            for kill_s in options.kills_s:
                time.sleep(max(0.0, first_s + kill_s - time.monotonic()))
                killed_s.append(rig.kill('gateway'))
                time.sleep(RESPAWN_S)
                rig.start('gateway')
                tell(f'killed {len(killed_s)} of {options.kills}')
            handed_in = load.receive(options.duration_s)
        rig.check()
        return {**kill_report(handed_in, audience.finish({}), killed_s, options), 'cores': cores()}

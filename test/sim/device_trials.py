# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Fleets whose doors and lifts fail while leaders die."""

import random

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.world import WorldOptions

OPTIONS = FleetOptions(
    robot=RobotConfig(scan_required=False, speed_mps=2.5, acceleration_mps2=2.0, brake_mps2=2.5),
    scans=False, world=WorldOptions(pick_s=1.5, drop_s=1.5))


def fail_and_check(cluster, seed, within_s):
    """Let devices and leaders fail; then four more orders have to be done in time, safely."""
    rng = random.Random(seed)
    for _ in range(6):
        cluster.run(rng.uniform(4.0, 10.0))
        cluster.doors.fail(rng, cluster.now_s, rng.uniform(3.0, 15.0))
        if rng.random() < 0.5 and (leader := cluster.leader()):
            cluster.kill_replica(leader)
            cluster.run(2.0)
            cluster.start_replica(leader)
    before = len(cluster.client.done_s)
    cluster.run(within_s, until=lambda: len(cluster.client.done_s) >= before + 4)
    assert cluster.judges.violations() == []
    assert len(cluster.client.done_s) >= before + 4, 'somebody waits for ever'

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real processes on DDS, each robot in its own, and the commands that stop and release them."""

from pathlib import Path

from fleet_rig import Fleet, PATIENCE_S
from robot_swarm_orch.operations import bringup


class StopFleet(Fleet):
    """A simulated fleet with one process for each robot."""

    def __init__(self, folder, robots, **plan):
        super().__init__(folder, robots, robots_per_process=1, **plan)
        self.robots = list(self.plan.robots)
        self.coordinator_names, self.edge_names = (
            [spec.name for spec in bringup.processes(self.plan) if spec.executable == kind]
            for kind in ('coordinator_node', 'edge_node'))

    def estop(self, *words, timeout_s=30):
        """Return exit status and output of `swarm estop`."""
        return self.swarm('estop', *words, timeout_s=timeout_s)

    def publish_once(self):
        """Stop the fleet with one message."""
        self.run_python('once', Path(__file__).with_name('publish_once.py'),
                        f'/fleet/{self.site.name}/emergency_stop')
        assert self.processes.pop('once').wait(PATIENCE_S) == 0, self.said('once')

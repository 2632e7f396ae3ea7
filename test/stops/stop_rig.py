# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real processes on DDS, each robot in its own, and the commands that stop and release them."""

import os
from pathlib import Path
import subprocess
import sys

sys.path.append(str(Path(__file__).resolve().parent.parent / 'nodes'))
from fleet_rig import Fleet  # noqa: E402
from robot_swarm_orch import bringup  # noqa: E402


class StopFleet(Fleet):
    """A simulated fleet on real time."""

    def __init__(self, folder, robots, coordinators=('c1',), **drawing):
        super().__init__(folder, robots, **drawing)
        self.plan = bringup.simulated_fleet(
            self.plan.site_file, robots, data_dir=str(folder), coordinators=coordinators, seed=1,
            robots_per_process=1)
        self.robots = list(self.plan.robots)
        self.coordinator_names, self.edge_names = (
            [spec.name for spec in bringup.processes(self.plan) if spec.executable == kind]
            for kind in ('coordinator_node', 'edge_node'))

    def _python(self, *arguments):
        return subprocess.run(
            [sys.executable, *arguments], capture_output=True, text=True, timeout=120,
            env=bringup.one_host_environment(os.environ, self.domain))

    def estop(self, *words, timeout_s=30):
        """Return exit status and output of `swarm estop`."""
        done = self._python('-m', 'robot_swarm_orch.cli', 'estop', '--site', self.site.name,
                            '--timeout', str(timeout_s), *words)
        return done.returncode, done.stdout + done.stderr

    def publish_once(self):
        """Stop the fleet with one message; return when [ns], and how many had been discovered."""
        done = self._python(str(Path(__file__).with_name('publish_once.py')),
                            f'/fleet/{self.site.name}/emergency_stop')
        assert done.returncode == 0, done.stderr
        return tuple(map(int, done.stdout.split()[-2:]))

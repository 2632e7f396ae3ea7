# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Records positions, batteries and activities of the robots during a run."""

from typing import List

import numpy as np
from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.network.client.waiting import is_waiting
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.result import Sample

_SAMPLES_MAX = 4000


class Recorder:
    """Keeps totals for each robot, and samples that are thinned out as a run gets long."""

    def __init__(self, fleet: ScenarioFleet):
        """Take the first sample."""
        self._fleet = fleet
        self._battery, self._time_s = fleet.world.battery.copy(), fleet.now_s
        self._calls, self._every = 0, 1
        self.battery_min = self._battery.copy()
        self.waited_s = np.zeros(len(fleet.robots))
        self.samples: List[Sample] = []
        self.sample()

    def sample(self, is_last: bool = False) -> None:
        """Look at the robots."""
        fleet, world = self._fleet, self._fleet.world
        activity = tuple(map(self._activity, fleet.robots.values()))
        self.waited_s += [(fleet.now_s - self._time_s) * (one == 'waiting') for one in activity]
        self._battery, self._time_s = world.battery.copy(), fleet.now_s
        np.minimum(self.battery_min, self._battery, out=self.battery_min)
        if self._calls % self._every == 0 or is_last:
            if len(self.samples) == _SAMPLES_MAX:
                self.samples, self._every = self.samples[::2], 2 * self._every
            self.samples.append(Sample(
                round(fleet.now_s, 2), tuple(world.x.tolist()), tuple(world.y.tolist()),
                tuple(world.battery.tolist()), activity))
        self._calls += 1

    def _activity(self, robot: SimRobot) -> str:
        world, index, report = self._fleet.world, robot.index, robot.report
        if abs(world.v[index]) > STILL_MPS or abs(world.w[index]) > STILL_MPS:
            return 'driving'
        if robot.agent is None:
            return 'offline'
        if world.battery[index] > self._battery[index]:
            return 'charging'
        if world.load(index).status.is_active:
            return 'working'
        return 'waiting' if report is not None and (
            is_waiting(report) or report.order_id) else 'idle'

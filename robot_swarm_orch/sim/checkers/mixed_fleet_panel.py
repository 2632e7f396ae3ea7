# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""All invariant checkers, for fleets with VDA 5050 vehicles or robots of different speeds."""

from typing import Any

from robot_swarm_orch.config import safe_stop_bound_s
from robot_swarm_orch.coordinator.outputs import Outputs as CoordinatorOutputs
from robot_swarm_orch.sim.checkers.strict_panel import StrictJudges


class VehicleCheckers(StrictJudges):
    """All checkers, except that leases do not bound the motion of robots that finish the base."""

    def __init__(self, cluster: Any):
        """Judge a mixed fleet; the robot that brakes longest sets the time to rest."""
        super().__init__(cluster)
        self.authentication, options = cluster.authentication, cluster.options
        loaded = [cluster.site.loaded_limits(name).applied_to(options.own.get(name, options.robot))
                  for name in cluster.world.robots]
        longest_s = max(safe_stop_bound_s(config, options.coordinator)
                        for config in (options.robot, *options.own.values(), *loaded))
        more_s = longest_s - safe_stop_bound_s(options.robot, options.coordinator)
        self.rest.bound_s += more_s

    def spoke(self, name: str, outputs: CoordinatorOutputs) -> None:
        """Look at what leaves a coordinator; a sole one leads within the step of its start."""
        if outputs.lease is not None and len(self.cluster.hosts) == 1:
            self._look_at_links()
        super().spoke(name, outputs)

    def _finishes_base(self, robot: str) -> bool:
        return robot in self.cluster.bought or self.cluster.config_of(robot).finish_base

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Shows the loads in racks with levels and in deep lanes.

Each model slows Gazebo's server. So many places share one, which is replaced when they change.
"""

from functools import cached_property
from itertools import count
from typing import Dict, Iterable, Set

from robot_swarm_orch.sim.gazebo import sdf
from robot_swarm_orch.sim.gazebo.engine import Engine
from robot_swarm_orch.sim.gazebo.visuals import props
from robot_swarm_orch.sim.gazebo.visuals.assets import temporary_assets
from robot_swarm_orch.sim.gazebo.visuals.layout import Layout
from robot_swarm_orch.sim.gazebo.visuals.mesh import frame
from robot_swarm_orch.sim.gazebo.visuals.storage import load_poses

_PLACES_PER_MODEL = 32


class StoredLoads:
    """The models of the loads at rest in one loaded world."""

    def __init__(self, engine: Engine, layout: Layout, size_m: float):
        """Begin with empty storage; size_m: the radius of a round robot for these loads."""
        self.poses = load_poses(layout)
        self._engine, self._size_m = engine, size_m
        self._group_of = {name: at // _PLACES_PER_MODEL for at, name in enumerate(self.poses)}
        self._shown: Set[str] = set()
        self._models: Dict[int, str] = {}
        self._numbers = count(1)

    @cached_property
    def _geometry(self) -> str:
        mesh, cartons = props.load(self._size_m)
        mesh.add(cartons, frame(0.0, 0.0, 0.0, 0.0))
        return temporary_assets().mesh('stored', mesh)

    def show(self, places: Iterable[str]) -> None:
        """Show a load at these places and at no others."""
        wanted = self.poses.keys() & places
        for group in sorted({self._group_of[name] for name in wanted ^ self._shown}):
            old = self._models.pop(group, None)
            poses = sorted(self.poses[name] for name in wanted if self._group_of[name] == group)
            if poses:
                self._models[group] = f'swarm_stock{next(self._numbers)}'
                self._engine.bring(sdf.document(sdf.static_model(self._models[group], [
                    sdf.visual(f'load{number}', self._geometry, sdf.pose(xyz, yaw))
                    for number, (*xyz, yaw) in enumerate(poses)])))
            if old is not None:
                self._engine.take(old)
        self._shown = wanted

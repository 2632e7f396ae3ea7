# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A parsed robot description."""

from dataclasses import dataclass, field
from functools import cached_property
from math import ceil, hypot
from typing import Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site.description.outline import outline_of
from robot_swarm_orch.site.description.parts import Joint, Polygon, Visual


@dataclass(frozen=True)
class Description:
    """
    A robot as its URDF describes it.

    source: the file, or the name of a bundled robot. urdf: the text, with xacro expanded and the
    meshes that were found as file:// URIs. root: the link without a parent. base: the frame of
    visuals, collisions and footprint: base_footprint, else base_link, else the root. joints:
    parents before their children.
    """

    name: str
    source: str
    urdf: str = field(repr=False)
    root: str
    base: str
    joints: Tuple[Joint, ...] = field(repr=False)
    visuals: Tuple[Visual, ...] = field(repr=False)
    collisions: Tuple[Visual, ...] = field(repr=False)
    mass_kg: float

    @cached_property
    def footprint(self) -> Polygon:
        """Return a convex polygon around all collision geometry, clockwise; or ConfigError."""
        try:
            return outline_of(self.collisions)
        except ConfigError as error:
            raise ConfigError(f'cannot derive a footprint from {self.source}: {error}, or give '
                              'the robot type a `footprint` in the site file') from error

    @property
    def radius_m(self) -> float:
        """Return the circle around the footprint, rounded up to whole centimeters."""
        return ceil(100.0 * max(hypot(*corner) for corner in self.footprint) - 1e-6) / 100.0

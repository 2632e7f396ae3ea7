# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Arguments and results of the roadmap generator."""

from typing import NamedTuple, Optional, Tuple

from robot_swarm_orch.maps.findings import Finding
from robot_swarm_orch.site.model import Shelf
from robot_swarm_orch.util.documents import Document

__all__ = ['Finding', 'PlacePose', 'Roadmap']


class PlacePose(NamedTuple):
    """Where a robot's center stands at a place, and which way it faces [map frame]."""

    name: str
    kind: str
    x_m: float
    y_m: float
    yaw_deg: Optional[float] = None
    shelf: Shelf = Shelf()


class Roadmap(NamedTuple):
    """The content of a site file, and what its user should look at."""

    mapping: Document
    findings: Tuple[Finding, ...]

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Robot descriptions (URDF, xacro): the one source of models for Gazebo and RViz, and of footprints.

model.py and parts.py hold the values, urdf.py parses them, files.py finds files, outline.py and
meshes.py derive the footprint, scaling.py fits a bundled robot to another footprint, and
catalog.py chooses the description of a robot.
"""

from robot_swarm_orch.site.description.catalog import BUNDLED, description_of, load_description
from robot_swarm_orch.site.description.model import Description
from robot_swarm_orch.site.description.parts import Joint, Visual

__all__ = ['BUNDLED', 'Description', 'Joint', 'Visual', 'description_of', 'load_description']

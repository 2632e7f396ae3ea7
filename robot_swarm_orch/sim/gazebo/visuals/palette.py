# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The materials of the generated scenery."""

from robot_swarm_orch.sim.gazebo.visuals.mesh import Material

CONCRETE = Material(0.76, 0.76, 0.75, 'concrete')
CLADDING = Material(0.90, 0.91, 0.92, 'cladding')
SHUTTER = Material(0.25, 0.45, 0.72, 'shutter')
WALL = Material(0.78, 0.77, 0.74)
GLASS = Material(0.70, 0.85, 0.97)
STEEL = Material(0.55, 0.58, 0.62)
DARK = Material(0.17, 0.19, 0.22)
BLUE = Material(0.13, 0.30, 0.58)
ORANGE = Material(0.93, 0.43, 0.08)
YELLOW = Material(0.96, 0.78, 0.10)
WHITE = Material(0.96, 0.96, 0.95)
LANE = Material(0.55, 0.57, 0.59)
WOOD = Material(0.76, 0.62, 0.42)
CARTON = Material(0.88, 0.69, 0.46, 'carton')
GOODS = (CARTON, CARTON, Material(0.78, 0.60, 0.40, 'carton'),
         Material(0.97, 0.97, 0.97, 'carton'), Material(0.30, 0.50, 0.75, 'shutter'))

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What Gazebo's window shows: the building, racks, equipment, robots and loads.

Detail is merged into a few generated meshes, which only renderers read. The physics sees none of
it, and Gazebo's server has no more entities than with plain boxes.
"""

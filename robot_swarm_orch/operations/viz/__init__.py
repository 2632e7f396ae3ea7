# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Visualization without ROS: the shapes that `nodes/viz_node.py` publishes for RViz.

Reading order: `shapes.py` (the vocabulary), `overview.py` and `labels.py` (size and position of
text), `alarms.py` (what a person must see), `paths.py` (from roadmap nodes to lines and dots),
`scene.py` (the fleet as it is now), `focus.py` (one robot in detail), `roadmap.py` (what stands
still), `stage.py` (what a viewer makes of a stream of shapes) and `picture.py` (drawn as a file).
"""

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Turns the route graph of another tool into a valid site; `pipeline.py` has the order of steps.

    rules.py         what a graph says about its lanes, nodes and robots
    values.py        numbers and flags in the files of other tools
    levels.py        floors side by side, and lifts from lanes between them
    reachability.py  the part in which each robot type can drive around
    editor.py        merging, splitting and removing, with all attributes
    crossings.py     a shared node for graphs that only cross
    doors.py         doorway nodes on the lanes that pass doors
    conflicts.py     what is too close for the robots
    spacing.py       the repair of conflicts; relaxation.py moves nodes, walls.py limits that
    long_lanes.py    further nodes on long lanes, if asked for
    site_keys.py     the rules as keys of a site file
"""

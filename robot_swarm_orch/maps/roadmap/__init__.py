# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Generates a roadmap around given places on an occupancy map.

In reading order:

    generator.py    the entry point, and the order of the steps
    model.py        its arguments and results
    draft.py        what stays of the site so far
    selection.py    which places are left out, if not all fit
    construction.py lays the lanes for one choice of places, with the files below
    space.py        distances to walls, for ordinary and for narrow lanes
    doorways.py     where lanes should pass squarely, and robots should not wait
    tracks.py       straight lines along the aisles
    candidates.py   many possible nodes and lanes, with their costs
    network.py      the chosen lanes; each rules out the candidates that would be too close
    search.py       the cheapest route over chosen and possible lanes
    traffic.py      which routes are built; sidings.py adds parking and passing bays
    bypasses.py     second routes, where one lane alone joins two parts of the site
    repair.py       joins the places that were missed, with routes from ray_search.py
    finishing.py    straightens and divides the lanes; output.py and narrow_key.py write the site
    place_check.py  why a robot has no room at a place; obstacles.py tells what is too near
    diagnosis.py    why a place or room is out of reach; floor_parts.py finds the ways
"""

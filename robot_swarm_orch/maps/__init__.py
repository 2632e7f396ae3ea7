# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Map importers: each reader converts one format into a `Drawing`, an unvalidated site.

    movingai.py     MovingAI benchmark grids (.map) and scenarios (.scen)
    map_file.py     Nav2 occupancy grids (map.yaml and its image)
    building.py     the maps and masks that a site names; building_check.py checks lanes on them
    occupancy.py    streets for the free floor of such a grid; lane_extraction.py lays them
    roadmap/        lanes around given places on such a grid; rack_legs.py finds racks in it
    nav2_route.py   GeoJSON graphs of nav2_route
    lif.py          Layout Interchange Format of VDMA (LIF), as VDA 5050 fleets exchange it
    open_rmf/       building maps of Open-RMF; opentcs/ has plant models of openTCS
    graph/          doors, lifts and spacing of imported graphs; robot_types.py sizes their robots
    json_files.py   what the two JSON formats share; dropped_attributes.py counts what a site
    cannot hold curves.py       their NURBS and line strings as curved streets
    graph_repair.py      what graphs of others have and a site cannot have, mended
    unsupported_formats.py    what maps of other programs are, and what to do with them
    importer.py     which format a file has, and the way from it to the text of a site file
    picture.py      a drawing as an image, with what is wrong marked

A drawing is not checked; `site.load_site` does that, with the same words as for any site file.
"""

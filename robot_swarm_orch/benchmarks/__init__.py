# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Benchmarks of driving and of services, with their reports and pass criteria.

Reading order: `subjects.py` (what is measured, and what the benchmark asks of it),
`services/consensus.py` (the order of the measurements), `services/etcd.py` (the other group; ours
is `benchmarks/fleet/swarm_group.py`), `figures.py` (percentiles, histograms, bounds), `text.py`
(what people read). Avoidance: `driving/avoidance.py`, over `driving/free_zone.py` (scenes, robots
and network in virtual time) and `driving/rvo_scene.py` (RVO2 in another Python). Routes:
`driving/route.py`. Traffic: `driving/traffic_run.py` (the order of things), `driving/traffic.py`
(one seed), `driving/traffic_report.py` (bounds, medians, text), `driving/traffic_peers.py` and
`driving/pibt_run.py` (PIBT in another Python), `driving/traffic_plots.py` over `driving/tracks.py`
(pictures); `driving/contacts.py` and its `driving/ledger.py`. The page of the gateway:
`services/web_ui.py`, over `services/recorded_fleet.py`. Nothing here imports ROS.
"""

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Plans the processes of a fleet (`plan.py`), and starts, supervises and stops them."""

from robot_swarm_orch.about import default_site_file, PACKAGE, share_dir
from robot_swarm_orch.domain.node_kinds import LEAN
from robot_swarm_orch.operations.bringup.middleware import one_host_environment
from robot_swarm_orch.operations.bringup.plan import (
    check, coordinator_process, EDGE_NICE, edge_process, FleetPlan, GATEWAY_NICE, gateway_process,
    groups, holds_log, load_site, PARTICIPANTS_MAX, processes, ProcessSpec, RVIZ_BANNER_M,
    rviz_config, RVIZ_PIXELS, scrape_targets, sim_process, simulated_fleet, VIZ_NICE, viz_process,
    with_metrics, write_parameters)

__all__ = [
    'EDGE_NICE', 'FleetPlan', 'GATEWAY_NICE', 'LEAN', 'PACKAGE', 'PARTICIPANTS_MAX', 'ProcessSpec',
    'RVIZ_BANNER_M', 'RVIZ_PIXELS', 'VIZ_NICE', 'check', 'coordinator_process',
    'default_site_file', 'edge_process', 'gateway_process', 'groups', 'holds_log', 'load_site',
    'one_host_environment', 'processes', 'rviz_config', 'scrape_targets', 'share_dir',
    'sim_process', 'simulated_fleet', 'viz_process', 'with_metrics', 'write_parameters']

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Moves a robot's agent to another version of its site."""

from dataclasses import replace
from typing import Optional

from robot_swarm_orch.config import why_too_large
from robot_swarm_orch.edge.free_zones.free_floor import floor_of
from robot_swarm_orch.edge.site_fit import config_on, forbids_curves, why_not_on
from robot_swarm_orch.edge.site_versions import SiteVersion
from robot_swarm_orch.edge.tick.body import body_on
from robot_swarm_orch.edge.tick.load_limits import follow_load
from robot_swarm_orch.edge.tick.membership import rejoin
from robot_swarm_orch.edge.tick.state import AgentState
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Mode, Odometry


def follow_site(agent: AgentState, odometry: Optional[Odometry]) -> None:
    """Switch to another version of the site, if there is one and the robot can do so here."""
    versions = agent.charts
    if versions is None or versions.coming is None and versions.now.site is agent.site:
        return
    version = versions.next_for(agent.site, agent.book.mode,
                                lambda site: _can_switch(agent, site, odometry))
    if version is not None and not agent.where.follows_curve(odometry):
        if agent.book.mode == Mode.JOINING:
            rejoin(agent)  # its request to join named the old version
        _switch(agent, version)


def _can_switch(agent: AgentState, site: Site, odometry: Optional[Odometry]) -> bool:
    """Return whether the robot fits a version of the site, and is on one of its lanes."""
    target, robot = site.following or site, agent.robot
    config = config_on(target, robot, agent.given_config)
    return (odometry is not None and not agent.where.is_passing
            and not why_too_large(config, target, robot)
            and not why_not_on(target, robot, config, agent.driver, agent.guide)
            and not (forbids_curves(target, robot) and agent.where.may_be_in_curve)
            and agent.where.is_also_on(site, odometry))


def _switch(agent: AgentState, version: SiteVersion) -> None:
    site, robot, floor = version.site, agent.robot, agent.where.floor
    follow_load(agent, is_empty=True)  # the new version's limits are applied in the same tick
    agent.loaded_limits = site.loaded_limits(robot)
    agent.site, agent.config = site, config_on(site, robot, agent.given_config)
    agent.book.go_over(site.hash)
    agent.way.change_planner(version.planner)
    agent.company.know(site)
    if floor is None:
        floor = floor_of(robot, site, agent.config, agent.company, agent.avoidance)
    else:
        floor.adopt(site, agent.config)
    if site.has_polygons or agent.body.has_yaw_limits:
        limits = replace(agent.body.limiter.config,
                         footprint_radius_m=agent.config.footprint_radius_m)
        agent.body = body_on(site, robot, limits, agent.uses_cmd_vel)
    agent.steering.adopt(site, agent.body.limiter)
    target = site.following or site  # curves and moving block end before the new rules begin
    if target.polygon_of(robot) or target.driving_of(robot).restricts_motion:
        agent.following.disable()
    if forbids_curves(target, robot):
        agent.where.stop_at_corners()
    agent.where.go_over(site, floor)
    agent.passing.end()
    if agent.where.is_passing:  # the change did not wait for it, so it has to find its place again
        rejoin(agent)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One robot on a real base carries a load between two places, under various driving rules."""

from dataclasses import dataclass
from math import pi

from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import Reason, STANDSTILL

SITE = {
    'footprint_radius_m': 0.6, 'pose_error_m': 0.4,
    'nodes': {'p': [0, 0], 'm': [3, 0], 's': [3, 3], 'k': [6, 0], 'd': [8, 2.5]},
    'edges': [['p', 'm'], ['m', 's'], ['m', 'k'], ['k', 'd']],
    'places': {'park': ['parking', 'p'], 'shelf': ['storage', 's'], 'desk': ['station', 'd']}}
POLYGON = {'robots': {'cart': {
    'names': 'r*', 'footprint': [[0.45, 0.3], [-0.45, 0.3], [-0.45, -0.3], [0.45, -0.3]]}}}
DEAD_END = {'no_turn': [{'nodes': ['s']}]}
DOCKS = {'docking': {'shelf': {'distance_m': 0.6}, 'desk': {'distance_m': 0.3}}}
GENTLE = {'jerk_mps3': 0.3, 'acceleration_mps2': 0.15, 'brake_mps2': 0.3,
          'yaw_acceleration_radps2': 0.5, 'arrive_m': 0.01}


def _headings(tolerance_deg):
    return {'headings': [{'places': [place], 'yaw_deg': yaw_deg, 'tolerance_deg': tolerance_deg}
                         for place, yaw_deg in (('shelf', 0), ('desk', 60))]}


# What each adds to the site, and to the robot's parameters.
MANEUVERS = {
    'corners': ({}, {}),
    'box': ({}, {'replan_after_s': 60}),  # which blocks a lane for a while
    'gentle': ({}, GENTLE),
    'gentle_heading': (_headings(5), GENTLE),
    'reversing': ({}, {'backwards_mps': 0.6}),
    'dead_end': (DEAD_END, {}),
    'heading': (_headings(5), {}),
    'exact_heading': (_headings(1), {}),
    'heading_in_dead_end': (
        {**DEAD_END, 'headings': [{'places': ['shelf'], 'yaw_deg': 90, 'tolerance_deg': 3}]}, {}),
    'docking': (DOCKS, {}),
    'heading_and_docking': ({**_headings(5), **DOCKS}, {}),
    'polygon': (POLYGON, {}),
    'polygon_heading': ({**POLYGON, **_headings(3)}, {}),
    'polygon_docking': ({**POLYGON, **DEAD_END, **DOCKS}, {}),
}


@dataclass
class Errand:
    result: object = None
    turns: float = 0.0  # full circles
    ignored_s: float = 0.0  # the longest time for which the base was commanded, and stood
    lost_s: float = 0.0  # stopped for its pose
    dockings: int = 0  # maneuvers to dock or undock


def errand(base, maneuver, seed, each_tick=lambda fleet: None, duration_s=120):
    site, robot = MANEUVERS[maneuver]
    has_box = maneuver == 'box'
    run = Run(load_scenario({
        'site': {**SITE, **site}, 'duration_s': duration_s, 'step_s': 0.05, 'lidar': has_box,
        'world': {'base': base, 'pick_s': 1, 'drop_s': 3},
        'robot': {'speed_mps': 0.8, **robot}, 'robots': {'r001': {'at': 'park'}},
        'orders': [{'kind': 'move', 'pick': 'shelf', 'drop': 'desk'}]}), seed)
    fleet, world, done = run.fleet, run.fleet.world, Errand()
    last_s = obeyed_s = 0.0

    def is_over():
        nonlocal last_s, obeyed_s
        agent, dt, last_s = fleet.robots['r001'].agent, fleet.now_s - last_s, fleet.now_s
        world.obstacles = (Obstacle(2.5, 0.0, 0.2, 'box'),) * (has_box and fleet.now_s < 20.0)
        outputs = run.fleet.robots['r001'].outputs
        commanded = STANDSTILL if outputs is None else outputs.motion
        if world.v[0] or world.w[0] or commanded == STANDSTILL:
            obeyed_s = fleet.now_s
        done.turns += abs(world.w[0]) * dt / (2.0 * pi)
        done.ignored_s = max(done.ignored_s, fleet.now_s - obeyed_s)
        done.lost_s += dt * (agent.safety.reason == Reason.POSE)
        done.dockings = agent.docking.sequence.count if agent.docking else 0
        each_tick(fleet)
        return fleet.finished_orders == 1
    done.result = run.finish(full=True, until=is_over)
    return done

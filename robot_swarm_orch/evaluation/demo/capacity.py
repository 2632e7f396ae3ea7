# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Estimate how many demo robots a machine can run in real time from their CPU cost."""

import os
from statistics import median
import time

import psutil
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.operations.bringup.supervisor import idle_cores
from robot_swarm_orch.site import load_site

MOST, LEAST = 100, 5
"""The range of the estimate of how many robots run in real time."""
# Robots tick late, now and then, once their fleet fills more of the cores than this.
_FILLED = 0.5
# A robot costs about so many times its ticks, messages and simulation included; coordinators, page
# and judges take as much as so many ticks a period, however few robots there are.
_PER_TICK, _BESIDE = 3.7, 180.0
_ROBOTS, _JOIN_S, _SLICE_S, _SLICES = 8, 1.5, 0.1, 12


def robots_in_time(robot_cores: float, cores: float, beside: float = 0.0) -> int:
    """
    Return how many robots a machine moves in time, at least one.

    robot_cores: what one robot takes of a core. cores: those that the fleet may fill. beside: what
    the fleet takes of them without robots.
    """
    return max(1, int((_FILLED * cores - beside) / robot_cores))


def robot_cores(tick_s: float, period_s: float = RobotConfig().tick_s) -> float:
    """Return what one robot takes of a core, if one of its ticks takes so long [s]."""
    return _PER_TICK * tick_s / period_s


def robots_for_this_machine() -> int:
    """Return how many robots run in real time here; it takes a second or two to find out."""
    before, cpu_s, begun_s = psutil.cpu_times(), time.process_time(), time.monotonic()
    tick_s = measured_tick_s()
    own = (time.process_time() - cpu_s) / (time.monotonic() - begun_s)
    cores = min(idle_cores(before, psutil.cpu_times()) + own, len(os.sched_getaffinity(0)))
    one = robot_cores(tick_s)
    return min(MOST, max(LEAST, robots_in_time(one, cores, one * _BESIDE / _PER_TICK)))


def measured_tick_s() -> float:
    """Return how long a robot's tick takes here [s]: the median in a small fleet that drives."""
    from robot_swarm_orch.sim.scenarios.measuring import measured_run  # slow, and seldom needed
    run = measured_run(load_site(default_site_file()), _ROBOTS, seed=1)
    fleet = run.fleet
    run.advance(_JOIN_S)
    slices = []
    for _ in range(_SLICES):
        spent_s, ticks = fleet.cpu_s['agents'], fleet.agent_ticks
        run.advance(_SLICE_S)
        slices.append((fleet.cpu_s['agents'] - spent_s) / (fleet.agent_ticks - ticks))
    return median(slices)

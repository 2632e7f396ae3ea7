# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The options of a demo run."""

from dataclasses import dataclass


@dataclass(frozen=True)
class DemoOptions:
    """The options of `swarm demo`; the command line gives the defaults and explains them."""

    robots: int = 100
    robots_per_process: int = 50
    coordinators: int = 3
    duration_s: float = 600.0
    seed: int = 1
    faults: str = 'default'
    scenario: str = ''  # of `swarm chaos`, whose faults these are
    out: str = 'swarm-report'
    site_file: str = ''  # empty: the demo warehouse
    domain: int = 77
    start_timeout_s: float = 90.0
    metrics_port: int = 0  # of the first process's Prometheus endpoint; 0: no endpoints
    log_format: str = 'text'
    camera_frames_per_s: float = 0.0  # of all robots together; 0: robots without cameras
    retries_per_s: float = 0.0  # orders that are handed in again at random, each second
    waves: bool = False  # whether orders belong together: groups, rows and appointments
    backlog: int = 0  # orders that wait for a robot; 0: max(10, a quarter of the robots)
    no_orders: bool = False  # whether all orders are left to the user
    trip_m: float = 0.0  # longest way from pick to drop, as the crow flies; 0: any
    handling_s: float = 0.0  # of a pick, and of a drop; 0: as the simulation's default
    physics: str = 'kinematic'  # how bodies move: a name in `sim/hardware/physics.py`
    gateway_port: int = 0  # on which a gateway serves the fleet to this machine; 0: none does
    opens_browser: bool = False
    viewers: int = 0  # of the page, who come at half time
    signed: bool = False  # whether all words are signed, with keys made for this run
    simulation_time: bool = False  # whether the fleet follows the simulator's clock
    speed: float = 1.0  # the real-time factor that it aims at then; inf: as fast as possible
    quick: bool = False  # whether the run is narrated, and ends with a summary
    gazebo_window: bool = False  # whether Gazebo's window opens; needs the physics gazebo
    ordinary_day: float = 0.0  # people and forklifts that stop in a lane per minute


# The first orders are done before the leader dies, and a slow restart still fits before the end.
QUICK_DURATION_S = 90.0
QUICK_FAULTS = 'leader@35+5,majority@52+8'

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The settings of a simulated fleet, and its time steps."""

from dataclasses import dataclass, field
from time import thread_time
from typing import Callable, FrozenSet, Mapping, Optional, Tuple

from robot_swarm_orch.config import check, CoordinatorConfig, RobotConfig
from robot_swarm_orch.edge.free_zones.neighbours import AvoidanceConfig
from robot_swarm_orch.integrations.vda5050.liberties.catalog import Liberties
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.plugins.process import PluginProcess, Runner
from robot_swarm_orch.sim.hardware.lidars import LidarSetup
from robot_swarm_orch.sim.hardware.pallets import PalletOptions
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.world import WorldOptions

STEP_S, COARSE_STEP_S = 0.01, 0.05
COARSEST_STEP_S = 0.1
"""
The control period of robots. This step is a lockstep: all robots tick together, and the
coordinator halfway between, so a robot has its answer by its next tick.
"""

STEPS_PER_TICK = 10
"""Robots tick once in so many fine steps, a tenth of them in each."""


@dataclass(frozen=True)
class VehicleSetup:
    """The robots that are VDA 5050 vehicles; `options` None gives them a map of each level."""

    names: Tuple[str, ...] = ()
    with_corridors: Tuple[str, ...] = ()
    options: Optional[VehicleOptions] = None
    broker: NetworkOptions = NetworkOptions()
    liberties: Mapping[str, Liberties] = field(default_factory=dict, hash=False)  # of strict ones


@dataclass(frozen=True)
class FleetOptions:
    """Everything but the site, the fleet's size and the seed."""

    robot: RobotConfig = RobotConfig()
    coordinator: CoordinatorConfig = CoordinatorConfig()
    network: NetworkOptions = NetworkOptions()
    coordinator_network: Optional[NetworkOptions] = None  # between coordinators; None: the same
    world: WorldOptions = WorldOptions()
    avoidance: AvoidanceConfig = AvoidanceConfig()
    backlog: int = 0
    orders: bool = True       # a client keeps `backlog` random orders waiting (`sim/client.py`)
    scans: bool = True        # False: no lidars, which the robots' settings must allow
    disks: bool = False       # logs are files on simulated disks (`sim/disk.py`)
    drift_ratio: float = 0.0  # clocks are fast or slow by up to this share
    step_s: float = STEP_S    # a coarse step is faster, and rounds delays up
    # Robots whose settings differ from `robot`, which is all that the coordinators know.
    own: Mapping[str, RobotConfig] = field(default_factory=dict, hash=False)
    start_plugin: Callable[[str], Runner] = PluginProcess
    watchdog_from_stamp: bool = False  # bases time out by a command's stamp, not by its arrival
    signed: bool = False      # message authentication (`sim/signed_network.py`)
    rest_skips: int = 1       # ticks in a row that a resting robot leaves out in lockstep
    pallets: Optional[PalletOptions] = None  # None: every pick finds a load, every drop room
    relays: int = 0           # through which robots reach the fleet; 0: directly
    path_followers: FrozenSet[str] = frozenset()  # robots that a plugin drives
    has_oracle: bool = False  # the fleet knows all obstacles of an ordinary day
    shares_obstacles: bool = True  # False: obstacle reports reach nobody
    vehicles: VehicleSetup = VehicleSetup()
    # Lidars with a driver's profile, in the place of the ideal one.
    lidars: Mapping[str, Tuple[LidarSetup, ...]] = field(default_factory=dict, hash=False)
    epoch_s: float = 0.0      # the coordinators' ROS time at the start
    decision_clock: Callable[[], float] = thread_time  # times the work of coordinators

    def __post_init__(self) -> None:
        """Check relations."""
        check(self.scans or not self.robot.scan_required,
              'scans is off but scan_required is set: no robot could ever move')
        check(self.scans or not self.world.ordinary_day,
              'ordinary_day needs lidars, or robots would drive into people: turn them on')
        check(self.step_s in (STEP_S, COARSE_STEP_S, COARSEST_STEP_S),
              f'step_s is {self.step_s:g}: it must be {STEP_S}, {COARSE_STEP_S} or '
              f'{COARSEST_STEP_S}')
        check(self.step_s <= max(STEP_S, self.coordinator.tick_s)
              or len(self.coordinator.voters) == 1,
              f'step_s {self.step_s} is too coarse for Raft: use {STEP_S}, one coordinator, '
              f'or coordinators with a tick_s of {self.step_s}')

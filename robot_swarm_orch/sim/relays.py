# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a simulated fleet needs of its relays.

The real relay code reads serialized ROS messages, and the simulator knows no ROS. So the built
package provides the implementation as an entry point, which only a fleet with relays loads.
"""

from importlib.metadata import entry_points
from typing import Collection, Dict, Optional, Protocol, Set, Tuple

from robot_swarm_orch.about import PACKAGE
from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.edge.ports import Outputs as RobotOutputs
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.types import EmergencyStop, Lease


class Relays(Protocol):
    """`users` are the robots that a relay has given a lease, or whose states it has passed on."""

    names: Tuple[str, ...]
    users: Set[str]
    checkers: Dict[str, Checker]

    def start(self, relay: str) -> None:
        """Start a relay anew."""

    def kill(self, process: str) -> None:
        """End a relay, a robot's link, or the publishers of a coordinator."""

    def set_stalled(self, relay: str, is_stalled: bool) -> None:
        """Suspend a relay's process, or let it continue."""

    def connect(self, robot: SimRobot) -> None:
        """Start the link of a robot's new program."""

    def deliver(self) -> None:
        """Hand over the datagrams that arrive now."""

    def step(self) -> None:
        """Let the relays work, after the coordinators."""

    def read(self, robot: SimRobot) -> None:
        """Give a robot what its link has received for this tick."""

    def from_robot(self, robot: SimRobot, outputs: RobotOutputs) -> None:
        """Send the outputs of a tick."""

    def from_coordinator(self, name: str, outputs: Outputs, lease: Optional[Lease]) -> None:
        """Publish a coordinator's outputs, with the lease that fleet stops leave."""

    def from_operator(self, act: EmergencyStop, robot: Optional[str]) -> None:
        """Publish a stop or release for a robot, or for the fleet."""


def relay_names(count: int) -> Tuple[str, ...]:
    """Return the names of a fleet's relays."""
    return tuple(f'relay{number + 1}' for number in range(count))


def start_relays(cluster: object, robots: Collection[str]) -> Relays:
    """Return the relays through which some robots of a cluster connect; raises ConfigError."""
    try:
        provider = entry_points(group=f'{PACKAGE}.simulation')['relays'].load()
    except (ImportError, KeyError) as error:
        missing = error if isinstance(error, ImportError) else 'this version is not built'
        raise ConfigError(f'relays need ROS 2 and the built messages ({missing}): run this with '
                          './swarm, or source your workspace') from error
    relays: Relays = provider(cluster, robots)
    return relays

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a host needs of an agent, whether the coordinators or another master control command it."""

from typing import Optional, Protocol, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.stops.stop_latch import StopLatch
from robot_swarm_orch.edge.control.motion import Reckoner
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.plugins import MotionDriver
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.edge.reservation.authority import AuthorityBook
from robot_swarm_orch.edge.reservation.lease import LeaseClock
from robot_swarm_orch.edge.safety import Limiter
from robot_swarm_orch.edge.task_runner import Phase
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Counters, Safety


class TaskState(Protocol):
    """What diagnostics show of a robot's order and its payload device."""

    @property
    def order_id(self) -> str:
        """Return the current order; '' for none."""

    @property
    def phase(self) -> Phase:
        """Return what the robot does for that order."""

    @property
    def action(self) -> str:
        """Return the newest payload action and its place, for people."""

    @property
    def lacks_device(self) -> bool:
        """Return whether an action needs a payload device that has never reported."""

    @property
    def cancels(self) -> bool:
        """Return whether the device is asked to cancel its action."""

    def unanswered_s(self, now_s: float) -> float:
        """Return for how long the device has not confirmed a request [s]."""


class HostedAgent(Protocol):
    """An agent as its host sees it: `RobotAgent` or `VehicleAgent`."""

    robot: str
    config: RobotConfig
    book: AuthorityBook
    clock: LeaseClock
    latch: StopLatch
    peers: PeerTable
    reckoner: Reckoner
    counters: Counters
    safety: Safety

    @property
    def site(self) -> Optional[Site]:
        """Return the site; None under a master control, which keeps the roadmap to itself."""

    @property
    def runner(self) -> TaskState:
        """Return the state of the order and the payload device."""

    @property
    def driver(self) -> MotionDriver:
        """Return what follows the route."""

    @property
    def limiter(self) -> Limiter:
        """Return the safety limiter."""

    @property
    def uses_cmd_vel(self) -> bool:
        """Return whether the velocities in the outputs command the base."""

    @property
    def rides_m(self) -> Tuple[Tuple[float, float], ...]:
        """Return how far (x, y) a lift may take the robot; () outside lifts."""

    def tick(self, inputs: Inputs) -> Outputs:
        """Take one control step."""

    def stand(self) -> None:
        """Tell a motion plugin to stop."""

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The clock of a process: the steady clock on robots, the simulator's in a simulated fleet.

Ticks, leases, Raft timers and order times read it. Work budgets, latency measurements, health
checks and shutdown are about the machine and read the steady clock directly.
"""

from math import inf
import os
import time
from typing import Callable, Optional

from rclpy.node import Node
from robot_swarm_orch.domain.simtime.follower import Follower
from robot_swarm_orch.domain.simtime.state import ClockState, TickAck
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.simulation_wire import read_time, write_ack
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Outlet
from robot_swarm_orch.nodes.process.wait_set import WaitSet

WAIT_MAX_S = 0.1
"""No wait for simulation time is longer: rates change, and the process has other duties [s]."""
# While time stands still an acknowledgement is repeated this often, in case it was lost [s].
_ACK_AGAIN_S = 0.2


class SteadyClock:
    """Real time, and the interface of all clocks."""

    run = 0
    """How often the simulation was reset."""

    def __init__(self, ros_ns: Callable[[], int] = time.time_ns):
        """Take ROS time from `ros_ns`."""
        self._ros_ns = ros_ns

    @property
    def simulation(self) -> Optional[ClockState]:
        """Return the state of the simulator's clock, None without a live simulator."""
        return None

    def now_s(self) -> float:
        """Return the time of ticks, leases and timers [s]; it never goes back."""
        return time.monotonic()

    def ros_ns(self) -> int:
        """Return the time of stamps, orders and deadlines [ns]."""
        return self._ros_ns()

    def timeout_s(self) -> float:
        """Return the time by which clients give up waiting for an answer [s]."""
        return time.monotonic()

    def poll(self) -> None:
        """Take in what the simulator has published."""

    def wait(self, due_s: float, ears: Optional[WaitSet] = None) -> bool:
        """Wait until `due_s` at the longest; return whether `ears` have received something."""
        return sleep(max(0.0, due_s - time.monotonic()), ears)

    def acknowledge(self, until_s: float, run: int = 0) -> None:
        """Let time advance to `until_s` without this process; `inf` if it no longer ticks."""


def sleep(for_s: float, ears: Optional[WaitSet]) -> bool:
    """Wait in real time; return early, and True, if `ears` receive something."""
    if ears is not None:
        return ears.wait(for_s)
    time.sleep(for_s)
    return False


class ObserverClock(SteadyClock):
    """
    The clock of a client: simulation time once a simulator of the site is received, else real.

    The simulator does not wait for it, and `wait` does not apply: a client keeps working in real
    time during a pause. One thread calls `poll` several times a second; any thread may read.
    """

    _CONTINUOUS = True

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire,
                 ros_ns: Callable[[], int] = time.time_ns):
        """Subscribe to the simulator's clock; `ros_ns` gives ROS time until that is received."""
        super().__init__(ros_ns)
        self._wire = wire
        self._inbox = endpoints.inbox(node, topics.SIMULATION_TIME)
        self._follower = Follower(time.monotonic(), self._CONTINUOUS)

    @property
    def simulation(self) -> Optional[ClockState]:
        """Return the state of the simulator's clock, None without a live simulator."""
        return None if self._follower.is_silent else self._follower.received

    def now_s(self) -> float:
        """Return the simulation time [s]."""
        return self._follower.now_s(time.monotonic())

    def ros_ns(self) -> int:
        """Return the ROS time of the fleet [ns]."""
        if self._follower.received is None:
            return self._ros_ns()
        return self._follower.ros_ns(time.monotonic())

    def timeout_s(self) -> float:
        """Return the time by which clients give up waiting for an answer [s]."""
        return self._follower.timeout_s(time.monotonic())

    def poll(self) -> None:
        """Take in what the simulator has published."""
        data = self._inbox.newest_bytes()
        steady_s = time.monotonic()
        state = None if data is None else self._wire.hear(read_time, data, steady_s)
        self._follower.update(steady_s, state)
        if state is not None:
            self.run = max(self.run, state.run)


class FollowerClock(ObserverClock):
    """
    The clock of a process of a simulated fleet, with the same value as in the simulator.

    Its time means nothing until `simulation` has been set once. The simulator waits for the
    process from its first acknowledgement on.
    """

    _CONTINUOUS = False

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire, name: str):
        """Subscribe to the simulator's clock; `name` tells this process from the others."""
        super().__init__(node, endpoints, wire)
        self._name = name
        self._outlet: Outlet = endpoints.outlet(node, topics.SIMULATION_ACK)
        self._ears = WaitSet(node.context, (self._inbox,))
        self._until_s, self._acked_s = inf, -inf

    @property
    def is_connected(self) -> bool:
        """Return whether messages pass both ways between this process and the simulator."""
        return self.simulation is not None and self._outlet.listeners > 0

    def wait(self, due_s: float, ears: Optional[WaitSet] = None) -> bool:
        """Wait until `due_s` at the longest; return whether `ears` have received something."""
        state = self._follower.state
        delay_s = state.delay_s(due_s, time.monotonic())
        if delay_s > 0.0 or due_s <= state.limit_s:
            received = sleep(min(delay_s, WAIT_MAX_S), ears)
        elif ears is not None:
            received = ears.wait(WAIT_MAX_S, self._inbox)
        else:
            self._ears.wait(WAIT_MAX_S)
            received = False
        self.poll()
        return received

    def acknowledge(self, until_s: float, run: int = 0) -> None:
        """Let time advance to `until_s` without this process; `inf` if it no longer ticks."""
        steady_s = time.monotonic()
        if until_s != self._until_s or steady_s - self._acked_s >= _ACK_AGAIN_S:
            self._until_s, self._acked_s = until_s, steady_s
            self._outlet.send(write_ack(TickAck(self._name, until_s, self.now_s(), run,
                                                os.getpid()), self._wire.site_id))

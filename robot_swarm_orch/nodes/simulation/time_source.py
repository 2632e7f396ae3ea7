# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The clock of the simulator: publishes simulation time, and waits for processes that lag."""

from math import inf
import time
from typing import Callable, List, Optional

from rclpy.node import Node
from robot_swarm_orch.domain.simtime.pacer import Pacer
from robot_swarm_orch.domain.simtime.state import ClockState, Control
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.simulation_wire import read_ack, read_control, write_time
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.clock import SteadyClock
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.wait_set import WaitSet

HEARTBEAT_S = 0.05
"""The clock is published about this often even while it stands still [s, real]."""
# Once time has stood still for this long, the laggards' processes are looked up [s, real].
_SUSPECT_S = 0.005
_HALTED = b'TtZXx'  # states of proc(5): stopped, traced, zombie, dead


def is_running(pid: int) -> bool:
    """Return whether a process of this machine is neither gone nor stopped."""
    try:
        with open(f'/proc/{pid}/stat', 'rb', buffering=0) as stat:  # psutil is far slower
            return stat.read(256).rpartition(b') ')[2][:1] not in _HALTED
    except OSError:
        return False


class TimeSource(SteadyClock):
    """
    Simulation time at its source.

    `controls` returns commands from elsewhere than ROS; it is called with each wake-up.
    """

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire, ros_ns: int, speed: float):
        """Start at ROS time `ros_ns`; time stands still until the first `acknowledge`."""
        super().__init__()
        self.controls: Callable[[], List[Control]] = list
        self._wire, self._log = wire, node.get_logger()
        self._pacer = Pacer(time.monotonic(), ros_ns, speed)
        self._outlet = endpoints.outlet(node, topics.SIMULATION_TIME)
        self._acks = endpoints.inbox(node, topics.SIMULATION_ACK)
        self._commands = endpoints.inbox(node, topics.SIMULATION_CONTROL)
        self._ears = WaitSet(node.context, (self._acks, self._commands))
        self._until_s = -inf
        self._published_s = -inf

    @property
    def simulation(self) -> ClockState:
        """Return the state that was published last."""
        return self._pacer.state

    def now_s(self) -> float:
        """Return the simulation time [s]."""
        return self._pacer.state.at(time.monotonic())

    def ros_ns(self) -> int:
        """Return the ROS time of the fleet [ns]."""
        return int(self.now_s() * 1e9) + self._pacer.state.ros_offset_ns

    def acknowledge(self, until_s: float, run: int = 0) -> None:
        """Let time advance to `until_s`, as far as the other processes allow."""
        if until_s < inf:
            self._until_s = until_s
            self.poll()

    def poll(self) -> None:
        """Take in acknowledgements and commands, and publish the clock if it has changed."""
        if self._until_s == -inf:
            return  # nobody shall start before the world exists
        pacer, hear_all, steady_s = self._pacer, self._wire.hear_all, time.monotonic()
        for ack in hear_all(read_ack, self._acks.all_raw()):
            pacer.acknowledge(steady_s, ack)
        controls = [*hear_all(read_control, self._commands.all()), *self.controls()]
        for control in controls:
            pacer.control(control)
        self.run, before, steady_s = pacer.run, pacer.state, time.monotonic()
        state = pacer.grant(steady_s, self._until_s)
        if (controls or (state.limit_s, state.rate) != (before.limit_s, before.rate)
                or steady_s - self._published_s >= HEARTBEAT_S):
            self._published_s = steady_s
            self._outlet.send(write_time(state, self._wire.site_id))

    def wait(self, due_s: float, ears: Optional[WaitSet] = None) -> bool:
        """Wait until `due_s` at the longest; the simulator listens to nothing else meanwhile."""
        pacer, steady_s = self._pacer, time.monotonic()
        state = pacer.state
        if due_s <= state.limit_s:
            time.sleep(min(state.delay_s(due_s, steady_s), 2.0 * HEARTBEAT_S))
        elif not pacer.laggards(due_s):
            self._ears.wait(HEARTBEAT_S)  # paused
        else:
            self._ears.wait(min(HEARTBEAT_S, state.delay_s(state.limit_s, steady_s) + _SUSPECT_S))
            if self.now_s() >= state.limit_s:
                for name in pacer.drop_dead(time.monotonic(), due_s, is_running):
                    self._log.warning(f'{name} has ended, is frozen or does not respond: '
                                      'simulation time no longer waits for it')
        return False

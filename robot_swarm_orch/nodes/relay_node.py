# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The relay node: connects robots on Wi-Fi to the fleet's DDS topics on the wired network.

It runs beside a coordinator, in a process of its own, so consensus never waits for a robot. It
decides nothing and stores nothing.
"""

from contextlib import closing
from random import SystemRandom
import time
from typing import Callable, Dict, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.network.link.quality import LinkState, peers_to_json, RELAY_FAULTS, RELAY_KEY
from robot_swarm_orch.network.link.roster_transfer import RosterServer
from robot_swarm_orch.network.link.server import LinkServer, SESSIONS_MAX
from robot_swarm_orch.network.link.settings import RelayParams
from robot_swarm_orch.nodes.link.keys import link_keys
from robot_swarm_orch.nodes.link.relay_core import RelayCore, STEP_S
from robot_swarm_orch.nodes.link.relay_sockets import RelaySockets
from robot_swarm_orch.nodes.link.wired_side import WiredSide
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.clock import SteadyClock
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.pulse import Pulse
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.util.wording import first_few

# A result of offloaded inference is looked for this often while a robot waits for it [s].
_ANSWER_POLL_S = 0.001
# An election is over within this time [s].
_PATIENCE_S = 1.0
_REFUSALS = {LinkState.WRONG_KEY: RELAY_FAULTS[LinkState.WRONG_KEY],
             LinkState.WRONG_SITE: 'the `site_id` on the robot is not that of this relay',
             LinkState.UNENCRYPTED: '`require_encryption` is set: upgrade the robot',
             LinkState.FULL: f'this relay has its maximum of {SESSIONS_MAX} sessions'}


class _OffloadClock(SteadyClock):
    """Once robots offload inference, the wait for a step passes on their requests and results."""

    def __init__(self, core: RelayCore, sockets: RelaySockets, is_active: Callable[[], bool]):
        super().__init__()
        self._core, self._sockets, self._is_active = core, sockets, is_active

    def wait(self, due_s: float, ears: object = None) -> bool:
        core = self._core
        while core.has_offloads and self._is_active() and (left_s := due_s - self.now_s()) > 0.0:
            if self._sockets.wait(min(left_s, _ANSWER_POLL_S) if core.awaits_answers else left_s):
                core.receive(self.now_s())
            core.forward_answers(self.now_s())
        return super().wait(due_s)


class RelayNode(Host):
    """The lifecycle host of one relay. Deactivated it is silent, so robots use another."""

    def __init__(self) -> None:
        """Declare and check parameters; raises ConfigError."""
        super().__init__('relay')
        self._options = declare(self, RelayParams)
        check(not self.shared.simulation_time,
              'a relay serves robots in real time: set simulation_time to false')
        check(bool(self._options.node_id) or not self.shared.fleet_keys,
              'set node_id to the coordinator on this host: the relay uses its key')
        check(bool(self.shared.fleet_keys) or not self._options.require_encryption,
              'require_encryption needs `fleet_keys` (docs/how_to/authentication.md)')

    def speaks_for(self) -> Tuple[str, ...]:
        """Return whose key it needs."""
        return (self._options.node_id,)

    def why_not_restart(self) -> str:
        """Return which stops only this process may have: their robots may be out of reach."""
        if self.active and (robots := self._core.stopped_robots):
            return f'it keeps an emergency stop for {first_few(robots, 5)}'
        return super().why_not_restart()

    def build(self) -> None:
        """Open the port and the fleet's topics."""
        options, node, guard = self._options, self.open_io(), self.endpoints.guard
        rosters = None if guard is None else RosterServer(guard.files.newest)
        self._server = LinkServer(
            self.site_id, link_keys(guard, options.node_id, 'robot'), SystemRandom(),
            options.require_encryption, rosters)
        self._sockets = self.resources.enter_context(closing(
            RelaySockets(options.relay_address, options.relay_port)))
        plain = self.resources.enter_context(closing(Endpoints(self, self.site_id, self.traffic)))
        self._core = RelayCore(self._server, self._sockets,
                               WiredSide(node, self.endpoints, plain, self.wire, self.site))
        self.pulse = Pulse(STEP_S, self._step, clock=_OffloadClock(
            self._core, self._sockets, lambda: self.active))

    def _step(self) -> None:
        if self.active:
            self._core.step(time.monotonic())

    def gather(self) -> None:
        """Add how many robots use this relay."""
        super().gather()
        self._peers = self._server.status(time.monotonic()) if self.active else {}
        if self.active:
            self.metrics.set('link_dropped', self._server.dropped)
        self.metrics.set('link_robots', sum(one.is_active and one.state == LinkState.CONNECTED
                                            for one in self._peers.values()))

    def words(self) -> Dict[str, str]:
        """Return the status of each robot's link."""
        return {RELAY_KEY: peers_to_json(self._peers)}

    def active_health(self) -> Tuple[int, str]:
        """Return how many robots it serves; a warning while it receives no leases."""
        if not self._core.has_leader(time.monotonic() - _PATIENCE_S):
            return 1, 'no leases from a leader: run `swarm doctor` on this host'
        return 0, (f'{self.metrics.counters["link_robots"]:.0f} robots on UDP port '
                   f'{self._options.relay_port}')

    def troubles(self) -> list:
        """Return the robots that are being refused."""
        return [(1, f'{first_few(robots, 5)} cannot connect: {advice}')
                for state, advice in _REFUSALS.items()
                if (robots := sorted(robot for robot, one in self._peers.items()
                                     if one.state == state))]


main = entry_point(RelayNode)

if __name__ == '__main__':
    main()

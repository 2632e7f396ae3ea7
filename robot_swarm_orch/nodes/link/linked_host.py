# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The part of the edge node that uses relays, if the robot has any."""

from contextlib import closing
import time
from typing import Callable, Dict, Optional

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import InvariantError
from robot_swarm_orch.network.link.quality import LinkState, ROBOT_KEY
from robot_swarm_orch.network.link.settings import LinkParams
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.link.keys import link_keys
from robot_swarm_orch.nodes.link.robot_endpoints import LinkEndpoints
from robot_swarm_orch.nodes.link.robot_link import RobotLink
from robot_swarm_orch.nodes.link.roster_courier import RosterCourier
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.robot.robot_host import RobotHost

# A starting robot finds its relays within this time [s].
_GRACE_S = 3.0
_DDS_LEAKS = ("this robot's DDS discovers the coordinators although it uses relays, which loads "
              'the network: see docs/how_to/middleware.md, "Keep DDS on the robot"')


class LinkedHost(RobotHost):
    """A host whose one robot may reach the fleet over a link."""

    _link: Optional[RobotLink] = None
    _was_connected = False

    def _declare_link(self) -> None:
        """Declare and check the parameters, once the robots are known; raises ConfigError."""
        self._relays = declare(self, LinkParams).relays
        check(not self._relays or len(self._robots) == 1 and not (
            self.shared.simulation_time or self.shared.frame_groups),
            '`relays` is for an edge node with one robot in real time: remove it from the '
            'parameters of a simulated fleet')

    def uses_network(self) -> bool:
        """Return False with relays: the link follows the network by itself."""
        return not self._relays and super().uses_network()

    def _open_link(self, on_stop: Callable[[], None]) -> None:
        """Put the fleet's topics on the link from now on; a stop calls `on_stop` between ticks."""
        if not self._relays:
            return
        robot, guard = self._robots[0], self.endpoints.guard
        wakeup = None
        if self.shared.executor != 'events':
            wakeup = self.create_guard_condition(on_stop)
            self.resources.callback(self.destroy_guard_condition, wakeup)
        self._link = self.resources.enter_context(closing(RobotLink(
            self.site_id, robot, self._relays, link_keys(guard, robot, 'coordinator'))))
        self.endpoints.link = LinkEndpoints(self._link, self.traffic, guard)
        self.resources.callback(self._forget_link)
        if guard is not None:
            self.resources.enter_context(closing(RosterCourier(self._relays, guard.files.newest)))
        self._link_s = time.monotonic()
        self._link.start((lambda: None) if wakeup is None else wakeup.trigger)

    def _forget_link(self) -> None:
        self._link = self.endpoints.link = None

    def _flush_link(self) -> None:
        if self._link is not None:
            self._link.flush()
            if self._link.has_failed:
                raise InvariantError('the thread of the link has ended, see above')

    def gather(self) -> None:
        """Add the quality of the link, and log when it comes up."""
        super().gather()
        if self._link is not None:
            status = self._link.status()
            self.metrics.set('link_loss', status.loss)
            self.metrics.set('link_round_trip_s', status.round_trip_s)
            self.metrics.set('link_gaps', status.gap_count)
            self.metrics.set('link_dropped', self._link.dropped)
            is_connected = status.relays[status.relay] == LinkState.CONNECTED
            if is_connected and not self._was_connected:
                self.get_logger().info(f'connected to the fleet through the relay {status.relay}')
            self._was_connected = is_connected

    def words(self) -> Dict[str, str]:
        """Return the status of the link."""
        return {} if self._link is None else {ROBOT_KEY: self._link.status().to_json()}

    def troubles(self) -> list:
        """Add why relays cannot be used."""
        if self._link is None or time.monotonic() - self._link_s < _GRACE_S:
            return super().troubles()
        leaks = self.count_publishers(topics.LEASE.name(site=self.site_id)) > 0
        return self._link.status().troubles() + [(1, _DDS_LEAKS)] * leaks + super().troubles()

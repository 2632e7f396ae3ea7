# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a careful person sees and does on the floor: lift loads, carry robots, use a joystick."""

from random import Random
from typing import Iterable, List, Optional, Tuple

from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.sim import by_hand
from robot_swarm_orch.sim.checkers.transport_checks import TransportChecker
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.injection.console import Console, Waiting
from robot_swarm_orch.types import STANDSTILL

_AT_REST = 0.005       # [m/s; rad/s]
_DETOUR_M = 0.002      # a path through a robot on a lane is at most so much longer than the lane
_DRIVE_S = 12.0        # a robot that does not follow the joystick is given up after this time
_CLEAR_OF_ROBOTS_M = 3.0


class FloorWorker:
    """Works with the true state of the world. Robots are given by name."""

    def __init__(self, cluster: SimFleet, console: Console):
        """Work on a cluster's floor."""
        self._cluster, self._world, self._console = cluster, cluster.world, console

    # Looking

    def carries(self, robot: str) -> bool:
        """Return whether a robot has a load."""
        return bool(self._world.load(self._world.index_of[robot]).carrying)

    def is_handling(self, robot: str) -> bool:
        """Return whether a robot's payload device is at work."""
        return self._world.load(self._world.index_of[robot]).status.is_active

    def is_stopped(self, robot: str) -> bool:
        """Return whether a robot neither drives nor turns."""
        index = self._world.index_of[robot]
        return bool(max(abs(self._world.v[index]), abs(self._world.w[index])) < _AT_REST)

    def _offset(self, robot: str, node: int) -> Tuple[float, float]:
        """Return the distance [m] and the relative bearing [rad] from a robot to a node."""
        return by_hand.offset(self._world, robot, self._world.site.xy[node])

    def node_under(self, robot: str) -> Optional[int]:
        """Return the node on which a robot stands, if any."""
        return next(iter(self.nodes_near(robot, by_hand.AT_NODE_M)), None)

    def nodes_near(self, robot: str, within_m: float) -> List[int]:
        """Return the nodes within a distance of a robot's center."""
        return [node for node in range(self._world.site.real_count)
                if self._offset(robot, node)[0] < within_m]

    def nodes_touched(self, robot: str) -> List[int]:
        """Return the nodes on which another robot would touch this one."""
        site = self._world.site
        return [node for node in self.nodes_near(robot, site.clearance_m)
                if self._offset(robot, node)[0] < site.footprint_of(robot) + site.room_m(node)]

    def is_ahead(self, robot: str, node: int, starts: Iterable[int]) -> bool:
        """Return whether a robot stands on a node, or faces it on a lane from one of `starts`."""
        site = self._world.site
        distance_m, bearing_rad = self._offset(robot, node)
        return distance_m < by_hand.AT_NODE_M or abs(bearing_rad) < by_hand.ALIGNED_RAD and any(
            self._offset(robot, start)[0] + distance_m
            < site.edge_length_m(start, node) + _DETOUR_M
            for start in starts if node in site.successors[start])

    def is_clear(self, node: int, within_m: float = _CLEAR_OF_ROBOTS_M, but: str = '') -> bool:
        """Return whether no robot, except for one, is near a node."""
        return all(self._offset(robot, node)[0] >= within_m
                   for robot in self._world.robots if robot != but)

    def place_for_load(self, state: FleetState, order_id: str, rng: Random) -> str:
        """Return a free place for the load of an order, often the order's own pick or drop."""
        site, leg = self._world.site, self._cluster.judges[TransportChecker].leg_of(order_id)
        assert leg is not None
        free = [name for name in (*site.storage, *site.stations)
                if site.places[name].node not in site.only
                and not state.slots.why_taken(name, order_id)
                and not (self._world.pallets and self._world.pallets.at(name))
                and (name in site.stations or self.is_clear(site.places[name].node))]
        own = rng.choice((leg.pick, leg.drop, leg.drop, '', '', ''))
        return own if own in free else rng.choice(free)

    # Doing

    def take_away(self, robot: str) -> None:
        """Carry a robot off the site."""
        by_hand.take_away(self._world, robot)

    def set_down(self, robot: str, node: int) -> None:
        """Set a robot down on a node, facing the lane out of it."""
        by_hand.set_down(self._world, robot, node)

    def drive(self, robot: str, node: int) -> Waiting[None]:
        """Turn a robot in manual mode towards a node, drive there and let go of the joystick."""
        joysticks = self._cluster.joysticks

        def has_arrived() -> bool:
            motion = by_hand.joystick(self._world, robot, self._world.site.xy[node])
            joysticks[robot] = motion or STANDSTILL
            return motion is None
        yield from self._console.wait(_DRIVE_S, has_arrived)
        joysticks[robot] = STANDSTILL
        yield from self._console.wait(0.5)
        del joysticks[robot]

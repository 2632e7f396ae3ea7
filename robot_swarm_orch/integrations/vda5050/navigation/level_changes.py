# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Tells a vehicle its map and position: after a lift ride, or when a person says where it is."""

from math import inf
from typing import FrozenSet, Optional, Tuple

from robot_swarm_orch.integrations.vda5050.identifiers import Names
from robot_swarm_orch.integrations.vda5050.instant_actions import ANEW_S
from robot_swarm_orch.integrations.vda5050.navigation.lift_rides import Arrival, arrival_of
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMaps
from robot_swarm_orch.integrations.vda5050.session import Session
from robot_swarm_orch.types import Pose

_ANEW_MAX_S = 60.0


class LevelChange:
    """Sets the position of one vehicle."""

    def __init__(self, session: Session, maps: VehicleMaps, names: Names):
        """Start outside any lift."""
        self.open_nodes: FrozenSet[int] = frozenset()  # reserved doorways and cabins, if open
        self.arrived_at, self.arrived_s = -1, inf  # the cabin node that it is to be put on
        self._session, self._maps, self._names = session, maps, names
        self._kind = session.address.dialect['init_position']

    def put(self, node: int, yaw_rad: float) -> None:
        """Tell the vehicle once that it stands at a node."""
        x_m, y_m = map(float, self._names.site.xy[node])
        self._session.instant.send_once(self._kind, self._session.tracker.now_s,
                                        self._parameters(node, Pose(x_m, y_m, yaw_rad)))

    def update(self, now_s: float) -> None:
        """Set the vehicle's map and position after a lift ride, until it reports them."""
        instant, arrival = self._session.instant, self._arrival()
        node = -1 if arrival is None else arrival.node
        if node != self.arrived_at:
            instant.drop(self._kind)
            self.arrived_at, self.arrived_s = node, inf if arrival is None else now_s
        if arrival is not None and self._session.sheet.takes_instantly(self._kind):
            anew_s = max(ANEW_S, min(_ANEW_MAX_S, 0.5 * (now_s - self.arrived_s)))
            instant.want(self._kind, now_s, self._parameters(*arrival), anew_s)

    def _arrival(self) -> Optional[Arrival]:
        """Return where a lift has taken the vehicle, if that is idle and does not know yet."""
        tracker = self._session.tracker
        state, place = tracker.state, tracker.place
        if not self.open_nodes or state is None or place is None:
            return None
        is_idle = self._session.order.is_over and state.is_idle
        is_placed = tracker.is_heard and tracker.has_position and place.map_id in self._maps.by_id
        if not (is_idle and is_placed):
            return None
        return arrival_of(self._names.site, place.pose, self.open_nodes)

    def _parameters(self, node: int, on_site: Pose) -> Tuple[Tuple[str, object], ...]:
        """Return the parameters of the action that sets the vehicle's position."""
        found = self._maps.at(self._names.site, node)
        pose = found.transform.to_vehicle(on_site)
        return (('x', pose.x_m), ('y', pose.y_m), ('theta', pose.yaw_rad), ('mapId', found.map_id),
                ('lastNodeId', self._names.node(node)))

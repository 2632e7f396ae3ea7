# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Turns the agent's base and route into the stops of an order that fits the vehicle."""

from dataclasses import replace
from math import atan2, hypot, pi
from typing import List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.edge.control.self_guided import CorridorLeg
from robot_swarm_orch.edge.track.roadmap import Edge
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.integrations.vda5050.fallbacks import Concession, DEVIATION
from robot_swarm_orch.integrations.vda5050.message_writer import MessageWriter
from robot_swarm_orch.integrations.vda5050.navigation.headings import (
    ORIENTATION, oriented, THETA, with_heading)
from robot_swarm_orch.integrations.vda5050.navigation.lift_rides import until_ride
from robot_swarm_orch.integrations.vda5050.released_base import Action, Stop
from robot_swarm_orch.integrations.vda5050.session import Session
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.vehicles.loaded_limits import LoadedLimits, NO_LIMITS
from robot_swarm_orch.types import Nodes, Pose

ROUND_TRIP_S = 1.0
"""From the vehicle's report that it passed a node to the update that extends its base [s]."""

_ASKEW = 0.1  # the sideways offset of an edge, as a share of its length, that needs a turn
_ON_NODE_M = 0.02

Stops = Tuple[Stop, ...]


class RouteStops:
    """Builds the stops of one vehicle; `site` and `route` are kept current from outside."""

    def __init__(self, robot: str, site: Site, config: RobotConfig, session: Session,
                 writer: MessageWriter):
        """Start without a route."""
        self.site = site
        self.route: Nodes = ()  # as the agent plans it, from the node passed last
        self.slow_lane = ''     # the next lane, if its speed limit cannot be sent
        self._robot, self._config, self._session, self._writer = robot, config, session, writer
        self._options = session.options

    # The first stop

    def start(self, node: int, pose: Pose, actions: Tuple[Action, ...] = ()) -> Stop:
        """
        Return the first stop of an order, at which the vehicle must be already.

        Between nodes the standard has two means: a temporary node, or the last one with a large
        deviation. Not every vehicle takes both, so a rejection switches to the other.
        """
        conceded = self._session.fallbacks.made
        off_m = self._distance_m(node, pose)
        is_told = self._takes_deviation
        is_between = off_m > (self._config.position_error_m if is_told else _ON_NODE_M)
        may_be_temporary = not actions or not is_told and self.has_dock(node)
        if is_between and may_be_temporary and Concession.KNOWN_START not in conceded:
            stop = Stop(node, self._config.position_error_m, at=(pose.x_m, pose.y_m),
                        actions=actions)
        else:
            stop = Stop(node, off_m + self._options.deviation_m, actions=actions)
        return self._facing(stop, pose)

    def start_on(self, lane: Edge, node: int, pose: Pose) -> Stop:
        """
        Return the first stop of an order that goes along a lane.

        Near the lane's end, an edge from beside it would point elsewhere, and the vehicle would
        turn that way, even where it must not turn. A temporary node is put on the lane then.
        """
        stop = self.start(node, pose)
        along_m, off_m = lane.along_m(pose.x_m, pose.y_m), abs(lane.left_m(pose.x_m, pose.y_m))
        if (stop.at is None or not self._takes_deviation or off_m >= stop.deviation_m
                or off_m <= _ASKEW * (lane.length_m - along_m)):
            return stop
        return replace(stop, at=(lane.x_m + along_m * lane.ux, lane.y_m + along_m * lane.uy))

    @property
    def _takes_deviation(self) -> bool:
        """Return whether it is told how far off it may be; otherwise its own tolerance decides."""
        return self._session.sheet.takes(DEVIATION) and (
            Concession.NO_TOLERANCES not in self._session.fallbacks.made)

    def has_dock(self, node: int) -> bool:
        """Return whether a vehicle works off a node, where its docking has taken it."""
        return any(dock.distance_m > 0.0 for dock in self.site.docks_at(node))

    def is_on(self, node: int, pose: Pose) -> bool:
        """Return whether any vehicle would count itself as being on a node."""
        return self._distance_m(node, pose) <= _ON_NODE_M

    def _distance_m(self, node: int, pose: Pose) -> float:
        x_m, y_m = map(float, self.site.xy[node])
        return hypot(pose.x_m - x_m, pose.y_m - y_m)

    def _facing(self, stop: Stop, pose: Pose) -> Stop:
        """Return a first stop with the heading that the vehicle has, if it needs one."""
        # Some vehicles compare angles without wrapping them, and reject -pi when they are at pi.
        is_wanted = (self._options.always_send_headings
                     and Concession.SHORT not in self._session.fallbacks.made)
        if is_wanted or self._session.sheet.needs(THETA):
            return replace(stop, yaw_rad=pose.yaw_rad, tolerance_rad=pi)
        return stop

    # Whole orders

    def turn(self, node: int, pose: Pose) -> Stops:
        """Return a tiny edge, by which a vehicle at its goal takes the exact pose there."""
        start = replace(self.start(node, pose), at=(pose.x_m, pose.y_m))
        end = Stop(node, self._options.deviation_m, self.top_speed_mps,
                   orientation_rad=0.0 if self._needs_orientation else None)
        end = with_heading(end, self.site.driving_of(self._robot))
        return start, self._facing(end, pose) if end.yaw_rad is None else end

    def corridor(self, leg: CorridorLeg, node: int, pose: Pose) -> Stops:
        """
        Return the stops of a corridor, as temporary nodes on the map of `node`.

        The first one is on the leg even if the vehicle is beside it, since widths count from it.
        A vehicle that gets no widths drives straight from where it is, which is inside them too.
        """
        here, deviation_m = (pose.x_m, pose.y_m), self._options.deviation_m
        start = here if Concession.NO_CORRIDOR in self._session.fallbacks.made else leg.start
        yaw_rad = leg.yaw_rad
        if yaw_rad is None and self._session.sheet.needs(THETA):
            yaw_rad = atan2(leg.end[1] - leg.start[1], leg.end[0] - leg.start[0])
        first = Stop(node, hypot(start[0] - here[0], start[1] - here[1]) + deviation_m, at=start)
        return (self._facing(first, pose) if self._session.sheet.needs(THETA) else first,
                Stop(node, deviation_m, min(leg.speed_mps, self.top_speed_mps), at=leg.end,
                     yaw_rad=yaw_rad, corridor_m=(leg.left_m, leg.right_m),
                     orientation_rad=0.0 if self._session.sheet.needs(ORIENTATION) else None))

    # Base and horizon

    def to_release(self, start: Stop, pose: Pose, base: Base, known: int) -> Stops:
        """Return the stops to release behind `start`; known: how many lanes are released."""
        session = self._session
        lanes = self._lanes_wanted(pose, base)
        room = session.sheet.base_nodes - max(0, len(session.order.way) - 1)
        if Concession.SHORT in session.fallbacks.made:
            room = min(room, 1)
        stops: List[Stop] = []
        facing_rad = start.yaw_rad if known else pose.yaw_rad
        for edge in base.edges[known:int(min(lanes, known + room))]:
            stops.append(self._stop(edge.a, edge.b, facing_rad))
            facing_rad = stops[-1].yaw_rad
        while stops and not self._writer.fits((start, *stops), session.sheet):
            stops.pop()
        return tuple(stops)

    def _lanes_wanted(self, pose: Pose, base: Base) -> int:
        """Return how many lanes of the base the vehicle is to have by now."""
        state, sheet = self._session.tracker.state, self._session.sheet
        least = self._options.streets_ahead + (state is not None and state.wants_base)
        brake_mps2 = min(self._config.brake_mps2, sheet.brake_mps2, self._load_limits.brake_mps2)
        answer_s = ROUND_TRIP_S + sheet.order_interval_s
        needed_m = stop_distance_m(self.top_speed_mps, answer_s, brake_mps2)
        room_m, unlimited_mps = -base.edges[0].along_m(pose.x_m, pose.y_m), self.unlimited_mps
        ends: List[int] = []
        for edge in base.edges:
            if len(ends) >= least and room_m >= needed_m and not self._is_doorway(ends[-1]):
                break
            if edge.speed_mps < unlimited_mps:
                self.slow_lane = '' if ends else (
                    f'{self.site.node_names[edge.b]} ({edge.speed_mps:g} m/s)')
                break
            ends.append(edge.b)
            room_m += edge.length_m
        while ends and self._is_doorway(ends[-1]) and not self._must_stop_after(len(ends)):
            ends.pop()
        return len(ends)

    def _must_stop_after(self, lanes: int) -> bool:
        """Return whether the route ends or turns round there, as after backing out of a lane."""
        route = self.route
        return len(route) > lanes and route[lanes + 1:lanes + 2] in ((), route[lanes - 1:lanes])

    def planned(self, end: int, index: int) -> Nodes:
        """Return the route behind the last released node, which is its node number `index`."""
        if self.route[index:index + 1] != (end,):
            return ()
        planned = self.route[index:index + 1 + self._options.horizon_edges]
        return (until_ride(self.site, planned) if self.site.rides else planned)[1:]

    def horizon(self, message: Stops, index: int) -> Stops:
        """Return as much horizon as the vehicle takes behind the released stops of a message."""
        sheet, stops = self._session.sheet, [message[-1]]
        if Concession.SHORT in self._session.fallbacks.made:
            return ()
        for node in self.planned(stops[0].node, index):
            stops.append(self._stop(stops[-1].node, node, stops[-1].yaw_rad))
        del stops[0]
        # The vehicle's state also lists the released nodes that it has not passed.
        listed = max(index, len(self._session.order.way) + len(message) - 2)
        while stops and (listed + len(stops) >= sheet.nodes
                         or not self._writer.fits((*message, *stops), sheet)):
            stops.pop()
        return tuple(stops)

    def _stop(self, a: int, b: int, facing_rad: Optional[float]) -> Stop:
        """Return the stop at the end of a lane, at whose start the vehicle has some yaw."""
        site, sheet = self.site, self._session.sheet
        always = (self._needs_orientation or sheet.needs(THETA)
                  or site.polygon_of(self._robot) is not None)
        stop = Stop(b, self._options.deviation_m, min(site.speed_mps(a, b), self.top_speed_mps))
        if not (site.driving or always):
            return stop
        rules, is_goal = site.driving_of(self._robot), self.route[-1:] == (b,)
        if always or rules.restricts_motion or rules.headings and sheet.takes(ORIENTATION):
            return oriented(stop, rules, a, is_goal, facing_rad)
        return with_heading(stop, rules) if is_goal else stop

    @property
    def _needs_orientation(self) -> bool:
        return self._options.always_send_headings or self._session.sheet.needs(ORIENTATION)

    def _is_doorway(self, node: int) -> bool:
        """Return whether a door could not shut if the vehicle lost the broker and stood here."""
        guards = self.site.guards
        return node in guards and node not in guards[node].cabin

    # Speeds

    @property
    def top_speed_mps(self) -> float:
        """Return the lowest speed that the settings, the factsheet and the load allow."""
        return min(self._config.speed_mps, self._session.sheet.speed_mps,
                   self._load_limits.speed_mps)

    @property
    def unlimited_mps(self) -> float:
        """Return how fast a vehicle may drive that cannot be sent speed limits; else 0."""
        sheet = self._session.sheet
        return 0.0 if self._writer.sends_speed(sheet) else sheet.speed_mps

    @property
    def _load_limits(self) -> LoadedLimits:
        return NO_LIMITS if self._session.loads.is_empty else self.site.loaded_limits(self._robot)

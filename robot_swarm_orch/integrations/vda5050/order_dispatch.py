# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides when a vehicle gets a new order, an update or a cancellation.

An order drives along the base, passes an obstacle in a corridor, turns on the spot, or runs one
action. Only the first kind is ever updated.
"""

from typing import Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.integrations.vda5050.auto_charging import AutoCharging
from robot_swarm_orch.integrations.vda5050.diagnosis import Diagnosis
from robot_swarm_orch.integrations.vda5050.fallbacks import Concession
from robot_swarm_orch.integrations.vda5050.guidance import Guidance
from robot_swarm_orch.integrations.vda5050.instant_actions import MANY_ACTIONS
from robot_swarm_orch.integrations.vda5050.load_actions import UNPLUG_S
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.integrations.vda5050.route_stops import ROUND_TRIP_S, RouteStops
from robot_swarm_orch.integrations.vda5050.session import Session
from robot_swarm_orch.integrations.vda5050.state import INTERVENED
from robot_swarm_orch.types import LoadAction, LoadRequest, Pose

# Before 3.0 only a new order clears ended actions; one is sent after so long without any [s].
_CLEAR_S = 300.0
_CHARGE_S = 10.0  # between orders that only start a charge; longer than one attempt
_CHARGE = LoadRequest('', LoadAction.CHARGE)


class OrderDispatch:
    """Makes the orders of one vehicle."""

    def __init__(self, robot: str, config: RobotConfig, session: Session, stops: RouteStops,
                 guidance: Guidance, diagnosis: Diagnosis):
        """Start with the vehicle at no node."""
        self.charging = AutoCharging()
        self.sets_out = False  # the agent would let it begin an order
        self._robot, self._config, self._session = robot, config, session
        self._stops, self._guidance, self._diagnosis = stops, guidance, diagnosis
        self._node = -1  # where the agent has it

    # Driving

    def drive(self, pose: Pose, base: Base, goes: bool) -> None:
        """Let the vehicle go on along the base, or stop it."""
        session, guidance, order = self._session, self._guidance, self._session.order
        guidance.update((base.ahead.a, base.ahead.b) if base.ahead else None)
        if base.node >= 0:
            self._node = base.node
        if guidance.corridor is not None or guidance.has_corridor_order:
            self._drive_corridor(pose, goes)
            return
        known = self._lanes_released(base)
        left = len(order.way) - 1 if known is None else known
        # Where the base was cut back, as before a door that shut, it does not stop by itself.
        is_cut = known is not None and known > len(base.edges)
        session.is_halted = is_cut or not goes and left > 0 or session.has_strange_order
        self.charging.observe(session.tracker.now_s, self._stops.site, base,
                              session.tracker.state if self._may_charge(base.node) else None)
        self.sets_out, self._stops.slow_lane = False, ''
        if known is None:  # it is off the way that it was given
            if goes:
                order.recall()
            return
        if goes and base.edges:
            self._release(pose, base, known)
        elif goes and len(self._stops.route) == 1:
            self._turn(pose)
        self._revise_horizon(known)

    def _lanes_released(self, base: Base) -> Optional[int]:
        """Return how many lanes ahead are released; None if the base is on another way."""
        order = self._session.order
        if order.is_over:
            return 0
        nodes = (base.node, *[edge.b for edge in base.edges])
        # The vehicle may say that it passed a node which its body has not reached.
        way = order.nodes_from(max(0, order.passed - 1))
        for first in range(len(way)):
            shared = min(len(nodes), len(way) - first)
            if way[first:first + shared] == nodes[:shared]:
                return len(way) - 1 - first
        return None

    def _release(self, pose: Pose, base: Base, known: int) -> None:
        """Release more of the base, by a new order or by an update of the one under way."""
        session, order = self._session, self._session.order
        if order.is_over:
            if session.loads.is_running or not self._may_set_out() or self._is_at_end(base):
                return
            start = self._stops.start_on(base.edges[0], self._node, pose)
        elif len(base.edges) > known and self._may_update:
            start = order.stops[-1]
        else:
            return
        stops = self._stops.to_release(start, pose, base, known)
        if not stops:
            return
        horizon = self._stops.horizon((start, *stops), known + len(stops))
        if order.is_over:
            order.begin(session.new_id(), (start, *stops), horizon)
        else:
            order.extend(stops, horizon)

    def _is_at_end(self, base: Base) -> bool:
        """Return whether it stands at the first lane's end, which the agent sees a tick later."""
        tracker, edge = self._session.tracker, base.edges[0]
        if tracker.place is None or tracker.motion.speed_mps >= STILL_MPS:
            return False
        pose = tracker.place.pose
        return edge.along_m(pose.x_m, pose.y_m) >= edge.length_m - self._config.arrive_m

    def _revise_horizon(self, known: int) -> None:
        """Replace a horizon that the route no longer follows; without a route, end the order."""
        order = self._session.order
        if not order.horizon or order.is_over:
            return
        sent = tuple([stop.node for stop in order.horizon])
        planned = self._stops.planned(order.stops[-1].node, known)
        if sent != planned[:len(sent)] and not self._session.must_stop and self._may_update:
            order.extend((), self._stops.horizon(order.stops[-1:], known))

    def _drive_corridor(self, pose: Pose, goes: bool) -> None:
        """Send the corridor as an order of its own, once the vehicle has no other."""
        session, order, leg = self._session, self._session.order, self._guidance.corridor
        session.is_halted = session.has_strange_order or not goes and not order.is_over
        if goes and leg is not None and order.is_over and self._may_set_out():
            order.begin(session.new_id(), self._stops.corridor(leg, self._node, pose))

    def _turn(self, pose: Pose) -> None:
        """Let a vehicle that is on its goal take the heading there."""
        session, order, loads = self._session, self._session.order, self._session.loads
        heading = self._stops.site.driving_of(self._robot).heading_at(self._node)
        if heading is None or heading.admits(pose.yaw_rad) or not order.is_over:
            return
        is_working = loads.is_running and not loads.waits
        is_recent = session.tracker.now_s - order.sent_s < ROUND_TRIP_S
        if not (is_working or is_recent or session.must_stop) and self._may_set_out():
            order.begin(session.new_id(), self._stops.turn(self._node, pose))

    def _may_charge(self, node: int) -> bool:
        """Return whether the vehicle has nothing to do, and has not failed to dock at a node."""
        session = self._session
        if not session.order.is_over or session.loads.is_running or session.must_stop:
            return False
        place = self._stops.site.place_at(node)
        return not (place and session.loads.has_left_dock(place.name))

    # What does not depend on the base

    def step(self) -> None:
        """Cancel an order that must not go on, or make one with a single node."""
        session, order = self._session, self._session.order
        state, place = session.tracker.state, session.tracker.place
        if state is None:
            return
        if not order.is_over:
            # After INTERVENED, a vehicle would resume its order from wherever a person took it.
            is_taken_over = state.mode == INTERVENED and len(order.stops) > 1
            if is_taken_over or session.must_stop and session.sheet.omits('startPause'):
                order.recall()
            return
        session.fallbacks.expire(session.tracker.now_s)
        is_wanted = session.loads.waits or self._needs_charge or self._needs_clearing
        if (is_wanted and place is not None and self._node >= 0 and not session.must_stop
                and self._takes_new_order and self._may_send):
            if self._must_approach(place.pose):
                stops = self._stops.turn(self._node, place.pose)
            else:
                stops = (self._stops.start(self._node, place.pose, self._actions()),)
            order.begin(session.new_id(), stops)

    def _must_approach(self, pose: Pose) -> bool:
        """Return whether it has just rejected an action, and may count itself off the node."""
        order = self._session.order
        return (Concession.APPROACH in self._session.fallbacks.made and order.rejection is not None
                and bool(order.stops[0].actions) and not self._stops.is_on(self._node, pose)
                and not self._stops.has_dock(self._node))

    def _actions(self) -> Tuple[Action, ...]:
        session = self._session
        if session.loads.waits:
            return (session.loads.take(Concession.BARE_ACTIONS in session.fallbacks.made),)
        if not self._needs_charge:
            return ()
        parameters = session.loads.parameters
        return (Action(parameters.kind_of(_CHARGE), session.new_id(),
                       tuple(parameters.values(_CHARGE, session.sheet).items())),)

    @property
    def _needs_charge(self) -> bool:
        """Return whether it rests on a charger, and takes `startCharging` only in an order."""
        session, now_s = self._session, self._session.tracker.now_s
        if not self.charging.is_due(now_s) or now_s - session.order.sent_s < _CHARGE_S:
            return False
        kind, sheet = session.options.action(LoadAction.CHARGE), session.sheet
        return not sheet.takes_instantly(kind) and kind in (sheet.actions or ())

    @property
    def _needs_clearing(self) -> bool:
        """Return whether a 2.x vehicle lists so many ended actions that an order is worth it."""
        session, state = self._session, self._session.tracker.state
        return (state is not None and len(state.actions) > MANY_ACTIONS and not state.charging
                and not session.address.dialect['clear_actions'] and not session.loads.is_running
                and session.tracker.now_s - session.order.sent_s >= _CLEAR_S)

    # When the vehicle takes a message

    @property
    def _may_send(self) -> bool:
        session = self._session
        return session.knows_limits and session.may_send_order and self._diagnosis.is_fit

    @property
    def _may_update(self) -> bool:
        session = self._session
        return session.order.may_grow and not session.has_lost_order and self._may_send

    def _may_set_out(self) -> bool:
        """Return whether a new order can begin; if it could, the vehicle is to stop charging."""
        self.sets_out = self._may_send
        return self.sets_out and self._takes_new_order

    @property
    def _takes_new_order(self) -> bool:
        """Return whether the vehicle is idle and has had the time to stop charging."""
        session, state = self._session, self._session.tracker.state
        if state is None or not state.is_idle:
            return False
        return (not state.charging or session.sheet.omits('stopCharging')
                or session.instant.unheeded_s('stopCharging', session.tracker.now_s) >= UNPLUG_S)

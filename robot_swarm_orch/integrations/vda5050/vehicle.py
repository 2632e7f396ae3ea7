# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Adapts one VDA 5050 vehicle to the motion and payload plugin interfaces of the agent.

The agent is the same as on native robots. Its host, for each vehicle:

-   `hear` each message that the broker delivers on a topic of `topics`.
-   Each tick: `program.sense` with `odometry()`, tick the agent with `reading()` and `battery`,
    with `manual=is_by_hand`, hand its load request to `request`, set `is_stopped` to whether an
    emergency stop latches the agent, then send what `tell` returns. The agent's outputs go
    through `amend`, and the agent itself through `follow`.
-   Show `troubles()` beside those of the program.

All times are of one clock, that by which odometry ages (`sense`: ros_s). The agent gets the
settings that `options.config_of` makes of the fleet's.

The vehicle obeys orders, not velocities. So the fleet can stop it (`startPause`) and extend its
base, but neither slow it down on a released lane nor take that lane back.

This class only connects the parts. Read them in this order: `order_life.py` (the state table),
`session.py` (what is known), `order_dispatch.py` and `control_actions.py` (what is sent),
`fallbacks.py` (after a rejection), `compatibility.py` and `diagnosis.py` (what people are told).
"""

from dataclasses import replace
from datetime import datetime
from math import inf
from typing import Any, Callable, FrozenSet, List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.control.self_guided import VehicleStatus
from robot_swarm_orch.edge.docking.sequence import ACTION_PREFIXES
from robot_swarm_orch.edge.journal import DockState, JournalState
from robot_swarm_orch.edge.ports import Outputs
from robot_swarm_orch.edge.track.track_geometry import Base, Progress
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.conditions import Condition
from robot_swarm_orch.integrations.vda5050.control_actions import ControlActions
from robot_swarm_orch.integrations.vda5050.diagnosis import Diagnosis
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.guidance import Guidance
from robot_swarm_orch.integrations.vda5050.identifiers import Names
from robot_swarm_orch.integrations.vda5050.message_writer import MessageWriter, MqttMessage
from robot_swarm_orch.integrations.vda5050.navigation.level_changes import LevelChange
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMaps
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.order_dispatch import OrderDispatch
from robot_swarm_orch.integrations.vda5050.pause import Pause
from robot_swarm_orch.integrations.vda5050.route_stops import RouteStops
from robot_swarm_orch.integrations.vda5050.session import Session
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import (
    BATTERY_ESTIMATED, LoadAction, LoadReading, LoadRequest, Motion, Nodes, Odometry,
    SPEED_ESTIMATED)

# A vehicle whose place is not known is off by more than any bound [m].
_LOST_M = 1000.0


class Vehicle:
    """The master's view of one robot; also its drivers for motion and load (`edge/plugins.py`)."""

    uses_cmd_vel = False
    keeps_orientation = True  # with a polygon footprint, each edge of an order prescribes it

    def __init__(self, robot: str, address: Address, site: Site, config: RobotConfig,
                 options: VehicleOptions = VehicleOptions(),
                 planner_for: Optional[Callable[[Site, RobotConfig], Any]] = None):
        """
        Know nothing of the vehicle yet; `config` is that of its agent (`options.config_of`).

        planner_for: returns a route planner for the limits of a factsheet.
        """
        self.robot, self.address, self.options = robot, address, options
        try:
            maps = VehicleMaps(site, options, config.position_error_m)
        except ConfigError as error:
            raise ConfigError(f'vehicle {robot}, {error}') from error
        session, names = Session(address, options, maps.by_id), Names(site)
        self._config, self._maps, self._session, self._names = config, maps, session, names
        self.ears, self.released, self.handling = session.tracker, session.order, session.loads
        self.topics: Tuple[str, ...] = tuple(self.ears.topics)
        self.guidance = Guidance(session)
        self.recall, self.set_corridor = self.guidance.recall, self.guidance.set_corridor
        self._writer = MessageWriter(address, names, maps, options, config, session.fallbacks)
        self._stops = RouteStops(robot, site, config, session, self._writer)
        self._level_change = LevelChange(session, maps, names)
        self._diagnosis = Diagnosis(robot, config, session, self._stops, self._writer,
                                    self._level_change)
        self._orders = OrderDispatch(robot, config, session, self._stops, self.guidance,
                                     self._diagnosis)
        self._actions = ControlActions(session, self._level_change)
        self._planner_for, self._planned_for = planner_for, (site, self.ears.sheet)
        self._limited = config  # by the factsheet
        self._rested_s = -inf   # when it was last known to rest
        self._deferred: Optional[LoadRequest] = None  # until the factsheet is known

    # Set by the host

    @property
    def pause(self) -> Pause:
        """Return who paused the vehicle. A host that kept this across a restart replaces it."""
        return self._session.pause

    @pause.setter
    def pause(self, pause: Pause) -> None:
        self._session.pause = pause

    @property
    def is_stopped(self) -> bool:
        """Return whether an emergency stop latches the agent."""
        return self._session.is_stopped

    @is_stopped.setter
    def is_stopped(self, is_stopped: bool) -> None:
        self._session.is_stopped = is_stopped

    @property
    def broker_trouble(self) -> str:
        """Return what is wrong with the host's own connection."""
        return self._diagnosis.broker_trouble

    @broker_trouble.setter
    def broker_trouble(self, trouble: str) -> None:
        self._diagnosis.broker_trouble = trouble

    def go_over(self, site: Site) -> None:
        """Go by another version of the site, in which nodes keep their numbers."""
        self._stops.site = site
        self._names.follow(site, self.ears.sheet)
        self._maps.follow(site)

    def follow(self, agent: RobotAgent) -> None:
        """After a tick, take over the agent's site; let it plan and bid by the factsheet."""
        site, sheet = agent.site, self.ears.sheet
        if site is not self._stops.site:
            self.go_over(site)
        if self._planner_for is None or (site, sheet) == self._planned_for:
            return
        before, self._limited = self._limited, sheet.limit(self._config)
        self._planned_for = site, sheet
        if not before == self._limited == self._config:  # else the host's own planner is right
            agent.way.change_planner(self._planner_for(site, self._limited))

    # What the vehicle reports

    def hear(self, topic: str, payload: bytes, now_s: float) -> None:
        """Take in a message; one that can't count is counted and named, and changes nothing."""
        self._session.hear(topic, payload, now_s)
        self._names.follow(self._stops.site, self.ears.sheet)

    def odometry(self) -> Optional[Odometry]:
        """
        Return where the vehicle is, None until it was met without an order of somebody else.

        One that stands with nothing to do is where it was, as long as the broker has it.
        """
        tracker, place = self.ears, self.ears.place
        if place is None or not self._session.is_met:
            return None
        if self._session.rests and tracker.is_heard and tracker.has_position:
            self._rested_s = tracker.now_s
        return Odometry(place.pose, tracker.motion, max(tracker.place_s, self._rested_s),
                        place.error_m if tracker.is_here else _LOST_M)

    @property
    def battery(self) -> float:
        """Return how full the battery is, 0 to 1; NaN: unknown."""
        return self.ears.battery

    @property
    def is_by_hand(self) -> bool:
        """Return whether a person drives it, or nobody may."""
        return self.ears.is_by_hand

    # The motion driver

    @property
    def committed(self) -> Nodes:
        """Return the way that it may drive whatever it is told from now on, from where it is."""
        return () if self.guidance.has_corridor_order else self.released.way

    @property
    def vehicle_status(self) -> VehicleStatus:
        """Return whether it has an order, and whether an obstacle stops it."""
        return self.guidance.status

    def preview(self, route: Nodes) -> None:
        """Take in the planned route, of which the part behind the base is the horizon."""
        self._stops.route = route

    def can_ride(self, site: Site) -> bool:
        """Return whether the vehicle has a map of each level to which a lift may take it."""
        barred = site.barred_to(self.robot)
        return all(self._maps.has_level_of(site, node)
                   for device in site.devices for node in device.cabin - barred)

    def see_open(self, nodes: FrozenSet[int]) -> None:
        """Take in the reserved nodes whose door or lift is open, by a lease that still holds."""
        self._level_change.open_nodes = nodes

    def progress(self, body: Odometry, base: Base) -> Progress:
        """Return how far the robot is along the base, and whether it stands at a node."""
        return base.progress(body, self._config.arrive_m)

    def drive(self, body: Odometry, base: Base, speed_limit_mps: float) -> Motion:
        """Let the vehicle go on along the base, or stop it; return how fast it is."""
        self._orders.drive(body.pose, base, goes=speed_limit_mps > 0.0)
        return self.ears.motion

    def put(self, node: int, yaw_rad: float) -> None:
        """Tell the vehicle that it stands at a node, for a person who sees it there."""
        self._level_change.put(node, yaw_rad)

    # The payload driver

    def resume(self, journal: JournalState) -> None:
        """Follow the action that the agent had started before this process did."""
        started, docking = journal.started, journal.docking
        if started is not None and journal.finished is None:
            self.handling.resume(started.action_id, started.action)
        elif docking is not None and docking.state in (DockState.DOCKING, DockState.UNDOCKING):
            self.handling.resume(docking.action_id, LoadAction.DOCK)

    def request(self, request: LoadRequest) -> None:
        """Start or stop a load action. The agent repeats it, so it can wait for the factsheet."""
        if request.action == LoadAction.CANCEL:
            self.cancel(request.action_id)
        elif not request.action.is_start:
            return  # `startPause` pauses the vehicle together with its action
        elif self._session.knows_limits:
            self._start(request)
        else:
            self._deferred = request

    def _start(self, request: LoadRequest) -> None:
        dock = self._stops.site.docks.get(request.place)
        moves = dock is not None and dock.distance_m > 0.0
        self._deferred = None
        self.handling.follow(self.ears.now_s, self.ears.sheet)
        self.handling.request(request, moves and request.action_id.startswith(ACTION_PREFIXES))

    def cancel(self, action_id: str) -> None:
        """Stop a load action, if the vehicle can."""
        if self._deferred is not None and self._deferred.action_id == action_id:
            self._start(self._deferred)  # the agent waits for a reading that names it
        self.handling.cancel(action_id)

    def reading(self) -> Optional[LoadReading]:
        """Return what the vehicle says of its load, None while nothing is known."""
        return self.handling.reading()

    # What the vehicle is sent

    def tell(self, now_s: float, utc: datetime) -> List[MqttMessage]:
        """Return what the vehicle is to be sent now, repeats included."""
        session, order, orders = self._session, self.released, self._orders
        self.ears.now_s = max(self.ears.now_s, now_s)
        session.ids.set_time(utc)
        self._names.follow(self._stops.site, self.ears.sheet)
        orders.step()
        messages = []
        if order.is_due(now_s, self.options.repeat_s) and session.takes_orders:
            messages.append(self._writer.order(
                order.order_id, order.update_id, order.first, order.say(now_s), session.sheet, utc,
                order.horizon))
        for action in self._actions.due(now_s, orders.sets_out, orders.charging.is_due(now_s)):
            messages.append(self._writer.instant_action(action, session.sheet, utc))
        return messages

    # What people should know

    @property
    def is_unavailable(self) -> bool:
        """Return whether the fleet is to give its orders to other robots for now."""
        return self._diagnosis.is_unavailable

    def amend(self, outputs: Outputs) -> Outputs:
        """Return the agent's outputs, with a report that has what only the adapter knows."""
        report, tracker = outputs.report, self.ears
        if report is None:
            return outputs
        codes = [code for code, applies in (
            ('unavailable', self.is_unavailable), (SPEED_ESTIMATED, tracker.is_speed_estimated),
            (BATTERY_ESTIMATED, tracker.is_battery_estimated)) if applies]
        if not codes:
            return outputs
        return replace(outputs, report=replace(report, errors=(*report.errors, *codes)))

    def conditions(self) -> List[Condition]:
        """Return all that is wrong with the vehicle, what stops it first."""
        return self._diagnosis.conditions()

    def troubles(self) -> List[Tuple[int, str]]:
        """Return (level, sentence) of what is wrong with the vehicle or keeps it from driving."""
        return [(one.level, f'{self.robot} {one.text}') for one in self.conditions()]

    @property
    def way_left_m(self) -> float:
        """Return how far the vehicle drives at most if nobody reaches it any more [m]."""
        return self._diagnosis.way_left_m

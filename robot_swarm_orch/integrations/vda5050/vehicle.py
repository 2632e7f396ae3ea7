# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Adapts one VDA 5050 vehicle to the motion and payload plugin interfaces of the agent.

The mind is the same `edge/program.py: RobotProgram` as on robots of our own. Its host, for each
vehicle:

-   `hear` each message that the broker delivers on a topic of `topics`.
-   Each tick: `program.sense` with `odometry()`, tick the agent with `reading()` and `battery`,
    with `manual=is_by_hand`, hand its load request to `request`, set `is_stopped` to whether an
    emergency stop latches the agent, then send what `tell` returns. The agent's outputs go
    through `amend`, and the agent itself through `follow`.
-   Show `troubles()` beside those of the program.

All times are of one clock, that by which odometry ages (`sense`: ros_s). The agent gets the
settings that `options.config_of` makes of the fleet's.

The vehicle obeys orders, not velocities. So the fleet can stop it (`startPause`), and give it
more way, but neither slow it down on a street that it was given nor take that street back. Docs:
docs/how_to/vda5050.md.
"""

from dataclasses import replace
from datetime import datetime
from itertools import accumulate
from math import hypot, inf, pi
from typing import Any, Callable, FrozenSet, Iterator, List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.control.self_guided import VehicleStatus
from robot_swarm_orch.edge.docking.sequence import ACTION_PREFIXES
from robot_swarm_orch.edge.ports import Outputs
from robot_swarm_orch.edge.track.track_geometry import Base, Progress
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.auto_charging import AutoCharging
from robot_swarm_orch.integrations.vda5050.conditions import (
    blockers_of, Condition, envelope_advice, warnings_of)
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.envelopes import Outline
from robot_swarm_orch.integrations.vda5050.guidance import Guidance
from robot_swarm_orch.integrations.vda5050.instant_actions import ANEW_S, InstantActions
from robot_swarm_orch.integrations.vda5050.load_actions import LoadActions
from robot_swarm_orch.integrations.vda5050.message_writer import MessageWriter, MqttMessage, Names
from robot_swarm_orch.integrations.vda5050.navigation.headings import (
    ORIENTATION, oriented, unsupported, with_heading)
from robot_swarm_orch.integrations.vda5050.navigation.lift_rides import (
    Arrival, arrival_of, until_ride)
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMaps
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.pause import Pause, PAUSE_PREFIX
from robot_swarm_orch.integrations.vda5050.released_base import (
    Action, QUIET_S, Released, Stop, SURE_S)
from robot_swarm_orch.integrations.vda5050.state import State
from robot_swarm_orch.integrations.vda5050.state_tracker import StateTracker
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.vehicles.loaded_limits import LoadedLimits, NO_LIMITS
from robot_swarm_orch.types import (
    LoadAction, LoadReading, LoadRequest, Motion, Nodes, Odometry, Pose)

# A vehicle whose place is not known is off by more than any bound [m].
_LOST_M = 1000.0
# From the vehicle's word that it passed a node to the update that prolongs its way [s].
_ROUND_TRIP_S = 1.0
# A vehicle at rest is asked for its state this long before it would count as silent [s].
_LAST_CALL_S = 3.0
# A silent vehicle is asked this often [s]; one without a factsheet at first this often.
_SILENT_ASK_S, _FACTSHEET_S = 10.0, 30.0
# Longest pause before a vehicle that refuses orders gets the next one [s].
_PAUSE_MAX_S = 60.0
# Actions that are not obeyed for so long are named [s].
_OBEYS_S = 5.0
# More actions than this in one state are cleared away.
_MANY_ACTIONS = 40
# Before 3.0 only a new order clears them; one is sent for that after so long without any [s].
_CLEAR_S = 300.0
# An order waits for `stopCharging` this long at most: some vehicles stop only by leaving [s].
_UNPLUG_S = 10.0
# A lost order is shown in the diagnostics for this long [s].
_LOST_SHOWN_S = 60.0

_ROUNDING_M = 0.001  # factsheets give sizes in millimeters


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
        self.ears = StateTracker(address, options, maps.by_id)
        self.topics: Tuple[str, ...] = tuple(self.ears.topics)
        self.released = Released()
        self.guidance = Guidance(self.ears, self.released, address.dialect, options)
        self.recall, self.set_corridor = self.guidance.recall, self.guidance.set_corridor
        self.handling = LoadActions(options)
        self.pause = Pause()
        self._charging = AutoCharging()
        self.is_stopped = False   # set by the host: an emergency stop latches the agent
        self.broker_trouble = ''  # set by the host: what is wrong with its own connection
        self._acts = InstantActions(self._act_id, options.repeat_s)
        self._site, self._config, self._maps = site, config, maps
        self._planner_for, self._planned_for = planner_for, (site, self.ears.sheet)
        self._limited = config  # by the factsheet
        self._names = Names(site)
        self._scribe = MessageWriter(address, self._names, maps, options)
        self._last_id = 0
        self._is_met = False     # it was heard without an order of somebody else
        self._halts = False      # it is to stand, wherever it is
        self._sets_out = False   # the agent would let it begin an order
        self._slow_lane = ''     # the next lane, if its speed limit cannot be sent
        self._node = -1          # where the mind has it
        self._route: Nodes = ()  # as the agent plans it, from the node passed last
        self._open_nodes: FrozenSet[int] = frozenset()  # reserved doorways and cabins, if open
        self._arrived_at, self._arrived_s = -1, inf  # the cabin node that it is to be put on
        self._fitted: Tuple[Site, Outline, bool] = (site, (), False)  # the last polygon check
        self._refusals, self._again_s = 0, -inf
        self._missing_s: Optional[float] = None  # since when states lack its order or action
        self._lost_s = -inf                      # when that was given up
        self._rested_s = self._asked_s = -inf  # when it was known to rest, and asked for its state

    def go_over(self, site: Site) -> None:
        """Go by another version of the site, in which nodes keep their numbers."""
        self._site = self._names.site = site
        self._maps.follow(site)

    def follow(self, agent: RobotAgent) -> None:
        """After a tick, take over the agent's site; let it plan and bid by the factsheet."""
        site, sheet = agent.site, self.ears.sheet
        self.go_over(site)
        if self._planner_for is None or (site, sheet) == self._planned_for:
            return
        before, self._limited = self._limited, sheet.limit(self._config)
        self._planned_for = site, sheet
        if not before == self._limited == self._config:  # else the host's own planner is right
            agent.way.change_planner(self._planner_for(site, self._limited))

    # What it says

    def hear(self, topic: str, payload: bytes, now_s: float) -> None:
        """Take in a message; one that can't count is counted and named, and changes nothing."""
        before, state = self.ears.state, self.ears.hear(topic, payload, now_s)
        if state is None:
            return
        released = self.released
        was_refused, was_over = released.refusal, released.is_over
        released.hear(state, now_s)
        self._acts.hear(state)
        self.handling.hear(state)
        self.pause.observe(state, now_s)
        if released.refusal and released.is_over and not was_over:
            self.handling.refuse(released.refusal)  # only now is it certain not to run
        self._give_up_what_is_lost(state, now_s)
        self._is_met = self._is_met or not self._has_strange_order
        if before is not None and before.field_violation and not state.field_violation:
            self._refusals, self._again_s = 0, -inf  # some reject orders until the field is free
        if released.refusal and not was_refused:
            self._refusals += 1
            self._again_s = now_s + min(_PAUSE_MAX_S, 2.0 ** min(self._refusals, 10))
        elif released.is_shown and not released.is_over:
            self._refusals = 0

    def _give_up_what_is_lost(self, state: State, now_s: float) -> None:
        """End an order or action that the vehicle no longer knows, as after its restart."""
        released, handling = self.released, self.handling
        if not (state.is_idle and state.mode != 'STARTUP' and (
                released.is_forgotten(state) or released.is_over and handling.is_missing)):
            self._missing_s = None
        elif self._missing_s is None:
            self._missing_s = now_s
        elif now_s - self._missing_s >= SURE_S and now_s - released.sent_s >= QUIET_S:
            released.abandon()
            if handling.is_missing:
                handling.forget()
            self._missing_s, self._lost_s = None, now_s

    @property
    def _has_lost_order(self) -> bool:
        """Return whether the last state lacks the order that the vehicle had accepted."""
        return self.ears.state is not None and self.released.is_forgotten(self.ears.state)

    @property
    def _has_strange_order(self) -> bool:
        """Return whether the vehicle drives an order that it does not have from here."""
        state = self.ears.state
        return (state is not None and bool(state.ahead or state.has_horizon)
                and (self.released.is_over or state.order_id != self.released.order_id))

    def odometry(self) -> Optional[Odometry]:
        """
        Return where the vehicle is, None until it was met without an order of somebody else.

        One that stands with nothing to do is where it was, as long as the broker has it.
        """
        ears = self.ears
        if ears.place is None or ears.state is None or not self._is_met:
            return None
        if self._rests and ears.is_heard and ears.has_position:
            self._rested_s = ears.now_s
        return Odometry(ears.place.pose, ears.motion, max(ears.place_s, self._rested_s),
                        ears.place.error_m if ears.is_here else _LOST_M)

    @property
    def _rests(self) -> bool:
        """Return whether the vehicle stays where it is until it reports otherwise."""
        state = self.ears.state
        if state is None or not state.is_at_rest:
            return False
        if state.has_finished_base:
            return self.released.is_over or self.released.is_waiting
        return self.pause.is_settled and self.ears.motion.speed_mps < STILL_MPS and (
            self._must_stop or self.pause.is_foreign or not state.paused)

    @property
    def _must_stop(self) -> bool:
        """Return whether the vehicle is to be paused; an emergency stop pauses actions too."""
        return self._halts or self.is_stopped and not self.is_by_hand

    @property
    def is_unavailable(self) -> bool:
        """Return whether the fleet is to give its orders to other robots for now."""
        state = self.ears.state
        return (state is None or not self.ears.is_heard or self._is_too_large
                or self._exceeds_polygon or bool(self._lacking)
                or any(blockers_of(state, self.pause.owner)))

    @property
    def _exceeds_polygon(self) -> bool:
        """Return whether the factsheet's outline leaves the polygon that the site assumes."""
        outline, site = self.ears.sheet.outline, self._site
        if self._fitted[:2] != (site, outline):
            polygon = site.polygon_of(self.robot)
            self._fitted = site, outline, bool(
                outline and polygon is not None and not polygon.covers(outline))
        return self._fitted[2]

    @property
    def _lacking(self) -> str:
        """Return an order parameter that the site needs and the vehicle does not take, else ''."""
        if self.options.always_send_headings:
            return ''
        if self._site.polygon_of(self.robot) and not self.ears.sheet.takes(ORIENTATION):
            return ORIENTATION
        if not self._site.driving:
            return ''
        return unsupported(self._site.driving_of(self.robot), self.ears.sheet)

    @property
    def _is_too_large(self) -> bool:
        """Return whether the factsheet exceeds the footprint by more than its own rounding."""
        return self.ears.sheet.radius_m > self._config.footprint_radius_m + _ROUNDING_M

    def amend(self, outputs: Outputs) -> Outputs:
        """Return the agent's outputs, with a report that says if the vehicle takes no orders."""
        report = outputs.report
        if report is None or not self.is_unavailable:
            return outputs
        return replace(outputs, report=replace(report, errors=(*report.errors, 'unavailable')))

    @property
    def battery(self) -> float:
        """Return how full the battery is, 0 to 1; NaN: unknown."""
        return self.ears.battery

    @property
    def is_by_hand(self) -> bool:
        """Return whether a person drives it, or nobody may."""
        return self.ears.is_by_hand

    # The seam for motion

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
        self._route = route

    def can_ride(self, site: Site) -> bool:
        """Return whether the vehicle has a map of each level to which a lift may take it."""
        barred = site.barred_to(self.robot)
        return all(self._maps.has_level_of(site, node)
                   for device in site.devices for node in device.cabin - barred)

    def see_open(self, nodes: FrozenSet[int]) -> None:
        """Take in the reserved nodes whose door or lift is open, by a lease that still holds."""
        self._open_nodes = nodes

    def progress(self, body: Odometry, base: Base) -> Progress:
        """Return how far the robot is along the base, and whether it stands at a node."""
        return base.progress(body, self._config.arrive_m)

    def drive(self, body: Odometry, base: Base, speed_limit_mps: float) -> Motion:
        """Let the vehicle go on along the base, or stop it; return how fast it is."""
        guidance = self.guidance
        guidance.update((base.ahead.a, base.ahead.b) if base.ahead else None)
        if guidance.corridor is not None or guidance.has_corridor_order:
            return self._drive_corridor(body, speed_limit_mps > 0.0)
        goes, known = speed_limit_mps > 0.0, self._known(base)
        left = len(self.released.way) - 1 if known is None else known
        # Where the base was cut back, as before a door that shut, it does not stop by itself.
        is_cut = known is not None and known > len(base.edges)
        self._halts = is_cut or self._has_strange_order or not goes and left > 0
        self._charging.observe(self.ears.now_s, self._site, base,
                               self.ears.state if self._may_charge(base.node) else None)
        if base.node >= 0:
            self._node = base.node
        if goes and known is None:  # it is off the way that it was given
            guidance.recall()
        self._sets_out, self._slow_lane = False, ''
        if (goes and base.edges and known is not None and not guidance.is_recalled
                and not any(self._obstacles())):
            self._release(body, base, known)
        elif goes and not base.edges and len(self._route) == 1:
            self._turn(body)
        if known is not None:
            self._revise_horizon(known)
        return self.ears.motion

    def _drive_corridor(self, body: Odometry, goes: bool) -> Motion:
        """Send the corridor as an order of its own, once the vehicle has no other."""
        released, ears = self.released, self.ears
        self._halts = self._has_strange_order or not goes and not released.is_over
        if (goes and released.is_over and self._takes_new_order and not any(self._obstacles())
                and ears.now_s - released.sent_s >= ears.sheet.order_interval_s):
            start, end = self.guidance.corridor_order(self._node, body.pose)
            released.begin(self._new_id(), (start, replace(
                end, speed_mps=min(end.speed_mps, self._load_limits.speed_mps))))
        return ears.motion

    def _turn(self, body: Odometry) -> None:
        """Let a vehicle that is on its goal take the heading there, by an edge of no length."""
        heading = self._site.driving_of(self.robot).heading_at(self._node)
        if (heading is None or heading.admits(body.pose.yaw_rad) or not self.released.is_over
                or self.handling.is_running and not self.handling.waits or self._must_stop
                or self.ears.now_s - self.released.sent_s < _ROUND_TRIP_S
                or any(self._obstacles())):
            return
        self._sets_out = True
        if self._takes_new_order:
            start = replace(self._start(body), at=(body.pose.x_m, body.pose.y_m))
            end = Stop(self._node, self.options.deviation_m,
                       orientation_rad=0.0 if self.options.always_send_headings else None)
            self.released.begin(self._new_id(), (
                start, with_heading(end, self._site.driving_of(self.robot))))

    def _stop(self, a: int, b: int, facing_rad: Optional[float]) -> Stop:
        """Return the stop at the end of a lane, at whose start the vehicle has some yaw."""
        site = self._site
        always = self.options.always_send_headings or site.polygon_of(self.robot) is not None
        stop = Stop(b, self.options.deviation_m, min(site.speed_mps(a, b), self._top_speed_mps))
        if not (site.driving or always):
            return stop
        rules, is_goal = site.driving_of(self.robot), self._route[-1:] == (b,)
        if always or rules.restricts_motion or rules.headings and self.ears.sheet.takes(
                ORIENTATION):
            return oriented(stop, rules, a, is_goal, facing_rad)
        return with_heading(stop, rules) if is_goal else stop

    def _planned(self, end: int, index: int) -> Nodes:
        """Return the route behind the last released node, which is its node number `index`."""
        if self._route[index:index + 1] != (end,):
            return ()
        planned = self._route[index:index + 1 + self.options.horizon_edges]
        return (until_ride(self._site, planned) if self._site.rides else planned)[1:]

    def _horizon(self, message: Tuple[Stop, ...], index: int) -> Tuple[Stop, ...]:
        """Return as much horizon as the vehicle takes behind the released stops of a message."""
        sheet, end = self.ears.sheet, message[-1]
        stops = tuple(accumulate(self._planned(end.node, index), initial=end, func=(
            lambda last, node: self._stop(last.node, node, last.yaw_rad))))[1:]
        # The vehicle's state also lists the `index` released nodes that it has not passed.
        while stops and (index + len(stops) >= sheet.nodes
                         or not self._scribe.fits((*message, *stops), sheet)):
            stops = stops[:-1]
        return stops

    def _revise_horizon(self, known: int) -> None:
        """Replace a horizon that the route no longer follows; without a route, end the order."""
        released, ears = self.released, self.ears
        if (not (released.horizon and released.may_grow) or self._must_stop
                or self.guidance.is_recalled):
            return
        sent = tuple(stop.node for stop in released.horizon)
        if (sent != self._planned(released.stops[-1].node, known)[:len(sent)]
                and ears.now_s - released.sent_s >= ears.sheet.order_interval_s
                and not self._has_lost_order and not any(self._obstacles())):
            released.extend((), self._horizon(released.stops[-1:], known))

    def _may_charge(self, node: int) -> bool:
        """Return whether the vehicle has nothing to do, and has not failed to dock at a node."""
        if not self.released.is_over or self.handling.is_running or self._must_stop:
            return False
        place = self._site.place_at(node)
        return not (place and self.handling.has_left_dock(place.name))

    def _release(self, body: Odometry, base: Base, known: int) -> None:
        """Release more of the base, by a new order or by an update of the one under way."""
        released, ears = self.released, self.ears
        if released.is_over:
            start = self._start(body)
            self._sets_out = not self.handling.is_running
            may = self._sets_out and self._takes_new_order and not self._has_just_arrived(base)
        else:
            start, may = released.stops[-1], released.may_grow and not self._has_lost_order
        if not may or ears.now_s - released.sent_s < ears.sheet.order_interval_s:
            return
        stops = self._wanted(body, base)[known:]
        while stops and not self._scribe.fits((start, *stops), ears.sheet):
            stops = stops[:-1]
        if not stops:
            return
        horizon = self._horizon((start, *stops), known + len(stops))
        if released.is_over:
            released.begin(self._new_id(), (start, *stops), horizon)
        else:
            released.extend(stops, horizon)

    def _has_just_arrived(self, base: Base) -> bool:
        """Return whether it stands at the first lane's end, which the agent sees a tick later."""
        place, edge = self.ears.place, base.edges[0]
        return (place is not None and self.ears.motion.speed_mps < STILL_MPS and edge.along_m(
            place.pose.x_m, place.pose.y_m) >= edge.length_m - self._config.arrive_m)

    @property
    def _takes_new_order(self) -> bool:
        """Return whether the vehicle is idle and has had the time to stop charging."""
        state = self.ears.state
        return state is not None and state.is_idle and (
            not state.charging
            or self._acts.unheeded_s('stopCharging', self.ears.now_s) >= _UNPLUG_S)

    def _known(self, base: Base) -> Optional[int]:
        """Return how many streets ahead are released; None if the base is on another way."""
        if self.released.is_over:
            return 0
        nodes = (base.node, *(edge.b for edge in base.edges))
        # The vehicle may say that it passed a node which its body has not reached.
        way = self.released.nodes_from(max(0, self.released.passed - 1))
        return next((len(way) - 1 - first for first in range(len(way))
                     if all(a == b for a, b in zip(way[first:], nodes))), None)

    def _wanted(self, body: Odometry, base: Base) -> Tuple[Stop, ...]:
        """Return how far the vehicle is to know its way by now."""
        config, state = self._config, self.ears.state
        stops: List[Stop] = []
        count = self.options.streets_ahead + (state is not None and state.wants_base)
        needed_m = stop_distance_m(self._top_speed_mps, _ROUND_TRIP_S,
                                   min(config.brake_mps2, self.ears.sheet.brake_mps2,
                                       self._load_limits.brake_mps2))
        room_m = -base.edges[0].along_m(body.pose.x_m, body.pose.y_m)
        for edge in base.edges:
            if len(stops) >= count and room_m >= needed_m and not self._is_doorway(stops[-1]):
                break
            if edge.speed_mps < self._unlimited_mps:
                self._slow_lane = '' if stops else (
                    f'{self._site.node_names[edge.b]} ({edge.speed_mps:g} m/s)')
                break
            stops.append(self._stop(edge.a, edge.b,
                                    stops[-1].yaw_rad if stops else body.pose.yaw_rad))
            room_m += edge.length_m
        while stops and self._is_doorway(stops[-1]):
            stops.pop()
        return tuple(stops)

    @property
    def _top_speed_mps(self) -> float:
        """Return the lowest speed that the settings, the factsheet and the load allow."""
        return min(self._config.speed_mps, self.ears.sheet.speed_mps, self._load_limits.speed_mps)

    @property
    def _load_limits(self) -> LoadedLimits:
        return NO_LIMITS if self.handling.is_empty else self._site.loaded_limits(self.robot)

    @property
    def _unlimited_mps(self) -> float:
        """Return how fast a vehicle may drive that cannot be sent speed limits; else 0."""
        sheet = self.ears.sheet
        return 0.0 if self._scribe.sends_speed(sheet) else sheet.speed_mps

    def _is_doorway(self, stop: Stop) -> bool:
        """Return whether a door could not shut if the vehicle lost the broker and stood here."""
        guards = self._site.guards
        return stop.node in guards and stop.node not in guards[stop.node].cabin

    def _start(self, body: Odometry, actions: Tuple[Action, ...] = ()) -> Stop:
        """
        Return the first stop of an order, at which the vehicle must be already.

        Between nodes the standard has two means: a temporary node, or the last one with a large
        deviation. Not every vehicle takes both, so a rejection switches to the other.
        """
        x_m, y_m = map(float, self._site.xy[self._node])
        off_m = hypot(body.pose.x_m - x_m, body.pose.y_m - y_m)
        if off_m > self._config.position_error_m and not actions and self._refusals % 2 == 0:
            stop = Stop(self._node, self._config.position_error_m,
                        at=(body.pose.x_m, body.pose.y_m))
        else:
            stop = Stop(self._node, off_m + self.options.deviation_m, actions=actions)
        # Some vehicles compare angles without wrapping them, and reject -pi when they are at pi.
        if self.options.always_send_headings and self._refusals % 4 < 2:
            return replace(stop, yaw_rad=body.pose.yaw_rad, tolerance_rad=pi)
        return stop

    # The seam for loads

    def request(self, request: LoadRequest) -> None:
        """Start a load action, or stop it; one that is known is not started again."""
        dock = self._site.docks.get(request.place)
        docks = request.action_id.startswith(ACTION_PREFIXES)
        self.handling.request(request, self.ears.sheet,
                              docks and dock is not None and dock.distance_m > 0.0)

    def cancel(self, action_id: str) -> None:
        """Stop a load action, if the vehicle can."""
        self.handling.cancel(action_id)

    def reading(self) -> Optional[LoadReading]:
        """Return what the vehicle says of its load, None before it spoke."""
        return self.handling.reading()

    # What it is told

    def put(self, node: int, yaw_rad: float) -> None:
        """Tell the vehicle that it stands at a node, for a person who sees it there."""
        x_m, y_m = map(float, self._site.xy[node])
        self._acts.send_once(self.address.dialect['init_position'], self.ears.now_s,
                             self._position(node, Pose(x_m, y_m, yaw_rad)))

    def _position(self, node: int, on_site: Pose) -> Tuple[Tuple[str, object], ...]:
        """Return the parameters of the action that sets the vehicle's position."""
        map_id, pose = self._scribe.on_map(node, on_site)
        return (('x', pose.x_m), ('y', pose.y_m), ('theta', pose.yaw_rad), ('mapId', map_id),
                ('lastNodeId', self._names.node(node)))

    def _arrival(self) -> Optional[Arrival]:
        """Return where a lift has taken the vehicle, if that is idle and does not know yet."""
        ears = self.ears
        if not (self._open_nodes and self.released.is_over and ears.is_heard and ears.has_position
                and ears.state is not None and ears.state.is_idle and not self.is_by_hand
                and ears.place is not None and ears.place.map_id in self._maps.by_id):
            return None
        return arrival_of(self._site, ears.place.pose, self._open_nodes)

    def _change_level(self, now_s: float) -> None:
        """Set the vehicle's map and position after a lift ride, until it reports them."""
        kind, arrival = self.address.dialect['init_position'], self._arrival()
        node = -1 if arrival is None else arrival.node
        if node != self._arrived_at:
            self._acts.drop(kind)
            self._arrived_at, self._arrived_s = node, inf if arrival is None else now_s
        if arrival is not None and self.ears.sheet.takes_instantly(kind):
            self._acts.want(kind, now_s, self._position(*arrival),
                            max(ANEW_S, min(_PAUSE_MAX_S, 0.5 * (now_s - self._arrived_s))))

    def tell(self, now_s: float, utc: datetime) -> List[MqttMessage]:
        """Return what the vehicle is to be told now, repeats included."""
        ears, released = self.ears, self.released
        ears.now_s = max(ears.now_s, now_s)
        self._last_id = max(self._last_id, int(utc.timestamp() * 1000.0))
        self._names.are_numbers = ears.sheet.has_numerical_ids
        self._begin_action()
        letters = []
        if (not self._must_stop and not self._has_lost_order
                and released.is_due(now_s, self.options.repeat_s)
                and not (ears.state and any(blockers_of(ears.state, self.pause.owner)))):
            letters.append(self._scribe.order(
                released.order_id, released.update_id, released.first, released.say(now_s),
                ears.sheet, utc, released.horizon))
        self._want_acts(now_s)
        self._change_level(now_s)
        acts = self._acts.due(now_s)
        if self._must_ask(now_s):
            self._asked_s = now_s
            acts.append(Action('stateRequest', self._new_id()))
        if acts:
            letters.append(self._scribe.acts(acts, utc))
        return letters

    def _begin_action(self) -> None:
        """Make an order of the load action that waits, or an empty one that clears the state."""
        place = self.ears.place
        if ((self.handling.waits or self._needs_clearing) and self.released.is_over
                and self._node >= 0 and self._takes_new_order and place is not None
                and not self._must_stop and not any(self._obstacles())):
            body = Odometry(place.pose, self.ears.motion, self.ears.place_s)
            actions = (self.handling.take(),) if self.handling.waits else ()
            self.released.begin(self._new_id(), (self._start(body, actions),))

    @property
    def _needs_clearing(self) -> bool:
        """Return whether a 2.x vehicle lists so many ended actions that an order is worth it."""
        state = self.ears.state
        return (state is not None and len(state.actions) > _MANY_ACTIONS and not state.charging
                and not self.address.dialect['clear_actions'] and not self.handling.is_running
                and self.ears.now_s - self.released.sent_s >= _CLEAR_S)

    def _want_acts(self, now_s: float) -> None:
        """Say which instant actions the situation asks for."""
        state, handling = self.ears.state, self.handling
        kinds = {'factsheetRequest': not self.ears.has_sheet}
        if state is not None:
            command = self.pause.command(self._must_stop, now_s)
            charge = self.options.action(LoadAction.CHARGE)
            kinds.update({
                charge: (self._charging.is_due(now_s) and not self.is_by_hand
                         and self.ears.sheet.takes_instantly(charge)),
                'startPause': command == 'startPause',
                'stopPause': command == 'stopPause',
                'cancelOrder': self._must_cancel and not state.is_idle,
                'stopCharging': handling.is_charging and handling.is_cancelled or (
                    state.charging and (handling.must_stop_charging or handling.waits
                                        or self._sets_out)),
                self.address.dialect['clear_actions']: len(state.actions) > _MANY_ACTIONS})
        for kind, is_wanted in kinds.items():
            if kind and is_wanted:
                # Each attempt stays in the vehicle's state, so these become rarer.
                waited_s = 0.5 * self._acts.unheeded_s(kind, now_s)
                self._acts.want(kind, now_s, anew_s={
                    'factsheetRequest': max(_FACTSHEET_S, waited_s),
                    'stopCharging': max(ANEW_S, min(_PAUSE_MAX_S, waited_s))}.get(kind, ANEW_S))
            else:
                self._acts.drop(kind)

    @property
    def _must_cancel(self) -> bool:
        """Return whether what the vehicle has to do is to end."""
        released = self.released
        return (self._has_strange_order or bool(released.refusal)
                or self.guidance.is_recalled and released.is_shown
                or self.handling.is_cancelled and not self.handling.is_charging)

    def _must_ask(self, now_s: float) -> bool:
        """
        Return whether to send a `stateRequest` now.

        Each one stays in the state of a 2.x vehicle until its next order. So a vehicle at rest is
        asked only when the state that the standard demands every 30 s is overdue.
        """
        options, silent_s = self.options, now_s - self.ears.state_s
        period_s = wait_s = options.state_period_s
        expects_news = (not self.pause.is_settled or self.handling.is_missing
                        or self.released.is_waiting and not self.released.is_shown
                        or 0.0 < now_s - self._arrived_s < _OBEYS_S
                        or 0.0 < self._acts.unheeded_s('stopCharging', now_s) < _OBEYS_S)
        if self._rests and not expects_news:
            wait_s = options.silent_s - _LAST_CALL_S
        if options.silent_s < silent_s < inf:
            period_s = max(period_s, _SILENT_ASK_S)
        return silent_s >= wait_s and now_s - self._asked_s >= period_s

    def _new_id(self) -> str:
        """Return an id that was never used: a time, so that it is new after a restart too."""
        self._last_id += 1
        return str(self._last_id)

    def _act_id(self, kind: str) -> str:
        """Return the id of an instant action."""
        is_named = kind == 'startPause' and not self._names.are_numbers
        return f'{PAUSE_PREFIX if is_named else ""}{self._new_id()}'

    # What people should know

    def _obstacles(self) -> Iterator[Condition]:
        """Yield each reason to give the vehicle nothing more."""
        ears, radius_m = self.ears, self._config.footprint_radius_m
        if self.broker_trouble and not ears.is_heard:
            yield Condition(2, f'cannot be reached: {self.broker_trouble}', 'broker')
        for level, text in ears.complaints():
            yield Condition(level, text, 'setup' if ears.is_heard else 'connection')
        if ears.state is not None:
            yield from blockers_of(ears.state, self.pause.owner)
        if self._is_too_large:
            yield Condition(2, f'extends {ears.sheet.radius_m:.2f} m from its center, more than '
                            f'footprint_radius_m {radius_m:.2f}: it gets no orders'
                            + envelope_advice(ears.sheet), 'setup')
        if self._exceeds_polygon:
            yield Condition(2, 'does not fit the footprint of its robot type, by its factsheet: '
                            'enlarge that polygon in the site file, or give it another type'
                            + envelope_advice(ears.sheet), 'setup')
        if self._lacking:
            yield Condition(2, f'cannot keep the headings of this site: its factsheet does not '
                            f'list {self._lacking}; if it does obey that, set '
                            'always_send_headings in the vehicles file', 'setup')
        if self._has_strange_order:
            yield Condition(2, 'is driving an order that did not come from this fleet', 'foreign')
        if ears.now_s < self._again_s:
            reason = self.released.refusal or 'see its errors'
            yield Condition(1, f'rejected an order ({reason}): it gets the next one in '
                            f'{self._again_s - ears.now_s:.0f} s', 'rejects')

    def _delays(self) -> Iterator[Condition]:
        """Yield what the fleet is waiting for."""
        released, now_s = self.released, self.ears.now_s
        if self._has_lost_order:
            yield Condition(1, 'no longer reports its order; it gets a new one once it is idle',
                            'restarted')
        for kind in ('startPause', 'stopPause', 'cancelOrder', 'stopCharging'):
            waits_s = self._acts.unheeded_s(kind, now_s)
            if waits_s > _OBEYS_S:
                yield Condition(2, f'has not obeyed {kind} for {waits_s:.0f} s', 'disobeys')
        if released.refusal and not released.is_over and now_s >= self._again_s:
            yield Condition(1, f'rejected an order ({released.refusal})', 'rejects')
        late_s = now_s - released.begun_s
        if not released.is_shown and not released.refusal and late_s > _OBEYS_S:
            yield Condition(1, f'has not accepted its order for {late_s:.0f} s', 'disobeys')
        if now_s - self._arrived_s > _OBEYS_S:
            kind = self.address.dialect['init_position']
            yield Condition(2, f'is in a lift on the level {self._site.levels[self._arrived_at]}, '
                            f'but has not changed its map by {kind}: set its position on its '
                            'panel', 'disobeys')
        if self._slow_lane:
            yield Condition(2, f'may not enter the slow lane to {self._slow_lane}: its factsheet '
                            f'does not list {self.address.dialect["maximum_speed"]}', 'speed')

    def conditions(self) -> List[Condition]:
        """Return all that is wrong with the vehicle, what stops it first."""
        ears, way_m = self.ears, self.way_left_m
        found = [*self._obstacles(), *self._delays(),
                 *(warnings_of(ears.state) if ears.state is not None else ()),
                 *(Condition(*remark) for remark in ears.remarks())]
        if not ears.is_heard and way_m:
            end = self._site.node_names[self.released.way[-1]]
            found.append(Condition(
                1, f'may drive on for {way_m:.0f} m, to {end}: the fleet cannot stop it'))
        if ears.now_s - self._lost_s < _LOST_SHOWN_S:
            found.append(Condition(1, 'lost its order, probably in a restart; the fleet continued '
                                   'from where it stopped'))
        limit_mps, key = min((self._config.speed_mps, 'speed_mps'),
                             (self._site.loaded_limits(self.robot).speed_mps, 'loaded_speed_mps'))
        if self._unlimited_mps > limit_mps:
            found.append(Condition(
                1, f'may drive faster than {key} {limit_mps:g}: its factsheet '
                f'does not list {self.address.dialect["maximum_speed"]}'))
        return found

    def troubles(self) -> List[Tuple[int, str]]:
        """Return (level, sentence) of what is wrong with the vehicle or keeps it from driving."""
        return [(one.level, f'{self.robot} {one.text}') for one in self.conditions()]

    @property
    def way_left_m(self) -> float:
        """Return how far the vehicle drives at most if nobody reaches it any more [m]."""
        way = self.released.way
        return sum(self._site.edge_length_m(a, b) for a, b in zip(way, way[1:]))

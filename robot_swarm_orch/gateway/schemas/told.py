# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What clients get, as pydantic models, made of the fleet's own values."""

from datetime import datetime, timezone
import json
from typing import Annotated, Any, Dict, List, Literal, Optional

from fastapi.responses import Response
from pydantic import BaseModel, Field
from robot_swarm_orch.domain.alarm_text import areas_of
from robot_swarm_orch.domain.orders import OrderState
from robot_swarm_orch.gateway.settings import ROLES
from robot_swarm_orch.site import PlaceKind
from robot_swarm_orch.types import FleetView, Report

STATES = tuple(state.name.lower() for state in OrderState)
ENDED = ('done', 'failed', 'cancelled', 'refused')


class Problem(BaseModel):
    """An error response (RFC 9457)."""

    type: Annotated[str, Field(description='the problem type; /docs lists all types')]
    title: str
    status: int
    detail: str
    reason_code: Optional[str] = Field(None, description='code of `detail`, if it has one')
    operator_detail: Optional[str] = Field(
        None, description="`detail` in an operator's words, if they differ")


class ToldReason(BaseModel):
    """The reason of an order; see the reference of reasons."""

    reason: str = Field(description='human-readable: the problem, or else why this robot was '
                        'chosen')
    reason_code: str = Field('none', description='for programs; `other`: free text')
    reason_arguments: Dict[str, Any] = Field({}, description='values in the reason, by name')
    operator_reason: str = Field('', description="the reason in an operator's words")


class ToldStatus(ToldReason):
    """The status of an order."""

    order_id: str
    trace_id: str
    state: Annotated[str, Field(json_schema_extra={'enum': list(STATES)})]
    robot: Optional[str] = Field(description='the assigned robot')
    priority: int
    deadline: Optional[str]
    missed_deadline: bool
    leg: int = Field(description='index of the current leg, from 0')
    legs: int
    index: int = Field(description='log entry that caused this state')
    wait: Optional[int] = Field(None, description='number of the wait for a person that the '
                                'order is in; null: none')


class ToldPose(BaseModel):
    """A position and heading in the map frame."""

    x_m: float
    y_m: float
    yaw_rad: float


class ToldLastPlace(BaseModel):
    """The last known node of a robot, with its position in the map frame."""

    node: str
    place: Optional[str] = Field(description='place at that node, if it is one')
    x_m: float
    y_m: float


class ToldRobot(BaseModel):
    """One robot. Fields from its own reports are null while it is offline."""

    robot: str
    mode: str = Field(description='as seen by the leader')
    is_paused: bool
    is_drained: bool
    heard_ago_s: Optional[float]
    pose: Optional[ToldPose]
    speed_mps: Optional[float]
    battery: Optional[float] = Field(description='0 to 1')
    order_id: Optional[str]
    carrying: Optional[bool]
    limited_by: Optional[str] = Field(description='what limits its speed')
    emergency_stop: Optional[bool]
    errors: List[str]
    last_place: Optional[ToldLastPlace] = Field(
        None, description='last known position if the leader gets no reports from it; else null')
    estimated: List[str] = Field(
        [], description='which of `speed` and `battery` are estimates, not measurements')


class ToldRobots(BaseModel):
    """All enrolled robots, according to the last leader."""

    robots: List[ToldRobot]
    view_age_s: float = Field(description="age of the leader's status on modes and pauses")
    is_stale: bool = Field(description='there is no leader now, so the list may be out of date')


class ToldPlace(BaseModel):
    """One place of the site."""

    place: str
    kind: Annotated[str, Field(json_schema_extra={
        'enum': [kind.name.lower() for kind in PlaceKind]})]
    node: str
    areas: List[str]
    is_occupied: Optional[bool] = Field(
        None, description='whether it holds a load; null: not a storage place, or currently '
        'unknown')
    load_id: Optional[str] = Field(None, description='the load there, if it has a name')


class ToldPlaces(BaseModel):
    """All places of the site, by name."""

    places: List[ToldPlace]


class ToldFleet(BaseModel):
    """The fleet status, which the leader publishes once a second."""

    site: str
    leader: str
    term: int
    commit_index: int
    coordinators: List[str]
    robots: Dict[str, str] = Field(description='mode of each robot')
    paused: List[str] = Field(description='robots and areas; "*": all')
    drained: List[str]
    blocked_nodes: List[str]
    blocked_streets: List[List[str]]
    orders_waiting: int
    orders_open: int
    orders_done: int
    queue_bound: int = Field(description='maximum number of waiting orders; 0: unknown')
    emergency_stop: bool
    alarm: Optional[str] = Field(
        None, description='cause and source of the alarm; null: no alarm')
    alarm_areas: List[str] = Field(
        [], description='during an alarm: the areas that it covers; empty: the whole site')
    no_escape_routes: bool = Field(
        False, description='during an alarm: whether the site defines no escape routes')
    in_escape_routes: List[str] = Field(
        [], description='during an alarm: robots still in escape routes')


class ToldLine(BaseModel):
    """One event of the log."""

    index: int
    position: int
    time: Optional[str]
    term: int
    kind: str
    text: str
    order_id: str
    robot: str
    who: str
    fields: Dict[str, Any] = Field(description='the complete event')


class ToldLog(BaseModel):
    """
    A page of the log, oldest first; `next` is the `after` of the next page.

    An empty page marks the end; request the same `next` later to get new events.
    """

    lines: List[ToldLine]
    next: int
    oldest: int = Field(description='oldest stored entry')


class ToldAct(BaseModel):
    """The result of an operator command."""

    done: bool
    text: str
    order_id: Optional[str] = Field(None, description='the order that this command created, if '
                                    'any')
    order: Optional[ToldStatus] = Field(None, description='current state of that order, if any')


class ToldConfirmation(Problem):
    """The facts to check, and the confirmation to send with the second call."""

    confirmation: str
    facts: Dict[str, object]


class ToldActiveStop(BaseModel):
    """An active emergency stop."""

    id: str = Field(description='the id to use in a release')  # noqa: A003
    scope: Literal['fleet', 'robot']
    source: str
    reason: str
    time: Optional[str] = Field(description="when it was published, by its publisher's clock")
    robots: List[str] = Field(description='the robots that have latched it')
    coordinators: List[str] = Field(description='the coordinators that have latched it')


class ToldActiveStops(BaseModel):
    """The active emergency stops: fleet stops first, then oldest first."""

    stops: List[ToldActiveStop]


class ToldStop(BaseModel):
    """A stop or release that all robots confirmed; `missing` is empty."""

    obey: List[str]
    missing: List[str]
    stops: List[ToldActiveStop] = Field([], description='the stops now active for these robots')
    text: str = Field(description='human-readable result, including any ignored parts of the '
                      'request')
    operator_text: str = Field('', description="`text` in an operator's words; empty: the same")


class ToldNotObeyed(Problem):
    """
    A stop or release that was sent but not confirmed by all robots (`not-obeyed`, `not-heard`).

    Other problem types do not have these fields.
    """

    obey: List[str]
    missing: List[str] = Field(description='robots that did not confirm or did not respond')


class ToldCause(BaseModel):
    """One link of a chain of causes."""

    kind: str = Field(description='machine-readable cause; docs/how_to/troubleshoot.md lists the '
                      'values')
    who: str = Field(description='the affected robot or order')
    text: str
    remedy: str = Field(description='what an operator must do; empty: nothing')
    node: int = Field(description='index of the affected node; -1: none')
    holder: str = Field(description='the robot that causes it, if any')
    code: str = Field('', description='finer than `kind`; see the reference of reasons')
    arguments: Dict[str, Any] = Field({}, description='values in `text`, by name')
    operator_text: str = Field('', description="`text` in an operator's words")
    operator_remedy: str = Field('', description='`remedy` for somebody without a terminal')


class ToldWhy(BaseModel):
    """Why a robot or order is waiting."""

    subject: str
    text: str
    person_needed: bool
    causes: List[ToldCause]


class ToldCaller(BaseModel):
    """The caller's identity and role."""

    name: str
    role: Annotated[str, Field(json_schema_extra={'enum': list(ROLES)})]
    demo: bool = Field(False, description='whether this fleet is a demo, see /demo/faults')


class ToldFault(BaseModel):
    """A fault that can be injected into the demo fleet."""

    fault: str
    text: str


class ToldFaults(BaseModel):
    """The faults that can be injected now."""

    faults: List[ToldFault]
    narration: Optional[str] = Field(
        None, description='what is happening and what to watch, in `swarm demo --quick`')


class ToldWait(BaseModel):
    """How long robots waited at a node."""

    node: int
    waited_s: float


class ToldHeat(BaseModel):
    """The nodes at which robots waited, longest wait first."""

    nodes: List[ToldWait]
    covers_s: float = Field(0.0, description='how much of the requested time this gateway '
                            'recorded')


class ToldMoment(BaseModel):
    """The fleet at a past time, according to the stop record and the event log."""

    index: int = Field(description='newest log entry before it; 0: it is no longer kept')
    time: Optional[str] = Field(description='when that entry was proposed, else the time asked')
    frame: Dict[str, Any] = Field(description='a full frame, as in /frames')


class ToldWebhook(BaseModel):
    """The delivery status of one webhook receiver."""

    name: str
    events: List[str]
    taken_upto: int = Field(description='log entry up to which all events are delivered')
    trouble: str = Field(description='why the last attempt failed; empty: it succeeded')
    tries: int = Field(description='failed attempts since the last delivery')
    again_in_s: float


class ToldWebhooks(BaseModel):
    """All webhook receivers configured on this gateway."""

    webhooks: List[ToldWebhook]


class ToldHealth(BaseModel):
    """The health of the gateway."""

    ready: bool
    leader: Optional[str]
    term: Optional[int]
    heard_ago_s: Optional[float]
    coordinators: List[str]


def answer(told: BaseModel, status: int = 200, headers: Optional[dict] = None) -> Response:
    """Return an answer with a body."""
    return Response(told.model_dump_json(), status, headers, 'application/json')


def moment(seconds: float) -> Optional[str]:
    """Return a ROS time [s] as RFC 3339 writes it, None for 0."""
    if not seconds:
        return None
    return datetime.fromtimestamp(seconds, timezone.utc).isoformat(
        timespec='milliseconds').replace('+00:00', 'Z')


def object_in(text: str) -> dict:
    """Return the fields of a fact; a line about a gap has none."""
    fields = json.loads(text) if text else {}
    return fields if isinstance(fields, dict) else {'value': fields}


def tell_log(page) -> ToldLog:
    """Return a page of the log (port.LogPage)."""
    return ToldLog(next=page.next, oldest=page.oldest, lines=[
        ToldLine(index=line.index, position=line.position, time=moment(line.time_s),
                 term=line.term, kind=line.kind, text=line.text, order_id=line.order_id,
                 robot=line.robot, who=line.who, fields=object_in(line.json))
        for line in page.lines])


def tell_pose(pose) -> ToldPose:
    """Return a place and heading."""
    return ToldPose(x_m=round(pose.x_m, 3), y_m=round(pose.y_m, 3),
                    yaw_rad=round(pose.yaw_rad, 4))


def tell_places(site, held: Optional[Dict[str, str]] = None) -> ToldPlaces:
    """Return the places of a site; held: {storage place: load there}, None if it is not known."""
    def stock(name, place):
        if held is None or place.kind != PlaceKind.STORAGE:
            return {}
        return {'is_occupied': name in held, 'load_id': held.get(name) or None}
    return ToldPlaces(places=[
        ToldPlace(place=name, kind=place.kind.name.lower(), node=site.node_names[place.node],
                  areas=[area.name for area in site.areas if place.node in area.nodes],
                  **stock(name, place))
        for name, place in sorted(site.places.items())])


def tell_last_place(name: str, view: FleetView, site) -> Optional[ToldLastPlace]:
    """Return where a robot was last that the leader does not hear, None if it does."""
    last = next((last for last in view.silent if last.robot == name), None)
    if last is None or last.node >= len(site.node_names):
        return None
    place = site.place_at(last.node)
    return ToldLastPlace(node=site.node_names[last.node], place=place and place.name,
                         x_m=round(last.x_m, 3), y_m=round(last.y_m, 3))


def tell_robot(name: str, view: FleetView, report: Optional[Report] = None,
               age_s: float = 0.0, site=None) -> ToldRobot:
    """Return what is known of a robot; site: names where it was last."""
    modes = dict(zip(view.robots, view.modes))
    mode = modes[name] if name in modes else report.mode
    known = dict.fromkeys(('heard_ago_s', 'pose', 'speed_mps', 'battery', 'order_id', 'carrying',
                           'limited_by', 'emergency_stop'))
    if report is not None:
        known = {
            'heard_ago_s': round(age_s, 3), 'speed_mps': round(report.speed_mps, 3),
            'pose': tell_pose(report.pose),
            'battery': None if report.battery != report.battery else round(report.battery, 3),
            'order_id': report.order_id or None, 'carrying': report.carrying,
            'limited_by': report.safety.name.lower(), 'emergency_stop': report.emergency_stop}
    return ToldRobot(
        robot=name, mode=mode.name.lower(), is_paused=name in view.paused or '*' in view.paused,
        is_drained=name in view.drained, errors=list(report.faults) if report else [],
        estimated=list(report.estimated) if report else [],
        last_place=site and tell_last_place(name, view, site), **known)


def tell_fleet(view: FleetView, site) -> ToldFleet:
    """Return the fleet at a glance, on a site."""
    def name(node):
        return site.node_names[node] if node < len(site.node_names) else str(node)
    return ToldFleet(
        site=site.name, leader=view.leader_id, term=view.term, commit_index=view.commit_index,
        coordinators=view.coordinators, paused=view.paused, drained=view.drained,
        robots={robot: mode.name.lower() for robot, mode in zip(view.robots, view.modes)},
        blocked_nodes=[name(node) for node in view.blocked],
        blocked_streets=[[name(a), name(b)] for a, b in view.blocked_edges],
        orders_waiting=view.orders_waiting, orders_open=view.orders_open,
        orders_done=view.orders_done, queue_bound=view.queue_bound,
        emergency_stop=view.emergency_stop, alarm=view.alarm or None,
        alarm_areas=sorted(areas_of(view.alarms)),
        in_escape_routes=view.in_escape_routes, no_escape_routes=view.no_escape_routes)

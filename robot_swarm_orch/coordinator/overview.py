# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds the fleet summary that the leader publishes (`types.FleetView`)."""

from math import dist
from typing import Callable, FrozenSet, List, Optional, Protocol, Set, Tuple

from robot_swarm_orch.coordinator.replication.disk_watch import DiskWatch
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.right_of_way.devices import Devices
from robot_swarm_orch.coordinator.right_of_way.lane_access import LaneAccess
from robot_swarm_orch.coordinator.right_of_way.traffic import Traffic
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.keeper import Keeper, NOBODY
from robot_swarm_orch.domain.alarm_text import describe_alarm, NO_ESCAPE_ROUTES
from robot_swarm_orch.raft.outputs import Status
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.escape_routes import alarm_nodes
from robot_swarm_orch.types import FleetView, LastPlace
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.wording import counted, first_few

_NAMED_MAX = 6


class _Leader(Protocol):
    """The part of `Leader` that this module reads; importing it would be circular."""

    term: int
    node_id: str
    voters: Tuple[str, ...]
    keeper: Keeper
    state: FleetState
    reports: ReportBook
    devices: Devices
    traffic: Traffic
    lane_access: LaneAccess
    ros_time: Callable[[], float]


def view_of(leader: _Leader, site: Site, queue_bound: int) -> FleetView:
    """
    Return the fleet as a coordinator.leader.Leader knows it; `site` is its Site.

    When there is an alarm robots are told that escape routes are blocked: they go round them, or
    out the shortest way.
    """
    keeper, state, reports = leader.keeper, leader.state, leader.reports
    robots = keeper.enrolled_names()
    return FleetView(
        leader.term, leader.node_id, state.index, keeper.site_hash, leader.voters,
        tuple(robots), tuple(reports.mode_of(keeper.numbers[name]) for name in robots),
        tuple(sorted(closed_nodes(state) | leader.devices.closed | escape_routes(state, site))),
        len(state.waiting), len(state.live) - len(state.waiting), state.done,
        reports.all_stopped(),
        tuple(sorted(keeper.shut_edges)), in_zones(keeper, site), state.pauses.told(),
        tuple(sorted(state.pauses.drained)), queue_bound, last_places(state, reports, site),
        alarm=describe_alarm(state.alarms.in_words(leader.ros_time()), bool(site.escape)),
        alarms=state.alarms.causes(),
        no_escape_routes=bool(state.alarms) and not site.escape,
        in_escape_routes=in_escape_routes(state, site),
        obstructed=tuple(sorted(leader.traffic.obstructions.nodes)),
        lane_dividers=tuple(sorted(leader.lane_access.dividers.values())),
        ways=leader.traffic.planned_routes.of([keeper.numbers[name] for name in robots]))


def escape_routes(state: FleetState, site: Site) -> FrozenSet[int]:
    """Return the nodes of escape routes that an alarm covers."""
    alarms = state.alarms
    return site.escape if alarms.is_site_wide else site.escape & alarm_nodes(site, alarms.areas)


def in_escape_routes(state: FleetState, site: Site) -> Tuple[str, ...]:
    """Return the robots that hold a node of an escape route while there is an alarm, sorted."""
    keeper = state.keeper
    return tuple(sorted({keeper.names[keeper.owner[node]] for node in escape_routes(state, site)
                         if node in keeper.owner}))


def alarm_in_words(state: FleetState, site: Site, ros_s: float) -> str:
    """
    Return the alarm that stands, and who is still in the way of people, '' without one.

    ros_s: ROS time.
    """
    if not state.alarms:
        return ''
    inside = in_escape_routes(state, site)
    outside = [name for name in without_refuge(state, site) if name not in inside]
    return f'ALARM: {state.alarms.in_words(ros_s)}; ' + (
        f'{counted(len(inside), "robot")} still in escape routes: {first_few(inside, _NAMED_MAX)}'
        if inside else 'escape routes are clear' if site.escape else NO_ESCAPE_ROUTES) + (
        f'; not in a refuge: {first_few(outside, _NAMED_MAX)}' if outside else '')


def without_refuge(state: FleetState, site: Site) -> List[str]:
    """Return the robots in an alarm that neither stand in a refuge nor have got one, sorted."""
    keeper = state.keeper
    return sorted(name for number, name in enumerate(keeper.names)
                  if keeper.enrolled[number] and state.alarms.holds(name)
                  and site.refuges.isdisjoint(keeper.owned[number]))


def why_few_refuges(state: FleetState, site: Site) -> List[str]:
    """Return in words that there are more robots than refuges, if there are."""
    robots, refuges = sum(state.keeper.enrolled), len(site.refuges)
    return [f'{refuges} refuges for {robots} robots: in an alarm, {robots - refuges} of them '
            'stop on lanes; add refuges under `escape` of the site file'
            ] if site.escape and robots > refuges else []


def closed_nodes(state: FleetState) -> Set[int]:
    """Return the nodes that nobody gets into: shut by people, or with a body or a silent robot."""
    keeper = state.keeper
    closed = keeper.shut_nodes.union(keeper.blocked)
    for name, record in state.robots.items():
        if record.lost:
            closed |= keeper.owned[keeper.numbers[name]]
    return closed


def in_zones(keeper: Keeper, site: Site) -> Tuple[Tuple[str, int], ...]:
    """Return (robot, spot) of all that may be in a free zone, sorted."""
    return tuple(sorted(
        (keeper.names[number], spot) for zone in site.free_zones for spot in zone.spots
        for number in (keeper.owner.get(spot), keeper.blocked.get(spot))
        if number is not None))


def last_places(state: FleetState, reports: ReportBook, site: Site) -> Tuple[LastPlace, ...]:
    """
    Return where the enrolled robots were last (LastPlace) that are silent or never spoke.

    That is what they reported last. A leader that never heard them knows from the log what they
    hold: the middle of that is where they are, to within a few metres.
    """
    keeper, result = state.keeper, []
    for name in sorted(state.robots):
        number = keeper.numbers[name]
        if not (state.robots[name].lost or keeper.boots[number] == NOBODY):
            continue
        held = {node: site.xy[node].tolist() for node in keeper.nodes_of(number)
                if site.is_point(node)}
        if not held:
            continue
        # A robot that was enrolled again is not where it reported last.
        report = None if keeper.boots[number] == NOBODY else reports.report_of(number)
        at = ([sum(axis) / len(held) for axis in zip(*held.values())] if report is None
              else [report.pose.x_m, report.pose.y_m])
        node = min(held, key=lambda one: dist(held[one], at))
        result.append(LastPlace(name, node, *(held[node] if report is None else at)))
    return tuple(result)


def status_of(raft: Status, state: FleetState, leader: Optional[_Leader],
              disk: DiskWatch) -> Document:
    """Return what there is to know of a replica, for people and metrics; leader: or None."""
    return {
        'node_id': raft.node_id, 'role': raft.role.value, 'term': raft.term,
        'leader': raft.leader_id, 'commit_index': raft.commit_index,
        'applied_index': state.index, 'last_index': raft.last_index,
        'elections': raft.elections_started, 'last_step_down': raft.last_step_down,
        'disk_refusal': disk.refusal, 'disk_refusals': disk.refusals,
        'orders_waiting': len(state.waiting), 'orders_live': len(state.live),
        'orders_done': state.done, 'orders_failed': state.failed,
        'robots': len(state.known_robots()), 'refused': dict(state.counters.refused),
        'modes': [] if leader is None else [
            leader.reports.mode_of(number)
            for number, is_enrolled in enumerate(state.keeper.enrolled) if is_enrolled],
        'rings': [] if leader is None else [
            [state.keeper.names[number] for number in ring]
            for ring in leader.traffic.wait_cycles()],
    }

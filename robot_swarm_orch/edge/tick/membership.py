# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot's place in the fleet: the coordinators' messages, joining, and the operating mode."""

from functools import lru_cache
from typing import FrozenSet, Optional, Tuple

from robot_swarm_orch.edge.actuation_gate import Conditions
from robot_swarm_orch.edge.passing.wide_lane import WideLane
from robot_swarm_orch.edge.ports import Inputs
from robot_swarm_orch.edge.reservation.authority import Heard
from robot_swarm_orch.edge.routes.advice import ADVICE_S
from robot_swarm_orch.edge.routes.vehicle_delays import vehicle_delays
from robot_swarm_orch.edge.tick.passing import interrupted_pass, resume
from robot_swarm_orch.edge.tick.state import AgentState
from robot_swarm_orch.errors import InvariantError
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.named_areas import part_named
from robot_swarm_orch.types import Ack, Grant, GrantStatus, Mode, Nodes, Odometry


def update_operating_mode(agent: AgentState, inputs: Inputs, odometry: Odometry) -> None:
    """Change between automatic, manual and lost."""
    book, where = agent.book, agent.where
    previous, mode = book.mode, Mode.AUTOMATIC
    if inputs.manual or agent.is_taken_over:
        mode = Mode.MANUAL
    elif odometry.pose_error_m > agent.config.position_error_m:
        mode = Mode.LOST
    if previous == mode or previous == Mode.JOINING:
        return
    book.set_mode(mode)
    where.was_brought |= previous == Mode.MANUAL
    if previous == Mode.LOST and agent.zone_roster():
        rejoin(agent)  # its neighbors in the free zone assume that it does not move
    elif mode == Mode.AUTOMATIC and where.track is not None:
        if where.is_passing and previous == Mode.LOST and not where.was_brought:
            return
        beside = interrupted_pass(agent, book.held, odometry) if where.is_passing else None
        where.find_place(where.track, odometry, agent.runner.goal)
        resume(agent, beside, odometry)


def receive(agent: AgentState, inputs: Inputs) -> None:
    """Apply stops, leases, grants and the fleet's status."""
    for stop in inputs.stops:
        agent.latch.hear(stop)
    for lease in inputs.leases:
        if not (_accepts_cluster(agent, lease.group_id, inputs.now_s) and agent.clock.hear(lease)):
            agent.counters.refuse('lease')
    for grant in inputs.grants:
        if _accepts_cluster(agent, grant.group_id, inputs.now_s):
            _receive_grant(agent, grant, inputs)
        else:
            agent.counters.refuse('grant_other_group')
    floor = agent.where.floor
    if inputs.view is not None:
        agent.paused = inputs.view.paused
    if inputs.view is not None and agent.book.knows(inputs.view.site_hash):
        agent.way.hear(inputs.view, inputs.now_s)
        if inputs.odometry is not None:
            agent.way.obstacles.expect_vehicles(vehicle_delays(
                inputs.view, agent.where.roadmap, inputs.odometry.pose, agent.config.speed_mps))
        if floor is not None:
            floor.company.hear_view(inputs.view, inputs.now_s)
    if floor is not None and floor.has_lapsed(
            agent.track, agent.book.held, agent.clock.until_s - inputs.now_s,
            agent.is_at_rest(inputs)):
        rejoin(agent)
    agent.is_handed_over = (inputs.manual or agent.is_taken_over) and (
        agent.is_handed_over or _may_hand_over(agent, inputs))


def _may_hand_over(agent: AgentState, inputs: Inputs) -> bool:
    """Return whether the robot is at rest, and no neighbor relies on it staying so."""
    return (agent.is_at_rest(inputs) and not agent.docks.is_moving
            and not agent.standstill_s(inputs.now_s))


def update_gate(agent: AgentState, inputs: Inputs) -> None:
    """Tell the actuation gate what the messages of this tick allow."""
    is_automatic = (agent.book.mode == Mode.AUTOMATIC and inputs.active
                    and not (agent.is_taken_over or inputs.rival or inputs.is_hushed))
    agent.gate.update(Conditions(
        is_stopped=bool(agent.latch.by), is_automatic=is_automatic,
        has_lease=inputs.now_s < agent.clock.until_s, is_paused=_is_paused(agent)))
    agent.runner.may_start = agent.gate.is_open
    agent.runner.is_abandoned = agent.gate.has_abandoned(agent.runner.action_id, inputs.now_s)


def _is_paused(agent: AgentState) -> bool:
    """Return whether the fleet, the robot or the area in which it stands is paused."""
    paused = agent.paused
    return bool(paused) and ('*' in paused or agent.robot in paused
                             or agent.where.standing_at in _nodes_in(paused, agent.site))


@lru_cache(maxsize=4)
def _nodes_in(names: Tuple[str, ...], site: Site) -> FrozenSet[int]:
    """Return the nodes of the areas, floors and aisles among some names."""
    parts = (part_named(name, site) for name in names)
    return frozenset(node for part in parts if part is not None for node in part.nodes)


def receive_commands(agent: AgentState, inputs: Inputs) -> Tuple[Ack, ...]:
    """Apply commands; return the answers."""
    acks: Tuple[Ack, ...] = ()
    for command in inputs.commands:
        if _accepts_cluster(agent, command.group_id, inputs.now_s):
            acks += (agent.runner.hear(command, inputs.now_s, agent.steering.ready_at,
                                       inputs.load is not None),)
            agent.awaits_first_order &= agent.runner.goal < 0  # the grant says so only later
    return acks


def rejoin(agent: AgentState, is_fenced: bool = False) -> None:
    """Join under a new boot ID; is_fenced: the old one was replaced, or cleared by an operator."""
    boot_id = agent.rng.getrandbits(63)
    if boot_id == agent.book.boot_id:
        raise InvariantError('the generator drew the same boot id twice')
    agent.book.fence(boot_id)
    agent.runner.boot_id = boot_id
    agent.clock.forget()
    agent.where.forget()
    agent.passing.end()
    agent.is_fenced = is_fenced


def _accepts_cluster(agent: AgentState, group_id: int, now_s: float) -> bool:
    """Return whether a cluster's message applies; rejoin on the first one of a new cluster."""
    own = agent.allegiance.group_id
    if own and group_id not in (0, own) and now_s < agent.clock.until_s:
        return False
    applies = agent.allegiance.allows(group_id, now_s)
    if agent.allegiance.group_id != own:
        agent.runner.group_id = agent.allegiance.group_id
        if own:
            agent.clock.begin_group()
            if agent.book.mode != Mode.JOINING:
                rejoin(agent)
    return applies


def _receive_grant(agent: AgentState, grant: Grant, inputs: Inputs) -> None:
    """Apply a movement authority, which may let the robot join or make it rejoin."""
    book, where = agent.book, agent.where
    is_joining, before = book.mode == Mode.JOINING, book.held
    if is_joining and agent.charts and agent.charts.is_too_old_for(grant):
        agent.counters.refuse(f'grant_{Heard.OTHER_SITE.value}')
        return
    nodes = _track_inside(agent, grant, inputs) if is_joining else ()
    beside = _pass_inside(agent, grant, inputs) if is_joining else None
    result = book.hear(grant, bool(nodes or beside))
    if where.floor is not None and result in (Heard.JOINED, Heard.GAINED):
        where.floor.granted(before, book.held, grant.commit_index)
    if result == Heard.JOINED:
        agent.clock.forget()
        where.begin(nodes)
        resume(agent, beside, inputs.odometry)
        agent.is_fenced = agent.is_outside_grant = False
    elif result == Heard.OUTSIDE:
        agent.is_outside_grant = True
    elif result == Heard.FENCED:
        rejoin(agent, is_fenced=True)
    elif result in (Heard.FOREIGN, Heard.OTHER_SITE, Heard.REFUSED):
        agent.counters.refuse(f'grant_{result.value}')
    if result not in (Heard.FOREIGN, Heard.OTHER_SITE):
        _receive_instructions(agent, grant, result, inputs.now_s)


def _track_inside(agent: AgentState, grant: Grant, inputs: Inputs) -> Nodes:
    """Return the track of a robot that is at rest inside the granted nodes; else ()."""
    where, odometry = agent.where, inputs.odometry
    if odometry is None or not agent.is_at_rest(inputs):
        return ()
    return (where.place(grant.nodes, odometry)
            or agent.following.place(where.roadmap, grant, odometry)
            or where.place_beside(grant.nodes, odometry))


def _pass_inside(agent: AgentState, grant: Grant, inputs: Inputs) -> Optional[WideLane]:
    """Return the lanes of a robot that has come to rest inside the granted nodes while passing."""
    odometry = inputs.odometry
    if (odometry is None or not agent.is_at_rest(inputs)
            or agent.following.place(agent.where.roadmap, grant, odometry)):
        return None
    return interrupted_pass(agent, grant.nodes, odometry)


def _receive_instructions(agent: AgentState, grant: Grant, result: Heard, now_s: float) -> None:
    """Apply what a grant says besides its nodes, unless a newer one has overtaken it."""
    overtaken = agent.clock.hear_state(grant.term, grant.commit_index)
    if not overtaken:
        agent.awaits_first_order = grant.stays
        agent.is_taken_over = grant.status == GrantStatus.MANUAL
        if grant.queue_moves:
            agent.way.be_patient()
    if overtaken and result == Heard.NOTHING:
        agent.counters.refuse(f'grant_{overtaken}')
    elif grant.advice >= 0 and not agent.clock.expired(grant.heard_seq, ADVICE_S, now_s):
        agent.way.advice.hear(now_s, grant.advice, grant.advice_route)

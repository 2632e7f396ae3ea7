# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes of operator commands on the fleet, its areas, robots, lanes and places."""

import re
from typing import Annotated

from fastapi import Body, Request
from robot_swarm_orch.domain.command_descriptor import Interface
from robot_swarm_orch.domain.operator_commands import (
    Blockage, Clearance, DESCRIPTORS, Enrolment, generated_for, SlotWord, Stranding)
from robot_swarm_orch.domain.orders import OrderState
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.names import Names
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.routes.commands import (  # noqa: F401 - Area is a released name
    add_command_routes, Area, operate, Place, Robot, route, who)
from robot_swarm_orch.gateway.schemas.given import (
    GivenClearance, GivenOutcome, GivenPlace, GivenSlot, GivenWays)
from robot_swarm_orch.gateway.schemas.told import (
    ENDED, tell_last_place, tell_pose, ToldConfirmation)
from robot_swarm_orch.moved import old_names
from robot_swarm_orch.network.client.port import ListOrders, NoConsensus

_LIVE = tuple(state for state in OrderState
              if state.name.lower() not in ENDED and state != OrderState.UNKNOWN)
# Where version 1 of the API has other names than a descriptor would give.
_RELEASED = {'settle': {'body': GivenOutcome}, 'unload': {'body': GivenPlace, 'name': 'unload'}}
HEARD_NOW_S = 2.0  # ten reports of a robot


def add_act_routes(app: Api, gate: Gate, names: Names) -> None:
    """Add the routes to an application."""
    for one in generated_for(Interface.HTTP):
        add_command_routes(app, gate, names, one, **_RELEASED.get(one.name, {}))
    add_command_routes(app, gate, None, DESCRIPTORS['retire'])  # its robot is not enrolled
    _add_robot_acts(app, gate, names)
    _add_clear(app, gate, names)
    _add_ways(app, gate, names, 'block')
    _add_ways(app, gate, names, 'unblock')


def _described(app, name, path, /, **more):
    """Return the decorator of a route that is documented by a descriptor."""
    return route(app, name, path, summary=DESCRIPTORS[name].summary,
                 description=DESCRIPTORS[name].description, **more)


async def _rescue_of(port, orders):
    """Return the id of the newest rescue of one of some orders, None if none is known yet."""
    for stranded in {one.order_id for one in orders}:
        base = re.sub(r'\.r[0-9]+$', '', stranded)  # a rescue is rescued under the first id, too
        try:
            page = await port.ask(ListOrders(after=f'{base}.r', limit=20))
        except NoConsensus:
            return None  # the act is done all the same, and must not be answered as if it were not
        rescues = [one.order_id for one in page.orders
                   if (len(one.order_id), one.order_id) > (len(stranded), stranded)
                   and re.fullmatch(re.escape(base) + r'\.r[0-9]+', one.order_id)]
        if rescues:
            return max(rescues, key=lambda name: (len(name), name))
    return None


def _add_robot_acts(app, gate, names):
    @_described(app, 'strand', '/robots/{robot}/strand')
    async def strand_load(request: Request, robot: Robot, given: GivenPlace):
        names.check_robot(robot)
        names.check_place(given.place, 'body/place')
        page = await gate.port.ask(ListOrders(states=_LIVE, robot=robot, limit=10))
        told = await operate(gate, request, Stranding(robot, given.place, who(request)))
        told.order_id = await _rescue_of(gate.port, page.orders)
        return told

    @_described(app, 'enrol', '/robots/{robot}/enrol')
    async def enrol_robot(request: Request, robot: Robot, given: GivenPlace):
        return await operate(gate, request, Enrolment(
            robot, names.node(given.place, 'body/place'), who(request)))

    @route(app, 'occupy', '/places/{place}/slot')
    async def set_slot(request: Request, place: Place, given: GivenSlot):
        """Mark a storage place as occupied or empty."""
        names.check_slot(place)
        return await operate(gate, request, SlotWord(place, given.is_occupied, given.load_id,
                                                     who(request)))


def _add_clear(app, gate, names):
    @route(app, 'clear', '/robots/{robot}/clear',
           responses={409: {'model': ToldConfirmation, 'description':
                            'Confirmation required, or rejected by the fleet'}})
    async def clear_robot(
            request: Request, robot: Robot,
            given: Annotated[GivenClearance, Body()] = GivenClearance()):  # noqa: B008
        """
        Release the nodes reserved by a robot that is switched off or removed.

        The first call changes nothing. It returns 409 with the known `facts` and a `confirmation`,
        which the same caller must send with the second call within confirm_s; if the facts change,
        you must confirm again. The confirmation is valid for this robot only. The facts include
        the age of the robot's last report at this gateway, its position and its reserved nodes
        (null if the gateway has no report). The request is rejected while the robot is online.
        """
        view = names.check_robot(robot)
        caller = request.state.caller
        occupied = tuple(sorted(set(names.nodes(given.occupied, 'body/occupied'))))
        seen = await _last_seen(gate.port, names, robot, view)
        page = await gate.port.ask(ListOrders(states=_LIVE, robot=robot, limit=10))
        facts = {'robot': robot, 'mode': names.mode(view, robot),
                 'orders': sorted(one.order_id for one in page.orders),
                 'occupied': sorted(given.occupied)}
        if not gate.is_confirmed(caller, facts, given.confirmation):
            stale = 'the confirmation has expired, or the facts have changed; ' \
                if given.confirmation else ''
            raise Problem('confirmation-needed', f'{stale}check that {robot} is switched off or '
                          'removed and occupies no nodes except `occupied`, then call again with '
                          'this confirmation',
                          confirmation=gate.confirmation(caller, facts), facts={**facts, **seen})
        gate.use_once(caller)
        return await operate(gate, request, Clearance(robot, occupied, caller.subject))


async def _last_seen(port, names, robot, view):
    """Return what gateway and leader heard of a robot last; raise Problem if that is now."""
    await port.reports()
    report, age_s = port.last_report(robot)
    last = tell_last_place(robot, view, names.site)
    seen = {'heard_ago_s': None, 'pose': None, 'nodes': None,
            'last_place': last and last.model_dump()}
    if report is None:
        return seen
    if age_s <= HEARD_NOW_S:
        raise Problem('conflict', f'{robot} is still online (last report {age_s:.1f} s ago): '
                      'switch it off first, and check that it has stopped')
    return {**seen, 'heard_ago_s': round(age_s, 1), 'pose': tell_pose(report.pose).model_dump(),
            'nodes': [names.site.node_names[node] for node in report.held
                      if node < len(names.site.node_names)]}


def _add_ways(app, gate, names, verb):
    @_described(app, verb, f'/ways/{verb}', name=f'{verb}_ways')
    async def ways(request: Request, given: GivenWays):
        nodes = names.nodes(given.nodes, 'body/nodes')
        edges = tuple(names.nodes(ends, f'body/streets/{number}')
                      for number, ends in enumerate(given.streets))
        if not nodes and not edges:
            raise Problem('invalid', 'specify `nodes` or `streets`')
        return await operate(gate, request, Blockage(nodes, edges, verb == 'block', who(request)),
                             given)


__getattr__ = old_names(__name__)

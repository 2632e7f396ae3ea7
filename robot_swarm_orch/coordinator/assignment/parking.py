# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Where robots go that have nothing to do: out of others' way, and near where they will be needed.

A robot for which nothing is foreseen (`demand.py`) parks at the nearest place.
"""

from functools import cache
from typing import Collection

import numpy as np
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.batteries.energy import DETOUR
from robot_swarm_orch.coordinator.assignment.demand import foreseen
from robot_swarm_orch.coordinator.assignment.evacuation import floor_of, name_at, way_to_refuge
from robot_swarm_orch.site import PlaceKind, Site

AT_ONCE = 8
"""Robots that are sent to park in one decision; the others come next time."""

_THERE = 0.15
"""What a second to a parking place counts beside a second from there to the next load."""

_THERE_WHEN_BUSY = 1.0
"""How much more it counts in a fully loaded fleet, where a robot seldom gets to a far place."""


def places_to_park(view, idle, leaving=frozenset(), latest=(), chargers=(), load=0.0,
                   plugins=None, taken=(), should_stay=None, is_barred=None):
    """
    Return (robot, name of a free parking place) of robots that have idled for a while.

    Out of an area that takes only so many robots they go at once, and park outside; out of an
    escape route, too. Who stands where the site changes goes at once, and at least so far that it
    stands on what stays: to a node, by its name, where no place can be reached.

    view: Availability. idle: Candidates, robots that could drive. leaving: names of robots that go
    at once, and not to a charger. taken: places that others get in this decision.
    latest: OrderRecords that ended, the newest last, by which demand is foreseen. chargers: names
    of those at which a robot may park if there is no parking place for it. load: share of the
    fleet that works. plugins: PluginCalls. should_stay(robot, node): whether it had better not
    drive there now. is_barred(robot, node): whether it has to choose another place.
    """
    site, records, gone = view.site, view.state.robots, view.state.versions.leaves
    due_ms = view.now_ms - int(view.config.park_after_s * 1000.0)
    moving = [(robot.name, robot.node) for robot in idle
              if robot.name in leaving or robot.node in gone
              or not _has_place(site, records[robot.name])
              and (records[robot.name].idle_ms <= due_ms and not view.is_dense
                   or site.is_in_area(robot.node) or robot.node in site.escape)
              and not _is_out_of_the_way(site, robot.node, robot.name)]
    if not moving:
        return []
    free, chosen = _free(view, (*site.parking, *chargers), taken), []
    goals = cache(lambda: foreseen(latest, idle, records, site, view.parts.travel))
    for name, node in moving:
        if len(chosen) == AT_ONCE:
            break
        able = [place for place in _suiting(view, name, free)
                if not (site.is_in_area(place.node) and site.is_in_area(node))
                and not (is_barred and is_barred(name, place.node))]
        able = [place for place in able if place.kind == PlaceKind.PARKING] or (
            [] if name in leaving else able)
        if not able:
            if node in gone and (off := aside(view, name, avoided=gone, is_urgent=True)):
                chosen.append((name, off))
            continue
        costs = _costs(view, name, able, goals().get(name), load)
        ranked = [choice[-1] for choice in sorted(
            (not site.is_assigned(place.name, name), site.is_in_area(place.node), cost, place.name)
            for place, cost in zip(able, costs))]
        if should_stay and not gone and should_stay(name, site.places[ranked[0]].node):
            continue
        best = plugins.choose('parking_chooser', name, ranked) if plugins else ranked[0]
        if not best:
            break
        free.remove(site.places[best])
        chosen.append((name, best))
    return chosen


def place_to_wait(view, name, wait, taken):
    """Return the parking place nearest to the goal of an `appointments.Wait`, '' for no move."""
    node, on_s = view.node(name), view.routes(name).to(wait.goal)
    own = view.site.places.get(view.state.robots[name].parking) or (
        _is_out_of_the_way(view.site, node, name) and view.site.place_at(node))
    nearer = [place for place in _suiting(view, name, _free(view, view.site.parking, taken))
              if not own or on_s[place.node] < on_s[own.node]]
    most_s = on_s[node] + wait.spare_s / DETOUR / view.consumption(name).pace
    return min(((on_s[place.node], place.name) for place in nearer
                if view.routes(name).from_node(node)[place.node] + on_s[place.node] < most_s),
               default=(0.0, ''))[1]


def aside(view, name, taken=(), successor='', avoided=frozenset(), is_urgent=False):
    """Return where a robot without a parking place stands, off its successor's route, or ''."""
    site, keeper, start = view.site, view.state.keeper, view.node(name)
    kept = (*taken, *(record.parking for record in view.state.robots.values()))
    nodes = frozenset(keeper.owner.keys() - keeper.owned[keeper.numbers[name]]).union(
        avoided, map(site.node_named, filter(None, (*kept, *site.chargers))))
    route = view.routes(successor).route(view.node(successor), start) if successor else []
    traps = frozenset(np.flatnonzero(~view.lanes(name).usable_from(start)).tolist())
    for others in (nodes.union(route), nodes):
        floor = floor_of(view, name, closed=traps | avoided, taken=others, is_urgent=is_urgent)
        way = way_to_refuge(floor, start)
        if way is not None:
            return name_at(site, way[-1])
    # A robot that is boxed in, and has to give up its place, stays; but not in a door or lift.
    here = '' if start in site.guards else name_at(site, start)
    return next((name_at(site, node) for node in site.successors[start]
                 if node not in nodes | traps and node not in site.guards
                 and not site.deep_lane_at(node)),
                here if view.state.robots[name].parking and here not in kept else '')


def own_node(view: Availability, name: str, taken: Collection[str]) -> str:
    """Return the name of a robot's own node if it may stay there, else ''."""
    node = view.node(name)
    return str(name_at(view.site, node)) if may_stand(view, node, taken) else ''


def may_stand(view: Availability, node: int, taken: Collection[str]) -> bool:
    """Return whether a robot may be sent to wait at a node."""
    kept = {*taken, *(record.parking for record in view.state.robots.values())}
    return is_fit_to_wait(view.site, node) and name_at(view.site, node) not in kept


def is_fit_to_wait(site: Site, node: int) -> bool:
    """Return whether a node is outside doors, lifts, escape routes and limited areas."""
    return not (node in site.guards or node in site.escape or site.is_in_area(node)
                or site.deep_lane_at(node))


def _free(view, names, taken):
    """Return those of some places that nobody has, or is sent to."""
    kept = {*taken, *(record.parking for record in view.state.robots.values())}
    return [place for place in map(view.site.places.get, names)
            if place.name not in kept and view.state.keeper.is_free(place.node)]


def _suiting(view, name, places):
    rests = view.rests(name)
    return [place for place in places
            if place.node in rests and view.site.may_rest_at(place.name, name)]


def _costs(view, name, places, goal, load):
    """
    Return what parking at each place costs a robot: the route there [s].

    goal: where it will be needed, or None; then the way on to it counts, and much more so.
    """
    if len(places) == 1:
        return [0.0]
    nodes = np.array([place.node for place in places])
    there_s = view.timed_routes(name).from_node(view.node(name))[nodes]
    if goal is None:
        return there_s.tolist()
    on_s = view.parts.travel.routes.to(goal)[nodes]
    weight = _THERE + _THERE_WHEN_BUSY * np.interp(load, (0.6, 0.85), (0.0, 1.0))
    return (on_s + weight * there_s).tolist()


def _has_place(site, record):
    """Return whether a place is kept for a robot; one that stands aside parks when it can."""
    place = site.places.get(record.parking)
    return place is not None and place.kind in (PlaceKind.PARKING, PlaceKind.CHARGER)


def _is_out_of_the_way(site, node, robot):
    place = site.place_at(node)
    return (place is not None and place.kind in (PlaceKind.PARKING, PlaceKind.CHARGER)
            and site.may_rest_at(place.name, robot)
            and not (site.is_in_area(node) and place.kind == PlaceKind.PARKING))

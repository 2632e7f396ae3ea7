# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Where robots go that have nothing to do: out of others' way, and near where they will be needed.

A robot for which nothing is foreseen (`demand.py`) parks at the nearest place.
"""

import numpy as np
from robot_swarm_orch.coordinator.assignment.demand import foreseen
from robot_swarm_orch.coordinator.assignment.evacuation import Floor, name_at, way_to_refuge
from robot_swarm_orch.site import PlaceKind

AT_ONCE = 8
"""Robots that are sent to park in one decision; the others come next time."""

_THERE = 0.15
"""What a second to a parking place counts beside a second from there to the next load."""

_THERE_WHEN_BUSY = 1.0
"""How much more it counts in a fully loaded fleet, where a robot seldom gets to a far place."""


def places_to_park(idle, records, parts, keeper, now_ms, leaving=frozenset(), gone=frozenset(),
                   latest=(), chargers=(), load=0.0, plugins=None):
    """
    Return (robot, name of a free parking place) of robots that have idled for a while.

    Out of an area that takes only so many robots they go at once, and park outside; out of an
    escape route, too. Who stands where the site changes goes at once, and at least so far that it
    stands on what stays: to a node, by its name, where no place can be reached.

    idle: Candidates, robots that could drive. records: RobotRecords by name. parts: parts.Parts.
    now_ms: log time. leaving: names of robots that make room at once. gone: nodes that go.
    latest: OrderRecords that ended, the newest last, by which demand is foreseen. chargers: names
    of those at which a robot may park if there is no parking place for it. load: share of the
    fleet that works. plugins: PluginCalls.
    """
    site = parts.site
    due_ms = now_ms - int(parts.config.park_after_s * 1000.0)
    moving = [(robot.name, robot.node) for robot in idle
              if robot.name in leaving or robot.node in gone
              or not _has_place(site, records[robot.name])
              and (records[robot.name].idle_ms <= due_ms or site.is_in_area(robot.node)
                   or robot.node in site.escape)
              and not _is_out_of_the_way(site, robot.node, robot.name)][:AT_ONCE]
    if not moving:
        return []
    taken = {record.parking for record in records.values()}
    free = [place for place in (*parts.parking, *map(site.places.get, chargers))
            if place.name not in taken and keeper.is_free(place.node)]
    goals = foreseen(latest, idle, records, site, parts.travel) if latest else {}
    chosen = []
    for name, node in moving:
        barred = site.barred_to(name)
        able = [place for place in free if parts.reach.leads(node, place.node)
                and place.node not in barred and site.may_rest_at(place.name, name)
                and not (site.is_in_area(place.node) and site.is_in_area(node))]
        able = [place for place in able if place.kind == PlaceKind.PARKING] or (
            [] if name in leaving else able)
        if not able:
            if node in gone:
                chosen += _off(name, node, site, keeper, gone)
            continue
        costs = _costs(able, node, goals.get(name), parts, load)
        ranked = [choice[-1] for choice in sorted(
            (not site.is_assigned(place.name, name), site.is_in_area(place.node), cost, place.name)
            for place, cost in zip(able, costs))]
        best = plugins.choose('parking_chooser', name, node, ranked) if plugins else ranked[0]
        if not best:
            break
        free.remove(site.places[best])
        chosen.append((name, best))
    return chosen


def _off(name, node, site, keeper, gone):
    """Return [(robot, nearest node where it may stand that stays)], [] if there is none."""
    way = way_to_refuge(
        Floor(site, gone.union(keeper.shut_nodes, keeper.blocked), frozenset(keeper.shut_edges),
              gone.union(keeper.owner), is_urgent=True), node, site.barred_to(name))
    return [] if way is None else [(name, name_at(site, way[-1]))]


def _costs(places, node, goal, parts, load):
    """
    Return what parking at each place costs a robot at a node: the route there [s].

    goal: where it will be needed, or None; then the way on to it counts, and much more so.
    """
    if len(places) == 1:
        return [0.0]
    nodes = np.array([place.node for place in places])
    there_s = parts.travel.routes.from_node(node)[nodes]
    if goal is None:
        return there_s.tolist()
    on_s, = parts.travel.to_each([goal], nodes, np.zeros(len(nodes)))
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

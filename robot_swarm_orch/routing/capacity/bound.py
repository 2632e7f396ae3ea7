# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The bottleneck bound: the most orders per hour at which nothing is busy for more than all the time.

It is a linear program over the order rate of each robot type. Robots can choose among lifts and
doors, so loaded and empty trips are flows between the zones that those separate. A ride occupies
a lift while it closes, travels and opens, and while one robot leaves and the next one enters. A
door stays open for a convoy.
"""

from typing import AbstractSet, Any, Dict, List, Mapping, NamedTuple, Sequence, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.routing.capacity.demand import TypeDemand
from robot_swarm_orch.routing.capacity.resources import Array, Resource, Roadmap, Timing
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.doorways import Device
from robot_swarm_orch.util.graphs import components
from scipy import sparse
from scipy.optimize import linprog

# To leave out doors, and to merge commodities, keeps the program small and the bound true.
_DOORS_MAX, _FLOWS_MAX = 30, 12_000


class Bound(NamedTuple):
    """The bound; for each resource, its share of busy time and what relieving it would gain."""

    per_hour: float
    utilization: Array
    prices: Array


class Capacity:
    """The linear program of a site and some demands, of which there must be one."""

    def __init__(self, site: Site, demands: Sequence[TypeDemand], timing: Timing = Timing(),
                 occupied: AbstractSet[int] = frozenset()):
        """
        Find the `resources`; a device's `busy_s` is a factor on the time of its passages.

        occupied: dead ends that are not available as passing bays.
        """
        roadmap = Roadmap(site, demands, timing, occupied)
        self._site, self._types = site, len(demands)
        # A door on a single lane is part of that lane.
        on_lanes = {node for lane in roadmap.bridges for node in lane}
        doors = [one for one in site.devices if not one.is_lift and on_lanes.isdisjoint(one.nodes)]
        devices = [one for one in site.devices if one.is_lift] + doors[:_DOORS_MAX]
        self.resources = roadmap.resources()
        self._first_device = len(self.resources)
        self.resources += [Resource(one.kind, f'the {one.kind} {one.name}', np.ones(1))
                           for one in devices]
        self._balance, self._device_s = _flows(roadmap, devices)

    def bound(self, changed: Mapping[int, Array] = {}) -> Bound:
        """Return the bound; changed: other `busy_s` of resources, by their index."""
        busy_s = [changed.get(index, one.busy_s) for index, one in enumerate(self.resources)]
        factors = np.ravel(busy_s[self._first_device:])
        rows = sparse.block_diag([sparse.csr_matrix(block) for block in (
            np.array(busy_s[:self._first_device]), factors[:, None] * self._device_s)], 'csr')
        solved = linprog(-1.0 * (np.arange(rows.shape[1]) < self._types), rows,
                         np.ones(len(busy_s)), self._balance, np.zeros(self._balance.shape[0]))
        if not solved.success:
            raise SiteError(f'the capacity of site {self._site.name} cannot be computed: '
                            f'{solved.message}; report this as a bug')
        return Bound(-3600.0 * solved.fun, rows @ solved.x, -solved.ineqlin.marginals)


def _flows(roadmap: Roadmap, devices: Sequence[Device]) -> Tuple[Any, Array]:
    """Return flow conservation over (order rates, flows), and each device's time per flow [s]."""
    passages = {arc: (index, time_s) for index, device in enumerate(devices)
                for arc, time_s in _passages_s(roadmap, device).items()}
    zone = components(roadmap.site.node_count,
                      [arc for arc in roadmap.arcs if arc not in passages], True)
    links = sorted({(zone[a], zone[b], *passages.get((a, b), (-1, 0.0)))
                    for a, b in roadmap.arcs if zone[a] != zone[b]})
    works = np.flatnonzero((roadmap.picks + roadmap.drops).any(axis=1))
    zones = np.unique([*zone[works], *(end for link in links for end in link[:2])])
    picks, drops = np.zeros((2, len(zones), len(roadmap.trips)))
    for by_zone, by_node in ((picks, roadmap.picks), (drops, roadmap.drops)):
        np.add.at(by_zone, np.searchsorted(zones, zone[works]), by_node[works])
    # One commodity for the empty robots, and one for the loads that go to each zone.
    supplies: List[Array] = [drops / drops.sum(axis=0) - picks / picks.sum(axis=0)]
    goals = np.flatnonzero(drops.any(axis=1))
    for merged in np.array_split(goals, min(len(goals), 2 + _FLOWS_MAX // (1 + len(links)))):
        supplies.append(picks * drops[merged].sum(axis=0) / roadmap.trips)
        supplies[-1][merged] -= drops[merged] * picks.sum(axis=0) / roadmap.trips
    leaving, device_s = np.zeros((len(zones), len(links))), np.zeros((len(devices), len(links)))
    for column, (start, end, device, time_s) in enumerate(links):
        leaving[np.searchsorted(zones, (start, end)), column] = 1.0, -1.0
        if device >= 0:
            device_s[device, column] = time_s
    return (sparse.hstack([sparse.csr_matrix(-np.vstack(supplies)),
                           sparse.block_diag([sparse.csr_matrix(leaving)] * len(supplies))]),
            np.tile(device_s, len(supplies)))


def _passages_s(roadmap: Roadmap, device: Device) -> Dict[Tuple[int, int], float]:
    """Return the arcs that occupy a door or lift, and for how long at least."""
    entries = [(a, b) for a, b in roadmap.arcs if b in device.nodes and a not in device.nodes]
    if not device.is_lift:
        return dict.fromkeys(entries, roadmap.headway_s / len(device.nodes))
    # Through a cabin with one entrance, the next robot comes only when the last one is out.
    has_two = any(len(set(roadmap.neighbors[node]) - device.nodes) > 1 for node in device.nodes)
    change_s = 2.0 * min((roadmap.drive_s(() if has_two else entry, True) for entry in entries),
                         default=0.0)
    return {ride: device.opens_s + ride_s + change_s
            for ride, ride_s in roadmap.site.rides.items() if ride[0] in device.nodes}

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Names the bottleneck of a site, and the one change that would raise its capacity most."""

from typing import Dict, Iterator, List, NamedTuple, Sequence, Tuple

import numpy as np
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.routing.capacity.bound import Capacity
from robot_swarm_orch.routing.capacity.demand import demands_of, TypeDemand
from robot_swarm_orch.routing.capacity.resources import Array, LANE, STATION, STORAGE, Timing
from robot_swarm_orch.routing.progress_guarantee import is_crowded
from robot_swarm_orch.routing.schedule.timed_moves import why_unsuited
from robot_swarm_orch.site import Site

_SATURATED = 0.95
_SAME = 1.02  # a smaller gain is none, and does not pay for a larger change


class Bottleneck(NamedTuple):
    """
    What limits a site to `per_hour`.

    change: what would gain most, '' if nothing does. rival: something else that is as busy.
    lane: the single lane that allows only `lane_per_hour` unless robots form convoys, or ''.
    """

    name: str
    per_hour: float
    change: str
    changed_per_hour: float
    rival: str
    lane: str = ''
    lane_per_hour: float = 0.0


def find_bottleneck(site: Site, demands: Sequence[TypeDemand],
                    timing: Timing = Timing()) -> Bottleneck:
    """Return the resource whose time is worth most, and the best change to it."""
    capacity = Capacity(site, demands, timing)
    bound, resources = capacity.bound(), capacity.resources
    worst = int(np.argmax(bound.prices))
    alike = [index for index, one in enumerate(resources)
             if one.kind == resources[worst].kind and one.busy_s @ resources[worst].busy_s]
    full = [index for index in alike if bound.utilization[index] >= _SATURATED]
    more = f' (and {len(full) - 1} more, as busy)' * (len(full) > 1)
    best = Bottleneck(resources[worst].name + more, bound.per_hour, '', bound.per_hour, next((
        resources[index].name for index in np.flatnonzero(bound.utilization >= _SATURATED)
        if index not in full), ''))
    for change, busy_s in _changes(capacity, worst, alike, full):
        per_hour = capacity.bound(busy_s).per_hour
        if per_hour > _SAME * best.changed_per_hour:
            best = best._replace(change=change, changed_per_hour=per_hour)
    if lanes := {index: one.singly_s for index, one in enumerate(resources)
                 if one.singly_s is not None}:
        singly = capacity.bound(lanes)
        if _SAME * singly.per_hour < bound.per_hour:
            return best._replace(lane=resources[max(lanes, key=singly.prices.item)].name,
                                 lane_per_hour=singly.per_hour)
    return best


def _changes(capacity: Capacity, worst: int, alike: List[int],
             full: List[int]) -> Iterator[Tuple[str, Dict[int, Array]]]:
    """Yield changes in words, with the `busy_s` that they lead to; the cheapest come first."""
    resources = capacity.resources
    kind = resources[worst].kind
    for change, busy_s in resources[worst].changes.items():
        yield change.format('it' if len(full) == 1 else 'each'), {worst: busy_s, **{
            index: resources[index].changes[change] for index in full
            if kind == LANE and change in resources[index].changes}}
    if kind == LANE:
        return
    sharing = alike if kind in (STATION, STORAGE) else full
    yield (f'a second {kind}' if len(sharing) == 1 else f'one more {kind}'), {
        index: resources[index].busy_s * len(sharing) / (len(sharing) + 1) for index in sharing}
    if len(sharing) > 1:
        yield f'a second {kind} that takes half of its orders', {
            worst: 0.5 * resources[worst].busy_s}


def traffic_lines(site: Site, robots: int = 0) -> List[str]:
    """Return for people how traffic is controlled on a site; 0 robots: for any fleet."""
    most = CoordinatorConfig.schedule_robots_max
    why_not = why_unsuited(site) or (
        f'{robots} robots exceed the default schedule_robots_max of {most}' * (robots > most))
    lines = [f'traffic schedule: none, because {why_not}; robots plan their own routes' if why_not
             else f'traffic schedule: for 2 to {most} robots, the leader plans all routes']
    if robots < len(site.standing_nodes) and is_crowded(site, robots):
        lines.append(f'crowded: with {robots} robots, orders run one at a time; fewer robots are '
                     'faster')
    return lines


def capacity_lines(site: Site) -> List[str]:
    """Return the bottleneck and the best change for people; nothing if there are no orders."""
    demands = demands_of(site)
    if not demands:
        return []
    found, timing = find_bottleneck(site, demands), Timing()
    orders = ' or '.join(sorted({'between stations' if one.picks == one.drops
                                 else 'from storage to stations' for one in demands}))
    gain = found.changed_per_hour / found.per_hour - 1.0
    lane = [f'small fleets are limited sooner by {found.lane}',
            f'  one robot at a time, it allows {found.lane_per_hour:,.0f} orders per hour: for '
            'more, add a second lane first'] if found.lane else []
    return [f'bottleneck: {found.name}',
            f'  no fleet exceeds {found.per_hour:,.0f} orders per hour {orders}, at '
            f'{timing.robot.speed_mps:g} m/s and {timing.pick_s:g} s per pick or drop',
            f'  best change: {found.change}, for up to {found.changed_per_hour:,.0f} '
            f'(+{100.0 * gain:.0f} %)' if found.change
            else '  no single change gains more than 2 %'
            + f', because {found.rival} is as busy' * bool(found.rival), *lane]

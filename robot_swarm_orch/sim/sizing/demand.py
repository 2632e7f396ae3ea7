# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The orders that a fleet is sized for: generated at a rate, or taken from a file."""

from bisect import bisect_left
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import islice
from pathlib import Path
import random
from typing import Iterator, List, Sequence, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.domain.orders import OrderKind
from robot_swarm_orch.integrations.sheets.orders import Listed, read_orders, Settings
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.workflow.place_groups import places_for
from robot_swarm_orch.util.spelling import did_you_mean

HOUR_S = 3600.0
_SHORTEST_SPAN_S = 600.0  # release times closer together than this give no rate
_BLOCK = 10  # generated orders arrive at random, but each block of so many is on the rate

Trip = Tuple[str, str]
"""The pick place and the drop place of an order."""


@dataclass(frozen=True)
class Demand:
    """
    Orders per hour, and where they go.

    listed: the trips of a file; without any, orders go from each of `picks` to each of `drops`.
    released_s: when each listed trip is released, if they are to be replayed.
    """

    rate: float
    picks: Tuple[str, ...] = ()
    drops: Tuple[str, ...] = ()
    listed: Tuple[Trip, ...] = ()
    released_s: Tuple[float, ...] = ()
    source: str = ''
    notes: Tuple[str, ...] = ()

    def trips(self, seed: int) -> Iterator[Trip]:
        """Yield trips without end. Each has its turn before any repeats, which lowers noise."""
        rng = random.Random(f'trips {seed}')

        def dealt(count: int) -> Iterator[int]:
            while True:
                yield from rng.sample(range(count), count)
        if self.listed:
            return (self.listed[index] for index in dealt(len(self.listed)))
        return ((self.picks[pick], self.drops[drop])
                for pick, drop in zip(dealt(len(self.picks)), dealt(len(self.drops))))

    def arrivals(self, count: int, seed: int) -> List[Tuple[float, Trip]]:
        """Return (release time [s], trip) of the orders to replay, or of `count` others."""
        if self.released_s:
            return list(zip(self.released_s, self.listed))
        rng, block_s = random.Random(f'arrivals {seed}'), _BLOCK * HOUR_S / self.rate
        times_s = sorted((number // _BLOCK + rng.random()) * block_s
                         for number in range(count + -count % _BLOCK))
        return list(zip(times_s, islice(self.trips(seed), len(times_s))))


def demand_at_rate(site: Site, robot: str, rate: float) -> Demand:
    """Return orders from all storage places to all stations that a robot may reach."""
    check(rate > 0.0, 'there is no target: give a rate in orders per hour, or a file of orders')
    picks, drops = _open_to(site, robot, site.storage), _open_to(site, robot, site.stations)
    check(bool(picks and drops), f'site {site.name} needs storage places and stations that this '
          'robot type may use: add some, or give a file of orders')
    return Demand(rate, picks, drops)


def demand_in_file(site: Site, robot: str, rate: float, path: str,
                   reading: Settings = Settings()) -> Demand:
    """Return the busiest hour of a file's move orders, or all their trips at a given rate."""
    name, found = Path(path).name, read_orders(path, datetime.now(), reading)
    if found.problems:
        more = len(found.problems) - 1
        check(False, f'{name}: {found.problems[0]}' + f' (and {more} more errors)' * bool(more))
    moves = [Listed(row, replace(order, pick=part.pick, drop=part.drop))  # a leg counts as one
             for row, order in found.orders for part in order.legs or (order,)
             if part.kind == OrderKind.MOVE]
    check(bool(moves), f'{name} has no move orders: sizing needs the columns From and To')
    others = len(found.orders) - len({item.row for item in moves})
    notes = (f'Orders in {name} that move no load are not counted: {others}.',) * bool(others)
    rng = random.Random(0)
    trips = [(_place(site, robot, name, item, item.order.pick, rng),
              _place(site, robot, name, item, item.order.drop, rng)) for item in moves]
    if rate:
        return Demand(rate, listed=tuple(trips), source=name, notes=notes)
    untimed = [item.row for item in moves if not item.order.not_before_s]
    if untimed:
        check(False, f'{name}: row {untimed[0]} has no release time: fill the column "Not before" '
              'in every row, or give a rate in orders per hour')
    times_s, trips_in_turn = zip(*sorted(zip((item.order.not_before_s for item in moves), trips),
                                         key=lambda pair: pair[0]))
    span_s = times_s[-1] - times_s[0]
    check(span_s >= _SHORTEST_SPAN_S, f'the orders in {name} are released within '
          f'{_SHORTEST_SPAN_S / 60:g} minutes: give a rate in orders per hour')
    first, end = _busiest_hour(times_s)
    rate = max(end - first, HOUR_S * (len(times_s) - 1) / span_s)
    began = f'{datetime.fromtimestamp(times_s[first]):%Y-%m-%d %H:%M}'
    return Demand(rate, listed=trips_in_turn[first:end], source=name,
                  released_s=tuple(time_s - times_s[first] for time_s in times_s[first:end]),
                  notes=(f'The busiest hour of {name} begins at {began} and has {end - first} '
                         'orders.', *notes))


def _busiest_hour(times_s: Sequence[float]) -> Tuple[int, int]:
    """Return the slice of sorted times that has the most within an hour."""
    return max(((first, bisect_left(times_s, time_s + HOUR_S))
                for first, time_s in enumerate(times_s)), key=lambda span: span[1] - span[0])


def _open_to(site: Site, robot: str, places: Sequence[str]) -> Tuple[str, ...]:
    barred = site.barred_to(robot)
    return tuple(name for name in places
                 if site.places[name].node not in barred and site.can_reach(robot, name))


def _place(site: Site, robot: str, file: str, item: Listed, name: str, rng: random.Random) -> str:
    """Return the place that a cell names; of a place group, any member."""
    check(bool(name), f'{file}: row {item.row}: sizing knows no stock, so it needs From')
    if name not in site.places and name not in site.place_groups:
        check(False, f'{file}: row {item.row}: the site has no place {name[:80]!r}'
              + did_you_mean(name, site.places))
    members = (name,) if name in site.places else places_for(site, name, OrderKind.MOVE)
    check(bool(members), f'{file}: row {item.row}: place group {name} has no storage place or '
          'station')
    places = _open_to(site, robot, members)
    check(bool(places), f'{file}: row {item.row}: this robot type may not go to {name}: choose '
          'another type, or remove the row')
    return rng.choice(places)

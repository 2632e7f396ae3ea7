# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Counts what robots have really done with racks, deep lanes and named loads in a run."""

from collections import Counter
from typing import Dict, List, Optional, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.state.events import DestinationChanged
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.dig_orders import cause_of
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.raft import Entry, NORMAL
from robot_swarm_orch.sim.checkers.loaded_speed_checks import LoadedSpeedChecker
from robot_swarm_orch.sim.engine.checkers.stock import Stock
from robot_swarm_orch.sim.hardware.pallets import Move, Mover
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.verification.seed_records import SeedRecord
from robot_swarm_orch.util.codec import unpack

COUNTED = {
    'level': 'picks and drops above the floor', 'side': 'picks and drops to one side',
    'reach': 'picks and drops beyond the reach of another robot',
    'lifo_pick': 'picks in LIFO lanes', 'lifo_drop': 'drops in LIFO lanes',
    'fifo_pick': 'picks in FIFO lanes', 'fifo_drop': 'drops in FIFO lanes',
    'vda5050': 'picks and drops in racks and lanes by VDA 5050 vehicles',
    'buried': 'orders that waited behind another load', 'by_load': 'picks ordered by load only',
    'amended': 'drops at an amended destination',
    'diverted': 'of these, amended with the load on board',
    'dig': 'loads that digging orders moved out of the way',
    'swap': 'drops at a place that digging emptied for a swap',
    'loaded_speed': 'robots that reached their loaded speed'}


class StorageCounts:
    """Watches the pallets and the log of a fleet that has not started yet."""

    def __init__(self, fleet: ScenarioFleet):
        """Watch only if the site has deep lanes."""
        self._fleet = fleet
        self._counts, self._buried = Counter[str](), set[str]()
        self._amended: Dict[str, Tuple[str, bool]] = {}  # order -> its drop; was it loaded?
        self._emptied: Set[Tuple[str, str]] = set()      # (cause, place that was dug for it)
        if fleet.site.deep_lanes and fleet.world.pallets is not None:
            fleet.world.pallets.listeners.append(self._moved)
            fleet.judges.followers.append(self._committed)

    def result(self) -> Optional[Dict[str, int]]:
        """Return a count for each key of COUNTED; None if the site has no deep lanes."""
        if not self._fleet.site.deep_lanes:
            return None
        speeds = self._fleet.judges[LoadedSpeedChecker]
        return {**dict.fromkeys(COUNTED, 0), **self._counts, 'buried': len(self._buried),
                'loaded_speed': len(speeds.at_limit)}

    @property
    def _orders(self) -> Dict[str, OrderRecord]:
        return dict(self._fleet.judges[Stock].log.state.live)

    def _committed(self, entry: Entry) -> None:
        orders, pallets = self._orders, self._fleet.world.pallets
        assert pallets is not None
        for event in unpack(entry.data).events if entry.kind == NORMAL else ():
            if isinstance(event, DestinationChanged) and event.order_id in orders:
                carried = pallets.on(orders[event.order_id].robot)
                self._amended[event.order_id] = event.drop, carried is not None
        self._buried.update(name for name, order in orders.items() if OrderReason.read(
            order.reason).part(OrderReason.BURIED, OrderReason.BURIED_UNTIL))

    def _moved(self, move: Move) -> None:
        if move.mover is not Mover.ROBOT or move.source is None or move.target is None:
            return
        fleet, site, is_pick = self._fleet, self._fleet.world.site, move.target.is_robot
        robot, at = (move.target, move.source) if is_pick else (move.source, move.target)
        order = next((one for one in self._orders.values() if one.robot == robot.name), None)
        if order is None or at.name not in site.places:
            return
        place, lane = site.places[at.name], site.deep_lane_of(at.name)
        drop, was_loaded = self._amended.get(order.order_id, (None, False))
        is_amended = drop and not is_pick and at.name in site.place_groups.get(drop, (drop,))
        cause = cause_of(order.spec)
        if cause and is_pick:
            self._emptied.add((cause, at.name))
        is_same_lane = lane is not None and order.place('pick') in lane.places
        facts = {
            'dig': cause and not is_pick and at.name == order.place('drop'),
            'swap': not is_pick and (order.order_id, at.name) in self._emptied
            and at.name == order.present.drop and not is_same_lane,
            'level': place.height_m, 'side': place.side,
            'reach': not all(site.can_reach(other, at.name) for other in fleet.robots),
            'vda5050': robot.name in fleet.bought and (lane or place.side),
            'by_load': is_pick and not order.present.pick,
            'amended': is_amended, 'diverted': is_amended and was_loaded}
        if lane:
            facts[f'{"fifo" if lane.is_fifo else "lifo"}_{"pick" if is_pick else "drop"}'] = True
        self._counts.update(filter(facts.get, facts))


def storage_table(records: Sequence[SeedRecord]) -> List[str]:
    """Return the sums over the seeds with storage, and in how many seeds each thing happened."""
    counts = [Counter(one.storage) for one in records if one.storage is not None]
    return [f'{f"seeds with storage: {len(counts)}":56}{"count":>8}{"seeds":>8}', *(
        f'{text:56}{sum(one[key] for one in counts):8}{sum(one[key] > 0 for one in counts):8}'
        for key, text in COUNTED.items())] if counts else []

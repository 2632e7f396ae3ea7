# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds what keeps a vehicle from its work, for the dispatch of orders and for people."""

from typing import Iterator, List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.integrations.vda5050.compatibility import compare
from robot_swarm_orch.integrations.vda5050.conditions import blockers_of, Condition, warnings_of
from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet
from robot_swarm_orch.integrations.vda5050.fallbacks import Concession
from robot_swarm_orch.integrations.vda5050.instant_actions import OBEYS_S
from robot_swarm_orch.integrations.vda5050.message_writer import MessageWriter
from robot_swarm_orch.integrations.vda5050.navigation.level_changes import LevelChange
from robot_swarm_orch.integrations.vda5050.order_life import Phase, UNANSWERED
from robot_swarm_orch.integrations.vda5050.route_stops import RouteStops
from robot_swarm_orch.integrations.vda5050.session import Session
from robot_swarm_orch.site import Site

_LOST_SHOWN_S = 60.0  # a lost order is shown for this long
_STANDS_S = 15.0      # a vehicle may take this long to set off


class Diagnosis:
    """The conditions of one vehicle."""

    def __init__(self, robot: str, config: RobotConfig, session: Session, stops: RouteStops,
                 writer: MessageWriter, level_change: LevelChange):
        """Read the other parts of the adapter."""
        self.broker_trouble = ''  # what is wrong with the host's own connection
        self._robot, self._config, self._session = robot, config, session
        self._stops, self._writer, self._level_change = stops, writer, level_change
        self._compared: Tuple[Optional[Site], Optional[Factsheet]] = (None, None)
        self._lacks: List[Condition] = []
        self._weaknesses: List[Condition] = []

    def _compare(self) -> None:
        """Compare factsheet and site, if one of them has changed."""
        site, sheet = self._stops.site, self._session.sheet
        if self._compared[0] is not site or self._compared[1] is not sheet:
            self._compared = site, sheet
            found = list(compare(self._robot, site, self._config, self._session, self._writer))
            self._lacks = [one for one in found if one.kind]
            self._weaknesses = [one for one in found if not one.kind]

    @property
    def is_unavailable(self) -> bool:
        """Return whether the fleet is to give its orders to other robots for now."""
        self._compare()
        return bool(self._lacks) or not self._session.tracker.is_heard or self._session.is_blocked

    @property
    def is_fit(self) -> bool:
        """Return whether the vehicle may be given more to do now."""
        return next(self._obstacles(), None) is None

    @property
    def way_left_m(self) -> float:
        """Return how far the vehicle drives at most if nobody reaches it any more [m]."""
        way = self._session.order.way
        return sum(self._stops.site.edge_length_m(a, b) for a, b in zip(way, way[1:]))

    def conditions(self) -> List[Condition]:
        """Return all that is wrong with the vehicle, what stops it first."""
        state = self._session.tracker.state
        return [*self._obstacles(), *self._delays(), *(warnings_of(state) if state else ()),
                *self._remarks(), *self._weaknesses]

    def _obstacles(self) -> Iterator[Condition]:
        """Yield each reason to give the vehicle nothing more."""
        session, tracker = self._session, self._session.tracker
        if self.broker_trouble and not tracker.is_heard:
            yield Condition(2, f'cannot be reached: {self.broker_trouble}', 'broker')
        for level, text in tracker.complaints():
            yield Condition(level, text, 'setup' if tracker.is_heard else 'connection')
        if tracker.state is not None and session.is_blocked:
            yield from blockers_of(tracker.state, session.pause.owner)
        self._compare()
        yield from self._lacks
        if session.has_strange_order:
            yield Condition(2, 'is driving an order that did not come from this fleet', 'foreign')
        if tracker.now_s < session.fallbacks.again_s:
            reason = session.order.refusal or 'see its errors'
            yield Condition(1, f'rejected an order ({reason}): it gets the next one in '
                            f'{session.fallbacks.again_s - tracker.now_s:.0f} s', 'rejects')

    def _delays(self) -> Iterator[Condition]:
        """Yield what the fleet is waiting for."""
        session, order, now_s = self._session, self._session.order, self._session.tracker.now_s
        words, lift = session.address.dialect, self._level_change
        if session.has_lost_order:
            yield Condition(1, 'no longer reports its order; it gets a new one once it is idle',
                            'restarted')
        for kind in ('startPause', 'stopPause', 'cancelOrder', 'stopCharging'):
            waits_s = session.instant.unheeded_s(kind, now_s)
            if waits_s > OBEYS_S and not self._has_done_what_it_can(kind):
                yield Condition(2, f'has not obeyed {kind} for {waits_s:.0f} s', 'disobeys')
        if order.phase is Phase.REJECTED and now_s >= session.fallbacks.again_s:
            yield Condition(1, f'rejected an order ({order.refusal})', 'rejects')
        if order.phase in UNANSWERED and now_s - order.begun_s > OBEYS_S:
            yield Condition(1, f'has not accepted its order for {now_s - order.begun_s:.0f} s',
                            'disobeys')
        if now_s - lift.arrived_s > OBEYS_S:
            level = self._stops.site.levels[lift.arrived_at]
            yield Condition(2, f'is in a lift on the level {level}, but has not changed its map '
                            f'by {words["init_position"]}: set its position on its panel',
                            'disobeys')
        if self._stops.slow_lane:
            yield Condition(2, f'may not enter the slow lane to {self._stops.slow_lane}: its '
                            f'factsheet does not list {words["maximum_speed"]}', 'speed')
        yield from self._unexplained()

    def _has_done_what_it_can(self, kind: str) -> bool:
        """Return whether an instant action has had its effect, or waits for a load action."""
        session, state = self._session, self._session.tracker.state
        if kind == 'stopPause':
            return session.pause.is_resumed
        return (kind in ('startPause', 'cancelOrder') and state is not None and not state.driving
                and state.is_running(kind) and session.loads.is_running)

    def _unexplained(self) -> Iterator[Condition]:
        """Yield a standstill for which the vehicle reports no reason."""
        session, state = self._session, self._session.tracker.state
        if state is None or state.driving or state.is_at_rest or session.must_stop:
            return
        stood_s = session.tracker.state_s - session.moved_s
        if state.ahead and stood_s > _STANDS_S:
            yield Condition(1, f'has an order, but has not driven for {stood_s:.0f} s in mode '
                            f'{state.mode[:40]}: check its panel', 'disobeys')
        elif not state.ahead and session.order.is_over and not session.loads.is_running:
            if session.tracker.now_s - session.idle_s > _STANDS_S:
                yield Condition(1, 'is running an action that did not come from this process: '
                                'end that on its panel', 'disobeys')

    def _remarks(self) -> Iterator[Condition]:
        """Yield what people should know besides."""
        session, tracker, site = self._session, self._session.tracker, self._stops.site
        yield from (Condition(*remark) for remark in tracker.remarks())
        if not tracker.is_heard and (way_m := self.way_left_m):
            end = site.node_names[session.order.way[-1]]
            yield Condition(1, f'may drive on for {way_m:.0f} m, to {end}: the fleet cannot stop '
                            'it')
        if tracker.now_s - session.lost_s < _LOST_SHOWN_S:
            yield Condition(1, 'lost its order, probably in a restart; the fleet continued from '
                            'where it stopped')
        limit_mps, key = min((self._config.speed_mps, 'speed_mps'),
                             (site.loaded_limits(self._robot).speed_mps, 'loaded_speed_mps'))
        if self._stops.unlimited_mps > limit_mps:
            yield Condition(1, f'may drive faster than {key} {limit_mps:g}: its factsheet does '
                            f'not list {session.address.dialect["maximum_speed"]}')
        if session.fallbacks.made:
            ways = ', '.join(one.value for one in Concession if one in session.fallbacks.made)
            yield Condition(1, f'gets its orders {ways}, since it rejected others')
        if tracker.place is not None and tracker.place.range_m > self._config.position_error_m:
            yield Condition(1, 'reports a deviationRange above position_error_m '
                            f'{self._config.position_error_m:g}, which the fleet relies on: check '
                            'how accurate it really is')

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides when the random operator does what.

Each run leaves out about half of the commands and faults and uses a few heavily (swarm testing,
Groce et al., 2012). The operator also reacts when an order changes state or a robot needs
recovery, so that states which last only a second meet commands too.
"""

from functools import partial
from typing import Callable, Dict, List, Optional, Tuple

from robot_swarm_orch.coordinator.state.saga import PUBLIC
from robot_swarm_orch.domain.command_descriptor import Descriptor, Kind
from robot_swarm_orch.domain.operator_commands import DESCRIPTORS
from robot_swarm_orch.domain.orders import OrderKind, OrderState
from robot_swarm_orch.sim.injection.catalog import TARGETED
from robot_swarm_orch.sim.injection.kinds import Targets
from robot_swarm_orch.sim.injection.process_faults import LEADER
from robot_swarm_orch.sim.scenarios.parse_events import UNDONE_BY
from robot_swarm_orch.sim.scenarios.parse_fleet import FLEET
from robot_swarm_orch.sim.scenarios.queries import QUERIES
from robot_swarm_orch.sim.scenarios.request_client import RequestClient
from robot_swarm_orch.sim.verification.random_operator.requests import (
    draw_answers, draw_arguments, draw_question, Orders)
from robot_swarm_orch.sim.verification.random_operator.values import Values
from robot_swarm_orch.util.documents import Document

PERIOD_S = 0.1
_START_S, _WORK_S = 1.0, 1.5
_WEIGHTS = (0, 0, 0, 1, 1, 5)
# These change the most, or are the only way into some states of robots and orders.
_EMPHASIS = {'kill': 3, 'cancel': 3, 'change_site': 3, 'occupy': 3, 'block': 2, 'failover': 2}
# What gets in the way of an order, and in which share of the interruptions.
_INTERRUPTIONS = {'occupy': 0.9, 'block': 0.25, 'vacate': 0.1, 'move_pallet': 0.5, 'cancel': 0.7,
                  'strand': 0.2, 'change_site': 0.2, 'failover': 0.2}
# The states in which orders are interrupted, and in which share of the runs.
_WATCHED = {OrderState.ASSIGNED: 0.1, OrderState.PICKING: 0.4, OrderState.CARRYING: 0.75,
            OrderState.DROPPING: 0.3, OrderState.WORKING: 0.3, OrderState.SETTING_DOWN: 0.2}
_OUT_OF_SERVICE = (*['kill'] * 8, 'disconnect', 'pause', 'manual', 'stop', 'drain')
_UNDO_AFTER_S = (0.1, 1, 2, 4, 6, 12)
_UNDONE_SHARE = 0.95
# A swap takes three transports in a row, which a fully active operator hardly ever lets finish.
_MOSTLY_DIGS_SHARE, _ACTIVITY_WHILE_DIGGING = 0.8, 0.08


class RandomOperator:
    """Draws the events of one run while the fleet works."""

    def __init__(self, values: Values, client: RequestClient, awaits_restore: bool = False):
        """Draw the habits of this run."""
        rng = self._rng = values.rng
        self._values, self._fleet, self._client = values, values.fleet, client
        self._orders = Orders(values)
        self._actions: Dict[str, Callable[[], None]] = {
            **{name: partial(self._send, one) for name, one in DESCRIPTORS.items()
               if name not in values.unused},
            **self._faults(), 'move_pallet': self._move_pallet}
        self._moves_pallets = rng.random() < 0.3  # which excuses errors, so most runs do not
        self._weights = [rng.choice(_WEIGHTS) * _EMPHASIS.get(name, 1) for name in self._actions]
        self._action_hz, self._recovery_hz = rng.choice((0.05, 0.2, 0.6)), rng.choice((0.3, 1, 2))
        self._reaction_share = rng.choice((0.0, 0.1, 0.3))
        self._watched = [state for state, share in _WATCHED.items() if rng.random() < share]
        self._guided = rng.choice((0.15, 0.7))  # share of recoveries that use guided recovery
        self._order_hz = rng.choice((0.4, 2.0, 2.0))
        self._backlog = len(self._fleet.robots) + rng.choice((0, 2, 5))
        self._mostly_digs = self._fleet.site.digging and rng.random() < _MOSTLY_DIGS_SHARE
        self._activity = _ACTIVITY_WHILE_DIGGING if self._mostly_digs else 1.0
        self._order_states: Dict[str, int] = {}
        self._planned: List[Tuple[float, Document]] = []
        self._forgotten: Optional[str] = None
        self._awaits_restore = awaits_restore
        self._outbox: List[Document] = []  # the submissions before the restore
        self._fleet.judges.restore_followers.append(lambda _: self._follow_restore())

    @property
    def features(self) -> Tuple[str, ...]:
        """Return the commands and faults that this run draws from."""
        return tuple(name for name, weight in zip(self._actions, self._weights) if weight)

    def events(self) -> List[Document]:
        """Return the events that are due; call it every `PERIOD_S`."""
        now_s = round(self._fleet.now_s, 1)
        if now_s == _START_S:
            self._plan_conditions()
        if now_s == _WORK_S:
            if self._fleet.site.digging:
                self._plan_digging()
            for robot in () if self._mostly_digs else self._fleet.robots:
                self._plan_transport(robot)
        if now_s > _WORK_S:
            self._react()
            self._work()
        due = [{'at_s': now_s, **event} for at_s, event in self._planned if at_s <= now_s]
        self._planned = [one for one in self._planned if one[0] > now_s]
        if self._awaits_restore:  # the simulated floor could not go back to an earlier site
            due = [event for event in due if 'change_site' not in event.get('send', ())]
            self._outbox += [{'submit': event['submit']} for event in due if 'submit' in event]
        return due

    def _follow_restore(self) -> None:
        """Enrol most robots where they began, and send all orders again."""
        rng, names = self._rng, self._fleet.site.node_names
        self._values.state, self._awaits_restore = self._client.log.state, False
        for robot, node in self._fleet.placement:
            after_s = rng.uniform(1.0, 4.0)
            if rng.random() < 0.8:
                self._plan({'send': {'enrol': {'robot': robot, 'node': names[node]}}}, after_s)
                self._plan({'send': {'resume': {'robot': robot}}}, after_s + 1.0)
        for event in self._outbox:
            self._plan(event, rng.uniform(0.1, 8.0))

    def _plan(self, event: Document, after_s: float = 0.0) -> None:
        self._planned.append((round(self._fleet.now_s + after_s, 1), event))

    def _plan_conditions(self) -> None:
        """Begin some runs with a robot that stays out of service, and some with a site change."""
        rng, robots = self._rng, list(self._fleet.robots)
        if rng.random() < 0.5 * self._activity and len(robots) > 1:
            self._forgotten = robots[0]
            self._plan({rng.choice(_OUT_OF_SERVICE): self._forgotten})
        if rng.random() < (0.8 if self._forgotten else 0.2):  # such a robot keeps it pending
            self._plan({'send': {'change_site': draw_arguments(
                self._values, DESCRIPTORS['change_site'])}})

    def _plan_transport(self, robot: str) -> None:
        """Order the load moved at which a robot starts, so that short runs have loaded robots."""
        place = self._fleet.nearest_place(robot)
        if place in self._values.state.slots.loads:
            self._plan({'submit': self._orders.draw_from(place)})

    def _plan_digging(self) -> None:
        """Order a buried load, or a swap."""
        self._plan({'submit': self._rng.random() < 0.6 and self._orders.draw_swap()
                    or self._orders.draw_buried()})

    def _happens(self, rate_hz: float) -> bool:
        return self._rng.random() < rate_hz * PERIOD_S * self._activity

    def _react(self) -> None:
        """Act on robots whose order has changed state, and on the incidents last asked for."""
        values, before = self._values, self._order_states
        self._order_states = {name: order.state for name, order in values.state.live.items()}
        for name, order in values.state.live.items():
            if order.robot and before.get(name) != order.state and not (
                    self._mostly_digs and self._rng.random() > 2 * self._activity):
                values.focus = order.robot
                if PUBLIC[order.state] in self._watched and self._rng.random() < 0.8:
                    self._interrupt()
                elif self._rng.random() < self._reaction_share:
                    self._act()
                if self._rng.random() < 0.3:
                    self._move_pallet()
                if self._fleet.site.deep_lanes and self._rng.random() < 0.12:
                    self._plan({'send': {self._rng.choice(('amend', 'amend_destination')): {
                        'order_id': name, 'drop': self._orders.destination()}}})
        plan = self._client.answers.pop('recovery', None)
        for incident in plan.incidents if plan else ():
            if incident.robot == self._forgotten:
                continue
            values.focus = incident.robot
            if incident.robot not in values.state.robots or self._rng.random() < self._guided:
                self._plan({'send': {'recover': draw_answers(values, incident)}})
                self._switch_on(incident.robot)
            else:
                values.several(self._send_for_one_robot, 2)

    def _work(self) -> None:
        """Submit, ask and act at random times."""
        values, rng = self._values, self._rng
        values.focus = rng.choice((self._forgotten, *self._fleet.robots))
        is_full = len(values.state.live) >= self._backlog
        if self._happens(self._order_hz * (0.15 if is_full or self._mostly_digs else 1.0)):
            self._plan({'submit': self._orders.draw() if rng.random() < 0.9
                        else values.several(self._orders.draw, 2)})
        if self._fleet.site.deep_lanes and self._happens(
                0.1 if is_full or self._mostly_digs else 1.5):
            self._plan({'submit': self._orders.draw_by_load()})
        has_loads_ordered = any(order.leg_kind == OrderKind.MOVE
                                for order in values.state.live.values())
        if self._fleet.site.digging and self._happens(0.2 if has_loads_ordered else 5):
            self._plan_digging()
        for robot in (values.robot(), self._forgotten):
            if robot and self._happens(0.15):
                self._plan({'submit': self._orders.draw_for(robot)})
        waiting = [name for name, order in values.state.live.items() if not order.robot]
        if is_full and waiting and self._happens(0.3):  # or impossible orders fill the backlog
            self._plan({'send': {'cancel': {'order_id': waiting[0]}}})
        if self._happens(0.4):
            name = rng.choice((*QUERIES, 'why', 'why'))
            self._plan({'ask': {name: draw_question(values, name)}})
        if self._happens(self._recovery_hz / self._activity):
            self._plan({'ask': {'recovery': {}}})
        if self._happens(self._action_hz):
            self._act()

    def _act(self) -> None:
        """Draw a few commands or faults for the same moment."""
        for action in self._rng.choices(list(self._actions.values()), self._weights,
                                        k=self._rng.choice((1, 1, 2, 3))):
            action()

    def _interrupt(self) -> None:
        """Let the robot in focus fail, or interfere with its order in several ways at once."""
        if self._forgotten is None and self._rng.random() < 0.5:
            self._plan({'kill': self._values.focus, 'for_s': 15}, self._rng.choice((0.0, 0.5)))
            return
        self._values.step = self._rng.choice(('pick', 'pick', 'drop'))
        for name, share in _INTERRUPTIONS.items():
            if self._rng.random() < share:
                self._actions[name]()
        self._values.step = None

    def _move_pallet(self) -> None:
        """Let a person bring, move or remove a pallet, mostly without reporting it."""
        rng, first, now = self._rng, self._fleet.site, self._values.site
        move: Document = {'report': rng.random() < 0.3}
        for key, names in (('from', (*first.storage, *self._fleet.robots)), ('to', first.storage)):
            name = self._values.robot() if rng.random() < 0.1 else self._values.load_place()
            if name in names and name in (*now.storage, *self._fleet.robots):
                move[key] = name
        if 'from' not in move and rng.random() < 0.5:
            move['load_id'] = self._values.load()
        if self._moves_pallets and {'from', 'to'} & set(move):
            self._plan({'move_pallet': move})

    def _send(self, descriptor: Descriptor) -> None:
        """Send a command, and mostly take it back later so that the fleet keeps working."""
        arguments = draw_arguments(self._values, descriptor)
        self._plan({'send': {descriptor.name: arguments}})
        undo = DESCRIPTORS.get(UNDONE_BY.get(descriptor.name, ''))
        if undo is not None and self._rng.random() < _UNDONE_SHARE:
            self._plan({'send': {undo.name: arguments if undo.undoes else {}}},
                       self._rng.choice(_UNDO_AFTER_S))

    def _send_for_one_robot(self) -> None:
        self._send(self._rng.choice([one for one in DESCRIPTORS.values()
                                     if one.arguments and one.arguments[0].kind is Kind.ROBOT]))

    def _switch_on(self, robot: str) -> None:
        if robot in self._fleet.robots and self._rng.random() < 0.8:
            self._plan({'restart': robot}, self._rng.choice((0.5, 2)))

    def _faults(self) -> Dict[str, Callable[[], None]]:
        """Return the events that are no requests; their names must exist on the first site."""
        fleet = self._fleet
        site, robots = fleet.site, list(fleet.robots)
        relays = list(fleet.relays.names) if fleet.relays else []
        hit = Targets(site, robots, list(fleet.hosts), relays, fleet.options.lidars)
        listed = {name: (name, list(kind.choices(hit))) for name, kind in TARGETED.items()}
        # The robots, the leader and the relays each get a weight of their own.
        faults: Dict[str, Tuple[str, list]] = {
            'kill': ('kill', robots), 'failover': ('kill', [LEADER]), 'load': ('load', robots),
            'disconnect': ('disconnect', [*robots, LEADER]), 'stop': ('stop', [*robots, FLEET]),
            'fail': listed['fail'], 'button': ('press', list(site.buttons)),
            'kill_relay': ('kill', relays), 'disconnect_relay': ('disconnect', relays)}
        faults.update({name: fault for name, fault in listed.items() if name not in faults})
        return {name: partial(self._inject, action, targets)
                for name, (action, targets) in faults.items() if targets}

    def _inject(self, action: str, targets: list) -> None:
        focus = self._values.focus
        event = {action: focus if focus in targets else self._rng.choice(targets)}
        if event[action] == self._forgotten:
            return
        if event[action] == LEADER:
            event['for_s'] = self._rng.choice((0.1, 0.5, 2))
        elif action in (*UNDONE_BY, *TARGETED):
            event['for_s'] = self._rng.choice((*_UNDO_AFTER_S, 12, 20))
        self._plan(event)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A simulated operator, who follows `docs/how_to/operate.md` while the fleet suffers faults.

Each kind of fault in `operations.py` is one routine, from the first command until everything
is undone. Routines run side by side, each with robots and nodes of its own. They are generators
that yield whenever time has to pass.
"""

from contextlib import contextmanager
from functools import partial
from random import Random
from typing import Callable, Iterator, List, Optional, Set, Tuple

from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.command_descriptor import (
    Argument, Descriptor, Interface, Kind, PLACE_KINDS)
from robot_swarm_orch.domain.operator_commands import (
    AuditNote, Blockage, Clearance, DESCRIPTORS, Drain, Enrolment, generated_for, make_command,
    Pause, Retirement, Settlement, SlotWord, Stranding, Takeover, undone, Unloading)
from robot_swarm_orch.sim.checkers.transport_checks import TransportChecker
from robot_swarm_orch.sim.hardware.pallets import Spot
from robot_swarm_orch.sim.injection.console import Waiting
from robot_swarm_orch.sim.injection.floor_worker import FloorWorker
from robot_swarm_orch.sim.injection.injector import Fault, Injector
from robot_swarm_orch.sim.pallet_work import WORDS_ONLY
from robot_swarm_orch.sim.stock_clerk import answer_differences
from robot_swarm_orch.site.named_areas import part_names
from robot_swarm_orch.site.node_names import node_name

_WHO = WORDS_ONLY    # it does the work on the floor by itself
_SAME_AT_ONCE = 2    # routines of one kind
_SEARCH_S = 40.0     # for a robot that suits a routine
_PATIENCE_S = 10.0   # for a robot to stop or to respond
_LOOK_S = 2.0        # at a load in doubt
_LEAVES_LANE_S = 15.0  # a manual drive that begins so shortly before the faults end waits for that


class Operator:
    """
    Carries out the operations of a schedule, and settles every step that is in doubt.

    For reading: `settled_drops`, the orders whose drop was in doubt and had taken place.
    """

    def __init__(self, injector: Injector):
        """Work on the fleet of an injector."""
        self.settled_drops: Set[str] = set()
        self._injector, self._cluster = injector, injector.fleet
        assert injector.fleet.world.pallets is not None
        self._console, self._pallets = injector.console, injector.fleet.world.pallets
        self._floor = FloorWorker(self._cluster, self._console)
        self._routines: List[Tuple[str, Waiting[None]]] = []
        self._busy: Set[object] = set()  # robots, nodes and places that a routine works with
        self._loaded: Set[str] = set()   # robots that were loaded by hand

    @property
    def unfinished(self) -> List[str]:
        """Return the kinds of the routines that are under way."""
        return [kind for kind, _ in self._routines]

    def begin(self, fault: Fault, rng: Random) -> None:
        """Begin the routine of a fault."""
        if self.unfinished.count(fault.kind) < _SAME_AT_ONCE:
            self._routines.append((fault.kind, getattr(self, '_' + fault.kind)(fault, rng)))

    def step(self) -> None:
        """Notice steps in doubt and stock differences, and continue each routine."""
        leader = self._console.leader()
        orders = [leader.state.live[name] for name in leader.state.busy()] if leader else []
        self._routines += [('settle', self._resolve_doubt(order.robot)) for order in orders
                           if order.state in saga.IN_DOUBT and order.robot not in self._busy]
        if leader and leader.state.ledger.differences and 'recover' not in self.unfinished:
            self._routines.append(('recover', self._resolve_difference()))
        self._routines = [one for one in self._routines if next(one[1], one) is None]

    # Helpers

    @contextmanager
    def _claim(self, *things: object) -> Iterator[None]:
        self._busy.update(things)
        yield
        self._busy.difference_update(things)

    def _order_of(self, robot: str, state: FleetState) -> Optional[OrderRecord]:
        return state.live.get(state.robots[robot].order_id)

    def _find(self, rng: Random, suits: Callable[[str, Optional[OrderRecord]], object]
              ) -> Waiting[str]:
        """Wait for a running robot that suits, with its order; return '' if none comes."""
        cluster = self._cluster
        end_s = cluster.now_s + _SEARCH_S
        while cluster.now_s < end_s:
            state = yield from self._console.state()
            found = [name for name, robot in cluster.robots.items()
                     if robot.agent is not None and name in state.robots and name not in self._busy
                     and suits(name, self._order_of(name, state))]
            if found:
                return rng.choice(found)
            yield
        return ''

    def _any_robot(self, rng: Random) -> Waiting[str]:
        """Wait for a robot, mostly for one that is at work."""
        may_be_idle = rng.random() < 0.3
        return self._find(rng, lambda _, order: may_be_idle or order is not None)

    def _has_tracked_load(self, robot: str, order: Optional[OrderRecord]) -> bool:
        """Return whether a robot carries the load of an order that the checkers follow."""
        return (order is not None and self._floor.carries(robot)
                and self._cluster.judges[TransportChecker].leg_of(order.order_id) is not None)

    def _for_a_while(self, command: object, fault: Fault, what: str) -> Waiting[None]:
        yield from self._console.insist(command)
        self._injector.record(fault.kind, f'{what} for {fault.lasts_s:.2f} s')
        yield from self._console.wait(fault.lasts_s)
        yield from self._console.insist(undone(command))

    # Restrictions

    def _pause(self, fault: Fault, rng: Random) -> Waiting[None]:
        robot, area = '', rng.choice(('', rng.choice(part_names(self._cluster.world.site))))
        if rng.random() < 0.4:
            robot, area = (yield from self._any_robot(rng)), ''
        with self._claim(robot):
            yield from self._for_a_while(Pause(robot, area, True, _WHO), fault,
                                         robot or area or 'the fleet')

    def _drain(self, fault: Fault, rng: Random) -> Waiting[None]:
        """Give in turn each command that has no routine of its own, and take it back later."""
        undoable = {one.undoes for one in DESCRIPTORS.values()}
        for descriptor in (one for one in generated_for(Interface.VERIFY) if not one.undoes):
            state = yield from self._console.state()
            free = [name for name in self._cluster.robots if name not in self._busy]
            robots = rng.sample(free, min(len(free), rng.randint(1, 3)))
            if not robots:
                continue
            command = make_command(descriptor.name, _WHO, **{
                one.name: self._argument(descriptor, one, robots, state, rng)
                for one in descriptor.arguments if one not in descriptor.targets[1:]})
            with self._claim(*robots):
                if descriptor.name in undoable:
                    yield from self._for_a_while(command, fault, ', '.join(robots))
                else:
                    yield from self._console.ask(command)

    def _argument(self, descriptor: Descriptor, argument: Argument, robots: List[str],
                  state: FleetState, rng: Random) -> object:
        site = self._cluster.world.site
        if argument.kind is Kind.ROBOTS:
            return robots
        choices = {Kind.ROBOT: robots, Kind.AREA: part_names(site), Kind.ORDER: list(state.live),
                   **dict.fromkeys(PLACE_KINDS, site.stations)}.get(argument.kind)
        return rng.choice(choices) if choices else descriptor.example_of(argument)

    def _block(self, fault: Fault, rng: Random) -> Waiting[None]:
        site = self._cluster.world.site
        node = rng.choice([one for one in range(site.real_count)
                           if site.successors[one] and one not in self._busy])
        lane = node, rng.choice(site.successors[node])
        nodes, lanes = ((node,), ()) if rng.random() < 0.6 else ((), (lane,))
        with self._claim(node):
            yield from self._for_a_while(Blockage(nodes, lanes, True, _WHO), fault,
                                         '-'.join(node_name(site, one) for one in nodes or lane))

    # Manual mode

    def _manual(self, fault: Fault, rng: Random) -> Waiting[None]:
        console, robot = self._console, (yield from self._any_robot(rng))
        if not robot:
            return
        with self._claim(robot):
            yield from console.insist(Takeover(robot, True, _WHO))
            self._injector.record(fault.kind, robot)
            if (yield from console.wait(_PATIENCE_S, partial(self._obeys_joystick, robot))):
                yield from self._drive_within_reservation(robot, rng)
            if self._injector.end_s - self._cluster.now_s < _LEAVES_LANE_S:
                yield from self._drive_beyond_reservation(robot, rng)
            yield from console.insist(Takeover(robot, False, _WHO))

    def _obeys_joystick(self, robot: str) -> bool:
        agent = self._cluster.robots[robot].agent
        return agent is not None and agent.is_by_hand and self._floor.is_stopped(robot)

    def _drive_within_reservation(self, robot: str, rng: Random) -> Waiting[None]:
        floor, clearance_m = self._floor, self._cluster.world.site.clearance_m
        held = self._cluster.robots[robot].agent.book.held
        ahead = [node for node in held
                 if floor.is_ahead(robot, node, held) and floor.is_clear(node, clearance_m, robot)]
        if ahead:
            yield from floor.drive(robot, rng.choice(ahead))

    def _drive_beyond_reservation(self, robot: str, rng: Random) -> Waiting[None]:
        """Drive to a free node. Only the robot's reports protect it there, so faults must end."""
        console, site = self._console, self._cluster.world.site
        yield from console.wait(until=lambda: self._injector.healed)
        yield from console.wait(_LOOK_S)
        here = self._floor.node_under(robot)
        if here is None or here in site.only or not self._obeys_joystick(robot):
            return
        node = rng.choice(site.successors[here])
        if node in self._busy or node in site.only:
            return
        with self._claim(node):
            yield from console.insist(Blockage((node,), (), True, _WHO))
            keeper = (yield from console.state()).keeper
            if not (node in keeper.owner or node in keeper.heirs or node in keeper.blocked):
                self._injector.note(f'{robot} is driven by hand to {node_name(site, node)}')
                yield from self._floor.drive(robot, node)
            yield from console.insist(Blockage((node,), (), False, _WHO))

    # Loads

    def _strand(self, fault: Fault, rng: Random) -> Waiting[None]:
        console = self._console
        robot = yield from self._find(rng, lambda name, order: self._has_tracked_load(name, order)
                                      and not self._floor.is_handling(name))
        if not robot:
            return
        with self._claim(robot):
            yield from console.insist(Pause(robot, '', True, _WHO))
            yield from console.wait(1.0)
            if (yield from console.wait(_PATIENCE_S, partial(self._floor.is_stopped, robot))):
                order = self._order_of(robot, (yield from console.state()))
                if order is not None and order.state in saga.CARRYING:
                    yield from self._take_load_off(robot, order.order_id, rng)
            yield from console.insist(Pause(robot, '', False, _WHO))

    def _take_load_off(self, robot: str, order_id: str, rng: Random) -> Waiting[None]:
        world = self._cluster.world
        place = self._floor.place_for_load((yield from self._console.state()), order_id, rng)
        world.unload_by_hand(world.index_of[robot], place)
        self._injector.record('strand', f'the load of {order_id} from {robot} at {place}')
        yield from self._console.insist(Stranding(robot, place, _WHO),
                                        lambda state: state.robots[robot].order_id != order_id)

    def _load_by_hand(self, fault: Fault, rng: Random) -> Waiting[None]:
        console, world = self._console, self._cluster.world
        robot = yield from self._find(rng, lambda name, order: order is None
                                      and name not in self._loaded)
        if not robot:
            return
        with self._claim(robot):
            yield from console.insist(Drain(robot, True, _WHO))
            is_ready = (self._order_of(robot, (yield from console.state())) is None and (
                yield from console.wait(_PATIENCE_S, partial(self._floor.is_stopped, robot))))
            place = rng.choice([name for name in world.site.stations
                                if world.site.places[name].node not in world.site.only])
            if is_ready:
                self._loaded.add(robot)
                world.load_by_hand(world.index_of[robot])
                self._injector.record(fault.kind, f'{robot}, for {place}')
                yield from console.wait(1.0)
                self._cluster.judges[TransportChecker].send_to(robot, place)
            yield from console.insist(Drain(robot, False, _WHO))
            if is_ready:
                yield from console.insist(Unloading(robot, place, _WHO),
                                          lambda state: state.order(f'{robot}.r1'))

    def _occupy(self, fault: Fault, rng: Random) -> Waiting[None]:
        """Put a pallet on a storage place, often one that an order aims at, and remove it."""
        console, site, label = self._console, self._cluster.world.site, f'PAL-{fault.at_s:g}'
        pallets, slots = self._pallets, (yield from console.state()).slots
        free = [name for name in site.storage if name not in slots.loads and not pallets.at(name)
                and name not in self._busy and self._floor.is_clear(site.places[name].node)]
        place = rng.choice([name for name in free if slots.aims_at(name)] or free or [''])
        if not place:
            return
        with self._claim(place):
            pallet = pallets.labeled(label)
            pallets.move(pallet, Spot(place))
            self._injector.record(fault.kind, f'{place} for {fault.lasts_s:.2f} s')
            yield from console.insist(SlotWord(place, True, label, _WHO),
                                      lambda _: pallets.at(place) is not pallet)
            yield from console.wait(fault.lasts_s)
            if pallets.at(place) is pallet:
                pallets.move(pallet, None)
                yield from console.insist(SlotWord(place, False, '', _WHO),
                                          lambda state: state.slots.loads.get(place) != label)

    def _resolve_difference(self) -> Waiting[None]:
        yield from self._console.wait(_LOOK_S)
        leader = self._console.leader()
        for command in answer_differences(leader, self._pallets) if leader else ():
            yield from self._console.ask(command)

    def _resolve_doubt(self, robot: str) -> Waiting[None]:
        with self._claim(robot):
            yield from self._console.wait(_LOOK_S)
            yield from self._settle(robot)

    def _settle(self, robot: str) -> Waiting[None]:
        """Tell the fleet whether a pick or drop in doubt took place, by where the load is."""
        yield from self._console.wait(until=lambda: not self._floor.is_handling(robot))
        order = self._order_of(robot, (yield from self._console.state()))
        if order is None or order.state not in saga.IN_DOUBT:
            return
        doubt, order_id = order.state, order.order_id
        happened = self._floor.carries(robot) == (doubt == saga.State.PICK_IN_DOUBT)
        if happened and doubt == saga.State.DROP_IN_DOUBT:
            self.settled_drops.add(order_id)
        self._injector.note(f'{order_id} of {robot} is settled: {saga.State(doubt).name}, '
                            + ('happened' if happened else 'not'))
        yield from self._console.insist(
            Settlement(robot, happened, _WHO),
            lambda state: order_id not in state.live or state.live[order_id].state != doubt)

    # Robots

    def _clear(self, fault: Fault, rng: Random) -> Waiting[None]:
        """Switch a robot off, clear it, see to its load, and bring it back."""
        console, floor = self._console, self._floor
        robot = yield from (
            self._any_robot(rng) if rng.random() < 0.25 else self._find(rng, rng.choice((
                self._has_tracked_load, lambda name, order: order and floor.is_handling(name)))))
        if not robot:
            return
        with self._claim(robot):
            self._injector.kept_down.add(robot)
            self._cluster.kill_robot(robot)
            yield from console.wait(1.0)
            yield from console.wait(until=partial(floor.is_stopped, robot))
            is_left = rng.random() < 0.6
            self._injector.record(fault.kind, f'{robot} is off, and '
                                  + ('stays where it is' if is_left else 'is taken away'))
            yield from console.wait(_PATIENCE_S, lambda: not floor.is_handling(robot))
            if not is_left:
                floor.take_away(robot)
            yield from console.insist(Clearance(robot, tuple(floor.nodes_touched(robot)), _WHO))
            console.send(AuditNote(f'switch off {robot}', 'done', _WHO))
            yield from self._recover_load(robot, rng)
            yield from console.wait(fault.lasts_s)
            yield from self._enrol(robot, rng)
            self._injector.kept_down.remove(robot)
            self._injector.restart_robot(robot)
            # Until it is resumed or gets an order, it stays where it is, also in a lane.
            yield from console.wait(rng.uniform(0.0, 5.0))
            yield from console.insist(Pause(robot, '', False, _WHO))

    def _recover_load(self, robot: str, rng: Random) -> Waiting[None]:
        """Strand the load of a cleared robot, settle its step, or do both in turn."""
        if rng.random() < 0.5:
            yield from self._settle(robot)
        order = self._order_of(robot, (yield from self._console.state()))
        if order is not None and self._has_tracked_load(robot, order) and rng.random() < 0.6:
            yield from self._take_load_off(robot, order.order_id, rng)
        yield from self._settle(robot)

    def _enrol(self, robot: str, rng: Random) -> Waiting[None]:
        """Enrol a robot on the node where it stands, or else on a free parking place."""
        console, site = self._console, self._cluster.world.site
        node = self._floor.node_under(robot)
        while node is None or not (yield from console.ask(Enrolment(robot, node, _WHO))):
            state = yield from console.state()
            if state.keeper.enrolled[state.keeper.numbers[robot]]:
                break  # only the answer was lost
            if self._floor.nodes_touched(robot):
                self._floor.take_away(robot)
                yield from console.insist(Clearance(robot, (), _WHO))
            if not state.robots[robot].order_id:  # it is written off, and returns after all
                console.send(Retirement(robot, _WHO))
            taken = {record.parking for record in state.robots.values()}
            node = rng.choice([
                one for name in site.parking if name not in taken
                and (one := site.places[name].node) not in site.only and one not in self._busy
                and self._floor.is_clear(one, site.clearance_m)])
        assert node is not None
        if self._floor.node_under(robot) != node:
            self._floor.set_down(robot, node)
        self._injector.note(f'{robot} is enrolled at {node_name(site, node)}')

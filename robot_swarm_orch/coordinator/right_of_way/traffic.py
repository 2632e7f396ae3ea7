# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The leader's traffic policy: which of the nodes that robots want they are given, and when.

Safety is the keeper's business; a wrong decision here only costs time. The policy:

1.  *Units.* A robot is given whole units of its route: the next node and what its edge locks
    besides, and if streets part at that node, also what follows, up to a node where waiting is in
    nobody's way. So nobody waits on a junction, and nobody enters an edge without its lock set.
    One exception keeps traffic close: the first nodes of a unit are given when whoever holds the
    others has authority to leave them. They are promised to the follower, and it goes first.
    Of the first of them it becomes the heir, and moves up behind its owner (`next_holders.py`).
    But nobody follows onto a node for which another has waited longer, or a convoy would keep it.
2.  *Look-ahead.* A robot gets units until the way ahead of it suffices for cruising speed: the
    braking distance, plus what it covers while reports, commits and grants travel. No more, so
    that the space between robots stays everybody's; a turn on the way counts (`grant_timing.py`).
3.  *Who first.* Whoever is in an escape route; then who has wanted its next node for longest; then
    the order's priority; then the lower number. Who has waited long lends its turn to those ahead
    of it (`queues.py`). An escape route is crossed in one go.
4.  *No closed rings.* A unit is not given if its end would close a ring of robots each waiting for
    the place of the next. One free place in a ring keeps all of it moving (for one-way streets
    see also E. Roszkowska and S. A. Reveliotis, "On the liveness of guidepath-based,
    zone-controlled dynamically routed, closed traffic systems", IEEE Trans. Automatic Control
    53(7), 2008).
5.  *Blocked ways.* What people have blocked (`swarm block`) is given to nobody: no node, and no
    unit that leads over an edge in a direction in which it is blocked.
6.  *Areas.* A robot enters an area of the site only while it has room (`areas.py`), and only if
    the area is for its kind.
7.  *Pauses.* A robot that people have paused is given nothing, nor is one in an area that is
    paused, or about to enter it: it comes to rest at the end of its base and keeps what it owns.
8.  *By hand.* What the body of a robot touches that a person drives is given to nobody else
    (`manual_mode.py`). Given back, it is given the node that it stands on, wherever that is.
9.  *Back.* Who stands before something that bars its way is given the node behind it, and so is
    who has to leave a one-way street against its direction, one node after the other.
10. *Doors.* A doorway is given only while its door says that it is open, and with what lies behind
    it (`devices.py`). The exit of a lift is promised until it opens there (`lift_exits.py`).
11. *Pushing.* Robots that wait for each other all the same, or for one who has nothing to do, are
    told to make way (`making_way.py`); newcomers are not (`pauses.py`). The nodes of a plan are
    given in its order, and to nobody else.
12. *Single lanes.* A robot does not enter one against oncoming traffic (`oncoming.py`).
13. *Obstructions.* A robot is given no node from which robots that cannot drive would cut it off
    from its goal, and is not pushed into a trap (`obstructions.py`).
14. *Schedule.* A fleet on two-way lanes is given single moves in the order of a schedule
    (`scheduling.py`). While that is in force, it takes the place of rules 1, 3, 4, 11 and 12, and
    its routes keep rule 13. Robots still move up behind one that is leaving.
15. *Passing.* A robot that is to pass an obstacle is given its route up to the end of the pass,
    and then the nodes beside it (`passing_grants.py`).
16. *Deep lanes.* A robot is given no node with a load on it, except to pick it (`lane_access.py`).

What keeps a robot from its next unit is said by one rule (`grant_rule.py`). Nodes are given by it,
and its answer is kept for people (`obstacle`).

A row is due when it would free a node, give one, or when the robot still wants a node that it owns
(so the grant was lost).
"""

from math import hypot

from robot_swarm_orch.coordinator.containment import Containment
from robot_swarm_orch.coordinator.right_of_way.areas import Areas
from robot_swarm_orch.coordinator.right_of_way.claims import Claims
from robot_swarm_orch.coordinator.right_of_way.congestion import Congestion
from robot_swarm_orch.coordinator.right_of_way.devices import Devices
from robot_swarm_orch.coordinator.right_of_way.grant_rule import GrantRule
from robot_swarm_orch.coordinator.right_of_way.grant_timing import GrantTiming, lookahead_for
from robot_swarm_orch.coordinator.right_of_way.lift_exits import LiftExits
from robot_swarm_orch.coordinator.right_of_way.making_way import ADVICE, MakingWay
from robot_swarm_orch.coordinator.right_of_way.manual_mode import ManualMode
from robot_swarm_orch.coordinator.right_of_way.next_holders import NextHolders
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.coordinator.right_of_way.obstructions import Obstructions
from robot_swarm_orch.coordinator.right_of_way.oncoming import Oncoming
from robot_swarm_orch.coordinator.right_of_way.passing_grants import PassingGrants
from robot_swarm_orch.coordinator.right_of_way.planned_routes import PlannedRoutes
from robot_swarm_orch.coordinator.right_of_way.queues import Queues
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.coordinator.right_of_way.scheduling import SCHEDULE, Scheduling
from robot_swarm_orch.coordinator.right_of_way.situation import Situation
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.coordinator.right_of_way.wait_graph import WaitGraph
from robot_swarm_orch.coordinator.state.pauses import Pauses
from robot_swarm_orch.routing.move_graph import MoveGraph
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard
from robot_swarm_orch.types import incarnation_of

_PROMISE_S = 1.0
"""A robot that was not heard for this long has no node promised to it [s]."""

_HEARING_S = 1.0
"""Within this time a new leader has heard every robot that can be heard [s]."""


class Traffic:
    """Decides rows from reports and the keeper's state; one object a leadership."""

    def __init__(self, site, robot, coordinator, keeper, lookahead_m=None, travel=None,
                 pauses=None, devices=None, units=None, obstacles=None, schedule=None,
                 containment=None, lane_access=None):
        """
        Read the site once. `lookahead_m` overrides the computed look-ahead [m].

        travel: allocation.TravelTimes, what ways are left; distances if None. pauses: who is to
        come to rest; nobody if None. devices: the doors on the way; all shut if None. units: of
        the site, if they are worked out already. obstacles: what robots have seen on the lanes.
        schedule: ScheduleInputs; without them, robots always plan for themselves. containment:
        takes the exceptions of the schedule and of deadlock resolution. lane_access: of a site
        with deep lanes.
        """
        self._containment = containment or Containment()
        self.keeper = keeper
        self._site = site
        cost_s, admit = ((self._distance_m, None) if travel is None
                         else (travel.least_s, travel.admit))
        self.lookahead_m = lookahead_m or lookahead_for(robot, coordinator)
        self._units = units or Units(site)
        self._timing = GrantTiming(site, robot, self._units, self.lookahead_m)
        self._survey = NextUnits(site, keeper, self._units)
        self._areas = Areas(site, keeper.owner)
        self._by_hand = ManualMode(site)
        self._devices = devices or Devices(site, 0, robot, coordinator, 0.0)
        self._wishes = {}
        limits = self._limits = Restrictions(site, keeper, pauses or Pauses(), self._areas,
                                             self._devices, self._wishes, lane_access)
        self._junction = self._units.junction
        self._claims = Claims(keeper, self._by_hand, self._wishes)
        self._passing = PassingGrants(site, self._claims, self._areas, limits)
        self.waits = WaitGraph(self._wishes, self._claims, self._areas, self._survey)
        graph = MoveGraph(site, robot.speed_mps)
        self.obstructions = Obstructions(site, keeper, self._units, self._wishes, limits,
                                         self._devices, self._by_hand)
        situation = Situation(graph, keeper, self._wishes, self._survey, limits, self._devices,
                              self._by_hand, obstacles or ObstacleBoard(), coordinator,
                              self.obstructions)
        self.scheduling = Scheduling(schedule, self._wishes, situation, limits)
        self._making_way = MakingWay(graph, self._wishes, situation, self._survey, self._claims,
                                     self.waits, limits, cost_s, admit, self.scheduling)
        self._resolution = self._making_way.resolution
        self._hindrances = GrantRule(
            site, keeper, self._survey, self._claims, self.waits, self._areas, limits,
            self._making_way.advisor, self._resolution,
            Oncoming(graph, self._units.single_lanes, self._wishes, self._claims, cost_s),
            self.obstructions, self.scheduling)
        self.heirs = NextHolders(site, keeper, self._wishes, self._claims, self._survey)
        self.ways = PlannedRoutes(site, robot, self._units, self._survey, self._wishes)
        self._exits = LiftExits(site, keeper, self._units, self._wishes, self._by_hand)
        self.queues = Queues(self._wishes, self.waits)
        self.loads = Congestion(self._units, self.ways.edges)
        self._since_s = None

    def take_over(self, other):
        """Know what robots want from another one, which went by another version of the site."""
        for wish in other._wishes.values():
            wish.told, wish.cut_off, wish.is_immobile = None, None, False
        self._wishes.update(other._wishes)
        for wish in self._wishes.values():
            self._containment.call(ADVICE, None, self._making_way.observe, wish.heard_s, wish)
        self.waits.is_new, self._since_s = other.waits.is_new, other._since_s
        self._by_hand.take_over(other._by_hand)

    def hear(self, now_s, number, report, priority=0, awaits_work=False):
        """
        Note the newest AUTOMATIC report of a robot's present incarnation.

        awaits_work: whether it has arrived for a pick, drop or action that is yet to be commanded.
        """
        wish = self._wishes.get(number)
        if wish is None:
            wish = self._wishes[number] = ReservationRequest(number)
        wish.hear(now_s, report, priority, awaits_work)
        if wish.end < 0 and len(report.held) == 1:
            wish.end, = report.held  # so that the first allocation finds a schedule in force
        self._containment.call(ADVICE, None, self._making_way.observe, now_s, wish)
        if number in self._by_hand.nodes and any(
                self._survey.is_at(report.pose, node) for node in report.held):
            self._by_hand.take(number)

    def hear_by_hand(self, number, report):
        """Note where a robot is that a person drives: it wants nothing."""
        self._wishes.pop(number, None)
        self._by_hand.put(number, report.pose)

    def decide(self, now_s):
        """Return the rows that are due, those of the longest waiting robots first."""
        if self.waits.is_new:
            self._since_s = now_s if self._since_s is None else self._since_s
            self.waits.is_new = now_s - self._since_s < _HEARING_S
        self._forget()
        self._exits.update(now_s)
        self.obstructions.update(now_s)
        run = self._containment.run
        run(ADVICE, self._drop_plans, self._resolution.advance, now_s)
        run(SCHEDULE, self.scheduling.reset, self._making_way.schedule, now_s,
            not self.waits.is_new or 0 < len(self._wishes) == sum(self.keeper.enrolled))
        planner = SCHEDULE if self.scheduling.is_in_force else ADVICE
        if self._containment.suspension(planner):
            self._drop_plans()
            return self._rows(now_s)  # by the rules alone, whose exceptions are not contained
        rows = run(planner, self._drop_plans, self._rows, now_s) or ()
        run(SCHEDULE, self.scheduling.reset, self.scheduling.ask_for_plan, now_s, rows)
        run(planner, self._drop_plans, self._making_way.step, now_s, not self.waits.is_new)
        return rows

    def _drop_plans(self):
        """Let robots plan for themselves, and look at each one's request anew."""
        if self.scheduling.is_in_force:
            self.scheduling.reset()
        self._making_way.reset()
        for wish in self._wishes.values():
            wish.told = None

    def _rows(self, now_s):
        promised = {} if self.scheduling.is_in_force else {
            node: wish.number for wish in self._wishes.values()
            if wish.end >= 0 and self._junction[wish.end] and now_s - wish.heard_s < _PROMISE_S
            and not wish.stays for node in wish.next_unit}
        if self._resolution.is_active:
            promised = {node: number for node, number in promised.items()
                        if not self._resolution.reserves(node)}
        promised.update((node, number) for node, (number, _) in self.keeper.heirs.items())
        promised.update(self._exits.promised)
        self._claims.begin(promised)
        self.heirs.begin()
        self._areas.count(promised)
        self._hindrances.open_doors = self._devices.open_nodes(now_s)
        lent_s = self.queues.lent_s(now_s, self.keeper.owner)  # `_look` forgets the obstacles
        self._timing.hurried = lent_s
        pending = [wish for wish in self._wishes.values() if self._is_news(wish)]
        freeing = {wish.number for wish in pending if self._look(wish)}
        needy = [wish for wish in pending
                 if wish.number in freeing or wish.awaits or self._needs_more(wish)]
        needy.sort(key=lambda wish: (wish.end not in self._site.escape,
                                     lent_s.get(wish.number, wish.since_s), wish.since_s,
                                     -wish.priority, wish.number))
        rows = []
        for wish in needy:
            is_offline = wish.is_immobile and now_s - wish.heard_s >= _PROMISE_S
            grant = None if is_offline else self._passing.added_to(self._grant_for(wish), wish)
            if grant is not None or wish.number in freeing:
                report, wish.told = wish.report, None
                keep = tuple(sorted({*report.held, *report.wanted, *wish.beside}))
                rows.append((wish.number, report.seq, keep, grant or ()))
        self._devices.need(now_s, self.keeper.owner, self._wishes.values(),
                           self.scheduling.lift_calls())
        return tuple(rows)

    def _forget(self):
        """Forget what robots wanted in incarnations that are over, and who was cleared away."""
        incarnations = self.keeper.incarnations
        over = [number for number, wish in self._wishes.items()
                if incarnation_of(wish.report.seq) != incarnations[number]]
        for number in over:
            del self._wishes[number]
        for number in [one for one in self._by_hand.nodes if not self.keeper.enrolled[one]]:
            self._by_hand.take(number)

    def _is_news(self, wish):
        """Return whether a row could still speak of this robot's report."""
        return wish.report.seq > self.keeper.last_seq[wish.number]

    def _look(self, wish):
        """Find out what a robot needs next; return whether it gives something back."""
        freed = self._survey.look(wish, self._making_way.aim(wish))
        self._claims.free(freed)
        wish.obstacle = None
        return self.heirs.hear(wish) or bool(freed)

    # Granting

    def _needs_more(self, wish):
        """Return whether a robot wants more, or wants what it owns: then its grant was lost."""
        return self._timing.is_short(wish) or bool(wish.wanted_beside or wish.lift_exit) or (
            wish.told is None and not self.keeper.owned[wish.number].isdisjoint(
                wish.report.wanted))

    def _grant_for(self, wish):
        """Return the prefix of the wanted nodes to give now; None if there is nothing to say."""
        wanted, before = wish.report.wanted, wish.count
        held_back = self._held_back(wish)
        while not held_back and self._timing.is_short(wish):
            wish.obstacle = self._hindrances.why_not(wish)
            if wish.obstacle is None:
                if self.heirs.awaited(wish):
                    break
                self._give(wish.number, wish.next_unit)
                self._survey.go_on(wish)
                held_back = self._held_back(wish)
            elif (wish.obstacle.kind not in ('held', 'promised')
                  or wish.obstacle.node in self.obstructions.nodes or not self._follow(wish)):
                break
            if self.scheduling.is_in_force:
                break  # it goes on to the next move when this grant is committed
        wish.obstacle = self.heirs.awaited(wish) or wish.obstacle
        if held_back:
            wish.lift_exit, wish.told = held_back, None
            return wanted[:wish.count - len(held_back)] or None
        if wish.count > before or not self._survey.allotted(wish).isdisjoint(wanted):
            return wanted[:wish.count]
        return None

    def _held_back(self, wish):
        """Return the exit of a lift that is not granted yet; a deadlock plan needs whole moves."""
        if not self._site.rides or wish.awaits or self._resolution.involves(wish.number):
            return ()
        return self._exits.behind_closed_door(wish, self._hindrances.open_doors)

    def is_paused(self, number):
        """Return whether a robot is paused, or is in an area that is."""
        return self._limits.is_paused(number)

    def _follow(self, wish):
        """
        Give the free first nodes of a unit whose others are being left, and name an heir.

        The robot may have to stop on a junction, but not for long: who holds the rest has
        authority to leave it. Returns whether it became heir of the first of these.
        """
        number, unit = wish.number, wish.next_unit
        if self.scheduling.is_in_force and not self.scheduling.may_follow(number, unit):
            return False
        free = 0
        while self._claims.is_free_for(number, unit[free]):
            free += 1
        if free and ((wish.end, unit[free - 1]) not in self._survey.edges_ahead(wish)
                     or self.heirs.awaited(wish)
                     or not self._site.guards.keys().isdisjoint(unit[:free])):
            return False  # nobody waits in a doorway
        kept = self._claims.not_to_follow_onto(number, unit[free:])
        self._claims.wait_for(kept)  # their holders may be let on before the next robot's turn
        if kept or not self.scheduling.is_in_force and self._hindrances.would_ring(wish):
            return False
        if free:
            self._give(number, unit[:free])
            wish.count += free
            wish.ahead_m += self._units.edges[wish.end, unit[free - 1]][0]
            wish.end, wish.next_unit = unit[free - 1], unit[free:]
            wish.obstacle = self._hindrances.why_not_free(wish)
        is_open = self._hindrances.why_door(wish) is None
        is_heir = is_open and self.heirs.name(wish)
        if is_open and not is_heir:
            self._claims.wait_for(unit[free:])
        if free or is_heir:
            self._claims.promise(number, unit[free:])
            self._areas.promise(number, unit[free:])
        return is_heir

    def _give(self, number, nodes):
        self._claims.give(number, nodes)
        self._areas.give(number, nodes)

    # Pushing

    def advise(self):
        """Return (robot, the node that it should go to) of what is to be said now."""
        return self._making_way.take_advice()

    def route_of(self, number):
        """Return the route that a plan has for a robot now, () if none."""
        return self._making_way.route_of(number)

    def _distance_m(self, one, two):
        (x_m, y_m), (to_x_m, to_y_m) = self._site.xy[one], self._site.xy[two]
        return hypot(to_x_m - x_m, to_y_m - y_m)

    def rings(self):
        """Return the rings of robots each waiting for the next, as tuples of numbers."""
        return self.waits.cycles()

    def obstacle(self, number):
        """Return what the last decision kept from a robot, and why (Obstacle); None: nothing."""
        wish = self._wishes.get(number)
        return None if wish is None else wish.obstacle

    def waiting_s(self, now_s, number):
        """Return for how long a robot has wanted its next node [s]; 0 when it wants none."""
        wish = self._wishes.get(number)
        return now_s - wish.since_s if wish is not None and wish.front >= 0 else 0.0

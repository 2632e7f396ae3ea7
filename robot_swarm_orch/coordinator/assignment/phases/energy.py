# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The phases that plan charging, and keep the energy cost of waiting orders up to date."""

from itertools import islice
from math import inf

from robot_swarm_orch.coordinator.assignment.batteries.charging import ChargingPlan
from robot_swarm_orch.coordinator.assignment.claims import Claims
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet, Phase, Proposals, Round
from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.types import OrderKind

_LOW_LOAD = 0.4  # idle robots top up while less than this share of the fleet works
_ESTIMATES = 200  # waiting orders whose cost is estimated again in one round
_ADAPT_S = 1.0


class Charge(Phase):
    """Makes the charging plan; the rest phase sends off the robots that get no order."""

    def __init__(self, fleet: Fleet):
        """Start without a plan."""
        super().__init__(fleet)
        fleet.charging.reset()

    def propose(self, round_: Round) -> Proposals:
        """Return the events that take robots off their orders to charge."""
        fleet, queue, claims = self.fleet, self.fleet.queue, round_.claims
        idle = [one.name for one in round_.idle if one.name not in self.state.pauses.newcomers]
        may_top_up = [name for name in idle
                      if self.view.has_idled(name) and not fleet.appointments.stays(name)
                      and name not in round_.approaches
                      ] if round_.load < _LOW_LOAD and self.view.config.top_up_below else []
        begun = list(filter(self._awaits_charger, self.view.running()))
        wanted = self.each([*begun, *queue.oldest_first(queue.held_to_charge)],
                           lambda order: [fleet.charging.chargers_for(order)])
        needed = fleet.starts.energy.charge_for(queue.backlog.least_tail_s())
        return fleet.charging.decide(idle, round_.charge_targets, needed, wanted, may_top_up,
                                     claims.detained.keys() - claims.early)

    def _awaits_charger(self, order: OrderRecord) -> bool:
        """Return whether an order has a robot that is to charge, but no charger."""
        if (order.leg_kind != OrderKind.CHARGE or order.place('drop')
                or not self.view.is_working(order.robot)):
            return False
        charging = self.fleet.charging
        return bool(order.leg) or all(charging.why_no_charging(order, charger, ())
                                      for charger in charging.chargers_for(order))


class ChargeNearest(Phase):
    """Stands in while `Charge` is suspended: a low idle robot takes the nearest free charger."""

    def propose(self, round_: Round) -> Proposals:
        """Make a plan that takes no robot off its order."""
        view, charging, config = self.view, self.fleet.charging, self.view.config
        charger_of = {name: record.parking for name, record in self.state.robots.items()
                      if record.parking in view.site.chargers}
        plan = charging.plan = ChargingPlan(
            busy={name for name in charger_of if view.battery(name) < config.charge_enough})
        charging.loaded = dict.fromkeys(plan.busy, config.charge_enough)
        idle = [one.name for one in round_.idle if one.name not in self.state.pauses.newcomers]
        for name in sorted(idle, key=view.battery) if view.site.chargers else ():
            if name not in charger_of and view.battery(name) < config.charge_below:
                free = [one for one in view.site.chargers
                        if one not in charger_of.values() and view.has_route(name, one)]
                plan.busy.add(name)
                if free:
                    charger_of[name] = plan.to_charge[name] = view.soonest(name, free)[0]
                else:
                    plan.waiting.append(name)
        plan.leaving = dict(zip(
            (name for name in idle if name in charger_of and name not in plan.busy), plan.waiting))
        return []


class Estimate(Phase):
    """Uses the time that is left for orders whose cost was rough, or may have changed."""

    _adapt_s = -inf

    def propose(self, round_: Round) -> Proposals:
        """Update the backlog for the next round; nothing goes into the log."""
        fleet, view, queue, starts = self.fleet, self.view, self.fleet.queue, self.fleet.starts
        view.parts.travel.routes.budget.renew()
        if view.now_s >= self._adapt_s and self.state.robots:
            self._adapt_s = view.now_s + _ADAPT_S
            most = max(view.consumption(name).route for name in self.state.robots)
            if starts.energy.adapt(fleet.forecast.in_service(), 1.0 / most, view.routes(None)):
                queue.outdated.update(dict.fromkeys(queue.backlog.order_ids()))
            queue.outdated.update(dict.fromkeys(starts.unable))
        for order_id in fleet.time.within(list(islice(queue.outdated, _ESTIMATES))):
            del queue.outdated[order_id]
            view.parts.show_life()
            if order_id in queue.backlog:
                with WorkingOn(order := self.state.live[order_id]):
                    if order_id in starts.unable:
                        starts.exclude(order_id, fleet.places.unable(order, Claims()))
                    queue.estimate(order)
        return []

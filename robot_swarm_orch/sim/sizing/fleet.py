# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The simulated fleet of a sizing run, which starts as if it had been working for hours."""

from dataclasses import replace
from math import ceil, inf
from time import perf_counter
from typing import Any, Dict, List, Optional

import numpy as np
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.sim.engine.options import (
    COARSE_STEP_S, COARSEST_STEP_S, FleetOptions, VehicleSetup)
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.sim.sizing.study import Study, usable
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.model import robot_ids

CHARGER_UTILIZATION = 0.75
"""Chargers are planned to be occupied for at most this share of the time."""

_ALLOCATION_PERIOD_S = 2.0
_AFTER_CHANGE_S = 0.25  # until robots have reported what became of their commands
_REST_SKIPS = 4  # a resting robot still reports twice in a lease


class _SparingLeader(Leader):
    """Allocates at once when orders or commands change, else rarely: most rounds find nothing."""

    _attentive_until_s = -inf

    def applied(self, now_s: float, effects: Any) -> None:
        """Note a change that may give a robot something to do."""
        super().applied(now_s, effects)
        if effects.orders or effects.closed or effects.booted:
            self._attentive_until_s = now_s + _AFTER_CHANGE_S

    def decide(self, now_s: float, propose: Any) -> bool:
        """Decide, with an allocation round if something has just changed."""
        if now_s <= self._attentive_until_s:
            self._allocation_round.due_s = now_s
        return super().decide(now_s, propose)


class SizedFleet:
    """The `run` of a fleet without orders; `chargers` are the nodes of those that it may use."""

    def __init__(self, study: Study, robots: int, adds_chargers: bool = True):
        """Place the robots; adds_chargers: turn parking places into the chargers that it lacks."""
        settings = study.settings
        # So many would be charging if the others never stood still.
        charging = robots * settings.charge_h / (settings.charge_h + settings.battery_h)
        site = _with_chargers(study, min(robots, ceil(charging / CHARGER_UTILIZATION))
                              - study.chargers if adds_chargers else 0)
        self.chargers = [site.places[name].node for name in usable(site, site.chargers)]
        first = self.chargers[:round(charging)]
        nodes = list(dict.fromkeys([*first, *(node for _, node in site.place_robots(robots))]))
        self._leader: Optional[Leader] = None
        # No invariant checkers, which `swarm verify` runs; crashes are still recorded.
        self.run = measured_run(site, robots, settings.seed,
                                _options(study, site, study.vehicles(robots)), checkers=(),
                                leader=self._lead, placement=list(zip(robot_ids(robots), nodes)))
        battery = self.run.fleet.world.battery
        low, high = CoordinatorConfig.charge_below, CoordinatorConfig.charge_enough
        fed = min(robots, round(len(self.chargers) * robots / charging))  # the others will wait
        battery[:] = 0.5 * (low + CoordinatorConfig.battery_reserve)
        battery[:fed] = np.concatenate([  # spread evenly over the charging cycle
            low + (high - low) * (np.arange(count) + 0.5) / count
            for count in (len(first), fed - len(first))])
        battery[[index for index in range(len(first), robots)
                 if nodes[index] in self.chargers]] = high

    def _lead(self, *args: Any, **more: Any) -> Leader:
        self._leader = _SparingLeader(*args, **more)
        return self._leader

    def away(self) -> Dict[str, str]:
        """Return the robots that are off work to charge, each with its charger; '': it waits."""
        return {} if self._leader is None else dict(self._leader.dispatch.fleet.charging.waits())


def _with_chargers(study: Study, count: int) -> Site:
    """Return the site with up to so many of its parking places as chargers, spread evenly."""
    drawing = {**study.drawing, 'building': {}}  # Ray workers lack the maps
    site = load_site(drawing)
    parking = usable(site, site.parking)
    chosen = {parking[index * len(parking) // count] for index in range(count) if parking}
    if not chosen:
        return site
    return load_site({**drawing, 'place_groups': {}, 'buttons': {}, 'places': {
        name: ['charger', *place[1:]] if str(name) in chosen else place
        for name, place in drawing['places'].items()}})


def _options(study: Study, site: Site, vehicles: List[str]) -> FleetOptions:
    settings = study.settings
    robot = RobotConfig(
        speed_mps=settings.speed_mps, acceleration_mps2=settings.acceleration_mps2,
        brake_mps2=settings.acceleration_mps2, footprint_radius_m=site.footprint_radius_m,
        position_error_m=site.pose_error_m, arrive_m=min(RobotConfig.arrive_m, site.pose_error_m),
        scan_required=False, battery_drive_h=settings.battery_h)
    vehicle = study.factsheet.limit(robot)
    coordinator = CoordinatorConfig(voters=('c1',), lease_period_s=robot.tick_s,
                                    allocation_period_s=_ALLOCATION_PERIOD_S)
    return FleetOptions(
        robot=robot, own=dict.fromkeys(vehicles, vehicle), orders=False,
        scans=bool(settings.ordinary_day), vehicles=VehicleSetup(tuple(vehicles)),
        decision_clock=perf_counter,  # cheaper than CPU time, and not looked at
        step_s=COARSE_STEP_S if vehicles else COARSEST_STEP_S, rest_skips=_REST_SKIPS,
        coordinator=replace(coordinator, robot_silent_s=(
            coordinator.robot_silent_s + robot.speed_mps / vehicle.brake_mps2)),
        world=WorldOptions(pick_s=settings.pick_s, drop_s=settings.drop_s,
                           drive_hours=settings.battery_h, charge_hours=settings.charge_h,
                           ordinary_day=settings.ordinary_day))

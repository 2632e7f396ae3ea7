# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a replica shares with its leader role: settings, clocks, the site and derived tables."""

from random import Random
from typing import Callable, Iterable, Optional, Set, Tuple

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.assignment.allocation import TravelTimes, warm_up
from robot_swarm_orch.coordinator.containment import Containment
from robot_swarm_orch.coordinator.plugin_host import Host
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.errors import OtherSite
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.routing.reachability import Reachability
from robot_swarm_orch.routing.schedule.planner import warm_up as warm_up_planner
from robot_swarm_orch.routing.schedule.runner import InlinePlanner, PlanRunner
from robot_swarm_orch.routing.schedule.timed_moves import suits, TimedMoves
from robot_swarm_orch.routing.vehicle_tracks import VehicleTracks
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.versions import Drawing, site_of, Ways
from robot_swarm_orch.util.background_jobs import BackgroundJobs

Worked = Tuple[Site, TravelTimes, Reachability, Units, Planner, Optional[TimedMoves]]
"""A site with what has to be worked out of it; by followers too, so that they can lead at once."""


class Context:
    """All of it is fixed but for `site`, which may change, and what is worked out of that."""

    __slots__ = ('config', 'site', 'robot', 'rng', 'travel', 'reach', 'placement', 'observe',
                 'perf', 'parking', 'count', 'ros_time', 'clock', 'workshop', 'floor', '_given',
                 '_shape', '_number', '_jobs', 'units', 'planner', 'show_life', 'plugins',
                 'timed_moves', 'containment', 'vehicles', 'plan_runner')

    def __init__(self, config: CoordinatorConfig, site: Site, robot: RobotConfig, rng: Random,
                 planner: Optional[Planner], placement: Iterable[Tuple[str, int]],
                 observe: Optional[Callable[[str, float], None]],
                 perf: Optional[Callable[[], float]], count: Optional[Callable[[str], None]],
                 ros_time: Optional[Callable[[], float]], clock: Optional[Callable[[], float]],
                 workshop: Optional[BackgroundJobs], show_life: Callable[[], None] = lambda: None,
                 plugins: Optional[Host] = None, plan_runner: Optional[PlanRunner] = None):
        """Fill in what was left out; see Replica."""
        self.config, self.robot, self.rng = config, robot, rng
        self._given = site
        self._use(self._worked_out(site, planner))
        self._shape = site.hash, Ways.NEW  # what of which version `site` is
        self._number = 0  # of that version; one that changes only rules can keep the hash
        self._jobs: Set[Tuple[Drawing, Ways]] = set()  # the sites that are being worked out
        warm_up()
        self.plugins, self.containment = plugins, Containment()
        self.plan_runner = plan_runner or InlinePlanner()
        self.placement = tuple(placement)
        self.observe = observe or (lambda name, value_s: None)
        self.perf = perf or (lambda: 0.0)
        self.count = count or (lambda name: None)
        self.ros_time = ros_time or (lambda: 0.0)
        self.clock = clock or (lambda: 0.0)
        self.workshop = workshop or BackgroundJobs()
        self.show_life = show_life  # sends heartbeats during long work; it may end the lead
        self.floor = ObstacleBoard()  # what robots have seen lie in the way
        self.vehicles = VehicleTracks()

    def _worked_out(self, site: Site, planner: Optional[Planner] = None) -> Worked:
        planner = planner or Planner(site, self.robot)
        travel = TravelTimes(planner)
        moves = None
        if self.config.schedule_robots_max and suits(site):
            warm_up_planner(moves := TimedMoves(site, self.robot))
        return site, travel, Reachability(site), Units(site), planner, moves

    def _use(self, worked: Worked) -> None:
        self.site, self.travel, self.reach, self.units, self.planner, self.timed_moves = worked
        self.parking = tuple(self.site.places[name] for name in self.site.parking)

    def follow(self, state: FleetState, may_wait: bool = True) -> bool:
        """
        Go by the version of the site that a FleetState has; return whether that is news.

        What comes next is worked out beforehand. A state that is read anew from the disk may know
        of no version yet: it began with the site that was given. Raises OtherSite where the log
        was laid for another site and does not hold it.

        may_wait: if not, the old site stays in use until a later call finds the new one ready.
        """
        versions, laid = state.versions, state.keeper.site_hash
        if versions.now is None:
            given = self._given
            if laid and laid != given.hash:
                raise OtherSite(
                    f'the log of cluster {self.config.cluster_id} was created for roadmap '
                    f'{laid}, but site {given.name} has roadmap {given.hash}: start with the old '
                    'site file, then `swarm site apply FILE` with the new one', laid)
            if self.site is given:
                return False
            self._use(self._worked_out(given))
            self._shape, self._number = (given.hash, Ways.NEW), 0
            return True
        coming = versions.coming
        announced = coming if versions.is_told else None
        shape = (laid, Ways.NEW) if announced is None else (announced.hash, Ways.BOTH)
        drawing, before = ((versions.now, versions.before) if announced is None
                           else (announced.coming, versions.now))
        is_due, due = (shape, versions.number) != (self._shape, self._number), (drawing, shape[1])
        jobs = {due: before} if is_due else {}
        if coming is not None:
            jobs.update({(coming.coming, ways): versions.now for ways in (Ways.BOTH, Ways.NEW)
                         if ways is Ways.NEW or announced is None})
        for job in self._jobs.difference(jobs):
            self.workshop.forget(job)
        self._jobs = set(jobs)
        for job, earlier in jobs.items():
            self.workshop.begin(job, self._maker(job[0], earlier, job[1]))
        if not (is_due and (may_wait or self.workshop.is_ready(due))):
            return False
        self._shape, self._number = shape, versions.number
        self._use(self.workshop.take(due, self._maker(drawing, before, shape[1])))
        return True

    def _maker(self, drawing: Drawing, before: Optional[Drawing],
               ways: Ways) -> Callable[[], Worked]:
        return lambda: self._worked_out(site_of(drawing, before, ways))

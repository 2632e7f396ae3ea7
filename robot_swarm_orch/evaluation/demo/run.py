# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Drives a demo from start to report: processes, orders, faults, progress, verdict.

Phases: start-up (until every robot is enrolled and under way), warm-up, steady state, faults, the
audit of orders, stop, report. The ROS side comes in as an object
(`evaluation/trials/demo_client.py`).
"""

import inspect
import json
import os
from pathlib import Path
import shutil
import signal
import sys
import time
from typing import Callable, List, Optional

import psutil
from robot_swarm_orch.config import check, CoordinatorConfig, RobotConfig, safe_stop_bound_s
from robot_swarm_orch.domain.fault_requests import FaultRequests
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.evaluation.demo.evidence import Evidence
from robot_swarm_orch.evaluation.demo.faults import Injector
from robot_swarm_orch.evaluation.demo.keys import with_keys
from robot_swarm_orch.evaluation.demo.narration import narration
from robot_swarm_orch.evaluation.demo.observation import Observation
from robot_swarm_orch.evaluation.demo.options import DemoOptions
from robot_swarm_orch.evaluation.demo.orders import OrderDesk
from robot_swarm_orch.evaluation.demo.page import ADDRESS, open_browser, root, url
from robot_swarm_orch.evaluation.demo.progress import Progress
from robot_swarm_orch.evaluation.demo.timeline import timeline
from robot_swarm_orch.evaluation.demo.workflows import with_place_group, Workflows
from robot_swarm_orch.network.client.viewers import Viewers
from robot_swarm_orch.operations.bringup import (
    default_site_file, one_host_environment, processes, scrape_targets, simulated_fleet)
from robot_swarm_orch.operations.bringup.discovery import with_few_peers
from robot_swarm_orch.operations.bringup.plan import frame_groups
from robot_swarm_orch.operations.bringup.supervisor import (
    idle_cores, own_usage, ProcessDied, stolen_ratio, Supervisor)
from robot_swarm_orch.sim.hardware.physics import check_physics
from robot_swarm_orch.sim.orders import OrderStream, short_trips
from robot_swarm_orch.site import load_site

GATEWAY, WISHES = 'gateway', 'wishes'
POLL_S = 0.05
CALM_POLL_S = 0.2  # while no fault is near, nothing needs finer times
FAULT_NEAR_S = 10.0
SETTLE_S = 2.5  # for statuses under way, before the leader's counts are compared with ours
AUDIT_S = 10.0  # for the leader to vouch for each open order
REPAIR_S = 60.0  # real time that a run waits at its end for the outcome of its faults
CORES_MIN = 0.1  # a busy machine stretches the timeout of the start tenfold at most


class StartFailed(SwarmError):
    """The fleet did not come up in time; the message says what is missing."""


class Stopped(Exception):
    """A person or the system asked the demo to end."""


class _Reset(Exception):
    """The simulation was reset, so the demo starts again."""


class Demo:
    """
    One run of a fleet.

    make_client(site_id, node_count, observation, desk, repeats) joins ROS; it also gets
    `simulation_time` and `frame_groups` if it has these arguments. network: of a fleet whose
    coordinators have network namespaces of their own (`namespaces.Network`).
    """

    def __init__(self, options: DemoOptions, make_client: Callable, out=None, network=None):
        """Check the options and write the parameter files; start nothing yet."""
        check(not options.viewers or bool(options.gateway_port),
              '--viewers needs the web UI: leave out --no-gateway')
        self.options = options
        self.folder = Path(options.out)
        site_file = options.site_file or default_site_file()
        self.site = load_site(site_file)
        timeline(options.duration_s, options.faults)  # a typo must not cost the last report
        hardware = _hardware(options)
        self._work = prepare_folder(self.folder)
        if options.scenario == 'storm':
            site_file = with_place_group(str(site_file), self._work)
            self.site = load_site(site_file)
        coordinators = tuple(f'c{number + 1}' for number in range(options.coordinators))
        self.truth_path = self._work / 'truth.jsonl'
        self.data_dir = self._work / 'data'
        plan = simulated_fleet(
            os.path.abspath(site_file), options.robots,
            robots_per_process=options.robots_per_process, coordinators=coordinators,
            data_dir=str(self.data_dir), seed=options.seed,
            truth_path=str(self.truth_path), metrics_port=options.metrics_port,
            log_format=options.log_format, gateway=bool(options.gateway_port),
            simulation_time=options.simulation_time, speed=options.speed, action=True,
            gateway_parameters=_gateway(options, self._work), **hardware)
        if options.signed:
            plan = with_keys(plan, self._work / 'keys')
        specs = processes(plan)
        if options.metrics_port:
            (self._work / 'prometheus_targets.json').write_text(
                json.dumps(scrape_targets(specs), indent=2) + '\n', encoding='utf-8')
        self._supervisor = self._make_supervisor(specs, network)
        self._plan, self._specs, self._network = plan, specs, network
        self._join, self._out = make_client, out or sys.stdout
        self._client = self._clock = None
        self.run_number = 0  # resets of the simulation so far
        self._prepare()
        self._stop_asked = False
        self._opens_browser = options.opens_browser and bool(options.gateway_port)
        self._wishes = FaultRequests(self._work / WISHES)
        self._narrated: Optional[str] = None
        self._viewers: Optional[Viewers] = None
        self._sampled_s = self._turned_s = self._paused_s = 0.0

    def _prepare(self) -> None:
        """Make what one run from the start of the simulation has of its own."""
        options, coordinators = self.options, self._plan.coordinators
        observation = Observation(self.site, self._plan.robots)
        first = () if options.trip_m else short_trips(self.site, options.robots)
        desk = OrderDesk(OrderStream(self.site, options.seed, options.robots, options.backlog,
                                     options.trip_m, first), options.retries_per_s, options.seed,
                         options.waves,
                         Workflows(self.site) if options.scenario == 'storm' else None)
        config = CoordinatorConfig(node_id='c1', voters=coordinators)
        self.evidence = Evidence(options, timeline(options.duration_s, options.faults),
                                 observation, desk, safe_stop_bound_s(RobotConfig(), config))
        check(not (options.signed and self.evidence.timeline.repeats_words), '--signed rejects '
              'replayed messages: leave out faults that replay them')
        self._progress = Progress(self._out, self.evidence, self._now_s)
        self._injector = Injector(self._supervisor, self._specs, self.evidence,
                                  self._progress.tell, lambda: self._client.late_words,
                                  self._network)

    def _make_client(self) -> None:
        """Join ROS."""
        plan, evidence = self._plan, self.evidence
        more = {'simulation_time': plan.simulation_time, 'frame_groups': frame_groups(plan)}
        known = inspect.signature(self._join).parameters
        self._client = self._join(
            plan.site_id, self.site.node_count, evidence.observation, evidence.desk,
            plan.coordinators if evidence.timeline.repeats_words else (),
            **{name: value for name, value in more.items() if name in known})
        self._clock = self._client.clock if plan.simulation_time else None

    def _now_s(self) -> float:
        """Return the fleet's time [s]."""
        return time.monotonic() if self._clock is None else self._clock.now_s()

    def _make_supervisor(self, specs, network) -> Supervisor:
        """Return the supervisor of the processes, each in its place on the network."""
        if network is None:
            environment = with_few_peers(one_host_environment(os.environ, self.options.domain),
                                         len(specs), self._work)
            return Supervisor(specs, self._work, environment, now_s=self._now_s)
        return Supervisor(specs, self._work, network.environment(os.environ, self.options.domain),
                          network.command, self._now_s)

    def run(self) -> Evidence:
        """
        Run the demo and return the evidence; every process is gone afterwards.

        Raises StartFailed, or Stopped after Ctrl-C, SIGTERM or SIGHUP.
        """
        before = {number: signal.signal(number, self._ask_to_stop)
                  for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)}
        begun_s, cpu_s = time.monotonic(), time.process_time()
        try:
            self._make_client()
            self._supervisor.start()
            while not self._run_from_start():
                self._start_again()
        except ProcessDied as error:
            self.evidence.trouble.append(str(error))
            self.evidence.end_s = self.evidence.end_s or self._now_s()
        finally:
            evidence = self.evidence
            self._progress.close()
            evidence.usage = {**self._supervisor.usage(), 'demo': own_usage(begun_s, cpu_s)}
            self._injector.leave()
            if self._viewers is not None:
                self._viewers.leave()
            evidence.forced += self._supervisor.stop()
            if self._client is not None:
                self._client.close()
            evidence.segments_left = self._supervisor.segments_left()
            for number, handler in before.items():
                signal.signal(number, handler)
        if not evidence.start_s and evidence.trouble:
            raise StartFailed(evidence.trouble[0])
        return evidence

    def _run_from_start(self) -> bool:
        """Run all phases up to the audit; return False if the simulation is reset meanwhile."""
        evidence = self.evidence
        try:
            self._wait_until_ready()
            evidence.start_s, cores = self._now_s(), psutil.cpu_times()
            real_s, cpu_s = self._unpaused_s(), self._cpu_s()
            if self.options.simulation_time:
                evidence.observation.skip_ticks_so_far()
            self._go_on()
            evidence.end_s, cores_now = self._now_s(), psutil.cpu_times()
            evidence.real_s, evidence.cpu_s = self._unpaused_s() - real_s, self._cpu_s() - cpu_s
            evidence.stolen_ratio = stolen_ratio(cores, cores_now)
            evidence.idle_cores = idle_cores(cores, cores_now)
            self._audit()
        except _Reset:
            return False
        return True

    def _start_again(self) -> None:
        """Forget the run before a reset, and undo the fault that was under way."""
        self._progress.tell('the simulation was reset: the demo restarts')
        self.run_number, supervisor = self._clock.run, self._supervisor
        self._injector.leave()
        self._client.close()
        supervisor.kill(*set(supervisor.names) - {spec.name for spec in self._specs})
        for spec in self._specs:
            if supervisor.runs(spec.name):
                supervisor.resume(spec.name)
            else:
                supervisor.start(spec.name)
        self._prepare()
        self._make_client()

    def _unpaused_s(self) -> float:
        """Return a steady clock that stands still while the simulation is paused [s]."""
        return time.monotonic() - self._paused_s

    def _cpu_s(self) -> float:
        """Return the CPU time of all processes so far, this one included [s]."""
        return time.process_time() + sum(one.cpu_s for one in self._supervisor.usage().values())

    def _ask_to_stop(self, number, frame):
        """Note a signal; the loops below act on it."""
        self._stop_asked = True

    def _turn(self) -> float:
        """Hear, watch and show for a moment; return the fleet's time [s]."""
        self._client.poll(CALM_POLL_S if self._is_calm() else POLL_S)
        if self._stop_asked:
            raise Stopped()
        now_s, real_s = self._now_s(), time.monotonic()
        simulation = None if self._clock is None else self._clock.simulation
        if simulation is not None:
            if simulation.run > self.run_number:
                raise _Reset()
            if simulation.paused:
                self._paused_s += real_s - self._turned_s
        self._turned_s = real_s
        self._injector.look(now_s)
        self._narrate()
        if real_s - self._sampled_s >= 1.0:
            self._sampled_s = real_s
            self._supervisor.sample()
            self._check()
            self._hear_wishes(now_s)
            self._progress.show(now_s, real_s, simulation)
        return now_s

    def _narrate(self) -> None:
        """Tell the terminal and the web UI when a quick demo enters a new stage."""
        if self.options.quick and (text := narration(self.evidence)) != self._narrated:
            self._narrated = text
            self._progress.tell(f'>> {text}')
            self._wishes.narrate(text)

    def _is_calm(self) -> bool:
        """Return whether orders are under way, and no fault is due, going on or just over."""
        evidence, now_s = self.evidence, self._now_s()
        return bool(evidence.start_s) and not evidence.timeline.repeats_words and not (
            any(0.0 < evidence.start_s + fault.at_s - now_s < 1.0
                for fault in evidence.timeline.faults)
            or any(record.ended_s is None or now_s < record.ended_s + FAULT_NEAR_S
                   for record in evidence.faults))

    def _check(self) -> None:
        """Raise ProcessDied when a process ended that the fleet needs; look after its page."""
        try:
            self._supervisor.check()
        except ProcessDied as error:
            if error.name != GATEWAY:
                raise
            self._progress.tell(f'the fleet continues without the web UI: {error}')
        if self._opens_browser and GATEWAY in self.evidence.observation.metrics:
            self._opens_browser = False
            open_browser(url(self.options.gateway_port))

    def _hear_wishes(self, now_s: float) -> None:
        """Let people at the page harm the fleet, while orders are under way."""
        if self.options.gateway_port:
            self._wishes.offer(self._injector.possible(now_s))
            for kind in self._wishes.take():
                self._injector.wish(kind, now_s)

    def _wait_until_ready(self) -> None:
        """Wait until all robots are under way, and all coordinators have joined their group."""
        observation = self.evidence.observation
        begun_s, cpu_s, cores = self._unpaused_s(), self._cpu_s(), psutil.cpu_times()
        until_s = begun_s + self._start_timeout_s()
        while observation.missing() or not observation.leader or self._not_joined():
            self._turn()
            if (now_s := self._unpaused_s()) > until_s:
                waited_s = now_s - begun_s
                free = (self._cpu_s() - cpu_s) / waited_s + idle_cores(cores, psutil.cpu_times())
                until_s = begun_s + stretched_s(self._start_timeout_s(), free)
                if now_s > until_s:
                    raise StartFailed(self._what_is_missing())

    def _not_joined(self) -> List[str]:
        """Return the coordinators without a committed entry; a fault could cost the quorum."""
        metrics = self.evidence.observation.metrics
        joined = {name for name in metrics if metrics[name].counters.get('consensus_commit_index')}
        return [spec.name for spec in self._specs
                if spec.executable == 'coordinator_node' and spec.name not in joined]

    def _start_timeout_s(self) -> float:
        """Return how long the start may take [s, real]; longer for a large or slow simulation."""
        options = self.options
        if not options.simulation_time:
            return options.start_timeout_s
        return options.start_timeout_s * max(1.0, options.robots / 100, 0.1 / options.speed)

    def _what_is_missing(self) -> str:
        """Say why the fleet is not ready."""
        observation = self.evidence.observation
        missing = observation.missing()
        words = [] if observation.leader else ['no leader']
        words += [f'{name} has not joined the cluster' for name in self._not_joined()]
        if missing:
            silent = sum(robot not in observation.reports for robot in missing)
            words.append(f'{len(missing)} of {self.options.robots} robots are not ready ({silent} '
                         f'never reported; the first is {missing[0]})')
        return (f'not ready after {self._start_timeout_s():g} s: {"; ".join(words)}. The '
                f'logs are in {self._work / "logs"}')

    def _go_on(self) -> None:
        """Keep orders coming and faults happening until the time is over."""
        evidence = self.evidence
        steady = evidence.timeline.steady
        while True:
            now_s = self._turn()
            t = now_s - evidence.start_s
            if t >= evidence.timeline.duration_s:
                break
            if not self.options.no_orders:
                evidence.desk.refill(
                    now_s, time.time() if self._clock is None else 1e-9 * self._clock.ros_ns())
            self._client.send(evidence.desk.due(now_s))
            self._injector.turn(now_s)
            if self.options.viewers and t >= 0.5 * evidence.timeline.duration_s:
                self._invite(now_s)
            if steady:
                for name, at_s in zip(('begin', 'end'), steady):
                    if t >= at_s and name not in evidence.steady_metrics:
                        evidence.steady_metrics[name] = evidence.observation.all_metrics()
        if steady:
            evidence.steady_metrics.setdefault('end', evidence.observation.all_metrics())
        evidence.trouble += [f'not enough time for fault {fault}'
                             for fault in self._injector.not_begun()]

    def _invite(self, now_s: float) -> None:
        """Let viewers come, once, and note how the fleet did without them."""
        if self._viewers is None:
            self.evidence.before_viewers = self.evidence.observation.all_metrics()
            self.evidence.viewers_s = now_s
            self._viewers = Viewers(root(self.options.gateway_port), self.options.viewers)
            self._progress.tell(f'{self.options.viewers} viewers connected to the web UI')

    def _audit(self) -> None:
        """Let the leader count and then name every order that has not ended."""
        evidence, desk = self.evidence, self.evidence.desk
        self._progress.tell('checking the orders that are still open')
        # Processes start in real time, however fast the simulation runs.
        until_s = self._unpaused_s() + REPAIR_S
        while self._injector.is_repairing and self._unpaused_s() < until_s:
            self._injector.turn(self._turn())
        closed_s = self._now_s()
        while self._turn() < closed_s + SETTLE_S:
            self._injector.turn(self._now_s())
            self._client.send(desk.due(self._now_s()))
        view = evidence.observation.view
        if view is not None and evidence.observation.view_s > closed_s + 1.0:
            failed = len(desk.ended) - len(desk.done_s)
            evidence.counted = view.orders_waiting + view.orders_open + view.orders_done + failed
        asked = desk.open()
        desk.ask(asked)
        asked_s = self._now_s()
        while desk.unheard_since(asked, asked_s) and self._turn() < asked_s + AUDIT_S:
            self._client.send(desk.due(self._now_s()))
        evidence.vouched = asked - desk.unheard_since(asked, asked_s)


def stretched_s(timeout_s: float, cores: float) -> float:
    """Return a timeout for a fleet to which other programs leave only so many cores [s]."""
    return timeout_s / min(1.0, max(cores, CORES_MIN))


def prepare_folder(folder: Path) -> Path:
    """Empty what an earlier demo left in a folder, make it, and return its `run` folder."""
    work = folder / 'run'
    if work.exists():
        shutil.rmtree(work)
    work.mkdir(parents=True)
    for name in ('report.json', 'report.txt', 'report.png', 'map.png'):
        (folder / name).unlink(missing_ok=True)
    return work.resolve()


def _gateway(options: DemoOptions, work: Path) -> dict:
    """Return what a plan says of the gateway: who sits at this machine may do everything."""
    return {'address': ADDRESS, 'port': options.gateway_port, 'local_role': 'admin',
            'demo_dir': str(work / WISHES)}


def _hardware(options: DemoOptions) -> dict:
    """Return what a plan says of bodies, loads and cameras; ConfigError without the engine."""
    robot, sim = {}, {}
    if options.handling_s:
        sim['load_s'] = options.handling_s
    if options.ordinary_day:
        sim['ordinary_day'] = options.ordinary_day
    if options.camera_frames_per_s > 0.0:
        robot['camera'] = True
        # The robots share one renderer, so each gets its images only now and then.
        robot['camera_stale_s'] = min(
            60.0, 0.5 + 2.0 * options.robots / options.camera_frames_per_s)
        sim['camera_frames_per_s'] = options.camera_frames_per_s
    if options.physics != 'kinematic':
        check_physics(options.physics)  # better said before anything starts
        sim.update(physics=options.physics, wheel_odometry=True)
    return {'robot_parameters': robot, 'sim_parameters': sim}

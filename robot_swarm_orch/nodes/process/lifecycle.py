# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The lifecycle node that every process has: parameters, transitions, health.

Its constructor declares and checks parameters, so a wrong one ends the process with one line and
exit code 2 (`running.py`). Configure builds, activate lets robots move, deactivate and error stop
them safely, cleanup takes everything down.
"""

from contextlib import ExitStack
from dataclasses import replace
import gc
from math import inf
import os
from pathlib import Path
import resource
import time
from typing import Any, Callable, Optional, Sequence

from diagnostic_msgs.msg import DiagnosticArray, DiagnosticStatus, KeyValue
from rcl_interfaces.msg import SetParametersResult
from rclpy.clock import Clock, ClockType
from rclpy.lifecycle import LifecycleNode, TransitionCallbackReturn
from robot_swarm_orch.about import default_site_file, resolve_pages, version
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.params import (
    check_ids, declare, HostParams, LIVE_PARAMETERS, take_own)
from robot_swarm_orch.nodes.process.bond import bond_of
from robot_swarm_orch.nodes.process.clock import FollowerClock, ObserverClock, SteadyClock
from robot_swarm_orch.nodes.process.crash_reports import data_dir_of
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.frames import Frames
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.nodes.process.quiet_node import quiet_node, remappings
from robot_swarm_orch.nodes.process.refusals import Troubles
from robot_swarm_orch.nodes.process.roster_topics import RosterTopics
from robot_swarm_orch.nodes.process.running import (  # noqa: F401 - released as names of it
    EXIT_CONFIG, EXIT_FAILED, EXIT_STORAGE, HOST_PERIOD_S, PARTING_S, run, SECOND_SIGNAL_S,
    step_back)
from robot_swarm_orch.nodes.process.signed_endpoints import guarded, ROLES
from robot_swarm_orch.nodes.process.upkeep_watch import samples_of, UpkeepWatch
from robot_swarm_orch.operations.bringup.type_matching import matching_by_type_name
from robot_swarm_orch.operations.telemetry.event_log import EventLog
from robot_swarm_orch.operations.telemetry.health import HealthParams, judge_process, Window, worst
from robot_swarm_orch.operations.telemetry.probes import Standing
from robot_swarm_orch.operations.upkeep.facts import Facts, to_values
from robot_swarm_orch.operations.upkeep.probe import CERTIFICATE_SETTINGS
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.clock_skew import NO_CLOCK, NO_SIMULATOR
from robot_swarm_orch.util.metrics import Metrics
from robot_swarm_orch.util.private_data import close_data_dir

SUCCESS = TransitionCallbackReturn.SUCCESS
HEALTH_PERIOD_S = 1.0
# Whoever publishes /clock is found within this time after the start [s].
CLOCK_COMES_S = 3.0
# What follows the refusal of a parameter that is fixed.
FIXED = (' Other nodes depend on it, so it is read only at startup: change the parameter file and '
         'restart the node')
_VERSION = version()  # read once: an upgrade replaces the file while this code runs
_LEVELS = (DiagnosticStatus.OK, DiagnosticStatus.WARN, DiagnosticStatus.ERROR)


class Host(LifecycleNode):
    """
    The one lifecycle node of a process.

    A subclass gives `build`, which makes endpoints and a `pulse` or timer, and enters into
    `resources` whatever else must be closed. It may give `stop_safely` (called by deactivate and
    error) and its status: `active_health`, `troubles`, `samples`, `robot_statuses`, `words`. The
    flag `active` says whether the robots may move.
    """

    def __init__(self, name: str, map_frame: str = 'map'):
        """
        Declare what all nodes need and load the site; raises ConfigError.

        name: of the kind (`kinds.KINDS`), by which the node goes unless it is remapped.
        """
        with matching_by_type_name():
            super().__init__(name)
        self._kind, self.role = name, ROLES.get(name, 'robot')
        take_own(self, name)
        self.shared = declare(self, HostParams)
        self.limits = declare(self, HealthParams)
        site_file = self.shared.site_file or default_site_file()
        self.site = load_site(site_file, self.shared.site_id)
        self.site_id = self.shared.site_id or self.site.name
        check_ids(self.site_id)
        self.active = False
        self.failure = None
        self.final_s = inf  # when it was shut down
        self.metrics = Metrics()
        self.traffic = Traffic()
        self.wire = Wire(self.site_id, self.site.node_count, map_frame)
        self.endpoints = Endpoints(self, self.site_id, self.traffic)
        self.steady = Clock(clock_type=ClockType.STEADY_TIME)
        self.clock = SteadyClock(self._ros_clock_ns)
        self.run = 0  # resets of the simulation that `build` has seen
        self.pulse: Any = None
        self._clock_node = None
        self.resources = ExitStack()  # closed in reverse order by a cleanup
        self._troubles = Troubles(self.wire)
        self.event_log = EventLog(self.get_fully_qualified_name().lstrip('/'),
                                  self.shared.log_format)
        self._window = Window()
        self._standing = Standing()
        self._exporter = self.aftermath = self.network_watch = None
        self._health = self._bond = self._upkeep = self._rosters = None
        self._started_s = time.monotonic()
        self.add_on_set_parameters_callback(self._change)

    # -- what subclasses give -------------------------------------------------------------------

    signs = True
    """Whether it says or decides anything that is signed in a fleet with keys."""

    only_observes = False
    """Whether it follows a simulator's clock without being waited for, and ticks in real time."""

    uses_frames = False
    """Whether it receives and flushes `endpoints.frames` in a simulated fleet that has frames."""

    def speaks_for(self) -> Sequence[str]:
        """Return the members whose keys it needs; none: one called like this kind of node."""
        return ()

    def rejoins(self) -> bool:
        """Return whether the fleet runs without it, so that simulation time does not wait."""
        return False

    def uses_network(self) -> bool:
        """Return whether its DDS must reach other machines; see `network_watch.py`."""
        return not self.shared.simulation_time

    def has_contact(self) -> bool:
        """Return whether it works with the fleet now, even if no robot is online."""
        return False

    def why_not_restart(self) -> str:
        """Return what a restart would undo, as a clause after "while"; '' if nothing."""
        if not self.shared.autostart:
            return 'a lifecycle manager controls it'
        return '' if self.active else 'it is deactivated'

    def build(self) -> None:
        """Make endpoints, cores and timers; may raise SwarmError."""
        raise NotImplementedError

    def dismantle(self) -> None:
        """Take down what `build` made."""
        self.resources.close()
        self.endpoints.close()
        self.pulse = None

    def stop_safely(self) -> None:
        """Bring everything that moves to rest."""

    def ros_ns(self) -> int:
        """Return the ROS time of the fleet [ns]."""
        return self.clock.ros_ns()

    def _ros_clock_ns(self) -> int:
        """Return ROS time [ns], as the node's clock does, but a hundred times in a tick."""
        clock = self.get_clock()
        return clock.now().nanoseconds if clock.ros_time_is_active else time.time_ns()

    def make_clock(self, node, endpoints: Endpoints) -> SteadyClock:
        """Return the clock of this process; its endpoints outlive a cleanup."""
        if self.only_observes:
            return ObserverClock(node, endpoints, self.wire, self.clock.ros_ns)
        if not self.shared.simulation_time:
            return self.clock
        return FollowerClock(node, endpoints, self.wire, self.get_fully_qualified_name())

    def part(self) -> bool:
        """Do what others wait for before the end; asked until True, for 0.5 s at most."""
        return True

    def change(self, values: dict) -> None:
        """Take new values of its own parameters that may change, all or none; ConfigError."""

    def health(self):
        """Return (level, word): 0 and a word when all is well, 1 to warn, 2 for an error."""
        return self.active_health() if self.active else (1, 'inactive')

    def active_health(self):
        """Return the `health` of a node that is built and active."""
        return 0, 'active'

    def troubles(self) -> list:
        """Return (level, sentence) of all that is wrong around this process and needs a person."""
        return []

    def lacks(self) -> str:
        """Return why nobody can count on this process yet, '' if they can; probes ask for it."""
        return '' if self.active else 'inactive'

    def samples(self):
        """Return (metric, label values, value) kept beside `metrics`; a scraper's thread asks."""
        return ()

    def robot_statuses(self) -> list:
        """Return a DiagnosticStatus for each robot of this process."""
        return []

    def words(self) -> dict:
        """Return more to say on /diagnostics: texts by their key."""
        return {}

    def digest(self) -> dict:
        """Return what tells its state from that of others, for the report of a crash."""
        return {}

    def certificate_settings(self) -> dict:
        """Return the settings that name certificates in use, for the upkeep check."""
        return {name: self.get_parameter(name).value for name in CERTIFICATE_SETTINGS
                if self.has_parameter(name)}

    def upkeep_facts(self) -> Facts:
        """Return what the upkeep check needs to know of this process and its machine."""
        if self._upkeep is None:
            self._upkeep = UpkeepWatch(data_dir_of(self), self.certificate_settings())
        return self._upkeep.facts(self.endpoints.guard)

    def upkeep_findings(self) -> Sequence:
        """Return the findings that it exports; a scraper's thread asks."""
        return self._upkeep.findings if self._upkeep else ()

    # -- transitions ----------------------------------------------------------------------------

    def open_clock(self) -> None:
        """Load the keys and open the clock, unless that is done; raises ConfigError."""
        if self._clock_node is not None:
            return
        if self.shared.fleet_keys and self.signs and self.endpoints.guard is None:
            self.endpoints.guard = guarded(self, self.shared.fleet_keys, self.wire, self._kind,
                                           self.speaks_for())
        # The events executor would empty the subscriptions of this node.
        self._clock_node = (self if self.shared.executor != 'events' else
                            quiet_node(self, f'_{self.get_name()}_clock', self.get_namespace()))
        guard = self.endpoints.guard
        lasting = Endpoints(self, self.site_id, self.traffic, guard)
        self.clock = self.make_clock(self._clock_node, lasting)
        if guard is not None:
            self._rosters = RosterTopics(self._clock_node, lasting, guard.files.newest,
                                         'coordinator' in guard.files.ring.roles)

    @property
    def polled_node(self):
        """Return the node for polled endpoints that outlive a cleanup, once the clock is open."""
        return self._clock_node

    def restart(self) -> None:
        """Start from empty state, because the simulation was reset."""
        self.get_logger().info('the simulation was reset: starting from empty state')
        self.dismantle()
        for counted in (self.metrics.counters, self.metrics.histograms,
                        self.wire.counters.refused):
            counted.clear()
        self.traffic.clear()
        self._window = Window()
        self._build()
        self.traffic.settled = True

    def _build(self) -> None:
        self.clock.poll()
        self.run = self.clock.run
        if isinstance(self.clock, FollowerClock) and not self.rejoins():
            self.clock.acknowledge(self.clock.now_s(), self.run)  # time waits while it is built
        if self.shared.frame_groups and self.uses_frames:
            self.endpoints.frames = Frames(self.endpoints, self._clock_node, self.wire,
                                           self.shared.frame_groups)
        self.build()
        if data_dir := data_dir_of(self):
            close_data_dir(Path(data_dir))

    def on_configure(self, state) -> TransitionCallbackReturn:
        """Build; a failure leaves the node unconfigured, with its reason in the log."""
        try:
            self._open_endpoint()
            self.open_clock()
            self._build()
        except Exception as error:
            self.failure = error
            if not self.shared.autostart:
                self.get_logger().fatal(resolve_pages(f'cannot configure: {error}'))
            self.clock.acknowledge(inf)
            self.dismantle()
            return TransitionCallbackReturn.FAILURE
        if self._health is None:
            self._health = Endpoints(self, self.site_id, self.traffic).outlet(
                self, topics.DIAGNOSTICS)
            self.create_timer(HEALTH_PERIOD_S, self.tell_health, clock=self.steady)
        self.traffic.settled = True
        # Collections that search everything take longer than a control or consensus tick.
        if gc.get_freeze_count():  # configured before; a first start leaves little garbage
            gc.collect()
        gc.freeze()
        gc.set_threshold(50_000, 50, 100)
        return SUCCESS

    def _open_endpoint(self) -> None:
        """Serve metrics from now on, if a port is given; raises ConfigError."""
        if self.shared.metrics_port and self._exporter is None:
            from robot_swarm_orch.operations.telemetry.exporter import (  # a web server
                Collector, Exporter)
            self._exporter = Exporter(
                Collector(self.metrics, self.site_id,
                          lambda: [*self.samples(), *samples_of(self.upkeep_findings())]),
                self.shared.metrics_port, self.shared.metrics_address, self._standing)

    def close_telemetry(self) -> None:
        """Write the last log lines and serve metrics no longer."""
        self.event_log.close()
        if self.aftermath is not None:
            self.aftermath.close()
        if self._exporter is not None:
            self._exporter.close()
            self._exporter = None

    def open_io(self, arguments=()):
        """
        Return the node on which this process's polled endpoints stand: this one.

        But the events executor empties all subscriptions of its nodes, so then it is another one,
        remapped as the process's `arguments` say.
        """
        if self.shared.executor == 'events':
            return self.open_node(f'_{self.get_name()}_io', self.get_namespace(),
                                  remappings(arguments))
        self.resources.callback(self.endpoints.close)
        return self

    def open_node(self, name: str, namespace: str, arguments: Optional[Sequence[str]] = None):
        """Return a `quiet_node`, which a cleanup destroys after all endpoints."""
        node = quiet_node(self, name, namespace, arguments)
        self.traffic.opened()
        self.resources.callback(self.traffic.opened, -1)
        self.resources.callback(node.destroy_node)
        self.resources.callback(self.endpoints.close)
        return node

    def open_timer(self, period_s: float, callback: Callable[[], None]):
        """Return a timer on the steady clock, which a cleanup destroys."""
        timer = self.create_timer(period_s, callback, clock=self.steady)
        self.resources.callback(self.destroy_timer, timer)
        return timer

    def on_activate(self, state) -> TransitionCallbackReturn:
        """Let robots move."""
        self.active = True
        if not self.shared.autostart:
            self._bond = bond_of(self, self.steady)
        return SUCCESS

    def on_deactivate(self, state) -> TransitionCallbackReturn:
        """Stop safely, and stay at rest."""
        self.active = False
        if self._bond is not None:
            self._bond.end()
            self._bond = None
        self.stop_safely()
        return SUCCESS

    def on_cleanup(self, state) -> TransitionCallbackReturn:
        """Take everything down."""
        self.on_deactivate(state)
        self.clock.acknowledge(inf)
        self.dismantle()
        return SUCCESS

    def change_site(self, site) -> None:
        """Begin anew with the site that the fleet has now, for who only shows it."""
        self.get_logger().info(f'the site has changed to {site.hash:016x}: restarting')
        self.site = site
        self.dismantle()
        self._build()

    def on_shutdown(self, state) -> TransitionCallbackReturn:
        """Stop safely and take everything down, for good: the process ends soon."""
        self.final_s = time.monotonic()
        return self.on_cleanup(state)

    def on_error(self, state) -> TransitionCallbackReturn:
        """Stop safely; the node may be configured again."""
        return self.on_cleanup(state)

    # -- health ---------------------------------------------------------------------------------

    def gather(self) -> None:
        """Bring the metrics up to date; subclasses add theirs."""
        usage, metrics = resource.getrusage(resource.RUSAGE_SELF), self.metrics
        cpu_s, now_s = usage.ru_utime + usage.ru_stime, time.monotonic()
        self.traffic.tell(metrics)
        metrics.set('cpu_s', cpu_s)
        metrics.set('wall_s', now_s - self._started_s)
        metrics.set('memory_peak_bytes', usage.ru_maxrss * 1024)
        metrics.set('log_lines_dropped', self.event_log.dropped)
        if self.signs:
            metrics.set('signs_words', float(self.endpoints.guard is not None))
        self._window.add(now_s, cpu_s, metrics.counters)
        metrics.set('cpu_utilization', self._window.cpu_cores)
        for reason, number in self.wire.counters.refused.items():
            self.metrics.set(f'refused.{reason}', number)

    def _judged(self):
        """Return level and word of the health, with troubles; what is new is logged too."""
        level, word = worst([self.health(), *judge_process(self._window, self.limits)])
        found = [*self.troubles(), *[(1, NO_CLOCK)] * self._lacks_clock()]
        if isinstance(self.clock, FollowerClock) and self.clock.simulation is None:
            found.append((2, NO_SIMULATOR))
        if self.endpoints.guard is not None:
            files = self.endpoints.guard.files
            found += [(1, text) for text in (files.trouble, files.storage_trouble) if text]
        if self.aftermath is not None and self.aftermath.trouble:
            found.append((1, self.aftermath.trouble))
        if self.network_watch is not None:
            found += self.network_watch.troubles
        grave, current, news = self._troubles.look(time.monotonic(), found)
        for text in news:
            self.get_logger().warning(resolve_pages(text))
        return max(level, grave), '; '.join([word, *current])

    def _lacks_clock(self) -> bool:
        """Return whether this node is told to take its time from /clock, where none comes."""
        clock = self.get_clock()
        return (clock.ros_time_is_active and clock.now().nanoseconds == 0
                and time.monotonic() - self._started_s > CLOCK_COMES_S)

    def set_parameters_atomically(self, parameter_list) -> SetParametersResult:
        """Set parameters as any node does; say why, where one is fixed."""
        result = super().set_parameters_atomically(parameter_list)
        if not result.successful and 'read-only' in result.reason:
            result.reason += FIXED
        return result

    def _change(self, changes) -> SetParametersResult:
        """Take new values of the parameters that may change while the node runs, all or none."""
        values = {item.name: item.value for item in changes if item.name in LIVE_PARAMETERS}
        try:
            shared = replace(self.shared, **values) if values else self.shared
            self.change({item.name: item.value for item in changes if item.name not in values})
        except ConfigError as error:
            return SetParametersResult(successful=False, reason=str(error))
        self.shared = shared
        self.event_log.set_format(self.shared.log_format)
        return SetParametersResult(successful=True)

    def tell_health(self) -> None:
        """Publish one diagnostic status for this process, and look for new keys."""
        guard = self.endpoints.guard
        if self._rosters is not None:
            self._rosters.exchange()
        if guard is not None:
            guard.files.look(time.time())
        if self.aftermath is not None:
            self.aftermath.retry()
        if self.shared.diagnostics or self._exporter is not None:
            self.gather()
            self._standing.say(time.monotonic(), self.lacks())
        facts = self.upkeep_facts()
        for finding in self._upkeep.judge(facts):
            self.get_logger().warning(f'{finding.text}; {finding.remedy}')
        if not self.shared.diagnostics:
            return
        level, word = self._judged()
        counters = self.metrics.counters
        if self.aftermath is not None:
            self.aftermath.tell({'health': word, **self.digest(), 'counters': counters})
        values = {'metrics': self.metrics.to_json(), 'pid': str(os.getpid()), 'version': _VERSION,
                  'cpu_share': f"{counters['cpu_s'] / max(counters['wall_s'], 1e-3):.3f}",
                  'memory_peak_mib': f"{counters['memory_peak_bytes'] / 2 ** 20:.1f}",
                  'endpoints': str(self.traffic.endpoints), **self.words(),
                  **to_values(replace(facts, time_s=time.time()))}
        for name, histogram in self.metrics.histograms.items():
            p99 = histogram.quantile(0.99)
            if p99 is not None:
                values[f'{name}.p99'] = f'{p99:.6f}'
        status = DiagnosticStatus(
            level=_LEVELS[level], name=self.get_fully_qualified_name(), message=word,
            hardware_id=self.site_id,
            values=[KeyValue(key=key, value=value) for key, value in values.items()])
        msg = DiagnosticArray(status=[status, *self.robot_statuses()])
        msg.header.stamp.sec, msg.header.stamp.nanosec = divmod(self.ros_ns(), 1_000_000_000)
        link, local = self.endpoints.link, self._health
        (local if link is None else link.outlet(topics.DIAGNOSTICS, {}, lambda: local)).send(msg)

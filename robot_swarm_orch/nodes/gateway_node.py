# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The gateway node: the fleet over HTTP (`gateway/`), joined to DDS.

The main thread is ROS's: it says what the web thread queued, and hears the fleet (`Radio`). The
web thread has an event loop of its own (`gateway/server.py`). Any number of gateways serve one
fleet, and any of them any request: what must survive is in the coordinators' log.
"""

from contextlib import suppress
from dataclasses import replace
from pathlib import Path
import time

from robot_swarm_orch.config import check
from robot_swarm_orch.gateway.packages import HOW_TO_GET, TOO_OLD
from robot_swarm_orch.gateway.settings import default_data_dir, GatewayConfig
from robot_swarm_orch.gateway.supervision import Restarts
from robot_swarm_orch.maps.floor_plans import BuildingPlans, read_floor_plans
from robot_swarm_orch.network.client.desk import NEWS_S
from robot_swarm_orch.network.client.simulation import is_paused
from robot_swarm_orch.nodes.client.diagnostics_feed import VersionFeed
from robot_swarm_orch.nodes.client.incident_files import IncidentFiles
from robot_swarm_orch.nodes.client.link_feed import LinkFeed
from robot_swarm_orch.nodes.client.position_forwarder import PositionForwarder
from robot_swarm_orch.nodes.client.radio import Radio
from robot_swarm_orch.nodes.client.sensor_view_feed import SensorViewFeed
from robot_swarm_orch.nodes.client.upkeep_feed import UpkeepFeed
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.incident_files import process_file
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.pulse import Pulse
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.nodes.process.site_watch import SiteWatch
from robot_swarm_orch.operations.incidents.export import Sources
from robot_swarm_orch.site.map_store import MapStore
from robot_swarm_orch.util.editor_files import EditorFiles
from robot_swarm_orch.util.missing_packages import importing
from robot_swarm_orch.util.wording import first_few

REPORTS_PERIOD_S = 0.1
# The period without viewers [s]. Requests and their answers wake the thread at once.
IDLE_PERIOD_S = 0.25


class GatewayNode(Host):
    """The lifecycle host of one gateway."""

    uses_frames = only_observes = True

    def __init__(self):
        """Declare and check parameters; raises ConfigError."""
        self._desk = self._gateway = self._server = self._site_upkeep = None
        self._restarts, self._restart_s = Restarts('the web server', self._count), None
        super().__init__('gateway')
        self._config = declare(self, GatewayConfig)
        if self._config.default_data_dir and not self._config.data_dir:
            self.data_dir = str(
                default_data_dir(self.site_id, Path(self._config.default_data_dir)))
            self._config = replace(self._config, data_dir=self.data_dir)
        self._plans = read_floor_plans(self._config.floor_plans, self.site)

    def why_not_restart(self) -> str:
        """Return which stops only this process may have."""
        if self.active and (names := self._radio.sent_stops.kept_for()):
            return f'it keeps an emergency stop for {first_few(names, 5)}'
        return super().why_not_restart()

    def build(self) -> None:
        """Open topics and the socket, and serve."""
        check(not TOO_OLD, TOO_OLD)
        with importing(HOW_TO_GET):
            from robot_swarm_orch.gateway.app import Gateway
            from robot_swarm_orch.gateway.routes.sensor_views import SensorSources
            from robot_swarm_orch.gateway.served_site import ServedSite
            from robot_swarm_orch.gateway.server import WebServer
        if not self._config.data_dir:
            self.data_dir = str(default_data_dir(self.site_id))
            self._config = replace(self._config, data_dir=self.data_dir)
        node, clock = self.open_io(), self.clock
        self._radio = Radio(node, self.context, self.endpoints, self.wire, clock.ros_ns,
                            lambda: self.site, True, clock, standby=True)

        self.resources.callback(self._radio.close)
        watch = self._site_watch = SiteWatch(self.endpoints, node, self.wire, self.site,
                                             ServedSite)
        feed = self._sensor_views = SensorViewFeed(node, self.endpoints, self.wire)
        links = self._links = LinkFeed(node, self.endpoints, self.site_id)
        versions = self._versions = VersionFeed(node, self.endpoints, self.site_id)
        upkeep = self._site_upkeep = UpkeepFeed(node, self.endpoints, self.site_id,
                                                self.upkeep_facts().machine)
        self._files = IncidentFiles(node, self.endpoints, self.wire)
        tracked = self._tracked = PositionForwarder(node, self.endpoints, self.wire)
        site_file = self.shared.site_file
        maps = MapStore(str(Path(self._config.data_dir, 'editor', 'maps')), site_file or None)
        sensors = SensorSources(lambda robot: feed.look(robot, time.monotonic()), self._plans,
                                (EditorFiles.beside(Path(site_file)),) if site_file else (),
                                BuildingPlans(maps.path).plan)

        def make(loop):
            self._desk = self._radio.open_port(loop, self._config, news_s=NEWS_S)
            self._gateway = Gateway(self._desk, self.site, self._config, count=self._count,
                                    site_word=lambda: watch.word, sensors=sensors,
                                    links=lambda: links.look(time.monotonic()),
                                    versions=lambda: versions.look(time.monotonic()),
                                    incidents=Sources(self._files, lambda: process_file(self)),
                                    positions=lambda new: tracked.add(new, time.monotonic()),
                                    site_file=site_file or None, upkeep=lambda: upkeep.findings)
            return self._gateway
        self._server = WebServer(make, self._config)
        self.resources.callback(self._server.stop)
        self._restart_s = None
        self._server.start()
        self.get_logger().info(f'serving site {self.site_id} at {self._server.url}, API '
                               f'documentation at {self._server.url}/docs; the fleet must be on '
                               f'ROS domain {self.context.get_domain_id()}')
        self.pulse = Pulse(REPORTS_PERIOD_S, self._step, lambda: self._radio.ears, self._exchange)

    def _exchange(self) -> None:
        """Send what is queued and receive what has arrived; leave the idle period if needed."""
        self.clock.poll()
        self._radio.active = self.active
        self._radio.turn(self.clock.timeout_s())
        if self.pulse.period_s == IDLE_PERIOD_S and not self._radio.is_idle:
            self.pulse.period_s, self.pulse.due_s = REPORTS_PERIOD_S, time.monotonic()

    def _count(self, name) -> None:
        """Count something; the web thread does, or this one when that has ended."""
        self.metrics.count(name)

    def _step(self) -> None:
        """Do what is done a few times a second."""
        if not self._server.is_alive:
            self._restart_server()
            return
        served = self._site_watch.look(time.monotonic())
        if served is not None:
            self.get_logger().info(f'the site has changed to {served.site.hash:016x}')
            self.site = served.site
            with suppress(RuntimeError):  # the web thread has ended; its restart takes `self.site`
                self._server.loop.call_soon_threadsafe(self._gateway.change_site, served)
        self._exchange()
        self._radio.turn_on_demand(self.clock.timeout_s())
        if self.active:
            self._sensor_views.turn(time.monotonic())
            self._tracked.publish(time.monotonic())
        self._links.turn(time.monotonic())
        self._versions.turn(time.monotonic())
        self._site_upkeep.turn(time.monotonic())
        self._files.turn()
        if self._files.is_busy:
            self.pulse.period_s = REPORTS_PERIOD_S
        elif self._radio.is_idle:
            self.pulse.period_s = IDLE_PERIOD_S

    def _restart_server(self) -> None:
        """Report that the web thread has ended, and build everything anew after a back-off."""
        if self._restart_s is None:
            self._server.stop()  # clients are turned away at once, and use another gateway
            self._restart_s = time.monotonic() + self._restarts.failed(self._server.failure)
        elif time.monotonic() >= self._restart_s:
            self.dismantle()
            self._build()

    def certificate_settings(self) -> dict:
        """Return none: what counts is the certificate that is served, not the one in the file."""
        return {}

    def upkeep_facts(self):
        """Add the certificates in use."""
        facts, tls = super().upkeep_facts(), self._server and self._server.tls
        return replace(facts, expiries=(*facts.expiries, *tls.expiries),
                       renewal_failure=tls.failure) if tls else facts

    def upkeep_findings(self):
        """Return those of the whole site."""
        return self._site_upkeep and self._site_upkeep.findings or super().upkeep_findings()

    def gather(self) -> None:
        """Add what waits for the fleet."""
        super().gather()
        if self._desk is not None:
            self.metrics.set('gateway_orders_pending', self._desk.pending)

    def health(self):
        """Return whether requests are served, and whether the fleet answers."""
        if not self.active or self._desk is None:
            return 1, 'inactive'
        if not self._server.is_alive:
            return 2, self._restarts.trouble or 'the web server has stopped'
        if not self._desk.breaker.is_closed:
            return 2, 'the coordinators do not respond: requests are rejected immediately'
        leader = self._desk.leader()['leader']
        trouble = self._restarts.trouble or self._gateway is not None and self._gateway.trouble
        if trouble:
            return 1, trouble
        if is_paused(self.clock.simulation):
            return 0, f'serving at {self._server.url}, the simulation is paused'
        return (0, f'serving at {self._server.url}, leader {leader}') if leader else (
            1, f'serving at {self._server.url}, but there is no leader')


main = entry_point(GatewayNode)

if __name__ == '__main__':
    main()

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A small fleet of real processes on real DDS, and a client that watches it."""

from contextlib import contextmanager
import json
import os
from pathlib import Path
import signal
import subprocess
import sys
import time

from rclpy.clock import Clock
from rclpy.context import Context
from rclpy.executors import SingleThreadedExecutor
from rclpy.node import Node
from robot_swarm_orch import bringup
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.nodes.process.signed_endpoints import Guard
from robot_swarm_orch.security.key_files import KeyFiles
from robot_swarm_orch.site import load_site
import yaml

sys.path.append(str(Path(__file__).resolve().parents[1] / 'suite'))
from free_domains import free_domain  # noqa: E402,I100

# A one-way ring of 6 by 4 m with a shelf, a desk and two parking pockets.
SITE = {
    'name': 'ring', 'zone_size_m': 25.0,
    'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0], 'd': [6, 0], 'e': [6, 2], 'f': [6, 4],
              'g': [4, 4], 'h': [2, 4], 'i': [0, 4], 'j': [0, 2], 'p': [2, -2], 'q': [4, -2]},
    'edges': [['a', 'b', 'oneway'], ['b', 'c', 'oneway'], ['c', 'd', 'oneway'],
              ['d', 'e', 'oneway'], ['e', 'f', 'oneway'], ['f', 'g', 'oneway'],
              ['g', 'h', 'oneway'], ['h', 'i', 'oneway'], ['i', 'j', 'oneway'],
              ['j', 'a', 'oneway'], ['p', 'b', 'both'], ['q', 'c', 'both']],
    'places': {'shelf': ['storage', 'd'], 'desk': ['station', 'f'],
               'park_1': ['parking', 'p'], 'park_2': ['parking', 'q']},
}
PATIENCE_S = 120.0  # only a failing test waits so long; a busy machine must not fail one


class Fleet:
    """Processes of this package's nodes, each ended with the test."""

    def __init__(self, folder: Path, robots: int = 2, drawing=SITE):
        """Prepare a fleet; nothing runs yet. It gets a domain of its own."""
        self.folder = folder
        self.domain = free_domain()
        site_file = folder / f'{drawing["name"]}.yaml'
        site_file.write_text(yaml.safe_dump(drawing))
        self.site = load_site(site_file)
        self.truth = folder / 'truth.jsonl'
        self.plan = bringup.simulated_fleet(
            str(site_file), robots, data_dir=str(folder), coordinators=('c1',), seed=1,
            truth_path=str(self.truth), sim_parameters={'load_s': 0.5})
        self.processes = {}

    def start(self, *names):
        """Start processes by the names that `bringup` gives them; all when none is named."""
        for spec in bringup.processes(self.plan):
            if not names or spec.name in names:
                self.run(spec.name, spec.executable, spec.arguments(
                    bringup.write_parameters(spec, self.folder)))

    def run(self, name, executable, arguments):
        """Start one executable; what it says goes to a file."""
        environment = bringup.one_host_environment(os.environ, self.domain)
        with open(self.folder / f'{name}.log', 'w') as log:
            self.processes[name] = subprocess.Popen(
                [sys.executable, '-m', f'robot_swarm_orch.nodes.{executable}', *arguments],
                env=environment, stdout=log, stderr=subprocess.STDOUT)
        return self.processes[name]

    def until_led_by(self, coordinator):
        """Wait until a coordinator leads."""
        watcher = Watcher(self)
        try:
            watcher.until(lambda: any(f'leader {coordinator}' in told.message
                                      for told in watcher.health.values()), 'nobody leads')
        finally:
            watcher.close()

    def said(self, name) -> str:
        """Return what a process wrote to its terminal."""
        return (self.folder / f'{name}.log').read_text()

    def events(self):
        """Return the simulator's ground truth so far, without a line that is being written."""
        return [json.loads(line) for line in self.truth.read_text().split('\n')[:-1]]

    def exits(self) -> str:
        """Describe the processes that have exited without being told to."""
        return ''.join(f'\n{name} has exited with {process.returncode}: {self.said(name)[-1500:]}'
                       for name, process in list(self.processes.items())
                       if process.poll() is not None)

    def end(self, name, number=signal.SIGTERM):
        """Send a signal and return (exit code, seconds until the end)."""
        process, began_s = self.processes.pop(name), time.monotonic()
        process.send_signal(number)
        return process.wait(PATIENCE_S), time.monotonic() - began_s

    def close(self):
        """End everything that still runs."""
        for process in self.processes.values():
            process.send_signal(signal.SIGINT)
        for process in self.processes.values():
            try:
                process.wait(10.0)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()


@contextmanager
def running(fleet):
    """Start a fleet and give it out; end all of it with the block."""
    try:
        fleet.start()
        yield fleet
    finally:
        fleet.close()


class Watcher:
    """A node that hears the fleet and hands in orders."""

    def __init__(self, fleet: Fleet):
        """Open the topics of the fleet's site."""
        self.fleet = fleet
        self.context = Context()
        self.context.init(domain_id=fleet.domain)
        self.node = Node('watcher', context=self.context, enable_rosout=False,
                         start_parameter_services=False)
        self.executor = SingleThreadedExecutor(context=self.context)
        self.wire = Wire(fleet.site.name, fleet.site.node_count)
        keys = fleet.plan.fleet_keys  # of a fleet that signs its words; this one is an operator
        guard = Guard(KeyFiles(keys, fleet.site.name, ['tester']), self.wire) if keys else None
        self.endpoints = Endpoints(self.node, fleet.site.name, Traffic(), guard)
        self.orders = self.endpoints.outlet(self.node, topics.ORDER)
        self.stops = self.endpoints.outlet(self.node, topics.EMERGENCY_STOP)
        self._reports = self.endpoints.inbox(self.node, topics.ROBOT_REPORT)
        self._statuses = self.endpoints.inbox(self.node, topics.TASK_STATUS)
        self._health = self.endpoints.inbox(self.node, topics.DIAGNOSTICS)
        self.reports, self.statuses, self.health = {}, {}, {}
        self._clients = {}

    def until(self, holds, what, again=None, patience_s=PATIENCE_S):
        """Return `holds()` once it is true, calling `again()` each second; else fail by name."""
        end_s, next_s = time.monotonic() + patience_s, 0.0
        while True:
            self.hear()
            found = holds()
            if found:
                return found
            now_s = time.monotonic()
            if now_s > end_s:
                raise AssertionError(
                    f'not within {patience_s} s (domain {self.fleet.domain}): {what}; '
                    f'last heard: {self.reports} '
                    f'{({order: heard[-1] for order, heard in self.statuses.items()})}'
                    f'{self.fleet.exits()}')
            if again is not None and now_s >= next_s:
                next_s = now_s + 1.0
                again()
            time.sleep(0.01)

    def hear(self):
        """Take in what was said."""
        self.wire.set_time(Clock().now().nanoseconds)
        for msg in self._reports.all():
            report = self.wire.read_report(msg)
            self.reports[report.robot] = report
        for msg in self._statuses.all():
            status = self.wire.read_status(msg)
            self.statuses.setdefault(status.order_id, []).append(status)
        for msg in self._health.all():
            for status in msg.status:
                self.health[status.name] = status

    def call(self, service_type, name, request, patience_s=PATIENCE_S):
        """
        Call a service, again every 2 s, and return the answer to the earliest answered call.

        A late answer counts: a repeated call may be rejected because the first one took effect.
        """
        if name not in self._clients:
            self._clients[name] = self.node.create_client(service_type, name)
        client, calls, end_s = self._clients[name], [], time.monotonic() + patience_s
        self.executor.add_node(self.node)
        try:
            while time.monotonic() < end_s:
                if client.wait_for_service(timeout_sec=0.0 if calls else 1.0):
                    calls.append(client.call_async(request))
                repeat_s = time.monotonic() + 2.0
                while calls and time.monotonic() < repeat_s:
                    self.executor.spin_once(timeout_sec=0.05)
                    for call in calls:
                        if call.done():
                            return call.result()
            raise AssertionError(
                f'{name} did not answer within {patience_s} s{self.fleet.exits()}')
        finally:
            self.executor.remove_node(self.node)

    def close(self):
        """Close everything."""
        self.endpoints.close()
        self.node.destroy_node()
        self.context.try_shutdown()

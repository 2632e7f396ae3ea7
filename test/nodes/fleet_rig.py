# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A small fleet of real processes on real DDS, and a client that watches it.

Tests get one from the fixtures `new_fleet` and `new_module_fleet` (test/suite/fleet_fixtures.py).
"""

from contextlib import contextmanager
from dataclasses import replace
from functools import cached_property
from itertools import count
import json
import os
from pathlib import Path
import signal
import socket
import subprocess
import sys
from tempfile import TemporaryFile
import time

from rclpy.context import Context
from rclpy.executors import SingleThreadedExecutor
from rclpy.node import Node
from robot_swarm_orch.domain.simtime.state import Command, Control
from robot_swarm_orch.network.security.key_files import KeyFiles
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.simulation_wire import write_control
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.clock import ObserverClock, SteadyClock
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.nodes.process.signed_endpoints import Guard
from robot_swarm_orch.operations import bringup
from robot_swarm_orch.operations.bringup.discovery import with_few_peers
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Mode, OrderState
import yaml

sys.path.append(str(Path(__file__).resolve().parents[1] / 'suite'))  # scripts use this module too
from fork_server import ForkedProcess  # noqa: E402,I100
from free_domains import free_domain  # noqa: E402
from suite_skips import GATEWAY_MODULES, skip_without  # noqa: E402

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
# The shortest trips, for one robot.
LANE = {'name': 'lane', 'nodes': {'p': [0, 0], 'a': [2, 0], 'b': [4, 0]},
        'edges': [['p', 'a'], ['a', 'b']],
        'places': {'park': ['parking', 'p'], 'shelf': ['storage', 'a'], 'desk': ['station', 'b']}}
PATIENCE_S = 120.0  # only a failing test waits so long; a busy machine must not fail one
VOTERS = ('c1', 'c2', 'c3')
# For coordinators on real time: on a busy machine a late leader is not taken for dead.
PATIENT = {'election_min_s': 1.0, 'election_max_s': 2.0, 'lease_s': 8.0, 'robot_silent_s': 20.0}
FAST_FORWARD = 10.0  # real-time factor
ENDED = (OrderState.DONE, OrderState.FAILED, OrderState.CANCELLED)
_PROCESSES_MAX = 10
_REQUEST_IDS = count(1)


def until(holds, what, fleet, patience_s=PATIENCE_S):
    """Return `holds()` once it is true; else fail with `what`, a text or a function."""
    end_s = time.monotonic() + patience_s
    while not (found := holds()):
        assert time.monotonic() < end_s, (
            f'not within {patience_s} s (domain {fleet.domain}): '
            f'{what() if callable(what) else what}{fleet.exits()}')
        time.sleep(0.02)
    return found


class Fleet:
    """Processes of this package's nodes on a ROS domain of their own; a context manager."""

    def __init__(self, folder, robots=2, drawing=SITE, forked=True, **plan):
        """
        Prepare a fleet; nothing runs yet.

        robots: how many are simulated, or the ids of real ones. Simulated robots run on simulation
        time, so that a busy machine makes the fleet slower and changes nothing else.
        forked: False for tests of how nodes exit, which a fork cuts short (fork_server.py).
        plan: fields of `bringup.FleetPlan`.
        """
        self.folder, self.domain, self._forked = folder, free_domain(), forked
        self.environment = with_few_peers(bringup.one_host_environment(os.environ, self.domain),
                                          _PROCESSES_MAX, folder)
        self.processes, self.truth = {}, folder / 'truth.jsonl'
        self._ports = iter(range(10_000 + 100 * self.domain, 10_100 + 100 * self.domain, 10))
        self._udp_ports = iter(range(61_000 + 40 * self.domain, 61_040 + 40 * self.domain))
        if 'site_file' not in plan:
            plan['site_file'] = str(folder / f'{drawing["name"]}.yaml')
            (folder / f'{drawing["name"]}.yaml').write_text(yaml.safe_dump(drawing))
        self.site = load_site(plan['site_file'])
        plan = {'data_dir': str(folder), 'coordinators': ('c1',), **plan}
        if plan.get('gateway'):
            skip_without(*GATEWAY_MODULES)
            plan['gateway_parameters'] = {'port': self.free_port(),
                                          **plan.get('gateway_parameters', {})}
            self.url = f'http://127.0.0.1:{plan["gateway_parameters"]["port"]}'
        if robots and isinstance(robots, int):
            self.plan = bringup.simulated_fleet(robots=robots, **{
                'truth_path': str(self.truth), 'simulation_time': True, **plan,
                'sim_parameters': {'load_s': 0.5, **plan.get('sim_parameters', {})}})
        else:
            self.plan = bringup.FleetPlan(robots=tuple(robots or ()), site_id=self.site.name,
                                          **plan)

    def __enter__(self):
        """Return the fleet."""
        return self

    def __exit__(self, *_):
        """End it."""
        self.close()

    def free_port(self):
        """Return the first of ten TCP ports. They go with the domain: no other test has them."""
        for port in self._ports:
            try:
                socket.create_server(('127.0.0.1', port)).close()
                return port
            except OSError:
                continue
        raise AssertionError(f'the TCP ports of domain {self.domain} are used up')

    def free_udp_port(self):
        """Return a UDP port of this domain's own, above those of DDS and the ephemeral ones."""
        return next(self._udp_ports)

    def start(self, *names):
        """Start processes by the names that `bringup` gives them, or all; return the fleet."""
        for spec in bringup.processes(self.plan):
            if not names or spec.name in names:
                self.run_spec(spec)
        return self

    def start_copy(self, name, as_name, **parameters):
        """Start a planned process under another name, with some parameters changed."""
        spec, = (spec for spec in bringup.processes(self.plan) if spec.name == name)
        return self.run_spec(replace(spec, name=as_name, node=spec.node_name,
                                     parameters={**spec.parameters, **parameters}))

    def run_spec(self, spec, source=None):
        """Start the process that a `bringup.ProcessSpec` describes, or `source` instead."""
        return self.run(spec.name, spec.executable,
                        spec.arguments(bringup.write_parameters(spec, self.folder)), source)

    def run(self, name, executable, arguments, source=None):
        """Start one of this package's executables; its output goes to a file."""
        return self._fork(name, f'robot_swarm_orch.nodes.{executable}', arguments, source)

    def _fork(self, name, module, arguments, source=None):
        if not self._forked:
            program = ('-m', module) if source is None else ('-c', source)
            return self.run_python(name, *program, *arguments)
        with open(self.folder / f'{name}.log', 'w') as log:
            self.processes[name] = ForkedProcess(module, arguments, self.environment, log,
                                                 source=source)
        return self.processes[name]

    def run_program(self, name, command, **options):
        """Start any command on the fleet's domain; `options` are those of Popen."""
        with open(self.folder / f'{name}.log', 'w') as log:
            self.processes[name] = subprocess.Popen(command, **{
                'env': self.environment, 'stdout': log, 'stderr': subprocess.STDOUT, **options})
        return self.processes[name]

    def run_python(self, name, *arguments, **options):
        """Start a Python interpreter."""
        return self.run_program(name, [sys.executable, *map(str, arguments)], **options)

    def start_cli(self, name, *words):
        """Start a `swarm` command that keeps running."""
        return self._fork(name, 'robot_swarm_orch.cli', words)

    def cli(self, *words):
        """Run a `swarm` command to its end; return a CompletedProcess."""
        with TemporaryFile('w+') as out, TemporaryFile('w+') as errors:
            process = ForkedProcess('robot_swarm_orch.cli', words, self.environment, out, errors)
            try:
                code = process.wait(2.0 * PATIENCE_S)
            finally:
                process.kill()
            out.seek(0)
            errors.seek(0)
            return subprocess.CompletedProcess(process.args, code, out.read(), errors.read())

    def swarm(self, *words, timeout_s=60.0):
        """Run a `swarm` command on the fleet's site; return (exit code, all of its output)."""
        done = self.cli(*words, '--site', self.site.name, '--timeout', timeout_s)
        return done.returncode, done.stdout + done.stderr

    @cached_property
    def watcher(self):
        """Return a client of the fleet, which is closed with it."""
        return Watcher(self)

    def until(self, holds, what, patience_s=PATIENCE_S):
        """Return `holds()` once it is true; else fail with `what`, a text or a function."""
        return until(holds, what, self, patience_s)

    def until_said(self, name, *words):
        """Wait until a process has written all of some words; return its output."""
        self.until(lambda: all(word in self.said(name) for word in words),
                   lambda: f'{name} says {words}, not:\n{self.said(name)}')
        return self.said(name)

    @cached_property
    def http(self):
        """Return an HTTP client for the gateway, which is closed with the fleet."""
        import httpx
        return httpx.Client(base_url=getattr(self, 'url', ''), timeout=PATIENCE_S, trust_env=False)

    def until_served(self, url, holds=lambda body: True, **request):
        """Request a URL or a path until it is served and its JSON or text holds; return that."""
        import httpx
        seen = None

        def look():
            nonlocal seen
            try:
                answer = self.http.get(url, **request)
            except httpx.TransportError as error:  # the server is starting
                seen = repr(error)
            else:
                seen = answer.json() if 'json' in answer.headers['content-type'] else answer.text
                if answer.status_code == 200 and holds(seen):
                    return True
            time.sleep(0.1)
            return False
        self.until(look, lambda: f'{url} last answered {seen}')
        return seen

    def until_robots_served(self, url='', **request):
        """Wait until a gateway shows all robots as automatic."""
        self.until_served(f'{url}/robots', lambda body: [
            one['mode'] for one in body['robots']] == ['automatic'] * len(self.plan.robots),
            **request)

    def until_led_by(self, coordinator):
        """Wait until a coordinator leads."""
        self.watcher.until(lambda: any(f'leader {coordinator}' in told.message
                                       for told in self.watcher.health.values()), 'it leads')

    @contextmanager
    def fast_forward(self):
        """Let simulation time run fast in a block; only for waiting on something that lasts."""
        if not self.plan.simulation_time:
            yield
            return
        self.watcher.command(Command.SPEED, FAST_FORWARD)
        yield
        self.watcher.command(Command.SPEED, self.plan.speed)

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
        """Send a signal and return the exit code, which is 1 if the shutdown took too long."""
        process = self.processes.pop(name)
        process.send_signal(number)
        return process.wait(PATIENCE_S)

    def close(self):
        """Kill everything that still runs; `end` is for tests of how a process ends."""
        for client in vars(self).keys() & {'watcher', 'http'}:
            vars(self).pop(client).close()
        for process in self.processes.values():
            process.kill()
        for process in self.processes.values():
            process.wait()


@contextmanager
def running(fleet):
    """Start a fleet and give it out; end all of it with the block."""
    with fleet:
        fleet.start()
        yield fleet


class Watcher:
    """A node that hears the fleet and hands in orders."""

    def __init__(self, fleet):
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
        self.clock = SteadyClock()
        if fleet.plan.simulation_time:
            self.clock = ObserverClock(self.node, self.endpoints, self.wire)
            self._control = self.endpoints.outlet(self.node, topics.SIMULATION_CONTROL)
        self.reports, self.statuses, self.health = {}, {}, {}
        self._clients = {}

    def until(self, holds, what, again=None, patience_s=PATIENCE_S):
        """Return `holds()` once it is true, calling `again()` each second; else fail by name."""
        next_s = 0.0

        def look():
            nonlocal next_s
            self.hear()
            found = holds()
            if not found and again is not None and time.monotonic() >= next_s:
                next_s = time.monotonic() + 1.0
                again()
            return found
        return until(look, lambda: (
            f'{what}; last heard: {self.reports} '
            f'{({order: heard[-1] for order, heard in self.statuses.items()})}'),
            self.fleet, patience_s)

    def hear(self):
        """Take in what was said."""
        self.clock.poll()
        self.wire.set_time(self.clock.ros_ns())
        for msg in self._reports.all():
            report = self.wire.read_report(msg)
            self.reports[report.robot] = report
        for msg in self._statuses.all():
            status = self.wire.read_status(msg)
            self.statuses.setdefault(status.order_id, []).append(status)
        for msg in self._health.all():
            for status in msg.status:
                self.health[status.name] = status

    def now_s(self):
        """Return the fleet's ROS time [s]."""
        self.until(lambda: not self.fleet.plan.simulation_time or self.clock.simulation,
                   "the simulator's clock is received")
        return 1e-9 * self.clock.ros_ns()

    def until_joined(self, robots=None):
        """Wait until so many robots, or all of the plan, are automatic; return the watcher."""
        modes = [Mode.AUTOMATIC] * (robots or len(self.fleet.plan.robots))
        self.until(lambda: [report.mode for report in self.reports.values()] == modes,
                   'all robots have joined')
        return self

    def state(self, order_id):
        """Return the latest state of an order, None before its first."""
        return self.statuses[order_id][-1].state if order_id in self.statuses else None

    def ended(self, order_id):
        """Return whether an order has ended, whichever way."""
        return any(status.state in ENDED for status in self.statuses.get(order_id, ()))

    def submit(self, *orders):
        """Publish orders until each is answered."""
        self.until(lambda: all(order.order_id in self.statuses for order in orders),
                   'the orders are answered', lambda: self._send(orders))

    def carry_out(self, *orders):
        """Publish orders and wait until they are done; a repeated order is answered again."""
        with self.fleet.fast_forward():
            self.until(lambda: all(self.ended(order.order_id) for order in orders),
                       'the orders have ended', lambda: self._send(orders))
        for order in orders:
            assert self.state(order.order_id) == OrderState.DONE, self.statuses[order.order_id]

    def _send(self, orders):
        for order in orders:
            self.orders.send(self.wire.write_order(order))

    def command(self, command, value=0.0):
        """Command the simulator's clock, and wait for its confirmation."""
        control = Control(command, value, next(_REQUEST_IDS))
        self.until(lambda: self.clock.simulation
                   and self.clock.simulation.request_id == control.request_id,
                   f'{command!r} is confirmed', lambda: self._control.send(write_control(control)))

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

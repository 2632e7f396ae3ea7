# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The disks of three coordinators are filled and freed in turn while orders come in over HTTP.

Each coordinator has a tmpfs for its data, its ROS log and its standard output. Its disk is first
filled to below the reserve at which the event log pauses, then completely. The leader goes first.
"""

import base64
from contextlib import ExitStack
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
import json
import os
from threading import Thread
import time
from urllib.request import Request, urlopen

from free_domains import free_domain
import pytest
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import free_ports, get, HOST
from robot_swarm_orch.operations import bringup
from robot_swarm_orch.operations.bringup.supervisor import module_command, Supervisor
from small_disks import fill, free, SmallDisks
import yaml

COORDINATORS = ('c1', 'c2', 'c3')
DISK_MIB, LOW_MIB = 300, 100  # the event log leaves 256 MiB to the Raft log
ROBOTS, OPEN_ORDERS, PATIENCE_S = 4, 8, 120.0
EVENTS = {'order.accepted', 'order.assigned', 'order.done'}
# Each robot has two stations next to its parking place, and gets only orders between them:
# trips are short, and robots never meet on the single lane that joins the cells.
SITE = {
    'name': 'cells', 'zone_size_m': 100.0,
    'nodes': {f'{name}{cell}': [12 * cell + x, y] for cell in range(ROBOTS)
              for name, x, y in (('p', 0, 0), ('a', 2, 0), ('b', 4, 0), ('w', 0, 2))},
    'edges': [[f'{one}{cell}', f'{other}{cell}'] for cell in range(ROBOTS)
              for one, other in ('pa', 'ab', 'pw')]
    + [[f'b{cell - 1}', f'p{cell}'] for cell in range(1, ROBOTS)],
    'places': {f'{kind}_{name}{cell}': [kind, f'{name}{cell}'] for cell in range(ROBOTS)
               for kind, name in (('parking', 'w'), ('station', 'a'), ('station', 'b'))},
}


class Receiver(ThreadingHTTPServer):
    """A webhook endpoint on loopback that keeps every body."""

    def __init__(self):
        self.bodies = bodies = []

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self):  # noqa: N802 - named by http.server
                bodies.append(json.loads(self.rfile.read(int(self.headers['Content-Length']))))
                self.send_response(204)
                self.end_headers()

            def log_message(self, *_):
                pass

        super().__init__((HOST, 0), Handler)
        Thread(target=self.serve_forever, daemon=True).start()

    def types_of(self, order_id):
        return {body['type'] for body in list(self.bodies)
                if body['data'].get('order_id') == order_id}


class Trial:
    """The fleet, its disks, and a client that keeps some orders open."""

    def __init__(self, folder, stack):
        (folder / 'site.yaml').write_text(yaml.safe_dump(SITE))
        self.receiver = stack.enter_context(Receiver())
        stack.callback(self.receiver.shutdown)
        hooks = folder / 'webhooks.yaml'
        hooks.touch(0o600)
        hooks.write_text(json.dumps({'wms': {
            'url': f'http://{HOST}:{self.receiver.server_port}/',
            'secret': f'whsec_{base64.b64encode(bytes(32)).decode()}'}}))
        self.port, *metrics_ports = free_ports(4)
        self._metrics_ports = dict(zip(COORDINATORS, metrics_ports))
        plan = bringup.simulated_fleet(
            str(folder / 'site.yaml'), ROBOTS, data_dir=str(folder / 'data'), gateway=True,
            log_format='json', sim_parameters={'load_s': 0.2},
            coordinator_parameters={'snapshot_entries': 50},
            gateway_parameters={'port': self.port, 'webhooks_file': str(hooks),
                                'webhooks_dir': str(folder / 'webhooks')})
        self._mounts = {name: folder / 'data' / f'coordinator_{name}' for name in COORDINATORS}
        self._disks = SmallDisks(list(self._mounts.values()), DISK_MIB)
        stack.callback(self._disks.close)
        self.supervisor = Supervisor(
            map(self._with_metrics, bringup.processes(plan)), folder,
            bringup.one_host_environment(os.environ, free_domain()), self._command)
        stack.callback(self.supervisor.stop)
        self.supervisor.start()
        self.accepted, self.is_ordering = [], False

    def _with_metrics(self, spec):
        port = self._metrics_ports.get(spec.parameters.get('node_id'))
        return replace(spec, parameters={**spec.parameters, 'metrics_port': port or 0})

    def _command(self, spec, parameter_file):
        command = module_command(spec, parameter_file)
        if spec.kind != 'coordinator':
            return command
        return self._disks.inside([
            'sh', '-c', 'export ROS_LOG_DIR="$0/ros"; exec "$@" >> "$0/output" 2>&1',
            str(self._mounts[spec.parameters['node_id']]), *command])

    def disk(self, name):
        return self._disks.path(self._mounts[name])

    def metric(self, name, metric):
        """Return a value of a coordinator's Prometheus endpoint, None if it has none now."""
        try:
            with urlopen(f'http://{HOST}:{self._metrics_ports[name]}/metrics', timeout=5) as page:
                lines = page.read().decode().splitlines()
        except OSError:
            return None
        return next((float(line.split()[-1]) for line in lines
                     if line.startswith(f'robot_swarm_{metric}')), None)

    def done(self):
        return {body['data']['order_id'] for body in list(self.receiver.bodies)
                if body['type'] == 'order.done'}

    def order(self):
        """Submit the next order; without an answer the next call repeats it."""
        number = len(self.accepted)
        cell, (pick, drop) = number % ROBOTS, ('ab', 'ba')[number // ROBOTS % 2]
        body = {'order_id': f'o{number}', 'kind': 'move', 'pick': f'station_{pick}{cell}',
                'drop': f'station_{drop}{cell}', 'robot': f'r{cell + 1:03d}'}
        try:
            urlopen(Request(f'http://{HOST}:{self.port}/orders', json.dumps(body).encode(),
                            {'Content-Type': 'application/json'}), timeout=10.0).close()
        except OSError as error:
            assert getattr(error, 'code', 503) in (429, 503, 504), error.read()
        else:
            self.accepted.append(body['order_id'])

    def until(self, holds, what):
        """Keep orders coming until something holds; no process may end meanwhile."""
        end_s = time.monotonic() + PATIENCE_S
        while not holds():
            self.supervisor.check()
            assert time.monotonic() < end_s, (
                f'not within {PATIENCE_S:g} s: {what}; not reported as done: '
                f'{sorted(set(self.accepted) - self.done())}')
            if self.is_ordering and len(self.accepted) - len(self.done()) < OPEN_ORDERS:
                self.order()
            time.sleep(0.1)
        print(f'{time.strftime("%X")} {what} ({len(self.done())} orders done)')

    def until_more_are_done(self, what):
        count = len(self.done()) + ROBOTS
        self.until(lambda: len(self.done()) >= count, f'orders are done {what}')

    def listed_as_done(self):
        _, page = get(self.port, '/orders?state=done&limit=500')
        return page and {order['order_id'] for order in page['orders']}


@pytest.mark.dds
@pytest.mark.real_time
@pytest.mark.tier('rotation')
def test_no_process_ends_and_nothing_is_lost_while_each_disk_is_filled_and_freed(tmp_path):
    with ExitStack() as stack:
        trial = Trial(tmp_path, stack)
        trial.until(lambda: any((tmp_path / 'webhooks').glob('*.json')), 'webhooks are ready')
        trial.is_ordering = True
        trial.until_more_are_done('on empty disks')
        waiting = list(COORDINATORS)
        while waiting:
            name = max(waiting, key=lambda one: trial.metric(one, 'consensus_is_leader') or 0)
            waiting.remove(name)
            fill(trial.disk(name), LOW_MIB << 20)
            trial.until_more_are_done(f'while {name} is low on space')
            done = trial.done()
            trial.until(lambda: done <= (trial.listed_as_done() or set()), 'they are listed')
            fill(trial.disk(name))
            trial.until(lambda: trial.metric(name, 'log_refused') == 1, f'{name} cannot write')
            trial.until_more_are_done(f'while the disk of {name} is full')
            free(trial.disk(name))
            index = max(trial.metric(one, 'consensus_commit_index') or 0 for one in COORDINATORS)
            trial.until(lambda: trial.metric(name, 'log_refused') == 0 and (
                trial.metric(name, 'consensus_commit_index') or 0) >= index, f'{name} caught up')
            trial.until(lambda: b'disk_recovered' in (trial.disk(name) / 'output').read_bytes(),
                        f'{name} logs again')
        trial.is_ordering = False
        accepted = set(trial.accepted)
        trial.until(lambda: trial.done() >= accepted, 'each order has its last webhook')
        trial.until(lambda: (trial.listed_as_done() or set()) >= accepted, 'each order is listed')
        assert not [body for body in trial.receiver.bodies if body['type'] == 'gap']
        assert not {order: EVENTS - trial.receiver.types_of(order) for order in accepted
                    if EVENTS - trial.receiver.types_of(order)}
        trial.supervisor.check()

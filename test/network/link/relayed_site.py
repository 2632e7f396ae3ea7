# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A signed fleet of real processes whose robots use two relays, with a tap on their link."""

from dataclasses import replace
from itertools import count
import json
import os
from selectors import DefaultSelector, EVENT_READ
import socket
import struct
from threading import Event, Thread

from fleet_rig import LANE, PATIENT
from robot_swarm_orch.network.link.quality import LinkState, read_peers
from robot_swarm_orch.operations import bringup
from robot_swarm_orch.types import Order, OrderKind, Reason

ROBOTS, RELAYS = ('r001', 'r002'), {'relay_a': 'c1', 'relay_b': 'c2'}
SITE = {**LANE, 'nodes': {**LANE['nodes'], 'q': [2, -2]}, 'edges': [*LANE['edges'], ['q', 'a']],
        'places': {**LANE['places'], 'park_2': ['parking', 'q']}}


class Tap:
    """Forwards the datagrams between robots and some local ports, and keeps them."""

    def __init__(self, ports):
        self.datagrams, self._selector, self._ending = [], DefaultSelector(), Event()
        self.ports = [self._open(None, ('127.0.0.1', port)).getsockname()[1] for port in ports]
        self._thread = Thread(target=self._forward)
        self._thread.start()

    def _open(self, through, to):
        udp = socket.socket(type=socket.SOCK_DGRAM)
        udp.bind(('127.0.0.1', 0))
        self._selector.register(udp, EVENT_READ, (through, to))
        return udp

    def _forward(self):
        of_robots = {}
        while not self._ending.is_set():
            for (udp, _, _, (through, to)), _ in self._selector.select(0.1):
                data, sender = udp.recvfrom(2048)
                self.datagrams.append(data)
                if through is None and (udp, sender) not in of_robots:
                    of_robots[udp, sender] = self._open(udp, sender)
                (through or of_robots[udp, sender]).sendto(data, to)

    def close(self):
        self._ending.set()
        self._thread.join()
        for key in self._selector.get_map().values():
            key.fileobj.close()
        self._selector.close()


class Site:
    """Coordinators and two relays on one ROS domain, and two robots on another."""

    def __init__(self, new_fleet, keys, voters):
        self.wired, self.floor = (
            new_fleet(2, SITE, simulation_time=False, fleet_keys=keys, coordinators=voters,
                      coordinator_parameters=PATIENT) for _ in range(2))
        for side in (self.wired, self.floor):
            side.environment.update(NUMBA_DISABLE_JIT='1', SWARM_KEYS=f'{keys}/tester.key')
        self.watcher, self._numbers = self.wired.watcher, count()
        ports = {name: self.wired.free_udp_port() for name in RELAYS}
        self.tap = Tap(ports.values())
        self.specs = {one.name: one for one in bringup.processes(self.wired.plan)
                      if one.executable == 'coordinator_node'}
        for name, port in ports.items():
            self.specs[name] = bringup.ProcessSpec(name, 'relay_node', '/', parameters={
                'node_id': RELAYS[name], 'relay_address': '127.0.0.1', 'relay_port': port,
                'site_file': self.wired.plan.site_file, 'fleet_keys': keys})
        edge, = (one for one in bringup.processes(self.floor.plan)
                 if one.executable == 'edge_node')
        shared = {key: value for key, value in edge.parameters.items() if key != 'frame_groups'}
        for robot in ROBOTS:
            self.specs[robot] = replace(edge, name=robot, parameters={
                **shared, 'robots': [robot],
                'relays': [f'127.0.0.1:{port}' for port in self.tap.ports]})

    def start(self, release, names):
        """Start all nodes, and those that are named from the sources in a folder."""
        self.floor.start('sim')
        for name in self.specs:
            self.start_node(name, release if name in names else None)
        self.watcher.until_joined()

    def start_node(self, name, release=None):
        side, spec = self.floor if name in ROBOTS else self.wired, self.specs[name]
        if release is None:
            side.run_spec(spec)
            return
        path = os.pathsep.join((str(release), side.environment.get('PYTHONPATH', '')))
        side.run_python(name, '-m', f'robot_swarm_orch.nodes.{spec.executable}',
                        *spec.arguments(bringup.write_parameters(spec, side.folder)),
                        cwd=release, env={**side.environment, 'PYTHONPATH': path})

    def upgrade(self, name, meanwhile=lambda: None, **parameters):
        """Restart a node with this release, and wait until it works."""
        side, spec = self.floor if name in ROBOTS else self.wired, self.specs[name]
        side.end(name)
        meanwhile()
        self.watcher.hear()
        self.watcher.health.clear()
        side.run_spec(replace(spec, parameters={**spec.parameters, **parameters}))
        self.watcher.until(lambda: self.value(spec.node_name, 'metrics'), f'{name} is back')
        self.until_links(r001=LinkState.CONNECTED, r002=LinkState.CONNECTED)

    def value(self, node, key):
        return next((pair.value for name, status in self.watcher.health.items()
                     if name.endswith(f'/{node}') for pair in status.values if pair.key == key),
                    None)

    def until_links(self, **states):
        self.watcher.until(lambda: all(states == {
            robot: peer.state for robot, peer in read_peers(self.value(relay, 'links')).items()}
            for relay in RELAYS), f'both relays report {states}')

    def stopped(self):
        """Return the robots whose next report has an emergency stop."""
        self.watcher.hear()
        self.watcher.reports.clear()
        self.watcher.until(lambda: len(self.watcher.reports) == len(ROBOTS), 'all report')
        return {robot for robot, one in self.watcher.reports.items() if one.emergency_stop}

    def estop(self, *words, then):
        code, output = self.wired.swarm('estop', *words)
        assert code == 0, output
        self.watcher.until(lambda: self.stopped() == set(then), f'{then} are stopped')

    def lease_stops(self, robot):
        self.watcher.health.clear()
        metrics = self.watcher.until(lambda: self.value(robot, 'metrics'), 'it reports')
        return json.loads(metrics)['counters'].get(f'stops.{Reason.LEASE.name}', 0)

    def submit(self):
        order = Order(f'order_{next(self._numbers)}', '', OrderKind.MOVE, 'shelf', 'desk')
        self.watcher.submit(order)
        return order

    def readable(self, order):
        """Finish an order; return what the recorded datagrams give away."""
        self.watcher.carry_out(order)
        poses = [struct.pack(form, one.pose.x_m, one.pose.y_m) for form in ('<2f', '<2d')
                 for one in self.watcher.reports.values()]
        capture = b''.join(self.tap.datagrams)
        return {kind for kind, texts in (('order', [order.order_id.encode()]), ('pose', poses),
                                         ('place', [b'shelf\0', b'desk\0']))
                if any(text in capture for text in texts)}

    def doctor(self):
        return self.wired.swarm('doctor', timeout_s=8.0)[1]

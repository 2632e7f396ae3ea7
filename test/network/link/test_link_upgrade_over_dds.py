# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A fleet of d0985428 with keys and relays is upgraded, while a tap records its link."""

from contextlib import closing
from dataclasses import replace
from itertools import count
import json
import os
from selectors import DefaultSelector, EVENT_READ
import socket
import struct
from threading import Event, Thread
import time

from earlier_code import check_out
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import LANE, PATIENT, VOTERS  # noqa: E402,I100
from robot_swarm_orch.network.link.quality import LinkState, read_peers  # noqa: E402
from robot_swarm_orch.network.security.key_authority import found  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind, Reason  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]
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
        ports = {name: self.wired.free_port() for name in RELAYS}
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
        for name, spec in self.specs.items():
            side = self.floor if name in ROBOTS else self.wired
            if name not in names:
                side.run_spec(spec)
                continue
            path = os.pathsep.join((str(release), side.environment.get('PYTHONPATH', '')))
            side.run_python(name, '-m', f'robot_swarm_orch.nodes.{spec.executable}',
                            *spec.arguments(bringup.write_parameters(spec, side.folder)),
                            cwd=release, env={**side.environment, 'PYTHONPATH': path})
        self.watcher.until_joined()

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


@pytest.fixture(scope='module')
def old(tmp_path_factory):
    folder = tmp_path_factory.mktemp('d0985428')
    check_out('d0985428', folder)
    return folder


@pytest.fixture
def authority(tmp_path):
    made = found(tmp_path / 'keys', SITE['name'])
    for role, names in {'coordinator': VOTERS, 'robot': ROBOTS, 'device': ['sim'],
                        'operator': ['tester']}.items():
        made.issue(role, names)
    return made


def test_a_rolling_upgrade_stops_no_robot_and_loses_no_stop(new_fleet, old, authority):
    site = Site(new_fleet, str(authority.folder), VOTERS)
    with closing(site.tap):
        site.start(old, site.specs)
        site.estop('r002', then=['r002'])
        order = site.submit()
        for name in [name for name in site.specs if name not in ROBOTS]:
            site.upgrade(name)
            assert site.stopped() == {'r002'}
        site.watcher.carry_out(order)
        assert not site.lease_stops('r002')
        site.upgrade('r002')
        assert site.stopped() == {'r002'}
        site.estop(then=ROBOTS)
        site.estop('--release', then=['r002'])
        site.estop('--release', 'r002', then=[])
        assert not site.lease_stops('r001')
        site.upgrade('r001', lambda: site.wired.swarm('estop', 'r001', timeout_s=8.0))
        site.watcher.until(lambda: site.stopped() == {'r001'}, 'it gets the stop that it missed')
        site.estop('--release', 'r001', then=[])
        assert not site.wired.exits() + site.floor.exits()


def test_upgraded_robots_hide_their_work_and_lose_the_link_with_their_key(
        new_fleet, old, authority):
    site = Site(new_fleet, str(authority.folder), ('c1',))
    with closing(site.tap):
        site.start(old, ROBOTS)
        order = site.submit()
        site.wired.until(lambda: 'without encryption: r001, r002' in site.doctor(), site.doctor)
        assert site.readable(order) == {'order', 'place', 'pose'}
        for robot in ROBOTS:
            site.upgrade(robot)
        site.upgrade('relay_a', require_encryption=True)
        site.tap.datagrams.clear()
        order = site.submit()
        site.upgrade('relay_b', require_encryption=True)
        findings = site.wired.until(lambda: 'Links: 2 of 2' in (text := site.doctor()) and text,
                                    site.doctor)
        assert '2 of 2 up, 2 encrypted' in findings
        assert 'without encryption' not in findings and not site.readable(order)
        assert not any(map(site.lease_stops, ROBOTS))
        authority.revoke(['r002'], time.time())
        site.until_links(r001=LinkState.CONNECTED, r002=LinkState.WRONG_KEY)
        site.floor.until_said('r002', 'the keys do not match')
        assert not site.wired.exits() + site.floor.exits()

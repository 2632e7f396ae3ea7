# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
An installed fleet whose power, links, addresses and clocks are switched one by one.

    with ColdSite(tmp_path, servers=3, on_relays=['r001'], on_dds=['r002']) as site:
        site.commission()
        site.cut_power()
        site.bring_up(Part('c2', 'power'))
"""

import json
from pathlib import Path
import shutil
import struct
import subprocess
from typing import NamedTuple

from installed_site import InstalledSite, Machine, PASSWORD, ROOT
import pytest
from robot_swarm_orch.evaluation.demo.namespaces import LINK, PREFIX_BITS
from robot_swarm_orch.operations.insight.machine import participants_by_domain, udp_ports

PLACES = {'in_1': (2.0, 0.0), 'out_1': (4.0, 0.0), 'in_2': (2.0, 2.0), 'out_2': (0.0, 2.0)}
_PARKED = {'r001': ('park_1', -2.0, 0.0, 0.0), 'r002': ('park_2', 6.0, 2.0, 3.1415)}
_SITE = """
name: plant
nodes: {a: [0, 0], b: [2, 0], c: [4, 0], d: [4, 2], e: [2, 2], f: [0, 2], p: [-2, 0], q: [6, 2]}
edges: [[a, b, oneway], [b, c, oneway], [c, d, oneway], [d, e, oneway], [e, f, oneway],
        [f, a, oneway], [a, p], [d, q]]
places: {in_1: [station, b], out_1: [station, c], in_2: [station, e], out_2: [station, f],
         park_1: [parking, p], park_2: [parking, q]}
"""
_TRUTH, _OFFSET, _CLOCK = 'var/lib/fleet/truth.json', 'etc/clock_offset', 'opt/machine_clock.so'
_IRRELEVANT = {'docker0': '172.17.0.1/16', 'usb0': '192.168.7.2/24'}
_CSRF = 'X-CSRF-Token'
_BASE_UNIT = f"""
[Service]
User=fleet
EnvironmentFile=/etc/fleet/fleet.env
Environment=ROS_LOG_DIR=/tmp FASTDDS_BUILTIN_TRANSPORTS=UDPv4?non_blocking=true
ExecStart=/bin/bash -c 'source "$$ROS_SETUP" && exec python3 "$$@"' base \\
  {ROOT}/test/deploy/lifting_base.py /{_TRUTH} --ros-args --remap __ns:=/${{ROBOT_ID}}
[Install]
WantedBy=multi-user.target
"""


class Part(NamedTuple):
    """What comes up on a machine: 'power', 'link', 'address', 'clock', or an interface."""

    machine: str
    kind: str


class ColdSite(InstalledSite):
    """Robots `on_dds` use no relays. Each has a lift, and a base that needs the watchdog."""

    site_text = _SITE

    def __init__(self, folder, servers, on_relays=(), on_dds=(), machine_type=Machine):
        self.machine_type = machine_type
        self.robots, self._on_dds = (*on_relays, *on_dds), on_dds
        self._session, self._irrelevant = {}, []
        super().__init__(folder, servers, self.robots)

    def commission(self):
        """Start the fleet for the first time, and enroll its robots."""
        self.skip_unless_readable()
        if shutil.which('cc') is None:
            pytest.skip('no C compiler: apt install gcc')
        subprocess.run(['cc', '-shared', '-fPIC', '-O1', '-o', self.folder / 'clock.so',
                        Path(__file__).with_name('machine_clock.c'), '-ldl'], check=True)
        for name, machine in self.machines.items():
            shutil.copy(self.folder / 'clock.so', machine.root / _CLOCK)
            (machine.root / _OFFSET).write_bytes(bytes(8))
            with open(machine.root / 'opt/fleet/setup.bash', 'a') as setup:
                setup.write(f'export LD_PRELOAD=/{_CLOCK} CLOCK_OFFSET=/{_OFFSET}\n')
            if name in self.robots:
                self._equip(name, machine)
            elif name != 'c2':  # one action server is enough, and each costs CPU time
                machine.run('sed -i "/^Wants/s/ swarm-action.service//" '
                            '/etc/systemd/system/swarm-coordinator.service')
            machine.start()
        for robot in self.robots:
            self.until(lambda: ': done' in self.machines['c1'].run(
                f'swarm enrol {robot} {_PARKED[robot][0]} --timeout 60', None), f'{robot} joins')

    def _equip(self, name, machine):
        (machine.root / _TRUTH).write_text(json.dumps(
            {'pose': _PARKED[name][1:], 'carrying': False, 'lifts': [], 'starts_s': []}))
        (machine.root / 'etc/systemd/system/swarm-base.service').write_text(_BASE_UNIT)
        machine.run('systemctl --quiet enable swarm-base.service; '
                    'echo "    cmd_vel_watchdog: true" >> /etc/fleet/robot.yaml')
        if name in self._on_dds:
            machine.run('sed -i /relays:/d /etc/fleet/robot.yaml; '
                        'sed -i "/one_host/d; /_RANGE/d" /etc/fleet/fleet.env')

    # -- faults ---------------------------------------------------------------------------------

    def hold_drops(self):
        """Let no lift finish a drop before the power is cut, however late that is."""
        for robot in self.robots:
            (self.machines[robot].root / _TRUTH).with_suffix('.hold').touch()

    def cut_power(self):
        """End every process without warning, and take all links and addresses away."""
        for machine in self.machines.values():
            machine.cut_power()
        for name, machine in self.machines.items():
            (machine.root / _TRUTH).with_suffix('.hold').unlink(missing_ok=True)
            self.network.floor.ip(f'link set swarm-{name} down')
            machine.host.ip(f'addr flush dev {LINK}')
        while self._irrelevant:
            name, interface = self._irrelevant.pop()
            self.machines[name].host.ip(f'link del {interface}')

    def set_clock(self, name, error_s):
        """Step a machine's wall clock so that it is wrong by this much."""
        with open(self.machines[name].root / _OFFSET, 'r+b', buffering=0) as offset:
            offset.write(struct.pack('q', int(error_s * 1e9)))

    def bring_up(self, part):
        """Let one part of a machine come up; its clock does so by being corrected."""
        name, machine = part.machine, self.machines[part.machine]
        if part.kind == 'power':
            machine.start()
        elif part.kind == 'link':
            self.network.floor.ip(f'link set swarm-{name} up')
        elif part.kind == 'address':
            machine.host.ip(f'addr add {self.network.addresses[name]}/{PREFIX_BITS} dev {LINK}',
                            f'route add default dev {LINK}')
        elif part.kind == 'clock':
            self.set_clock(name, 0.0)
        else:
            self._irrelevant.append(part)
            machine.host.ip(f'link add {part.kind} type veth peer name {part.kind}-end',
                            f'addr add {_IRRELEVANT[part.kind]} dev {part.kind}',
                            f'link set {part.kind}-end up', f'link set {part.kind} up')

    # -- observations ---------------------------------------------------------------------------

    def has_started_dds(self, name):
        """Return whether all processes of a machine that has power have looked at its network."""
        machine = self.machines[name]
        with machine.host.inside():
            ports = udp_ports(Path('/proc/thread-self/net'))
        running = sum(participants_by_domain(ports).values())
        has_companion = name in (*self.robots, 'c2')  # watchdog, or action server
        return running >= len(machine.enabled()) + has_companion

    def until(self, condition, what):
        """Wait for a condition; on a failure, show what the fleet waits for."""
        try:
            return super().until(condition, what)
        except AssertionError:
            for words in ('coordinators', *(f'why {robot}' for robot in self.robots)):
                self.machines['c1'].run(f'swarm {words}', None)
            for name, machine in self.machines.items():
                print(name, machine.log()[-4000:], sep='\n')
            raise

    def restarts(self):
        """Return how often nodes have restarted by themselves."""
        return sum(one.log().count('restarting: ') for one in self.machines.values())

    def truth(self, robot):
        """Return what `lifting_base.py` has recorded."""
        return json.loads((self.machines[robot].root / _TRUTH).read_text())

    def request(self, method, path, **options):
        """Send a request as the administrator, who signs in for the next one if it gets 401."""
        answer = self.http(method, path, headers=self._session, **options)
        if answer.status_code == 401:
            cookies = self.http('POST', '/v1/session',
                                json={'name': 'admin', 'password': PASSWORD}).cookies
            self._session = {'Cookie': '; '.join(map('='.join, cookies.items()))}
            self._session[_CSRF] = self.http(
                'GET', '/v1/robots', headers=self._session).headers.get(_CSRF, '')
        return answer

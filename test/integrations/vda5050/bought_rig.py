# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A fleet of real processes with robots of its own and vehicles that others wrote, and a real broker.

`.ci/vda5050` installs the vehicles (vda-5050-lib, of npm); the broker is mosquitto.
"""

from dataclasses import replace
import json
from pathlib import Path
import shutil
import sys

import yaml

sys.path.append(str(Path(__file__).resolve().parents[2] / 'nodes'))  # a script uses this module
from fleet_rig import Fleet, PATIENT  # noqa: E402,I100

HERE = Path(__file__).resolve().parent
MODULES = HERE.parents[2] / '.swarm' / 'vda5050' / 'node_modules'
# Debian has it where only root's path leads.
MOSQUITTO = shutil.which('mosquitto') or shutil.which('mosquitto', path='/usr/sbin')


class BoughtFleet(Fleet):
    """Robots of our own, r001 and so on, and after them the bought ones."""

    def __init__(self, folder, robots=1, bought=1, **more):
        """Prepare; nothing runs yet."""
        super().__init__(folder, robots, simulation_time=False, **more)
        self.port = self.free_port()
        places = self.site.place_robots(robots + bought)[robots:]
        self.bought = tuple(robot for robot, _ in places)
        self.vehicles = [
            {'serial': robot, 'x': float(self.site.xy[node][0]),
             'y': float(self.site.xy[node][1]), 'theta': 0.0, 'map': self.site.name,
             'node': self.site.node_names[node]}
            for robot, node in places]
        (folder / 'vehicles.json').write_text(json.dumps(self.vehicles))
        (folder / 'vehicles.yaml').write_text(yaml.safe_dump({
            'all': {'manufacturer': 'RobotCompany', 'version': '2.0',
                    'parameters': ['stationType=floor', 'loadType=EPAL']},
            'vehicles': [{'robot': robot, 'serial_number': robot} for robot in self.bought]}))
        self.plan = replace(
            self.plan, vda5050=True,
            robot_parameters={'odometry_stale_s': 3.0, 'scan_stale_s': 3.0},
            coordinator_parameters={**PATIENT, 'enrol_count': robots + bought},
            vda5050_parameters={'vehicles_file': str(folder / 'vehicles.yaml'),
                                'broker_port': self.port,
                                'yaw_rate_radps': 6.0})  # these turn in no time

    def start(self, *names):
        """Start everything, the broker first."""
        if not names:
            self.start_broker()
            self.run_program('vehicles', [
                'node', str(HERE / 'bought' / 'vehicles.js'), f'mqtt://127.0.0.1:{self.port}',
                str(self.folder / 'vehicles.json')])
        super().start(*names)

    def start_broker(self):
        """Start the broker; it keeps nothing from its last run."""
        self.run_program('broker', [MOSQUITTO, '-p', str(self.port)])

    def run_program(self, name, command):
        """Start a program that is none of ours; what it says goes to a file."""
        return super().run_program(name, command, env={
            'NODE_PATH': str(MODULES), 'PATH': '/usr/local/bin:/usr/bin:/bin'})

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench vda5050`: virtual vehicles work for a fleet through a real broker."""

import json
from pathlib import Path
import shutil
import sys

from robot_swarm_orch.evaluation.benchmarks.catalog import VdaOptions
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import FleetClient, Rig
from robot_swarm_orch.evaluation.benchmarks.harness import free_ports, running
from robot_swarm_orch.evaluation.benchmarks.services.vda5050 import vda_report
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.evaluation.demo.observation import Observation
from robot_swarm_orch.site.model import robot_ids
from robot_swarm_orch.util.documents import Document

_WARM_S = 20.0
# Consensus is measured elsewhere: here the leader stays, however busy the machine is.
_PATIENT = {'election_min_s': 1.0, 'election_max_s': 2.0, 'lease_s': 8.0, 'robot_silent_s': 20.0}


def build_report(options: VdaOptions, folder: Path) -> Document:
    """Return the figures of a span in which all vehicles are under way."""
    mosquitto = shutil.which('mosquitto') or shutil.which('mosquitto', path='/usr/sbin')
    if mosquitto is None:
        raise BenchFailed('mosquitto is missing: apt install mosquitto')
    (port,), robots, vehicles = free_ports(1), robot_ids(options.vehicles), folder / 'fleet.yaml'
    vehicles.write_text(json.dumps({
        'all': {'manufacturer': 'bench', 'version': '2.1'},
        'vehicles': [{'robot': robot, 'serial_number': robot} for robot in robots]}), 'utf-8')
    virtual = [sys.executable, '-m', 'robot_swarm_orch.nodes.vda5050.virtual_fleet', str(vehicles),
               '--broker-port', str(port)]
    rig = Rig(folder, coordinator={**_PATIENT, 'enrol_count': options.vehicles},
              coordinators=('c1',), vda5050=True,
              vda5050_parameters={'vehicles_file': str(vehicles), 'broker_port': port})
    with running([mosquitto, '-p', str(port)], rig.run / 'logs' / 'mosquitto.log'), \
            running(virtual, rig.run / 'logs' / 'vehicles.log'), rig, \
            FleetClient(rig, Observation(rig.site, robots), options.seed) as fleet:
        fleet.wait_until_ready()
        fleet.go_on(_WARM_S)
        before, done = fleet.metrics('vda5050'), len(fleet.desk.done_s)
        fleet.go_on(options.span_s)
        return vda_report(fleet.metrics('vda5050').since(before), len(fleet.desk.done_s) - done,
                          len(fleet.watch.holds.violations), options)

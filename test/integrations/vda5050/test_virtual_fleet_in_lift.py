# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A virtual vehicle shares a lift with a simulated robot, over DDS and a real MQTT broker."""

from dataclasses import replace
from pathlib import Path

import pytest
import yaml

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('paho.mqtt', reason='paho-mqtt is not installed')
from bought_rig import MOSQUITTO  # noqa: E402,I100
from fleet_rig import Fleet, PATIENT  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind, OrderState  # noqa: E402
from test_vehicles_in_scenarios import TWO_FLOORS  # noqa: E402

pytestmark = [pytest.mark.dds, pytest.mark.tier('commit'),
              pytest.mark.skipif(MOSQUITTO is None, reason='mosquitto is not installed')]


@pytest.mark.tier('rotation')
def test_a_vehicle_and_a_robot_change_floors(tmp_path):
    vehicles = tmp_path / 'vehicles.yaml'
    vehicles.write_text(yaml.safe_dump({'vehicles': [{
        'robot': 'r002', 'manufacturer': 'KIT', 'serial_number': '1', 'version': '2.1',
        'maps': [{'level': 'ground'}, {'level': 'upper'}]}]}))
    with Fleet(tmp_path, 1, TWO_FLOORS, simulation_time=False) as fleet:
        port = fleet.free_port()
        fleet.plan = replace(
            fleet.plan, vda5050=True,
            robot_parameters={'odometry_stale_s': 3.0, 'scan_stale_s': 3.0},
            coordinator_parameters={**PATIENT, 'enrol_count': 2},
            vda5050_parameters={'vehicles_file': str(vehicles), 'broker_port': port,
                                'speed_mps': 2.0})  # more than its factsheet allows
        fleet.run_program('broker', [MOSQUITTO, '-p', str(port)])
        fleet.run_python('vehicles', '-m', 'robot_swarm_orch.nodes.vda5050.virtual_fleet',
                         vehicles, '--site', fleet.plan.site_file, '--broker-port', port,
                         '--at', 'r002=park_1')
        watcher = fleet.start().watcher.until_joined(2)
        watcher.submit(Order('up', '', OrderKind.GO, '', 'station_1', robot='r001'),
                       Order('down', '', OrderKind.GO, '', 'station_0', robot='r002'))
        watcher.until(lambda: watcher.state('up') == watcher.state('down') == OrderState.DONE,
                      'both have changed floors', patience_s=300.0)
        assert watcher.reports['r002'].pose.y_m < 10.0 < watcher.reports['r001'].pose.y_m
        assert Path(fleet.plan.data_dir, 'robots', 'r002.pause').is_file()

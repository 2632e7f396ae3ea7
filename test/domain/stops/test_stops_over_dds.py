# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Stops and releases between real processes, by the commands that the manual gives."""

from contextlib import closing
import json

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import PATIENT, running, Watcher  # noqa: E402,I100
from rclpy.qos import DurabilityPolicy, QoSProfile  # noqa: E402
from robot_swarm_orch.msg import EmergencyStop  # noqa: E402
from stop_rig import StopFleet  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]


@pytest.fixture(scope='module')
def fleet(tmp_path_factory):
    with running(StopFleet(tmp_path_factory.mktemp('stops'), 2,
                           simulation_time=False, coordinator_parameters=PATIENT)) as made:
        yield made


@pytest.fixture
def watcher(fleet):
    with closing(Watcher(fleet)) as made:
        yield made.until_joined()


def until_stopped(watcher, *robots):
    watcher.reports.clear()
    watcher.until(lambda: {name: report.emergency_stop for name, report in watcher.reports.items()}
                  == {name: name in robots for name in watcher.fleet.robots},
                  f'exactly {robots} are stopped')


def test_releasing_the_fleet_leaves_a_robot_that_was_stopped_on_its_own(fleet, watcher):
    assert fleet.estop('--reason', 'drill')[0] == 0
    assert fleet.estop('r002', '--reason', 'repair')[0] == 0
    status, said = fleet.estop('--release')
    assert status == 0 and '2 of 2 robots confirm' in said, said
    assert 'stop of r002' in said and 'swarm estop --release r002' in said
    until_stopped(watcher, 'r002')
    listed = json.loads(fleet.estop('--list', '--json')[1])
    assert [(one['scope'], one['robots'], one['reason']) for one in listed] == [
        ('robot', ['r002'], 'repair')]
    assert fleet.estop('--release', 'r002', '--only', listed[0]['id'])[0] == 0
    until_stopped(watcher)


@pytest.mark.parametrize('robots', [(), ('r002',)], ids=['all', 'one'])
def test_a_stop_without_a_site_goes_to_the_only_site_that_runs(fleet, watcher, robots):
    done = fleet.cli('estop', *robots, '--timeout', 30)
    assert done.returncode == 0 and '--site ring' in done.stdout, done
    until_stopped(watcher, *robots or fleet.robots)
    assert fleet.estop('--release', *robots)[0] == 0
    until_stopped(watcher)


def test_one_message_stops_a_robot_that_starts_later_and_no_history_releases_it(fleet, watcher):
    fleet.end(fleet.edge_names[1])
    fleet.publish_once()
    watcher.until(lambda: watcher.reports['r001'].emergency_stop, 'r001 is stopped')
    status, said = fleet.estop(timeout_s=5)
    assert status == 1 and 'of 2 robots confirm' in said and 'r002' in said, said
    watcher.until(lambda: (fleet.folder / 'coordinator_c1' / 'stops.journal').exists(),
                  'c1 has stored it')
    for name in (fleet.edge_names[0], *fleet.coordinator_names):
        fleet.end(name)
    # Published while nobody runs, so that all who start get it out of the publisher's history.
    old = watcher.node.create_publisher(
        EmergencyStop, '/fleet/ring/emergency_stop',
        QoSProfile(depth=10, durability=DurabilityPolicy.TRANSIENT_LOCAL))
    watcher.until(lambda: not old.get_subscription_count(), 'all subscribers are gone')
    old.publish(EmergencyStop(site_id='ring', source='last week', seq=2, active=False))
    fleet.start(fleet.edge_names[1], *fleet.coordinator_names)
    watcher.reports.clear()
    watcher.until(lambda: old.get_subscription_count() == 4 and 'r002' in watcher.reports
                  and watcher.reports['r002'].emergency_stop, 'r002 has the stop from c1')
    fleet.start(fleet.edge_names[0])
    until_stopped(watcher, 'r001', 'r002')
    assert len(json.loads(fleet.estop('--list', '--json')[1])) == 2
    old.publish(EmergencyStop(site_id='ring', source='today', seq=3, active=False))
    until_stopped(watcher)


def test_a_restarted_panel_stops_again_and_the_earlier_release_does_not_end_that(fleet, watcher):
    topic, ends = '/fleet/ring/emergency_stop', None
    for _ in range(2):
        panel = watcher.node.create_publisher(EmergencyStop, topic, 10)
        watcher.until(lambda: panel.get_subscription_count() == 3, 'all have discovered the panel')
        panel.publish(EmergencyStop(source='panel', seq=1, active=True))
        if ends is not None:
            panel.publish(EmergencyStop(site_id='ring', source='admin', seq=1, ends=ends))
        until_stopped(watcher, 'r001', 'r002')
        ends = [one['id'] for one in json.loads(fleet.estop('--list', '--json')[1])]
        assert ends
        watcher.node.destroy_publisher(panel)
    assert fleet.estop('--release')[0] == 0
    until_stopped(watcher)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real nodes that end by a fault of the program, and what `swarm doctor` says of them."""

import json
import signal

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import PATIENCE_S  # noqa: E402,I100
from robot_swarm_orch.cli import main  # noqa: E402
from robot_swarm_orch.cli.verbs import insight_verbs  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

BROKEN = """
import sys
from robot_swarm_orch.nodes.coordinator_node import CoordinatorNode
from robot_swarm_orch.nodes.process.running import run

class Broken(CoordinatorNode):
    def health(self):
        self.event_log.event('about_to_break', 'error', order_id='o1')
        raise RuntimeError('cannot reach amqp://fleet:hunter2@10.0.0.5')

sys.exit(run(Broken, sys.argv))
"""


def test_a_coordinator_that_aborts_and_one_that_raises_are_named_by_the_doctor(
        new_fleet, monkeypatch, capsys):
    fleet = new_fleet(0).start()
    fleet.until_led_by('c1')
    assert fleet.end('coordinator_c1', signal.SIGABRT) == -signal.SIGABRT
    broken = fleet.run_python('broken', '-c', BROKEN, '--ros-args', '-r', '__node:=coordinator_c1',
                              '--params-file', fleet.folder / 'coordinator_c1.yaml')
    assert broken.wait(PATIENCE_S) == 4, fleet.said('broken')
    reports = [json.loads(path.read_text()) for path in sorted(
        (fleet.folder / 'coordinator_c1' / 'crashes').iterdir())]
    assert [report['what'].partition(':')[0] for report in reports] == [
        'Fatal Python error', 'RuntimeError']
    aborted, raised = reports
    assert aborted['state']['counters']['consensus_term'] >= 1
    assert 'fleet_state' in aborted['state']
    assert any('about_to_break' in line for line in raised['log'])
    assert 'hunter2' not in json.dumps(raised) and 'in health' in raised['trace']
    monkeypatch.setattr(insight_verbs, 'elsewhere', lambda *_: {})  # other tests' domains
    main(['doctor', '--site', 'ring', '--json', '--timeout', '0.1', '--data',
          str(fleet.folder / 'coordinator_c1')])
    checks = json.loads(capsys.readouterr().out)['checks']
    finding, = next(check['findings'] for check in checks if check['name'] == 'crashes')
    assert 'the latest of 2 crashes: RuntimeError' in finding['text'], finding

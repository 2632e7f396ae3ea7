# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real processes record a stop, and a restarted coordinator explains it."""

import json
from math import dist
import signal

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import LANE  # noqa: E402,I100
from robot_swarm_orch.nodes.messages.standstill_wire import read_page  # noqa: E402
from robot_swarm_orch.srv import GetStandstills  # noqa: E402
from robot_swarm_orch.types import EmergencyStop  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]


def test_a_stop_is_explained_after_the_coordinator_was_killed(new_fleet):
    fleet = new_fleet(1, LANE).start()
    watcher = fleet.watcher
    watcher.until_joined()
    message = watcher.wire.write_stop(EmergencyStop('tester', 1, True, 'spill'))
    watcher.until(lambda: watcher.reports['r001'].emergency_stop, 'the robot has stopped',
                  lambda: watcher.stops.send(message))
    stop, = watcher.until(lambda: read_page(watcher.wire, watcher.call(
        GetStandstills, f'/fleet/{fleet.site.name}/get_standstills',
        GetStandstills.Request(causes=['emergency_stop']))).stops, 'the stop is on record')
    fleet.end('coordinator_c1', signal.SIGKILL)
    fleet.start('coordinator_c1')
    code, printed = fleet.swarm('why', 'r001', '--at', stop.begin_ms / 1000 + 0.5, '--json')
    assert code == 0, printed
    told, pose = json.loads(printed)['robots'][0]['stop'], watcher.reports['r001'].pose
    assert told['cause'] == 'emergency_stop' and 'tester' in told['detail']
    assert dist((told['x_m'], told['y_m']), (pose.x_m, pose.y_m)) < 0.5

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The payload node that the manual shows does what the page asks of one."""

from math import nan
from pathlib import Path
import re
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
import rclpy  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.edge.journal import MemoryJournal  # noqa: E402
from robot_swarm_orch.edge.reservation.lease import LeaseClock  # noqa: E402
from robot_swarm_orch.edge.task_runner import TaskRunner  # noqa: E402
from robot_swarm_orch.nodes.messages.robot_wire import (  # noqa: E402
    read_load_reading, write_load_request)
from robot_swarm_orch.types import (  # noqa: E402
    Command, CommandKind, Lease, LoadAction, LoadRequest, LoadStatus, Outcome)
from std_msgs.msg import Header  # noqa: E402

PAGE = Path(__file__).resolve().parents[2] / 'docs' / 'how_to' / 'write_a_plugin.md'


class Forks:
    """Hardware that does nothing until a test lets it end."""

    def __init__(self):
        self.started, self.stops, self.done, self.is_held = [], 0, None, False

    def start(self, action, done):
        self.started.append(action)
        self.done = done

    def stop(self):
        self.stops += 1
        return True

    def hold(self):
        self.is_held = True

    def resume(self):
        self.is_held = False

    def load_switch(self):
        return False

    def weigh(self):
        return nan


@pytest.fixture
def rig():
    """Return the page's node on forks, and a robot's task runner that talks to it."""
    code = re.search(r'```python\n(from rclpy.*?)```', PAGE.read_text('utf-8'), re.DOTALL)[1]
    names = {}
    exec(compile(code, str(PAGE), 'exec'), names)
    rclpy.init()
    forks = Forks()
    node = names['MyForks'](forks)
    clock = LeaseClock('r1', 0)
    clock.sent(5, 0.0)
    clock.hear(Lease(1, 'c1', 1, 60.0, (('r1', 5),)))
    runner = TaskRunner('r1', RobotConfig(), MemoryJournal(), clock, 7)
    node.state.robot_id = 'r1'

    def tell(seq, kind, now_s, **fields):
        command = Command('r1', 7, f'c{seq}', '', 1, seq, 5, 20.0, kind, 4, **fields)
        return runner.hear(command, now_s, 4, True)

    def turn(now_s):
        """Pass requests and answers on, and return how the open command ended."""
        request = runner.load_request(now_s)
        if request is not None:
            node.on_command(write_load_request(request, 'r1', Header()))
        return runner.step(now_s, 4, read_load_reading(node.state, 'r1'))
    yield SimpleNamespace(node=node, forks=forks, runner=runner, tell=tell, turn=turn)
    node.destroy_node()
    rclpy.shutdown()


def test_a_charge_that_is_cancelled_ends(rig):
    """It has no other end while the battery is not full."""
    rig.tell(1, CommandKind.CHARGE, 1.0)
    assert rig.turn(1.0) is None and len(rig.forks.started) == 1
    rig.tell(2, CommandKind.CANCEL, 2.0, target_seq=1)
    ack = rig.turn(2.0)
    assert (ack.outcome, ack.reason) == (Outcome.FAILED, 'cancelled')
    assert rig.forks.stops == 1
    rig.forks.done(False)
    assert rig.node.state.status == rig.node.state.STATUS_CANCELLED


def test_an_action_is_started_once_however_often_and_late_it_is_asked_for(rig):
    """A copy of the last but one may still be on its way."""
    requests = []
    for seq in (1, 2):
        rig.tell(seq, CommandKind.PICK, 1.0 * seq)
        request = write_load_request(rig.runner.load_request(1.0 * seq), 'r1', Header())
        requests.append(request)
        for _ in range(3):
            rig.node.on_command(request)
        rig.forks.done(True)
        assert rig.turn(1.0 * seq).outcome == Outcome.DONE
    rig.node.on_command(requests[0])
    assert len(rig.forks.started) == 2 and rig.node.state.action_id == 'c2'


def test_a_paused_action_holds_its_forks_until_it_is_resumed(rig):
    rig.tell(1, CommandKind.PICK, 1.0)
    rig.turn(1.0)
    for action, status in ((LoadAction.PAUSE, LoadStatus.PAUSED),
                           (LoadAction.RESUME, LoadStatus.RUNNING)):
        rig.node.on_command(write_load_request(LoadRequest('c1', action), 'r1', Header()))
        assert read_load_reading(rig.node.state, 'r1').status == status
        assert rig.forks.is_held == (status == LoadStatus.PAUSED) and rig.turn(2.0) is None

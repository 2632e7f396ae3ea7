# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm estop` with robots that obey, or do not, and names as people type them in a hurry."""

import asyncio
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.cli import parser  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402,I100
from robot_swarm_orch.nodes.client.fleet_verbs import send_stop  # noqa: E402
from robot_swarm_orch.nodes.process.clock import SteadyClock  # noqa: E402


class Client:
    """A fleet of r001 to r003, of which r003 does not obey; r009 is off."""

    site_id, node, is_paused = 'ring', None, False

    def __init__(self):
        self.port, self.said, self._listener = self, [], None
        self.clock = SteadyClock()
        self.radio = SimpleNamespace(listeners=lambda robot: 1)

    def listen(self, listener):
        self._listener = listener

    def want_reports(self, wanted):
        pass

    def wait(self, for_s):
        for robot in ('r001', 'r002', 'r003'):
            self._listener.hear_report(SimpleNamespace(robot=robot))

    def run(self, asked):
        return asyncio.run(asked)

    def machine_ns(self):
        return 1

    async def stop(self, act, robot, patience_s):
        self.said.append((robot, act.active))
        self.wait(patience_s)
        await asyncio.sleep(0.001)
        obeys = {'r001': True, 'r002': True, 'r003': False, 'r009': None}
        return {robot: obeys.get(robot)} if robot else obeys


def stop(*words):
    """Return (exit status, who was told) of a command line."""
    client = Client()
    options = parser().parse_args(['estop', '--timeout', '0.05', *words])
    return send_stop(client, options), list(dict.fromkeys(robot for robot, _ in client.said))


@pytest.mark.parametrize('words, status, told, says', [
    ('r001 r002', 0, ['r001', 'r002'], 'stopped: r001, r002; 2 of 2 robots'),
    ('--robot r001 r002 --release', 0, ['r001', 'r002'], 'released: r001, r002; 2 of 2 robots'),
    ('R1 r002', 0, ['R1', 'r002'], "'R1' is not heard, so r001 is stopped"),
    ('1', 0, ['r001'], 'stopped: r001'),
    ('r001 r009', 1, ['r001', 'r009'], 'r009 is not heard'),
    ('r001 r003', 1, ['r001', 'r003'], 'but not r003'),
    ('', 1, [''], 'stopped: all robots of ring; 2 of 3 robots')])
def test_all_that_are_named_are_told_at_once_and_who_does_not_obey_is_named(
        words, status, told, says, capsys):
    found = stop(*words.split())
    said = capsys.readouterr().out
    assert says in said
    assert found[0] == status and found[1][:len(told)] == told, (found, said)


def test_a_release_of_what_is_no_robot_releases_nobody():
    with pytest.raises(ConfigError, match='is no robot id'):
        stop('r001', '???', '--release')

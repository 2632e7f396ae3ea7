# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A node restarts for a new address only while it is cut off, and if a restart undoes nothing."""

from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from input_rig import InputRig  # noqa: E402,I100
from rclpy.serialization import serialize_message  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.process import network_watch  # noqa: E402
from robot_swarm_orch.nodes.process.network_watch import (  # noqa: E402
    CUT_OFF_S, NetworkWatch, PERIOD_S, SETTLED_S)
from robot_swarm_orch.nodes.robot.body_host import BodyHost  # noqa: E402
from robot_swarm_orch.nodes.robot.ros_bases import RosBases  # noqa: E402
from robot_swarm_orch.util.network_state import Address  # noqa: E402
from std_msgs.msg import Bool  # noqa: E402

WIRED, DOCKER = Address('10.0.0.11', 'eth0', 2), Address('172.17.0.1', 'docker0', 3)


class Rig:
    """A watch in virtual time, on a node that began with `WIRED`."""

    role, site_id, wire = 'coordinator', 'hall', Wire('hall')

    def __init__(self, monkeypatch):
        self.now_s, self.leases, self.obstacle, self.follows = 0.0, [], '', False
        inbox = SimpleNamespace(all_raw=lambda: self.leases)
        for name, value in {
                'time': SimpleNamespace(monotonic=lambda: self.now_s),
                'Thread': lambda **_: SimpleNamespace(start=lambda: None),
                'Endpoints': lambda *_: SimpleNamespace(tap=lambda *_: inbox)}.items():
            monkeypatch.setattr(network_watch, name, value)
        self.watch = NetworkWatch(self, None, frozenset([WIRED]))

    def has_contact(self):
        return self.follows

    def why_not_restart(self):
        return self.obstacle

    def run(self, for_s, network, robots=None):
        """Return the first reason to restart. robots: those in the leases; None: no leader."""
        self.watch._current = frozenset(network)
        self.leases = [] if robots is None else [
            serialize_message(topics.LEASE.message(robots=robots))]
        for _ in range(round(for_s / PERIOD_S)):
            self.now_s += PERIOD_S
            if reason := self.watch.why_restart():
                return reason
        return ''


@pytest.fixture
def rig(monkeypatch):
    return Rig(monkeypatch)


@pytest.mark.parametrize('robots', [None, []])
@pytest.mark.parametrize('new', [DOCKER, WIRED._replace(interface_index=7), 'server'])
def test_a_node_that_is_cut_off_restarts_for_anything_new(rig, new, robots):
    assert rig.run(PERIOD_S, [WIRED, new], robots).startswith(f'{new} came up')


def test_a_link_that_goes_and_returns_is_no_reason(rig):
    assert not rig.run(60.0, []) and not rig.run(60.0, [WIRED])


def test_a_working_fleet_is_not_disturbed_even_by_an_election(rig):
    rig.run(SETTLED_S + PERIOD_S, [WIRED], ['r001'])
    assert not rig.run(60.0, [WIRED, DOCKER], ['r001'])
    assert not rig.run(CUT_OFF_S - 2 * PERIOD_S, [WIRED, DOCKER])
    assert not rig.run(60.0, [WIRED, DOCKER], ['r001'])
    assert rig.run(CUT_OFF_S, [WIRED, DOCKER])


def test_robots_that_come_with_the_new_address_do_not_hide_it(rig):
    rig.run(PERIOD_S, [WIRED], ['r001'])
    assert rig.run(PERIOD_S, [WIRED, DOCKER], ['r001'])


def test_a_follower_stays_without_robots(rig):
    rig.follows = True
    rig.run(SETTLED_S + PERIOD_S, [WIRED], [])
    assert not rig.run(60.0, [WIRED, DOCKER], [])


def test_a_node_warns_while_a_restart_would_undo_something(rig):
    rig.obstacle = 'it is deactivated'
    assert not rig.run(60.0, [WIRED, DOCKER])
    (_, warning), = rig.watch.troubles
    assert '172.17.0.1 on docker0' in warning and 'while it is deactivated' in warning
    rig.obstacle = ''
    assert rig.run(PERIOD_S, [WIRED, DOCKER]) and not rig.watch.troubles


def test_a_robot_does_not_restart_while_a_person_drives_it(monkeypatch):
    monkeypatch.setattr(BodyHost, 'why_not_restart', lambda _: '')
    robot, host = InputRig(), object.__new__(RosBases)
    host._hosted = [robot.hosted]
    for is_on, obstacle in ((True, 'r1 is switched to manual mode'), (False, '')):
        robot.say('manual', Bool(data=is_on))
        robot.run(0.5)
        assert host.why_not_restart() == obstacle

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A node under Nav2's lifecycle manager keeps the bond that the manager waits for."""

import sys
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from lifecycle_msgs.srv import ChangeState  # noqa: E402,I100
from robot_swarm_orch.nodes.process.bond import bond_of  # noqa: E402

from fleet_rig import Fleet, Watcher  # noqa: E402,I100

CONFIGURE, ACTIVATE, DEACTIVATE = 1, 3, 4


class Host:
    """A node that keeps what is published, and lets a test turn its timer."""

    def __init__(self):
        self.said, self.beat = [], None

    def get_name(self):
        return 'edge'

    def get_clock(self):
        return SimpleNamespace(now=lambda: SimpleNamespace(to_msg=lambda: 'now'))

    def create_publisher(self, kind, topic, depth):
        assert topic == 'bond', 'relative: the manager stands in the same namespace'
        return SimpleNamespace(publish=lambda msg: self.said.append((msg.id, msg.active)))

    def create_timer(self, period_s, beat, clock):
        self.beat = beat

    def destroy_timer(self, timer):
        self.beat = None

    def destroy_publisher(self, outlet):
        pass


def test_heartbeats_begin_at_once_and_end_with_a_word(monkeypatch):
    """The manager gives a node that it has activated 2 s, and else calls it failed."""
    status = type('Status', (), {'__init__': lambda self, **fields: self.__dict__.update(
        fields, header=SimpleNamespace())})
    monkeypatch.setitem(sys.modules, 'bond', SimpleNamespace())
    monkeypatch.setitem(sys.modules, 'bond.msg', SimpleNamespace(Status=status))
    host = Host()
    bond = bond_of(host, None)
    assert host.said == [('edge', True)]
    host.beat()
    bond.end()
    assert host.said == [('edge', True), ('edge', True), ('edge', False)] and host.beat is None


@pytest.mark.dds
@pytest.mark.real_time
def test_the_manager_hears_an_active_node_and_no_other(tmp_path):
    bond = pytest.importorskip('bond.msg', reason='bond comes with Nav2, not with the wheels')
    fleet, heard = Fleet(tmp_path, robots=0), []
    watcher = Watcher(fleet)
    try:
        fleet.run('edge', 'edge_node', [
            '--ros-args', '-r', '__ns:=/r001', '-r', '__node:=edge', '-p', 'pose_source:=pose',
            '-p', 'autostart:=false'])
        watcher.node.create_subscription(bond.Status, '/r001/bond', heard.append, 100)

        def change(step):
            request = ChangeState.Request()
            request.transition.id = step
            assert watcher.call(ChangeState, '/r001/edge/change_state', request).success

        def listen():
            watcher.executor.add_node(watcher.node)
            watcher.executor.spin_once(timeout_sec=0.05)
            watcher.executor.remove_node(watcher.node)
            return heard
        change(CONFIGURE)
        assert not listen()
        change(ACTIVATE)
        watcher.until(lambda: len(listen()) > 2, 'heartbeats')
        assert {(word.id, word.active) for word in heard} == {('edge', True)}
        change(DEACTIVATE)
        watcher.until(lambda: not listen()[-1].active, 'a farewell')
    finally:
        watcher.close()
        fleet.close()

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The simulator leaves TF to another node on request."""

from unittest.mock import MagicMock

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('tf2_msgs', reason='tf2_msgs is missing: run ./swarm setup')
from robot_swarm_orch.config import RobotConfig  # noqa: E402,I100
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.simulation.robot_frames import FleetFrames  # noqa: E402
from robot_swarm_orch.nodes.simulation.settings import SimParams  # noqa: E402
from robot_swarm_orch.sim.world import World  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402

TF = [topics.TF, topics.TF_STATIC, topics.ROBOT_TF, topics.ROBOT_TF_STATIC]


@pytest.mark.parametrize('publish_tf', (True, False))
def test_only_the_tf_topics_are_switched_off(publish_tf):
    site = load_site({'nodes': {'a': [0, 0], 'b': [4, 0]}, 'edges': [['a', 'b']]})
    host = MagicMock()
    FleetFrames(host, [MagicMock()], World(site, [('r001', 0)], RobotConfig()),
                SimParams(publish_tf=publish_tf))
    opened = {call.args[1].key for call in host.endpoints.outlet.call_args_list}
    assert opened == {topic.key for topic in (
        topics.ROBOT_DESCRIPTION, topics.JOINT_STATES, *TF * publish_tf)}

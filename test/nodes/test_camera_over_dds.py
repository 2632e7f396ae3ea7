# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A simulated camera and a real edge process on real DDS: a pallet stops the robot for a while."""

import json

import pytest

pytest.importorskip('rclpy', reason='rclpy is not installed')
pytest.importorskip('onnxruntime', reason='onnxruntime is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.operations.bringup import default_site_file  # noqa: E402
from robot_swarm_orch.perception.onnx_runtime import LANE_MODEL  # noqa: E402
from robot_swarm_orch.sim.hardware.cameras import Camera, NoPicture  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind, Reason  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

GO_ON_S = 25.0


@pytest.fixture
def drawing():
    """Skip where nothing can be drawn."""
    try:
        Camera(load_site(default_site_file())).close()
    except NoPicture as error:
        pytest.skip(str(error)[:200])


def test_a_robot_stops_before_a_pallet_that_only_its_camera_sees(new_fleet, drawing):
    """It waits in front of it with reason DETECTION, touches nothing, and ends its order after."""
    # On the street from d to f, which the order leads along, until GO_ON_S have passed.
    fleet = new_fleet(1, robot_parameters={'camera': True, 'speed_mps': 1.0}, sim_parameters={
        'camera_frames_per_s': 10.0, 'obstacles': [f'6.0 3.6 0.4 pallet 0 {GO_ON_S}']})
    watcher, order = fleet.watcher, Order('o1', 't1', OrderKind.GO, '', 'desk')
    detections = watcher.endpoints.inbox(watcher.node, topics.DETECTIONS.of_a_robot, robot='r001')
    # The pallet's time runs from the start of the simulator, so the others start before it.
    fleet.start('coordinator_c1', 'edge')
    watcher.until(lambda: {'coordinator_c1', 'edge'} <= set(watcher.node.get_node_names()),
                  'both are up')
    fleet.start('sim')
    watcher.until_joined().submit(order)
    watcher.until(lambda: watcher.reports['r001'].safety == Reason.DETECTION
                  and watcher.reports['r001'].speed_mps < 0.02, 'the robot stands before it')
    pose = watcher.reports['r001'].pose
    words = detections.all()
    watcher.carry_out(order)
    name = json.loads(LANE_MODEL.with_suffix('.json').read_text())['model']
    assert words and all(msg.robot_id == 'r001' and msg.model == name and msg.inference_time > 0.0
                         for msg in words)
    assert (pose.x_m - 6.0) ** 2 + (pose.y_m - 3.6) ** 2 > (0.75 + 0.4) ** 2
    assert not [event for event in fleet.events() if event.get('event') == 'touches']

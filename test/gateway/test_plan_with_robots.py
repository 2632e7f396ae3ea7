# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""POST /site/plan knows the fleet's robots, as the leader does."""

import json

from gateway_rig import GatewayRig


def test_a_change_that_leaves_no_lane_is_rejected_in_the_preview(tmp_path):
    rig = GatewayRig(tmp_path)
    try:
        answer = rig.call('POST', '/site/plan', json={'site': json.dumps(
            {'nodes': {'a': [500, 0], 'b': [504, 0]}, 'edges': [['a', 'b']]})})
    finally:
        rig.close()
    assert answer.status_code == 422 and 'leaves no lane' in answer.text, answer.text

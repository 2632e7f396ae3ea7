# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The simulation node, with a floor worker who follows the requests in a file."""

import json
from pathlib import Path

from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.nodes.sim_node import SimNode
from robot_swarm_orch.types import Pose


class SimWithWorker(SimNode):
    """Reads `by_hand.json` beside the ground truth, and deletes it when that is done."""

    def _step(self):
        path, world = Path(self._options.truth_path).with_name('by_hand.json'), self._world
        if path.exists():
            asked = json.loads(path.read_text())
            index = world.index_of[asked['robot']]
            if 'load_to' in asked and world.load(index).carrying:
                world.unload_by_hand(index, asked['load_to'])
            if 'xy' in asked:
                world.put(index, Pose(*asked['xy'], 0.0))
            path.unlink()
        super()._step()


if __name__ == '__main__':
    entry_point(SimWithWorker)()

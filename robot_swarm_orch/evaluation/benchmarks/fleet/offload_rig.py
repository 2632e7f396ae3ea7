# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
An edge node and a perception node on real DDS, with every camera image offloaded.

The rig plays the camera. In place of the perception node it may answer itself, late or with
nonsense. All that it says means that a person stands right before the robot: if the robot went by
it, its lane would be blocked.
"""

from pathlib import Path
import time
from typing import Callable, Dict, List, Tuple

import numpy as np
from robot_swarm_orch.evaluation.trials.demo_client import metrics_in
from robot_swarm_orch.msg import Detection, Detections, LookRequest
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.connection import Connection
from robot_swarm_orch.nodes.messages.camera_wire import write_image
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.wait_set import WaitSet
from robot_swarm_orch.operations.bringup import default_site_file, FleetPlan, processes
from robot_swarm_orch.operations.bringup.supervisor import Supervisor
from robot_swarm_orch.perception.onboard.offload_rules import Rule
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Image
from robot_swarm_orch.util.metrics import Metrics
from std_msgs.msg import Header

ROBOT, EDGE, PERCEPTION = 'r001', 'edge_r001', 'perception'
SLOW_S = 0.2
_PERIOD_S, _PICTURES = 0.1, 20
_RULES = 'rules: {always: {below: 1.0, deadline_s: %g}}\n'
_PERSON = {'label': 'person', 'confidence': 0.99, 'x_max': 320.0, 'y_max': 320.0,
           'distance': float('nan')}


def person(asked: LookRequest, **changes: object) -> Detections:
    """Return an answer that sees a person everywhere."""
    return Detections(**{'robot_id': asked.robot_id, 'seq': asked.seq, 'model': 'odd',
                         'detections': [Detection(**_PERSON)], **changes})


def garbage(asked: LookRequest) -> List[Detections]:
    """Return answers that make no sense, each in a way of its own."""
    return [
        person(asked, seq=asked.seq + 1), person(asked, robot_id='r999'),
        person(asked, robot_id='../x'), person(asked, inference_time=float('nan')),
        person(asked, model='m' * 1000),
        person(asked, detections=[Detection(**{**_PERSON, 'confidence': 7.0})]),
        person(asked, detections=[Detection(**{**_PERSON, 'x_max': float('inf')})]),
        person(asked, detections=[Detection(**{**_PERSON, 'x_max': -1.0})]),
        person(asked, detections=[Detection(**_PERSON)] * 1000)]


class OffloadRig(Connection):
    """Runs the processes and the camera; `answers`: 'none', 'slow', 'garbage' or 'prompt'."""

    def __init__(self, folder: Path, domain: int, environment: Dict[str, str],
                 deadline_s: float = Rule.deadline_s, camera_model: str = '',
                 **perception: object):
        """Prepare all of it, and start nothing. perception: parameters of that node."""
        folder.mkdir(parents=True, exist_ok=True)
        rules = folder / 'rules.yaml'
        rules.write_text(_RULES % deadline_s, encoding='utf-8')
        site = load_site(default_site_file())
        plan = FleetPlan(
            default_site_file(), str(folder), robots=(ROBOT,), coordinators=(), simulate=False,
            site_id=site.name, domain=domain, perception=True, perception_parameters=perception,
            robot_parameters={'camera': True},
            edge_parameters={'pose_source': 'pose', 'laser_from_tf': False, 'camera_offload': True,
                             'camera_offload_rules': str(rules), 'camera_model': camera_model})
        self.supervisor = Supervisor(processes(plan), folder, environment)
        super().__init__(Wire(site.name), 'camera', make_guard=lambda _: None,
                         make_clock=lambda *_: None, domain_id=domain)
        self._resources.callback(self.supervisor.stop)
        self._images = self.endpoints.outlet(self.node, topics.IMAGE.of_a_robot, robot=ROBOT)
        self._asked = self.endpoints.inbox(self.node, topics.LOOK_REQUEST)
        self._answers = self.endpoints.outlet(self.node, topics.LOOK_ANSWER, robot=ROBOT)
        self._health = self.endpoints.inbox(self.node, topics.DIAGNOSTICS)
        self._ears = WaitSet(self.node.context, [self._asked])
        rng = np.random.default_rng(1)  # an even floor: the lane model takes it for clear
        self.pictures = [rng.integers(112, 128, (120, 160, 3), np.uint8)
                         for _ in range(_PICTURES)]
        for picture in self.pictures:
            picture[:22] += 40  # a far wall; without any edge the camera would count as blind
        self._sent, self._due_s = 0, time.monotonic()
        self._later: List[Tuple[float, Detections]] = []
        self.answers = 'none'
        self.told: Dict[str, Metrics] = {}  # process -> its figures

    def start(self, patience_s: float) -> bool:
        """Start both, the robot once there is somebody to ask; return whether it was answered."""
        self.supervisor.start(PERCEPTION)
        self.go_on(patience_s, lambda: PERCEPTION in self.told)
        self.supervisor.start(EDGE)
        return self.go_on(patience_s, lambda: self.total('answered') > 0)

    def go_on(self, for_s: float, holds: Callable[[], bool] = lambda: False) -> bool:
        """Let the camera run for a while, or until `holds()`; return whether that held."""
        end_s = time.monotonic() + for_s
        while not holds():
            now_s = time.monotonic()
            if now_s >= end_s:
                return False
            if now_s >= self._due_s:
                self._due_s = max(self._due_s + _PERIOD_S, now_s)
                self._show()
            while self._later and self._later[0][0] <= now_s:
                self._answers.send(self._later.pop(0)[1])
            if self._ears.wait(min(0.01, max(0.0, self._due_s - now_s))):
                for msg in self._asked.all():
                    self._answer(msg)
            for name, _, metrics in metrics_in(*self._health.all()):
                self.told[name.replace(f'{ROBOT}/edge', EDGE)] = metrics
            self.supervisor.check()
        return True

    def total(self, result: str) -> float:
        """Return how many questions of the robot had a result so far."""
        return self.figure(f'offloads.{result}')

    def figure(self, name: str) -> float:
        """Return a counter of the robot's process, as it was told last."""
        return float(self.told.get(EDGE, Metrics()).counters.get(name, 0))

    def _show(self) -> None:
        """Send the next image."""
        self._sent += 1
        header = Header(stamp=self.node.get_clock().now().to_msg(), frame_id='camera')
        self._images.send(write_image(
            Image(self.pictures[self._sent % len(self.pictures)], 'rgb8', 0.0), header))

    def _answer(self, asked: LookRequest) -> None:
        """Answer in place of a perception node."""
        if self.answers == 'prompt':
            self._answers.send(person(asked))
        elif self.answers == 'slow':
            self._later.append((time.monotonic() + SLOW_S, person(asked)))
        elif self.answers == 'garbage':
            for msg in garbage(asked):
                self._answers.send(msg)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The perception node: runs offloaded inference for robots, with a larger model than theirs.

Robots never wait for it. What it cannot answer in time it leaves unanswered.
"""

import time
from typing import Dict, List, Tuple

from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.offload_wire import Answer, Asked, read_question, write_answer
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.polled_endpoints import Outlet
from robot_swarm_orch.nodes.process.pulse import Pulse
from robot_swarm_orch.nodes.process.rclpy_internals import Wakeup
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.nodes.process.wait_set import WaitSet
from robot_swarm_orch.perception.offload.inference import InferenceJob
from robot_swarm_orch.perception.offload.scheduler import Job, Scheduler
from robot_swarm_orch.perception.offload.settings import PerceptionParams
from robot_swarm_orch.perception.offload.workers import Done, LocalWorker, Workers
from robot_swarm_orch.perception.onboard.options import DetectorOptions

# How often it looks after itself while nobody asks [s].
PERIOD_S = 0.5
# What an answer takes from here to the robot [s].
WAY_BACK_S = 0.002
# So many robots are remembered, the ones that asked last.
ROBOTS_MAX = 1000


class PerceptionNode(Host):
    """The lifecycle host of one model and those who look with it."""

    def __init__(self) -> None:
        """Declare and check parameters; raises ConfigError."""
        super().__init__('perception')
        self._options = declare(self, PerceptionParams)
        self._eye = declare(self, DetectorOptions)

    def build(self) -> None:
        """Load the model, then open the topics."""
        self._bell = Wakeup(self.context)
        self._crew = self._make_crew()
        self.resources.callback(self._crew.close)
        self._placing = Scheduler(self._crew.workers, self._options.batch)
        self._given: Dict[int, List[Tuple[Asked, float]]] = {}  # by worker, with when it is due
        self._outlets: Dict[str, Outlet] = {}  # robot -> where it hears answers
        self._lost = 0
        self._took_s = self._allowed_s = 0.0  # for one picture, and by the last question
        self._asked_in = self.endpoints.inbox(self, topics.LOOK_REQUEST)
        self._took = self.metrics.histogram('look_s')
        ears = WaitSet(self.context, [self._asked_in], bell=self._bell)
        self.pulse = Pulse(PERIOD_S, self._hear, lambda: ears, self._hear)

    def _make_crew(self) -> Workers:
        """Return who looks: this process, or workers of a cluster."""
        options = self._options
        if not options.ray:
            return LocalWorker(options.model, self._eye)
        from robot_swarm_orch.perception.offload.ray_workers import RayWorkers
        return RayWorkers(self._eye, options, self._bell.ring)

    def _hear(self) -> None:
        """Take questions in, give them out, and send what is answered."""
        crew, placing = self._crew, self._placing
        if not self.active:
            self._asked_in.discard()
            return
        while True:
            self._take_in()
            for done in crew.ended():
                self._end(done)
            given = placing.next(time.monotonic())
            if given is None:
                break
            worker, self._given[given[0]] = given
            crew.start(worker, [asked.picture for asked, _ in self._given[worker]])
        self.metrics.set('looks.dropped', placing.dropped)

    def _take_in(self) -> None:
        """Let what has been asked wait for its turn."""
        for msg, told in self._asked_in.all_told():
            asked = self.wire.hear(read_question, msg)
            if asked is None:
                continue
            waited_s = max(0.0, 1e-9 * (time.time_ns() - told['received_timestamp']))
            due_s = time.monotonic() + asked.left_s - waited_s - WAY_BACK_S
            self._placing.put([Job(due_s, (asked, due_s))])
            self._allowed_s = asked.left_s
            self.metrics.count('looks.asked')

    def _end(self, done: Done) -> None:
        """Answer what a worker has looked at, as far as that is in time."""
        questions, now_s = self._given.pop(done.worker), time.monotonic()
        if done.looks is None:  # it gets nothing more
            self._lost += 1
            return
        self._placing.ended(done.worker, done.took_s, len(questions))
        self._took.observe(done.took_s)
        self._took_s = done.took_s / len(questions)
        for (asked, due_s), look in zip(questions, done.looks):
            if look is None:
                self.metrics.count('looks.unreadable')
            elif now_s > due_s:
                self.metrics.count('looks.late')
            else:
                self._answer(asked, look)

    def _answer(self, asked: Asked, look: InferenceJob) -> None:
        """Tell a robot what was seen."""
        outlet = self._outlets.pop(asked.robot, None) or self.endpoints.outlet(
            self, topics.LOOK_ANSWER, robot=asked.robot)
        self._outlets[asked.robot] = outlet  # the one that was used last is the last
        if len(self._outlets) > ROBOTS_MAX:
            self.endpoints.drop(self._outlets.pop(next(iter(self._outlets))))
        outlet.send(write_answer(
            Answer(asked.robot, asked.seq, self._crew.name, look.inference_s, look.seen),
            asked.header))
        self.metrics.count('looks.answered')

    def troubles(self) -> list:
        """Return a warning while the model is too slow for the robots' deadline."""
        if not (self.active and min(self._took_s, self._took.quantile(0.5) or 0.0)
                > self._allowed_s > 0.0):
            return []
        return [(1, f'{self._crew.name} takes {self._took_s:.2f} s for an image, but robots wait '
                 f'{self._allowed_s:.2f} s: set `deadline_s: {3.0 * self._took_s:.2f}` in their '
                 'camera_offload_rules')]

    def active_health(self) -> tuple:
        """Return who looks with which model."""
        workers = self._crew.workers
        if self._lost:
            return (2 if self._lost == workers else 1,
                    f'{self._lost} of {workers} workers are lost: restart the node')
        return 0, f'{self._crew.name}, {workers} worker{"s" * (workers > 1)}'


main = entry_point(PerceptionNode)

if __name__ == '__main__':
    main()

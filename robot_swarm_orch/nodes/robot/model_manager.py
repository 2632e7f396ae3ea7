# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which model the cameras of a process use during a rollout (`perception/model_rollout.py`).

Nothing of this is in a tick: words are heard twice a second, files come in a thread, and a robot
goes over to a model that is loaded and warm.
"""

from contextlib import suppress
from pathlib import Path
import time
from typing import Dict, Mapping, Optional, Union

from rclpy.node import Node
from robot_swarm_orch.errors import ConfigError, WireError
from robot_swarm_orch.network.security.file_signatures import check, read_keys
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.model_wire import (
    ModelWord, read_model_word, write_model_word)
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.robot.lane_camera import eye_of, LaneCamera
from robot_swarm_orch.nodes.robot.model_store import ModelStore
from robot_swarm_orch.operations.telemetry.event_log import WARNING
from robot_swarm_orch.perception.model_loading import load_model
from robot_swarm_orch.perception.model_rollout import (
    in_words, Model, name_of, Plan, read_plan, Rollout, Stage)
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.model_swap import ModelSwap, SwapCriteria
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.perception import LaneModel
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.error_messages import explained
from std_msgs.msg import String

PERIOD_S = 0.5
# What a robot does is told this often while it tries a model [s].
_TELL_S = 5.0


class ModelManager:
    """
    Hears plans, brings models to the cameras of some robots, and says what came of it.

    A plan counts if one of the keys has signed it.
    """

    def __init__(self, host: Host, node: Node, cameras: Mapping[str, LaneCamera],
                 own: Union[LaneModel, Detector], eye: DetectorOptions, folder: Path):
        """
        Go on as the folder has it; own: the model with which the cameras have started.

        host: a lifecycle host, with endpoints, metrics and event log. eye: of the robots.
        """
        self._host, self._cameras, self._own = host, cameras, own
        self._keys = read_keys(eye.camera_signers)
        self._in = host.endpoints.inbox(node, topics.MODELS)
        self._out = host.endpoints.outlet(node, topics.MODELS)
        self._store = ModelStore(folder, lambda path: load_model(path, eye))
        self._file = folder / 'rollout.json'
        self._uses: Dict[str, Optional[Model]] = dict.fromkeys(cameras)
        self._refused: Dict[str, str] = {}  # robot -> why it can't use what it should
        self.rollout: Optional[Rollout] = None
        self._word, self._tell_s = ModelWord(), 0.0
        self._told: Optional[ModelWord] = None
        self._is_unsaved = False
        if self._file.exists():
            host.wire.hear(self._take, String(data=self._file.read_text(errors='replace')))

    def step(self) -> None:
        """Do what is due."""
        now_s = time.monotonic()
        for msg in self._in.all():
            self._host.wire.hear(self._take, msg)
        if self.rollout is not None:
            if self._is_unsaved:
                with suppress(OSError):
                    self._write(self.rollout.plan)
            for robot, camera in self._cameras.items():
                self._lead(now_s, self.rollout, robot, camera)
        self._tell(now_s)

    def _take(self, msg: String) -> None:
        """Take in a word; WireError if it has a plan that none of the keys has signed."""
        word, known = read_model_word(msg), self.rollout
        if not word.plan:
            return
        with explained('String.models', ConfigError, ValueError, kind=WireError):
            plan = known.plan if known and word.plan == self._word.plan else read_plan(word.plan)
            if known is None or plan.number > known.plan.number:
                check(word.plan.encode(), word.signature, self._keys)
                if plan.site != self._host.site_id:
                    raise ConfigError(f'it is for the site {plan.site[:80]!r}')
                self._word, known = word, Rollout(plan)
        self._know(known.joined(Rollout(plan, word.said)))

    def _know(self, rollout: Rollout) -> None:
        """Go by what is known now, and keep it."""
        if rollout == self.rollout:
            return
        before, self.rollout = self.rollout, rollout
        self._word = ModelWord(self._word.plan, self._word.signature, dict(rollout.said))
        if before is None or before.plan != rollout.plan:
            self._refused.clear()
        try:
            self._write(rollout.plan)
        except OSError as error:  # `step` retries
            self._host.event_log.event('model_rollout_not_kept', WARNING, reason=str(error))
        self._host.metrics.set('model_undone', rollout.stage is Stage.UNDONE)
        self._host.event_log.event('model_rollout', reason=in_words(rollout))

    def _write(self, plan: Plan) -> None:
        """Keep what is known, and of the models those that may be needed."""
        self._is_unsaved = True
        self._file.parent.mkdir(parents=True, exist_ok=True)
        write_whole(self._file, write_model_word(self._word).data.encode())
        self._is_unsaved = False
        self._store.keep({model.digest for model in (plan.model, plan.before) if model})

    def _lead(self, now_s: float, rollout: Rollout, robot: str, camera: LaneCamera) -> None:
        """Bring a robot's camera to the model that it is to have, and hear how it does."""
        wanted = rollout.model_for(robot)
        if wanted != self._uses[robot]:
            if robot not in self._refused:
                self._go_over(now_s, rollout, robot, camera, wanted)
        elif wanted is not None and camera.eye.verdict is not None:
            if rollout.tries(robot):
                self._say(rollout, robot, camera.eye.verdict)
            elif camera.eye.verdict:
                self._refused[robot] = camera.eye.verdict

    def _go_over(self, now_s: float, rollout: Rollout, robot: str, camera: LaneCamera,
                 wanted: Optional[Model]) -> None:
        """Let a camera look with another model, once that is there."""
        plan, old = rollout.plan, camera.eye
        try:
            model = self._own if wanted is None else self._store.get(now_s, wanted)
            if model is None:
                return
            terms = SwapCriteria(plan.images, plan.may_differ, plan.may_be_late, camera.look_s)
            camera.eye = ModelSwap(eye_of(model, camera.config), getattr(old, 'in_charge', old),
                                   terms if rollout.tries(robot) else None)
        except ConfigError as error:
            self._refused[robot] = f'{name_of(wanted)} cannot be used: {error}'
            if rollout.tries(robot):
                self._say(rollout, robot, self._refused[robot])
            return
        self._uses[robot] = wanted
        self._host.metrics.count('model_changes')
        self._host.event_log.event('model_taken', robot_id=robot, model=name_of(wanted))

    def _say(self, rollout: Rollout, robot: str, why_not: str) -> None:
        """Say what came of a trial, once and for all."""
        if why_not:
            self._host.event_log.event('model_failed', WARNING, robot_id=robot, reason=why_not)
        self._know(rollout.with_word(robot, why_not))

    def _tell(self, now_s: float) -> None:
        """Tell all when something is new, and now and then how trials go."""
        word = ModelWord(self._word.plan, self._word.signature, self._word.said,
                         {robot: self._does(robot) for robot in self._cameras})
        is_new = self._told is None or (word.plan, word.said) != (
            self._told.plan, self._told.said)
        if is_new or word != self._told and now_s >= self._tell_s:
            self._told, self._tell_s = word, now_s + _TELL_S
            self._out.send(write_model_word(word))

    def _does(self, robot: str) -> str:
        """Return what a robot's camera looks with, in words."""
        rollout, uses = self.rollout, self._uses[robot]
        text = f'uses {name_of(uses)}'
        if rollout is None or robot in self._refused:
            return (self._refused.get(robot) or text)[:200]
        if rollout.model_for(robot) != uses:
            return f'{text}; {self._store.trouble or "loading another model"}'[:200]
        trial = self._cameras[robot].eye
        return f'testing {name_of(uses)}: {trial.in_words()}' if rollout.tries(robot) else text

    def troubles(self) -> list:
        """Return (level, sentence) of what a person has to see to."""
        found = [f'{robot}: {why}' for robot, why in self._refused.items()]
        rollout = self.rollout
        if rollout is not None and any(rollout.said.get(robot) for robot in self._cameras):
            found.append(in_words(rollout))
        return [(1, text) for text in [*found, self._store.trouble] if text]

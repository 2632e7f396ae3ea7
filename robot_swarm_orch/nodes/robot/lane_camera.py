# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One robot's camera in an edge process: image topic in, what to make of the lane out."""

from concurrent.futures import Future, wait
from dataclasses import replace
from math import inf
from pathlib import Path
from time import monotonic, perf_counter
from typing import Any, List, NamedTuple, Optional, Sequence, Union

from builtin_interfaces.msg import Time
from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.camera_wire import (
    Frame, read_compressed_frame, read_frame, write_detections)
from robot_swarm_orch.nodes.robot.assumptions import OF_CAMERA_LENS, OF_CAMERA_POSE
from robot_swarm_orch.nodes.robot.camera_calibration import Calibration, Locate
from robot_swarm_orch.nodes.robot.depth_camera import DepthCamera
from robot_swarm_orch.nodes.robot.inference_thread import thread_of
from robot_swarm_orch.nodes.robot.uncertain_frames import UncertainFrames
from robot_swarm_orch.perception.onboard.cpu_budget import CpuBudget
from robot_swarm_orch.perception.onboard.depth import DepthObstacles
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.frozen_images import why_blind
from robot_swarm_orch.perception.onboard.ground_projection import Geometry
from robot_swarm_orch.perception.onboard.lane_guard import LaneGuard
from robot_swarm_orch.perception.onboard.model_fallback import ModelFallback
from robot_swarm_orch.perception.onboard.offload_client import doubts
from robot_swarm_orch.perception.onboard.options import DetectorOptions, EffortOptions
from robot_swarm_orch.perception.onboard.perception import LaneModel, LaneWatch
from robot_swarm_orch.routing.obstacle_reports import PERSON
from robot_swarm_orch.site.vehicles.footprints import Polygon
from robot_swarm_orch.types import Image, Odometry, Sight
from std_msgs.msg import Header


def eye_of(model: Union[LaneModel, Detector], config: RobotConfig) -> Any:
    """Return what looks at one robot's lane; ConfigError if the model does not see far enough."""
    return (LaneGuard if isinstance(model, Detector) else LaneWatch)(model, config)


class _Result(NamedTuple):
    """What came of an image; without a sight it was left out, or has some trouble."""

    trouble: str
    image: Optional[Image] = None
    sight: Optional[Sight] = None
    inference_s: float = 0.0


def _evaluate(frame: Frame, geometry: Geometry, seen: Optional[Odometry],
              ladder: ModelFallback) -> _Result:
    """Decode, check and judge an image; this runs in the inference thread."""
    try:
        image = replace(frame.decode(), geometry=geometry)
    except WireError as error:
        return _Result(SafetyDetail.REJECTED(fault=str(error)))
    model = ladder.watch.model
    trouble = why_blind(image, model.shrink(image))
    if trouble:
        return _Result(trouble)
    return _Result('', image, ladder.look(image, seen), model.inference_s)


class _Inference(NamedTuple):
    """An image that was handed to the inference thread."""

    watch: Any
    future: 'Future[_Result]'
    began: float  # by `perf_counter`
    control_s: float
    is_awaited: bool  # it did not have to queue behind another robot's


class LaneCamera:
    """
    Looks at the newest image at every tick; what it made of it is in `sight`.

    Only the newest counts: images that came between two ticks are skipped unread. A tick waits for
    inference for half its period at most. A later tick takes a later result, with the age of its
    image, so a model that hangs has the effect of a silent camera.
    """

    def __init__(self, robot: str, config: RobotConfig,
                 models: Sequence[Union[LaneModel, Detector]], eye: DetectorOptions,
                 effort: EffortOptions, node: Any, host: Any, locate: Optional[Locate] = None,
                 data_dir: str = '', is_stated: bool = False):
        """
        Open the topics; ConfigError if a model does not look far enough for the robot.

        models: the best first. host: gives endpoints, wire, metrics and event_log. locate: see
        `Calibration`. is_stated: the parameters give the pose of the color camera, not TF.
        """
        self.look_s = effort.camera_look_s or 0.5 * config.tick_s  # longer is too long
        self.ladder = ModelFallback(
            [eye_of(model, config) for model in models],
            CpuBudget(len(models), self.look_s, config.camera_stale_s), perf_counter)
        self.options, self.config = eye, config
        self._robot, self._wire, self._seq = robot, host.wire, 0
        self._read = read_compressed_frame if effort.camera_compressed else read_frame

        def open_camera(images: topics.Topic, info: topics.Topic, find: Optional[Locate]) -> Any:
            images_in, info_in = (host.endpoints.inbox(node, topic, robot=robot)
                                  for topic in (images, info))
            return images_in, Calibration(info_in, images_in.name, host.wire, eye.mount, find)
        self._images_in, self._calibration = open_camera(
            topics.COMPRESSED_IMAGE if effort.camera_compressed else topics.IMAGE,
            topics.CAMERA_INFO, None if is_stated else locate)
        self._depth: Optional[DepthCamera] = None
        if effort.camera_depth:
            depths_in, calibration = open_camera(topics.DEPTH_IMAGE, topics.DEPTH_INFO, locate)
            self._depth = DepthCamera(depths_in, calibration, DepthObstacles(
                config.footprint_radius_m, eye.camera_sees_m, effort.camera_depth_top_m),
                config, host)
        check(bool(data_dir) or not effort.camera_keep_frames,
              'camera_keep_frames is set, but data_dir is not: name a folder for the images')
        self._frames = None if not effort.camera_keep_frames else UncertainFrames(
            Path(data_dir, f'{robot}.frames'), effort.camera_keep_frames)
        self._detections_out = host.endpoints.outlet(node, topics.DETECTIONS)
        self._metrics, self._event_log = host.metrics, host.event_log
        self._perception = self._metrics.histogram('perception_s')
        self._inference = self._metrics.histogram('inference_s')
        self._age = self._metrics.histogram('camera_age_s')
        self._offload: Any = None
        if effort.camera_offload:
            from robot_swarm_orch.nodes.robot.offload import Offload
            self._offload = Offload(robot, config, eye, effort.camera_offload_rules, node, host)
        self.on_image = lambda control_s, data: None  # gets each serialized image
        self.sight: Optional[Sight] = None
        self._came_s = -inf  # when the newest image was there, whatever it showed
        self._stale_s = config.camera_stale_s
        self._wait_s = min(self.look_s, 0.5 * config.tick_s)
        self._thread = thread_of(models[0])
        self._running: Optional[_Inference] = None
        self._deadline_s = 0.0  # of this tick's waiting [monotonic]
        # A lens that is barely covered lets an image pass now and then; one is not enough.
        self._recovery_frames, self._frames_to_recover = config.camera_clear_frames, 0

    @property
    def eye(self) -> Any:
        """Return what looks with the best model; another one may take its place."""
        return self.ladder.best

    @eye.setter
    def eye(self, eye: Any) -> None:
        self.ladder.best = eye

    def assumed(self) -> List[str]:
        """Return the parameters that count because neither TF nor CameraInfo replaces them."""
        cameras = [self._calibration, *([self._depth.calibration] if self._depth else ())]
        return [*OF_CAMERA_POSE * (not all(one.has_pose for one in cameras)),
                *OF_CAMERA_LENS * (self._calibration.lens is None)]

    def warnings(self) -> List[str]:
        """Return what keeps a real camera from protecting people."""
        models = self.ladder.models
        return [text for text in (
            *(model.warning for model in models),
            *self._calibration.warnings(PERSON in models[0].classes and not models[0].warning),
            *(self._depth.calibration.warnings(False) if self._depth else ()),
            self._frames.trouble if self._frames else '') if text]

    def look(self, seen: Optional[Odometry], control_s: float,
             polygon: Polygon = ()) -> Optional[Sight]:
        """
        Return the newest word of the camera, None before the first image.

        `seen` is the robot's odometry, None if unknown; `control_s` the ROS time now [s];
        `polygon` the robot's body as it is loaded, () if it is round.
        """
        if self._depth is not None:
            self._depth.look(seen, polygon)
        self._deadline_s = monotonic() + self._wait_s
        if self._running is not None:
            self._finish(self._running, control_s)
        if self._running is None:
            if self._offload is not None and self.sight is not None:
                self._heed(self.sight)
            self._start(seen, control_s, polygon)
        sight = self._offload.held(self.sight) if self._offload and self.sight else self.sight
        return sight if self._depth is None else self._depth.added_to(sight, control_s)

    def _start(self, seen: Optional[Odometry], control_s: float, polygon: Polygon) -> None:
        """Evaluate the newest image, if there is one and it shows something."""
        data = self._images_in.newest_bytes()
        if data is None:
            self._in_silence(control_s)
            return
        self._came_s = control_s
        self.on_image(control_s, data)
        began = perf_counter()
        frame = self._wire.hear(self._read, data)
        if frame is None:
            self._be_blind(SafetyDetail.REJECTED(fault=self._wire.refused))
            return
        geometry = self._calibration.geometry(frame.frame_id, frame.columns, frame.rows)._replace(
            obstacles=self._depth and self._depth.seen_at(seen, frame.taken_s), polygon=polygon)
        ladder, watch, is_idle = self.ladder, self.ladder.watch, self._thread.is_idle
        future = self._thread.submit(lambda: _evaluate(frame, geometry, seen, ladder))
        self._running = _Inference(watch, future, began, control_s, is_idle)
        self._finish(self._running, control_s)

    def _finish(self, running: _Inference, control_s: float) -> None:
        """Take the result of an inference, if it is there or comes soon."""
        is_overdue = not 0.0 <= control_s - running.control_s <= self._stale_s
        if running.is_awaited and not is_overdue:
            wait((running.future,), max(0.0, self._deadline_s - monotonic()))
        name = running.watch.model.name
        if not running.future.done():
            if is_overdue:
                self._be_blind(f'{name} gives no result within camera_stale_s')
            return
        self._running = None
        if running.future.exception() is not None:
            self._be_blind(f'{name} failed: {running.future.exception()}')
            return
        trouble, image, sight, inference_s = running.future.result()
        if image is None:
            self._be_blind(trouble)
        elif sight is None:
            self._metrics.count('images_left_out')
        else:
            self._take(image, sight, running, inference_s, control_s)

    def _take(self, image: Image, sight: Sight, done: _Inference, inference_s: float,
              control_s: float) -> None:
        """Go by a new result, count it and publish it."""
        known, watch = self.sight, done.watch
        self._frames_to_recover = max(0, self._frames_to_recover - 1)
        if self._frames_to_recover and known is not None:
            sight = replace(sight, trouble=known.trouble)
        self.sight = sight
        self._perception.observe(perf_counter() - done.began)
        self._inference.observe(inference_s)
        self._age.observe(control_s - image.taken_s)
        if sight.blocked and not (known is not None and known.blocked):
            self._metrics.count('lanes_blocked')
        if sight.frozen and not (known is not None and known.frozen):
            self._metrics.count('cameras_frozen')
        if self.ladder.step:
            self._note_step()
        header = self._header(image)
        if self._offload is not None:
            self._offload.ask(image, watch, sight, known, header)
        if self._frames is not None:
            self._frames.offer(image, doubts(watch, sight, image, self.options))
        self._tell(image, watch, inference_s, header)

    def _in_silence(self, control_s: float) -> None:
        """Forget what was wrong with the images of a camera that has fallen silent."""
        is_new = 0.0 <= control_s - self._came_s <= self._stale_s
        if self.sight is not None and self.sight.trouble and not is_new:
            self.sight = replace(self.sight, trouble='') if self.sight.taken_s > -inf else None

    def _heed(self, known: Sight) -> None:
        """Go by what a perception node has seen, too."""
        if self._offload.hear(known) and not known.blocked:
            self._metrics.count('lanes_blocked')

    def _note_step(self) -> None:
        """Count a step on the ladder, and write it down."""
        way = 'down' if self.ladder.step > 0 else 'up'
        self._metrics.count(f'camera_steps.{way}')
        self._event_log.event('camera_step', robot_id=self._robot, way=way, model=str(self.ladder))

    def _be_blind(self, trouble: str) -> None:
        """Keep the last result, which is no newer for an image that shows nothing."""
        known = self.sight or Sight(-inf, False, 0.0, 0.0)
        if not known.trouble:
            self._metrics.count('cameras_blind')
        self.sight = replace(known, trouble=trouble[:200])
        self._frames_to_recover = self._recovery_frames

    def _header(self, image: Image) -> Header:
        """Return the header of what is said about an image."""
        sec, nanosec = divmod(round(image.taken_s * 1e9), 10 ** 9)
        return Header(frame_id=f'{self._robot}/camera', stamp=Time(sec=sec, nanosec=nanosec))

    def _tell(self, image: Image, watch: Any, inference_s: float, header: Header) -> None:
        """Publish what a watch saw, if somebody listens."""
        self._seq += 1
        if self._detections_out.listeners:
            self._detections_out.send(write_detections(
                self.sight, image, self._robot, self._seq, watch.model.name,
                inference_s, header, getattr(watch, 'things', None)))

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The cameras of a scenario: rendered images go through the detector and lane guard of a robot."""

from typing import Callable, Dict, List, Optional, Tuple

import numpy as np
from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.perception.model_loading import load_model
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.ground_projection import geometry_of
from robot_swarm_orch.perception.onboard.lane_guard import LaneGuard
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.sim.hardware.cameras import Camera, HEIGHT_PX, Look, view_of, WIDTH_PX
from robot_swarm_orch.sim.scenarios.result import Frame
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.types import Image, Odometry, Sight

PERIOD_S = 0.2
"""Time between two images of one camera: the lowest rate that a real robot may have."""


class Cameras:
    """
    Renders and evaluates the images of all robots that have a camera.

    A detector gets pixels and the robot's own odometry, and nothing else of the world. As on a
    robot, an image is evaluated one control period after it was taken. `frames` has each robot's
    latest result; `on_image` is called with each new image.
    """

    def __init__(self, world: World, configs: Dict[str, RobotConfig], model: str, seed: int):
        """Load the model and start the renderer; ConfigError says what is missing."""
        detector = load_model(model, DetectorOptions())
        check(isinstance(detector, Detector) and detector.tells_places,
              f'camera_model {model} is a classifier: scenarios need a detector, such as floor')
        assert isinstance(detector, Detector)
        self._guards = {name: LaneGuard(detector, config) for name, config in configs.items()}
        self._world = world
        self._camera = Camera(world.site, look=Look.draw(np.random.default_rng(seed)), seed=seed)
        self._taken: Dict[str, Tuple[Image, bool]] = {}  # the latest, and whether it is new
        self._sights: Dict[str, Sight] = {}
        self.frames: Dict[str, Frame] = {}
        self.on_image: List[Callable[[Image], None]] = []

    def look(self, robot: str, odometry: Optional[Odometry], now_s: float) -> Optional[Sight]:
        """Return what a robot's camera says in this control period; None without an image."""
        if robot not in self._guards:
            return None
        image, is_new = self._taken.get(robot, (None, False))
        if image is not None and is_new:
            guard = self._guards[robot]
            self._sights[robot] = sight = guard.look(image, odometry)
            self._taken[robot] = image, False
            self.frames[robot] = Frame(robot, round(image.taken_s, 2), tuple(guard.things),
                                       sight.what if sight.blocked else '', image.pixels)
        elif image is None or now_s - image.taken_s > PERIOD_S - 1e-6:
            image = self._render(robot, now_s)
            self._taken[robot] = image, True
            for receive in self.on_image:
                receive(image)
        return self._sights.get(robot)

    def _render(self, robot: str, now_s: float) -> Image:
        index = self._world.index_of[robot]
        pose, view = view_of(self._world, index)
        geometry = geometry_of(view.mount or self._camera.mount, WIDTH_PX, HEIGHT_PX)
        return Image(self._camera.picture(pose, view), 'rgb8', now_s,
                     geometry._replace(polygon=self._world.polygon(index)))

    def close(self) -> None:
        """Free the renderer."""
        self._camera.close()

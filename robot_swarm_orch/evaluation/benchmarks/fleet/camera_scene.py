# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A scenario in which a person steps into an aisle with robots that have cameras, over seeds.

A seed sets the lighting, the person's look, their side, speed and timing. The gap is computed
here, from true positions at every step. Latency is from a serialized image message to the verdict.
"""

from math import hypot, inf
import random
from time import perf_counter, thread_time
from typing import Any, List, Tuple

from rclpy.serialization import serialize_message
from robot_swarm_orch.about import share_dir
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.evaluation.benchmarks.catalog import CAMERA_SCENARIO, CameraOptions
from robot_swarm_orch.evaluation.benchmarks.figures import summary
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.nodes.messages.camera_wire import read_image_bytes, write_image
from robot_swarm_orch.perception.model_loading import load_model
from robot_swarm_orch.perception.onboard.frozen_images import why_blind
from robot_swarm_orch.perception.onboard.lane_guard import LaneGuard
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import Image
from robot_swarm_orch.util.documents import Document, Json
from std_msgs.msg import Header


def run(seed: int, options: CameraOptions, times_s: List[Tuple[float, float]]) -> Document:
    """Return the figures of one seed; append (CPU time, wall time) of each image to `times_s`."""
    scene: Json = load_scenario(options.scenario or share_dir() / CAMERA_SCENARIO).to_dict()
    rng = random.Random(seed)
    person = scene['people'][0]
    person['at'][1] *= rng.choice((-1, 1))
    person.update(trigger_m=rng.uniform(5.5, 7.5), speed_mps=rng.uniform(1.0, 1.5))
    trial: Any = Run(load_scenario({**scene, 'duration_s': options.duration_s}), seed)
    model: Any = load_model('floor', DetectorOptions())
    guard = LaneGuard(model, RobotConfig(camera=True))
    world, step, gap_m = trial.fleet.world, trial.fleet.step, inf

    def look(image: Image) -> None:
        data = serialize_message(write_image(image, Header()))
        wall_s, cpu_s = perf_counter(), thread_time()
        image = read_image_bytes(data)
        why_blind(image, model.shrink(image))
        guard.look(image, None)
        times_s.append((thread_time() - cpu_s, perf_counter() - wall_s))

    def measured_step() -> None:
        nonlocal gap_m
        step()
        one, = world.obstacles
        gap_m = min(gap_m, *(hypot(x - one.x_m, y - one.y_m) - radius - one.radius_m
                             for x, y, radius in zip(world.x, world.y, world.radii_m)))

    trial.fleet.cameras.on_image.append(look)
    trial.fleet.step = measured_step
    result = trial.finish()
    texts = [event.text for event in result.encounters.events]
    tell(f'seed {seed}: least gap {gap_m:.2f} m')
    return {'gap_m': gap_m, 'stopped': any('r001 stops' in text for text in texts),
            'new_routes': sum('route' in text for text in texts),
            'in_north_aisle': sum(any(one.y_m[i] > 5.0 for one in result.samples) for i in (1, 2)),
            'orders_done': sum(one.state == 'DONE' for one in result.orders),
            'violations': list(map(str, result.violations))}


def build_report(options: CameraOptions) -> Document:
    """Run all seeds; no robot may touch the person."""
    times_s: List[Tuple[float, float]] = []
    runs = {f'seed {seed}': run(seed, options, times_s) for seed in options.seeds}
    cpu_s, wall_s = zip(*times_s)
    return {'stops': sum(one['stopped'] for one in runs.values()), 'runs': runs,
            'least_gap_m': min(one['gap_m'] for one in runs.values()),
            'cpu_s': summary(cpu_s), 'wall_s': summary(wall_s),
            'broken': [f'{name}: a robot touched the person' for name, one in runs.items()
                       if one['gap_m'] <= 0.0]}

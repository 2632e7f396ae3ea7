#!/usr/bin/env python3
# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Train the classifier of the lane ahead on rendered pictures, and judge it on others.

    python training/train_lane.py --out models --cache pictures

writes `lane.onnx` and its card, `lane.json`: data, command, what it misses, how long it takes.
Needs the extra `training` of this package, and OpenGL (see sim/hardware/cameras.py). A run that
was broken off goes on where it was if it has a --cache. The pictures of a seed are the same in
every run on one machine; another version of Mesa or NumPy may round some otherwise.
"""

import argparse
import os
from pathlib import Path
import sys
import time
from typing import Any, Callable, Dict, NamedTuple, Optional, Tuple

import numpy as np
import torch

sys.path.append(str(Path(__file__).resolve().parent.parent))
from drawing import in_parts  # noqa: E402,I100
from exporting import in_halves, to_onnx  # noqa: E402
from lane_net import LaneNet, loss_of  # noqa: E402
from loop import Plan, train  # noqa: E402
from robot_swarm_orch.operations.bringup import default_site_file  # noqa: E402
from robot_swarm_orch.perception.onboard.letterbox import Letterbox  # noqa: E402
from robot_swarm_orch.perception.onboard.perception import BLOCKED, CLEAR, LaneModel  # noqa: E402
from robot_swarm_orch.perception.onnx_runtime import open_session  # noqa: E402
from robot_swarm_orch.sim.hardware.lane_samples import SampleMaker  # noqa: E402
from robot_swarm_orch.sim.hardware.obstacles import Lane  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.types import Image  # noqa: E402
from runs import begin, write_card  # noqa: E402

NAME, VERSION = 'lane', '2'
ROWS, COLUMNS = 72, 96
CHUNK = 500
# Seeds of the pictures; chunk k of a set uses its seed plus k. They never meet.
TRAIN_SEED, TEST_SEED, OTHER_SEED = 1_000, 600_000, 700_000
# A blocked lane taken for clear is worse than the other way round, and a person worst.
BLOCKED_WEIGHT, PERSON_WEIGHT = 2.0, 4.0
# The warehouse that no training picture shows: other aisles, other racks.
OTHER_SITE = {'name': 'other', 'warehouse': {'columns': 8, 'column_cells': 3, 'blocks': 2,
                                             'block_cells': 7, 'rack_margin_m': 1.3,
                                             'spacing_m': 2.2}}


class Samples(NamedTuple):
    """Pictures as the model gets them, and what `lane_samples.Sample` says of each."""

    pictures: np.ndarray
    blocked: np.ndarray
    kinds: np.ndarray
    ahead_m: np.ndarray
    spots: np.ndarray


def of_lane(seed: int, count: int, is_other: int) -> Tuple[np.ndarray, ...]:
    """Return the samples of one chunk as arrays."""
    maker = SampleMaker(load_site(OTHER_SITE if is_other else default_site_file()), seed)
    samples, box = [maker.draw() for _ in range(count)], Letterbox(ROWS, COLUMNS)
    maker.close()
    pictures = np.empty((count, ROWS, COLUMNS, 3), np.uint8)
    for place, sample in zip(pictures, samples):
        box.fit(Image(sample.picture, 'rgb8', 0.0))
        place[:] = box.pixels
    return (pictures, *map(np.array, zip(*(
        (sample.blocked, sample.obstacle, sample.ahead_m, sample.spot) for sample in samples))))


def drawn(seed: int, count: int, cache: Optional[Path], workers: int,
          is_other: bool = False) -> Samples:
    """Return a set of samples."""
    return Samples(*in_parts(of_lane, [
        (seed + index, min(CHUNK, count - index * CHUNK), int(is_other))
        for index in range((count + CHUNK - 1) // CHUNK)], cache, workers))


def batch_loss(data: Samples) -> Callable[..., torch.Tensor]:
    """Return the loss of numbered pictures, each mirrored at random, as the loop wants it."""
    weights = np.where(data.blocked, np.where(data.kinds == 'person', PERSON_WEIGHT,
                                              BLOCKED_WEIGHT), 1.0)

    def loss(net: LaneNet, numbers: np.ndarray, rng: np.random.Generator) -> torch.Tensor:
        pictures, spots = data.pictures[numbers], data.spots[numbers]
        turned = rng.random(len(numbers)) < 0.5
        pictures[turned] = pictures[turned, :, ::-1]
        spots[turned, 1] *= -1.0
        return loss_of(net, pictures, data.blocked[numbers], weights[numbers], spots)
    return loss


def figures(says: np.ndarray, data: Samples) -> Dict[str, Any]:
    """Return accuracy, confusion and misses of answers on a set."""
    truth, kinds, ahead = data.blocked, data.kinds, data.ahead_m
    confusion = [[int((~truth & ~says).sum()), int((~truth & says).sum())],
                 [int((truth & ~says).sum()), int((truth & says).sum())]]
    missed = {kind: [int((truth & ~says & (kinds == kind)).sum()),
                     int((truth & (kinds == kind)).sum())]
              for kind in sorted(set(kinds[truth]))}
    by_way = {f'{low}-{low + 1} m': [int((truth & ~says & near).sum()), int((truth & near).sum())]
              for low in range(4) for near in [(ahead >= low) & (ahead < low + 1)]}
    return {'pictures': len(truth), 'accuracy': round(float((says == truth).mean()), 5),
            'missed_ratio': round(confusion[1][0] / max(1, truth.sum()), 5),
            'false_alarm_ratio': round(confusion[0][1] / max(1, (~truth).sum()), 5),
            'confusion [truth clear, blocked][said clear, blocked]': confusion,
            'missed of blocked, by kind': missed, 'missed of blocked, by distance': by_way}


def judged(path: Path, data: Samples) -> Dict[str, Any]:
    """Return the figures of a model's file, as a robot uses it."""
    model, says, times = LaneModel(open_session(path), time.perf_counter, path), [], []
    for picture in data.pictures:
        says.append(model.blocked_probability(Image(picture, 'rgb8', 0.0)) >= 0.5)
        times.append(model.inference_s)
    return {**figures(np.array(says), data), 'inference_ms': round(1e3 * np.median(times), 3)}


def main() -> int:
    """Train, export, judge, and write the card."""
    parse = argparse.ArgumentParser(description=__doc__.split('\n')[1])
    parse.add_argument('--pictures', type=int, default=50_000, help='to train on (%(default)s)')
    parse.add_argument('--held-out', type=int, default=2_000, help='to judge on (%(default)s)')
    chosen = begin(parse, epochs=10, batch=64, workers=os.cpu_count())
    data = drawn(TRAIN_SEED, chosen.pictures, chosen.cache, chosen.workers)
    print(f'pictures: {time.monotonic() - chosen.began_s:.0f} s', flush=True)
    net = LaneNet(ROWS, COLUMNS)
    train(net, len(data.pictures), batch_loss(data),
          Plan(chosen.epochs, chosen.batch, chosen.seed),
          chosen.cache and chosen.cache / f'{NAME}.pt')
    lane, path = Lane(), chosen.out / f'{NAME}.onnx'
    path.write_bytes(in_halves(to_onnx(net, torch.from_numpy(data.pictures[:1]), {
        'name': NAME, 'version': VERSION, 'kind': 'lane', 'classes': f'{CLEAR},{BLOCKED}',
        'lane_length_m': str(lane.length_m), 'lane_half_width_m': str(lane.half_width_m),
        'trained_on': 'pictures rendered by sim/hardware/cameras.py'}, 'probabilities')))
    held = {title: judged(path, drawn(seed, chosen.held_out, chosen.cache, chosen.workers, other))
            for title, seed, other in (
                ('the site of the training pictures', TEST_SEED, False),
                ('a warehouse of other measures', OTHER_SEED, True))}
    command = f'python training/train_lane.py --out {chosen.out} --pictures {chosen.pictures}'
    write_card(path, f'{NAME} {VERSION}', chosen, command, {
        'data': 'drawn pictures of the demo warehouse; the geometry said whether the lane is '
                'blocked, no person looked at them',
        'weights': sum(weight.numel() for weight in net.parameters()),
        'seeds': {'weights and order': chosen.seed, 'training pictures': TRAIN_SEED,
                  'held-out pictures': TEST_SEED,
                  'held-out pictures of the other warehouse': OTHER_SEED},
        'training': {'pictures': len(data.blocked), 'blocked': int(data.blocked.sum()),
                     'epochs': chosen.epochs, 'batch': chosen.batch,
                     'weight of blocked': BLOCKED_WEIGHT, 'of a person': PERSON_WEIGHT},
        'held out': held})
    return 0


if __name__ == '__main__':
    sys.exit(main())

#!/usr/bin/env python3
# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Train a detector on drawn pictures of random halls, and judge it on others.

    python training/train_detector.py floor --out models --cache pictures

writes `floor.onnx` and its card, `floor.json`: data, command, what it finds and misses in halls
that it never saw, how long it takes. Needs the extra `training` of this package, and OpenGL (see
sim/hardware/cameras.py). A run that was broken off goes on where it was if it has a --cache.
"""

import argparse
from pathlib import Path
import sys
import time
from typing import Any, Callable

import numpy as np
import torch

sys.path.append(str(Path(__file__).resolve().parent.parent))
from exporting import in_bytes, in_halves, to_onnx  # noqa: E402,I100
from floor_net import FloorNet, loss_of  # noqa: E402
from floor_pictures import A_HALL, as_samples, drawn, fitted  # noqa: E402
from loop import Plan, train  # noqa: E402
from robot_swarm_orch.perception.onboard.detector import Detector  # noqa: E402
from robot_swarm_orch.perception.onnx_runtime import open_session  # noqa: E402
from robot_swarm_orch.sim.hardware.detector_evaluation import judge  # noqa: E402
from robot_swarm_orch.sim.hardware.floor_samples import CLASSES, HELD_OUT  # noqa: E402
from robot_swarm_orch.types import Image  # noqa: E402
from runs import begin, write_card  # noqa: E402

VERSION = '1'
# Rows and columns of the input, and channels of the first step, of each model.
SIZES = {'floor': (128, 160, 16), 'floor_small': (80, 96, 8)}


def batch_loss(inputs: np.ndarray, truths: np.ndarray) -> Callable[..., torch.Tensor]:
    """Return the loss of numbered pictures, each mirrored at random, as the loop wants it."""
    def loss(net: FloorNet, numbers: np.ndarray, rng: np.random.Generator) -> torch.Tensor:
        pictures, things = inputs[numbers], truths[numbers]
        turned = rng.random(len(numbers)) < 0.5
        pictures[turned] = pictures[turned, :, ::-1]
        left = things[turned, :, 1].copy()
        things[turned, :, 1] = pictures.shape[2] - things[turned, :, 3]
        things[turned, :, 3] = pictures.shape[2] - left
        return loss_of(net, torch.from_numpy(pictures), torch.from_numpy(things))
    return loss


def detector(path: Path) -> Detector:
    """Return the detector of a file, as a robot opens it."""
    return Detector(open_session(path), time.perf_counter, path)


def export(net: FloorNet, name: str, inputs: np.ndarray, out: Path, samples: Any) -> dict:
    """
    Write the model; return how the ways to store it did.

    It is kept in whole bytes if that is faster and misses no more people, else in halves.
    """
    about = {'name': name, 'version': VERSION, 'kind': 'detector', 'classes': ','.join(CLASSES),
             'trained_on': 'drawn pictures (sim/hardware/floor_samples.py)'}
    whole = to_onnx(net, torch.from_numpy(inputs[:1]), about)
    ways = {'halves': in_halves(whole), 'bytes': in_bytes(whole, inputs[::len(inputs) // 200])}
    results = {}
    for way, model in ways.items():
        path = out / f'{name}.{way}.onnx'
        path.write_bytes(model)
        one = detector(path)
        told, times = judge(one, samples), []
        for picture, _ in samples[:300]:
            one.look(Image(picture, 'rgb8', 0.0))
            times.append(one.inference_s)
        results[way] = {'bytes': len(model), 'inference_ms': round(1e3 * np.median(times), 3),
                        'people_missed': told.told()['person']['missed_ratio']}
        path.unlink()
    halves, others = results['halves'], results['bytes']
    is_faster = others['inference_ms'] < 0.9 * halves['inference_ms']
    is_as_good = others['people_missed'] <= halves['people_missed'] + 0.003
    best = 'bytes' if is_faster and is_as_good else 'halves'
    (out / f'{name}.onnx').write_bytes(ways[best])
    return {'chosen': best, **results}


def main() -> int:
    """Train, export, judge, and write the card."""
    parse = argparse.ArgumentParser(description=__doc__.split('\n')[1])
    parse.add_argument('model', choices=sorted(SIZES))
    parse.add_argument('--halls', type=int, default=48,
                       help=f'to train on, {A_HALL} pictures each (%(default)s)')
    parse.add_argument('--held-out', type=int, default=6, help='halls to judge on (%(default)s)')
    chosen = begin(parse, epochs=15, batch=32, workers=2)
    rows, columns, width = SIZES[chosen.model]
    inputs, truths = fitted(*drawn(0, chosen.halls, chosen.cache, chosen.workers), rows, columns)
    net = FloorNet(rows, columns, len(CLASSES), width)
    train(net, len(inputs), batch_loss(inputs, truths),
          Plan(chosen.epochs, chosen.batch, chosen.seed),
          chosen.cache and chosen.cache / f'{chosen.model}.pt')
    # What is chosen by these halls is told of others.
    middle = as_samples(*drawn(HELD_OUT, 2, chosen.cache, chosen.workers))
    stored = export(net, chosen.model, inputs, chosen.out, middle)
    held = as_samples(*drawn(HELD_OUT + 2, chosen.held_out, chosen.cache, chosen.workers))
    path = chosen.out / f'{chosen.model}.onnx'
    command = (f'python training/train_detector.py {chosen.model} --out {chosen.out} '
               f'--halls {chosen.halls}')
    write_card(path, f'{chosen.model} {VERSION}', chosen, command, {
        'data': 'drawn pictures of random halls; the renderer said what is where, no person '
                'looked at them',
        'pictures': {'halls to train on': chosen.halls, 'of each hall': A_HALL,
                     'first held-out hall': HELD_OUT + 2, 'held-out halls': chosen.held_out},
        'weights': sum(weight.numel() for weight in net.parameters()), 'stored in': stored,
        'held out': judge(detector(path), held).told()})
    return 0


if __name__ == '__main__':
    sys.exit(main())

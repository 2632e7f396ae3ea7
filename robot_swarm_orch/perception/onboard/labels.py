# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads a model's class names from a parameter, a file or its metadata."""

import ast
from pathlib import Path
from typing import Dict, Mapping, Sequence, Tuple, Union

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.text_files import read_text

COCO = tuple(name.strip() for name in """
    person, bicycle, car, motorcycle, airplane, bus, train, truck, boat, traffic light,
    fire hydrant, stop sign, parking meter, bench, bird, cat, dog, horse, sheep, cow, elephant,
    bear, zebra, giraffe, backpack, umbrella, handbag, tie, suitcase, frisbee, skis, snowboard,
    sports ball, kite, baseball bat, baseball glove, skateboard, surfboard, tennis racket, bottle,
    wine glass, cup, fork, knife, spoon, bowl, banana, apple, sandwich, orange, broccoli, carrot,
    hot dog, pizza, donut, cake, chair, couch, potted plant, bed, dining table, toilet, tv, laptop,
    mouse, remote, keyboard, cell phone, microwave, oven, toaster, sink, refrigerator, book, clock,
    vase, scissors, teddy bear, hair drier, toothbrush""".split(','))
"""The 80 classes of the COCO data set, on which published detectors are trained."""


def labels_of(told: Sequence[str], about: Mapping[str, str],
              path: Union[str, Path]) -> Tuple[str, ...]:
    """
    Return the classes of a model in its order, () if nobody names them.

    told: the names, or one text file with a name a line. about: the model's metadata.
    """
    if len(told) == 1 and told[0].endswith('.txt'):
        lines = read_text(told[0], 'list of classes').splitlines()
        return tuple(line.strip() for line in lines if line.strip())
    if told:
        return tuple(told)
    if about.get('classes'):
        return tuple(name.strip() for name in about['classes'].split(','))
    if not about.get('names'):
        return ()
    try:
        names = ast.literal_eval(about['names'])
        found: Dict[int, object] = dict(names if isinstance(names, dict) else enumerate(names))
        return tuple(str(found[number]) for number in range(len(found)))
    except (KeyError, SyntaxError, TypeError, ValueError) as error:
        raise ConfigError(f'cannot parse the class names of {path}, {about["names"][:80]!r}: list '
                          'them in camera_classes') from error

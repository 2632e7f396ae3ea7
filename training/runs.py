# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the training scripts share: their options, and the card that they write beside a model."""

import argparse
from datetime import date
import hashlib
from importlib.metadata import version
import json
from pathlib import Path
import platform
import time
from typing import Any, Mapping, Optional

import torch

_TOOLS = ('mujoco', 'numpy', 'onnx', 'onnxruntime', 'torch')


def begin(parser: argparse.ArgumentParser, epochs: int, batch: int,
          workers: Optional[int]) -> argparse.Namespace:
    """Add the common options with these defaults, parse, make the folders and seed PyTorch."""
    parser.add_argument('--out', type=Path, required=True, help='folder of model and card')
    parser.add_argument('--epochs', type=int, default=epochs)
    parser.add_argument('--batch', type=int, default=batch)
    parser.add_argument('--seed', type=int, default=1, help='of weights and order')
    parser.add_argument('--cache', type=Path, help='folder for pictures and what was learnt so '
                        'far; empty it when the drawing changes')
    parser.add_argument('--workers', type=int, default=workers,
                        help='processes that draw (%(default)s)')
    chosen = parser.parse_args(namespace=argparse.Namespace(began_s=time.monotonic()))
    for folder in filter(None, (chosen.out, chosen.cache)):
        folder.mkdir(parents=True, exist_ok=True)
    torch.manual_seed(chosen.seed)
    return chosen


def write_card(path: Path, model: str, chosen: argparse.Namespace, command: str,
               about: Mapping[str, Any]) -> None:
    """Write a model's card beside it, and print it; `command` gets the common options added."""
    data = path.read_bytes()
    text = json.dumps({
        'model': model, 'date': date.today().isoformat(),
        'sha256': hashlib.sha256(data).hexdigest(), 'bytes': len(data),
        'command': f'{command} --held-out {chosen.held_out} --epochs {chosen.epochs} '
                   f'--batch {chosen.batch} --seed {chosen.seed}',
        **about, 'minutes': round((time.monotonic() - chosen.began_s) / 60.0, 1),
        'versions': {'python': platform.python_version(),
                     **{name: version(name) for name in _TOOLS}}}, indent=2)
    path.with_suffix('.json').write_text(text + '\n')
    print(text)

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
ONNX Runtime, opened the way a robot needs it; nothing else imports it.

One thread as a rule, no spinning: inference of a small model takes less than waking a second
thread, and the cores of a robot have other work.
"""

import os
from pathlib import Path
import re
from typing import Any

from robot_swarm_orch.config import check, check_choice
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.model_rollout import MODEL_BYTES_MAX
from robot_swarm_orch.util.error_messages import file_errors
from robot_swarm_orch.util.missing_packages import pip_install
from robot_swarm_orch.util.spelling import did_you_mean

_OWN = Path(__file__).resolve().parent / 'models'
LANE_MODEL = _OWN / 'lane.onnx'
OWN_DETECTORS = ('floor', 'floor_small')
"""Detectors of this package, the better one first, as `camera_model` names them."""

_CPU = 'CPUExecutionProvider'
# How a model's file begins to tell where some of its weights are: TensorProto.external_data.
_ELSEWHERE = re.compile(rb'\x6a[^\0]{1,2}\x0a\x08location\x12', re.DOTALL)


def models_folder() -> Path:
    """Return where `swarm model` installs models."""
    data = Path(os.environ.get('XDG_DATA_HOME') or '~/.local/share')
    return Path(os.environ.get('SWARM_MODELS') or data / 'robot_swarm_orch/models').expanduser()


def model_file(path) -> Path:
    """Return the file of a path, or of a bundled or installed model; '': the lane model."""
    name = str(path)
    if name in OWN_DETECTORS:
        return _OWN / f'{name}.onnx'
    if not name or '/' in name or name.endswith('.onnx') or Path(name).is_file():
        return Path(name or LANE_MODEL).expanduser()
    file = models_folder() / f'{name}.onnx'
    check(file.is_file(), f'no model {name} is installed in {file.parent}: install it with `swarm '
          'model get` (see `swarm model list`), or name an ONNX file' + did_you_mean(
              name, [one.stem for one in file.parent.glob('*.onnx')]))
    return file


def is_bundled(model: bytes) -> bool:
    """Return whether a model is one of this package, wherever it was copied."""
    return any(file.stat().st_size == len(model) and file.read_bytes() == model
               for file in _OWN.glob('*.onnx'))


def check_whole(model: bytes, path: Any) -> None:
    """Raise ConfigError if weights of a model lie in other files, which nobody signs or sends."""
    if _ELSEWHERE.search(model):
        raise ConfigError(
            f'{path} has its weights in another file, which a signature does not cover. Merge the '
            f'two with: python3 -c "import onnx; onnx.save(onnx.load(\'{path}\'), '
            '\'whole.onnx\')"')


def open_session(path, providers=(), must_be_whole: bool = False):
    """
    Return the inference session of a model file; ConfigError says why there is none.

    path: see `model_file`. providers: of execution, by preference; those that this machine lacks
    are left out. must_be_whole: see `check_whole`; else weights may lie in files beside it.
    """
    file = model_file(path)
    return session_of(read_model(file, must_be_whole), file, providers)


def read_model(path: Path, must_be_whole: bool = False) -> bytes:
    """Return the bytes of a model file; raises ConfigError."""
    with file_errors(f'cannot read the model {path}'):
        if path.stat().st_size > MODEL_BYTES_MAX:
            raise ConfigError(f"{path} has {path.stat().st_size} bytes: too large for a robot's "
                              'model')
        model = path.read_bytes()
    if must_be_whole:
        check_whole(model, path)
    return model


def session_of(model: bytes, path: Path, providers=(), threads: int = 1):
    """Return the inference session of a model that was read from a path; raises ConfigError."""
    try:
        import onnxruntime
    except ImportError as error:
        raise ConfigError(f'a camera needs ONNX Runtime, which does not load ({error}): '
                          f'{pip_install("onnxruntime")}, or set camera: false') from error
    for name in providers:
        check_choice('camera_providers', name, onnxruntime.get_all_providers())
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads, options.inter_op_num_threads = threads, 1
    options.execution_mode = onnxruntime.ExecutionMode.ORT_SEQUENTIAL
    options.add_session_config_entry('session.intra_op.allow_spinning', '0')
    options.add_session_config_entry('session.model_external_initializers_file_folder_path',
                                     str(path.resolve().parent))
    options.log_severity_level = 3
    try:
        there = onnxruntime.get_available_providers()
        return onnxruntime.InferenceSession(model, options, providers=[
            *[name for name in providers if name in there and name != _CPU], _CPU])
    except Exception as error:  # its errors have no common class but this
        word = str(error).split('\n')[0][:200]
        raise ConfigError(f'{path} is not a runnable ONNX model: {word}') from error

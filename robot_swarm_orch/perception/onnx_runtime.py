# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
ONNX Runtime, opened the way a robot needs it; nothing else imports it.

One thread, no spinning: inference of a small model takes less than waking a second thread, and the
cores of a robot have other work.
"""

from pathlib import Path
import re
from typing import Any

from robot_swarm_orch.config import check_choice
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.model_rollout import MODEL_BYTES_MAX
from robot_swarm_orch.util.error_messages import file_errors
from robot_swarm_orch.util.missing_packages import pip_install

_OWN = Path(__file__).resolve().parents[1] / 'models'
LANE_MODEL = _OWN / 'lane.onnx'
OWN_DETECTORS = ('floor', 'floor_small')
"""Detectors of this package, the better one first, as `camera_model` names them."""

_CPU = 'CPUExecutionProvider'
# How a model's file begins to tell where some of its weights are: TensorProto.external_data.
_ELSEWHERE = re.compile(rb'\x6a[^\0]{1,2}\x0a\x08location\x12', re.DOTALL)


def model_file(path) -> Path:
    """Return the file of a model: of this package, if it has one of that name; '': its lane's."""
    name = str(path)
    return _OWN / f'{name}.onnx' if name in OWN_DETECTORS else Path(name or LANE_MODEL)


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
    try:
        import onnxruntime
    except ImportError as error:
        raise ConfigError(f'a camera needs ONNX Runtime, which does not load ({error}): '
                          f'{pip_install("onnxruntime")}, or set camera: false') from error
    for name in providers:
        check_choice('camera_providers', name, onnxruntime.get_all_providers())
    path = model_file(path)
    with file_errors(f'cannot read the model {path}'):
        if path.stat().st_size > MODEL_BYTES_MAX:
            raise ConfigError(f"{path} has {path.stat().st_size} bytes: too large for a robot's "
                              'model')
        model = path.read_bytes()
    if must_be_whole:
        check_whole(model, path)
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = options.inter_op_num_threads = 1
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

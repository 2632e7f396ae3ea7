# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Downloads, verifies and loads models outside the control loop."""

from concurrent.futures import Future
from contextlib import suppress
import errno
from hashlib import sha256
import os
from pathlib import Path
from typing import Callable, Collection, Dict, Optional, TYPE_CHECKING, Union
from urllib.request import urlopen

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.robot.inference_thread import InferenceThread
from robot_swarm_orch.perception.model_rollout import Model

if TYPE_CHECKING:
    from robot_swarm_orch.perception.onboard.detector import Detector
    from robot_swarm_orch.perception.onboard.perception import LaneModel

    LoadedModel = Union[LaneModel, Detector]

# How long to wait for a server [s], and before the next try.
_PATIENCE_S, _AGAIN_S = 10.0, 15.0
_CHUNK = 1 << 20


class NotThere(Exception):
    """A file cannot be had now, or is another one; it may be there later."""


def fetch(model: Model, folder: Path) -> Path:
    """Return where a model lies on this robot, fetched if need be; raises NotThere."""
    path = folder / f'{model.digest}.onnx'
    if _digest_of(path) == model.digest:
        return path
    new, found = path.with_suffix('.new'), sha256()
    try:
        folder.mkdir(parents=True, exist_ok=True)
        with (urlopen(model.place, timeout=_PATIENCE_S) if '://' in model.place
              else open(model.place, 'rb')) as source, open(new, 'wb') as target:
            while target.tell() <= model.size and (data := source.read(_CHUNK)):
                found.update(data)
                target.write(data)
    except (OSError, ValueError) as error:  # whatever a server may answer is one of these
        with suppress(OSError):
            new.unlink()  # the robots' journals may need the space
        if getattr(error, 'errno', None) in (errno.ENOSPC, errno.EDQUOT):
            raise NotThere(f'the disk of {folder} is full: free disk space') from error
        raise NotThere(f'{model.place} cannot be read: {error}') from error
    if found.hexdigest() != model.digest:
        new.unlink()
        raise NotThere(f'{model.place} is not the file that was signed')
    os.replace(new, path)
    return path


def _digest_of(path: Path) -> str:
    """Return the digest of a file, '' if there is none."""
    try:
        return sha256(path.read_bytes()).hexdigest()
    except OSError:
        return ''


class ModelStore:
    """The models of one process, by their digests."""

    def __init__(self, folder: Path, load: Callable[[str], 'LoadedModel']):
        """Keep files in a folder; `load` makes a model of one, or raises ConfigError."""
        self._folder, self._load = folder, load
        self._jobs: Dict[str, 'Future[LoadedModel]'] = {}
        self._failed_s: Dict[str, float] = {}
        self.trouble = ''  # why a model is not there yet

    def get(self, now_s: float, model: Model) -> Optional['LoadedModel']:
        """Return a model, None while it is not there; ConfigError if it is none for robots."""
        digest = model.digest
        if digest not in self._jobs:
            self._jobs[digest] = InferenceThread('model').submit(lambda: self._loaded(model))
            self._failed_s.pop(digest, None)
        job = self._jobs[digest]
        if not job.done():
            return None
        error = job.exception()
        if error is None:
            self.trouble = ''
            return job.result()
        if isinstance(error, ConfigError):
            raise error
        self.trouble = f'{model.name} is unavailable: {error}'
        if now_s - self._failed_s.setdefault(digest, now_s) > _AGAIN_S:
            del self._jobs[digest]
        return None

    def _loaded(self, model: Model) -> 'LoadedModel':
        path = str(fetch(model, self._folder))
        try:
            return self._load(path)
        except ConfigError as error:
            # The status of a rollout is short, and the cached file's path would fill it.
            raise ConfigError(str(error).replace(path, 'the file')) from error

    def keep(self, digests: Collection[str]) -> None:
        """Forget all other models, on disk too."""
        self._jobs = {digest: job for digest, job in self._jobs.items()
                      if digest in digests or not job.done()}
        for path in self._folder.glob('*.onnx'):
            if path.stem not in digests and path.stem not in self._jobs:
                path.unlink(missing_ok=True)

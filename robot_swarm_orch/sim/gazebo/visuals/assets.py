# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Writes the mesh and texture files of a world."""

import atexit
from contextlib import suppress
import fcntl
from functools import lru_cache
import hashlib
import os
from pathlib import Path
import shutil
import tempfile
from typing import List, Optional

import numpy as np
from robot_swarm_orch.sim.gazebo import sdf
from robot_swarm_orch.sim.gazebo.visuals.mesh import Mesh
from robot_swarm_orch.sim.gazebo.visuals.textures import png_of

_PREFIX = 'swarm_assets_'


class Assets:
    """A folder of files that are named by their content, since Gazebo caches them by name."""

    def __init__(self, folder: Path, uri: Optional[str] = None):
        """Write into a folder, which the world file calls `uri` (default: by its full path)."""
        self._folder = folder
        self._uri = f'file://{folder.resolve()}' if uri is None else uri

    def mesh(self, name: str, mesh: Mesh) -> str:
        """Return the SDF geometry of a mesh, which is stored as Wavefront OBJ."""
        faces, materials = mesh.faces(), []
        for number, material in enumerate(faces):
            color = sdf.numbers(sdf.linear(material[:3])[:3])
            materials.append(f'newmtl m{number}\nKa {color}\nKd {color}\nKs 0 0 0\nPr 1\n')
            if material.texture:
                materials.append(
                    f'map_Kd {self._write("texture", "png", png_of(material.texture))}\n')
        library = self._write(name, 'mtl', ''.join(materials).encode())
        text = f'mtllib {library}\n' + _obj(list(faces.values()))
        return sdf.mesh(f'{self._uri}/{self._write(name, "obj", text.encode())}')

    def _write(self, stem: str, suffix: str, data: bytes) -> str:
        path = self._folder / f'{stem}_{hashlib.sha256(data).hexdigest()[:12]}.{suffix}'
        if not path.is_file() or path.stat().st_size != len(data):
            self._folder.mkdir(exist_ok=True)
            path.write_bytes(data)
        return path.name


@lru_cache(maxsize=None)
def temporary_assets() -> Assets:
    """Return a folder that lasts as long as this process, so that a window can open any time."""
    _remove_abandoned()
    folder = tempfile.mkdtemp(prefix=_PREFIX)
    with suppress(OSError):  # some file systems have no locks
        fcntl.flock(os.open(folder, os.O_RDONLY), fcntl.LOCK_EX)  # until this process ends
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    return Assets(Path(folder))


def _remove_abandoned() -> None:
    """Remove the folders of processes that were killed. An empty one may not be locked yet."""
    for folder in Path(tempfile.gettempdir()).glob(f'{_PREFIX}*'):
        with suppress(OSError):
            descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
            try:
                if os.fstat(descriptor).st_uid == os.getuid() and os.listdir(descriptor):
                    fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
                    shutil.rmtree(folder)
            finally:
                os.close(descriptor)


def _obj(groups: List[np.ndarray]) -> str:
    """Return the vertices and faces of groups (n, 4, 8); group i has the material m<i>."""
    corners = np.concatenate(groups).reshape(-1, 8).round(4) + 0.0
    lines, indices = [], []
    for keyword, columns in (('v', slice(0, 3)), ('vt', slice(6, 8)), ('vn', slice(3, 6))):
        values, index = np.unique(corners[:, columns], axis=0, return_inverse=True)
        line = keyword + ' %.9g' * values.shape[1] + '\n'
        lines.append(line * len(values) % tuple(values.ravel().tolist()))
        indices.append(index.ravel() + 1)
    faces, first = np.column_stack(indices).reshape(-1, 12), 0
    for number, group in enumerate(groups):
        lines.append(f'o part{number}\nusemtl m{number}\n')
        lines.append(('f' + ' %d/%d/%d' * 4 + '\n') * len(group)
                     % tuple(faces[first:first + len(group)].ravel().tolist()))
        first += len(group)
    return ''.join(lines)

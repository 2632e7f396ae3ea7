# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the building of a draft, which need not be a valid site yet."""

from functools import lru_cache
from typing import Optional, Tuple

from robot_swarm_orch.maps.building import Building, read_level
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.site.building import building_of
from robot_swarm_orch.site.format import part
from robot_swarm_orch.site.map_store import MapStore
from robot_swarm_orch.site.model import LevelFiles
from robot_swarm_orch.util.documents import Document


def floors_of(draft: Document, maps: MapStore) -> Building:
    """Return the floors of a draft by level; raises SiteError."""
    return {level: _read(files, _origin(draft, level), _modified_ns(files))
            for level, files in building_of(maps.resolved(draft).get('building')).items()}


def _origin(draft: Document, level: Optional[str]) -> Tuple[float, float]:
    entry = part(part(draft, 'levels', dict), level, dict) if level else {}
    x_m, y_m = map(float, entry.get('at', (0.0, 0.0)))
    return x_m, y_m


def _modified_ns(files: LevelFiles) -> Tuple[int, ...]:
    return tuple(path.stat().st_mtime_ns for path in (files.map, files.keepout, files.speed)
                 if path and path.is_file())


@lru_cache(maxsize=1)  # the check runs after every edit
def _read(files: LevelFiles, origin: Tuple[float, float], modified_ns: Tuple[int, ...]) -> Floor:
    return read_level(files, origin)

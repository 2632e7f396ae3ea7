# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The site key `building`: the Nav2 map and masks of each level.

A site holds only the paths, and nothing here opens a file. So images stay out of the log and off
the network, and robots and coordinators run without them. `maps/building.py` reads the files.
"""

import os
from pathlib import Path
from typing import Callable, Collection, Dict, Mapping, Optional, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import (
    check_keys, check_known, entries, FAR_M, number_in, rows_of)
from robot_swarm_orch.site.model import LevelFiles
from robot_swarm_orch.util.documents import Document, Json

FILE_KEYS = ('map', 'keepout', 'speed')
_KEYS = (*FILE_KEYS, 'keep_out_areas', 'speed_base', 'speed_multiplier', 'speed_unit')


def building_of(given: Json, levels: Optional[Collection[str]] = None
                ) -> Dict[Optional[str], LevelFiles]:
    """
    Return the files by level, or under None for the whole site; raises SiteError.

    levels: the site's levels, to check the names against.
    """
    if given is None or given == {}:
        return {}
    if not isinstance(given, Mapping):
        raise SiteError(f'building is {str(given)[:60]!r}: write `building: {{map: map.yaml}}`')
    if not _has_levels(given):
        return {None: _files_of('building', given)}
    files = {str(level): _files_of(f'building of the level {level}', entry)
             for level, entry in entries('level', given)}
    if levels is not None:
        check_known(files, levels, 'building: no lift stops at the level')
    return dict(files.items())


def with_absolute_paths(site: Mapping[str, Json], folder: Path) -> Document:
    """Return the content of a site file in a folder, with paths that work from anywhere."""
    return with_paths(site, lambda path: os.path.abspath(folder.resolve() / path))


def with_relative_paths(site: Mapping[str, Json], folder: Path) -> Document:
    """Return the content of a site for a file in a folder, with absolute paths made relative."""
    def relative(path: Path) -> str:
        if not path.is_absolute():
            return str(path)
        return os.path.relpath(path.parent.resolve() / path.name, folder.resolve())
    return with_paths(site, relative)


def with_paths(site: Mapping[str, Json], convert: Callable[[Path], str]) -> Document:
    """Convert each path of the building; what is malformed stays for the loader to report."""
    def converted(entry: Mapping[str, Json]) -> Document:
        return {key: convert(_path(value)) if key in FILE_KEYS and _is_path(value) else value
                for key, value in entry.items()}
    given = site.get('building')
    if not isinstance(given, Mapping):
        return dict(site)
    return {**site, 'building': {level: converted(entry) for level, entry in given.items()}
            if _has_levels(given) else converted(given)}


def _has_levels(given: Mapping[str, Json]) -> bool:
    return all(isinstance(entry, Mapping) for entry in given.values())


def _is_path(value: Json) -> bool:
    return isinstance(value, str) and bool(value) and '\0' not in value


def _path(text: str) -> Path:
    return Path(os.path.expanduser(text.replace('\\', '/')))


def _files_of(where: str, entry: Mapping[str, Json]) -> LevelFiles:
    check_keys(where, entry, _KEYS)
    if 'map' not in entry:
        raise SiteError(f'{where} has no map: add `map: map.yaml`, the Nav2 map of the floor')
    for key in FILE_KEYS:
        if key in entry and not _is_path(entry[key]):
            raise SiteError(f'{where}: {key} is {entry[key]!r}: it must be the path of a YAML '
                            'file, as the Nav2 map server reads it')
    paths = {key: _path(entry[key]) for key in FILE_KEYS if key in entry}
    unit = entry.get('speed_unit', 'percent')
    if unit not in ('percent', 'mps'):
        raise SiteError(f'{where}: speed_unit is {unit!r}: it must be percent or mps')
    if unit == 'mps' and not {'speed_base', 'speed_multiplier'} <= set(entry):
        raise SiteError(f'{where}: speed_unit mps needs speed_base and speed_multiplier: copy '
                        "them from the parameters of Nav2's costmap filter info server")
    return LevelFiles(
        paths['map'], paths.get('keepout'), paths.get('speed'),
        _areas_of(where, entry.get('keep_out_areas') or []),
        number_in(where, entry, 'speed_base', LevelFiles.speed_base, -1000.0, 1000.0),
        number_in(where, entry, 'speed_multiplier', LevelFiles.speed_multiplier, -100.0, 100.0),
        unit == 'percent')


def _areas_of(where: str, given: Json) -> Tuple[Tuple[Tuple[float, float], ...], ...]:
    rule = (f'{where}: keep_out_areas must be a list of polygons, each with at least three '
            'corners [x, y] in meters')
    if not isinstance(given, (list, tuple)):
        raise SiteError(rule)
    areas = [rows_of(area, 2, rule) for area in given]
    if not all(len(area) >= 3 and (abs(area) < FAR_M).all() for area in areas):
        raise SiteError(rule)
    return tuple(tuple((x, y) for x, y in area.tolist()) for area in areas)

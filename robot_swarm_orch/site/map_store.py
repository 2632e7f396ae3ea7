# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides which map files a server may open for a site that a client has sent.

Such a site is untrusted, so its paths are only looked up: among the maps that were uploaded, and
those that the server's own site file or command line names.
"""

from functools import lru_cache
from pathlib import Path
import re
from typing import FrozenSet, Mapping, NamedTuple, Optional, Sequence, Union

from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.site.building import building_of, with_paths
from robot_swarm_orch.site.loading import drawing_in
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.text_files import read_text

is_upload = re.compile(r'[A-Za-z0-9_]{1,40}-[0-9a-f]{12}\.(yaml|png)').fullmatch


class MapStore(NamedTuple):
    """
    The maps of one server. It holds only texts, so it can be sent to a worker as JSON.

    folder: holds the uploads. named: more paths, relative to the folder of `site_file`.
    """

    folder: Optional[str] = None
    site_file: Optional[str] = None
    named: Sequence[str] = ()

    def upload(self, name: str) -> Optional[Path]:
        """Return the YAML file or image of an uploaded map, if there is one of this name."""
        if self.folder is None or not is_upload(name):
            return None
        path = Path(self.folder, name).absolute()
        return path if path.is_file() else None

    def path(self, reference: Union[str, Path]) -> Optional[Path]:
        """Return the file that a site refers to; None if it may not be opened."""
        uploaded = self.upload(str(reference))
        if uploaded or self.site_file is None:
            return uploaded
        file = Path(self.site_file).absolute()
        known = _named_in(file, file.stat().st_mtime_ns) if file.is_file() else frozenset()
        is_known = Path(reference) in known or str(reference) in self.named
        return file.parent / reference if is_known else None

    def resolved(self, site: Mapping[str, Json]) -> Document:
        """Return a site with absolute paths; raises SiteError for one that may not be opened."""
        def resolve(reference: Path) -> str:
            path = self.path(reference)
            if path is None:
                raise SiteError(f'the editor does not have the map {reference}: press "Floor '
                                'plan" to select its files, or to remove it from the site')
            return str(path)
        building_of(site.get('building'))
        return with_paths(site, resolve)


@lru_cache(maxsize=1)
def _named_in(site_file: Path, modified_ns: int) -> FrozenSet[Path]:
    try:
        levels = building_of(drawing_in(read_text(site_file, 'site file')).get('building'))
    except ConfigError:
        return frozenset()
    return frozenset(path for files in levels.values()
                     for path in (files.map, files.keepout, files.speed) if path)

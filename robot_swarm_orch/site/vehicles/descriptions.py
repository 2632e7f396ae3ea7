# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The `description` of a robot type, from which it takes its footprint unless it gives one.

A team's own file is read only when a site is loaded from a file, and its footprint is then written
into the site. So a site that arrives from the fleet or from a browser never makes this machine
read a file, or run the expressions of a xacro file, to check it.
"""

import os
from pathlib import Path
from typing import Any, Dict, List, Mapping

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.description.catalog import BUNDLED, check_name, load_description
from robot_swarm_orch.site.format import errors_in

Entry = Mapping[str, Any]


def description_in(name: str, entry: Entry) -> str:
    """Return the description in a robot type's entry, '' if it has none; raises SiteError."""
    if 'description' not in entry:
        return ''
    description = str(entry['description'])
    with errors_in(f'robot type {name}: '):
        check_name(description)
    return description


def with_bundled_footprint(name: str, entry: Entry) -> Entry:
    """Return a robot type's entry with the footprint of its description, if it needs that."""
    description = description_in(name, entry)
    if not description or _has_size(entry):
        return entry
    if description not in BUNDLED:
        raise SiteError(f'robot type {name}: its description {description} is read only when the '
                        'site is loaded from a file of its own: add a `footprint` or a '
                        'footprint_radius_m')
    return {**entry, 'footprint': _footprint(name, description)}


def with_own_footprints(site: Dict[str, Any], folder: Path) -> Dict[str, Any]:
    """Return a site file's content with absolute paths and footprints for own descriptions."""
    kinds = site.get('robots')
    resolved = {}
    for name, entry in kinds.items() if isinstance(kinds, dict) else ():
        description = description_in(name, entry) if isinstance(entry, dict) else ''
        if description and description not in BUNDLED:
            path = os.path.abspath(folder / os.path.expanduser(description.replace('\\', '/')))
            resolved[name] = {**entry, 'description': path}
            if not _has_size(entry):
                resolved[name]['footprint'] = _footprint(name, path)
    return {**site, 'robots': {**site['robots'], **resolved}} if resolved else site


def _has_size(entry: Entry) -> bool:
    return 'footprint' in entry or 'footprint_radius_m' in entry


def _footprint(name: str, description: str) -> List[List[float]]:
    with errors_in(f'robot type {name}: '):
        return [list(corner) for corner in load_description(description).footprint]

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the site of a scenario, and the versions that its `change_site` events lead to."""

from dataclasses import dataclass
import json
from os import PathLike
from pathlib import Path
from typing import Iterable, Mapping, Sequence, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.building import with_absolute_paths
from robot_swarm_orch.site.changes import changes_between
from robot_swarm_orch.site.loading import content_of, packed
from robot_swarm_orch.site.versions import first_drawing, next_drawing
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.sections import Section, shown


@dataclass(frozen=True)
class Sites:
    """The first site and (time, site) of each change, with nodes numbered as the fleet will."""

    first: Site
    changes: Tuple[Tuple[float, Site], ...]

    def at(self, time_s: float) -> Site:
        """Return the version whose names apply at a time."""
        return next((site for at_s, site in reversed(self.changes) if at_s < time_s), self.first)


def parse_site(key: str, given: Json, folder: Path) -> Site:
    """Return the site that is given under a key, as a path or as the content of a file."""
    if isinstance(given, (str, PathLike)):
        return load_site(folder / str(given).replace('\\', '/'))
    if not isinstance(given, Mapping):
        raise ConfigError(f'{key} is {"missing" if given is None else shown(given)}: it must be '
                          'the path of a site file, or its content')
    with located(key):
        return load_site(with_absolute_paths(given, folder))


def parse_changes(first: Site, events: Iterable[Section], folder: Path,
                  duration_s: float, robots: Sequence[str] = ()) -> Sites:
    """Check each change against the version before it, and put its content into its event."""
    changes, now = [], None
    for at_s, section in sorted(((one.moment('at_s', duration_s), one) for one in events
                                 if 'change_site' in one), key=lambda pair: pair[0]):
        with section.locating():
            site = parse_site('change_site', section.values['change_site'], folder)
            content = section.values['change_site'] = content_of(site)
            before = now or first_drawing(first)
            now = next_drawing(before, packed(json.dumps(content)), robots)
            changes.append((at_s, changes_between(before, now).new))
    return Sites(first, tuple(changes))

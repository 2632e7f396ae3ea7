# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generates the lanes of a draft."""

from typing import Callable

from robot_swarm_orch.config import check
from robot_swarm_orch.gateway.site_editor.building import floors_of
from robot_swarm_orch.maps.roadmap.generator import generate_roadmap
from robot_swarm_orch.site.map_store import MapStore
from robot_swarm_orch.util.documents import Document


def with_lanes(asked: Document, maps: MapStore, progress: Callable[[str], None]) -> Document:
    """Return the draft with lanes as `site`, and the `findings`; raises ConfigError."""
    draft = asked['site']
    progress('reading the map')
    floors = floors_of(draft, maps)
    check(None in floors, 'generating lanes needs one Nav2 map for the whole site: load it with '
          '"Floor plan"')
    roadmap = generate_roadmap(draft, floors[None], robots=asked['robots'], progress=progress,
                               avoid_racks=asked['avoid_racks'], keep_lanes=asked['keep_lanes'])
    return {'site': _with_refused_places(dict(roadmap.mapping), draft),
            'findings': [finding._asdict() for finding in roadmap.findings]}


def _with_refused_places(site: Document, draft: Document) -> Document:
    """Put back the places that got no lane, so that they can be moved to a better spot."""
    refused = {name: place for name, place in draft.get('places', {}).items()
               if name not in site['places'] and place[1] in draft['nodes']}
    if not refused:
        return site
    nodes = {place[1]: draft['nodes'][place[1]] for place in refused.values()}
    return {**site, **{key: draft[key] for key in ('headings', 'docking') if key in draft},
            'nodes': {**nodes, **site['nodes']}, 'places': {**site['places'], **refused}}

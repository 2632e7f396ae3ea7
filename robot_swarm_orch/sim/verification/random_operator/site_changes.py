# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws changes of a site file, valid or not, as patches of the file."""

from contextlib import suppress
from copy import deepcopy
from random import Random
from typing import Collection

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.sim.injection.site_edits import SiteEdits
from robot_swarm_orch.site import load_site, PlaceKind
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.merge_patch import apply_patch, patch_between

_TRIES = 5


def draw_valid_patch(rng: Random, site: Document, empty_slots: Collection[str]) -> Document:
    """Return a patch that gives a valid site, if a few tries find one."""
    for _ in range(_TRIES):
        patch = draw_patch(rng, site, empty_slots)
        with suppress(SiteError):
            load_site(apply_patch(site, patch))
            break
    return patch


def draw_patch(rng: Random, site: Document, empty_slots: Collection[str]) -> Document:
    """Return one or two edits of the first site; so each change also takes the last one back."""
    changed, lanes = deepcopy(site), SiteEdits(site, rng)
    if rng.random() < 0.3:
        edits = (lanes.add_place, lanes.remove_place, lanes.move_node, lanes.turn_street)
        # A new place could lie inside a wall, and coordinators do not read the map.
        rng.choice(edits[1:] if 'building' in site else edits)(changed)
    if changed == site or rng.random() < 0.3:
        places = list(changed['places'])  # the fleet rejects the change of a full slot
        place, = rng.choices(places, [6 if name in empty_slots else 1 for name in places])
        rng.choice((*[_remove_place] * 4, _rename_place, _change_kind, _swap_places,
                    _change_group, _remove_entry))(rng, changed, place)
    if site.get('digging') and rng.random() < 0.2:
        del changed['digging']
    return patch_between(site, changed)


def _remove_place(rng: Random, site: Document, place: str) -> None:
    del site['places'][place]


def _rename_place(rng: Random, site: Document, place: str) -> None:
    site['places'][f'{place}b'] = site['places'].pop(place)


def _change_kind(rng: Random, site: Document, place: str) -> None:
    site['places'][place][0] = rng.choice(list(PlaceKind)).name.lower()


def _swap_places(rng: Random, site: Document, place: str) -> None:
    one, other = site['places'][place], rng.choice(list(site['places'].values()))
    one[1], other[1] = other[1], one[1]


def _change_group(rng: Random, site: Document, place: str) -> None:
    groups = site['place_groups']
    others = rng.sample(list(site['places']), rng.randint(0, 2))
    groups[rng.choice(list(groups))] = [place, *others]


def _remove_entry(rng: Random, site: Document, place: str) -> None:
    """Remove an entry of any section, such as a place group, an area or a device."""
    # A narrow lane stays one, because its door frame does not go away.
    section = rng.choice([one for key, one in site.items()
                          if one and isinstance(one, dict) and key != 'narrow'])
    del section[rng.choice(list(section))]

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws changes of a site file, valid or not, as patches of the file."""

from copy import deepcopy
from random import Random

from robot_swarm_orch.sim.verification.random_operator.setups import STORAGE
from robot_swarm_orch.sim.verification.site_edits import SiteEdits
from robot_swarm_orch.site import PlaceKind
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.merge_patch import patch_between


def draw_patch(rng: Random, site: Document) -> Document:
    """Return one or two edits of the first site; so each change also takes the last one back."""
    changed, lanes = deepcopy(site), SiteEdits(site, rng)
    if rng.random() < 0.3:
        rng.choice((lanes.add_place, lanes.remove_place, lanes.move_node,
                    lanes.turn_street))(changed)
    if changed == site or rng.random() < 0.3:
        rng.choice((_remove_place, _remove_place, _rename_place, _change_kind, _swap_places,
                    _change_group, _remove_entry))(rng, changed)
    return patch_between(site, changed)


def _any_place(rng: Random, site: Document) -> str:
    """Return a place; more often a storage place, since the fleet keeps state for those."""
    places = site['places']
    return rng.choices(list(places), [1 + (kind == STORAGE) for kind, _ in places.values()])[0]


def _remove_place(rng: Random, site: Document) -> None:
    del site['places'][_any_place(rng, site)]


def _rename_place(rng: Random, site: Document) -> None:
    name = _any_place(rng, site)
    site['places'][f'{name}b'] = site['places'].pop(name)


def _change_kind(rng: Random, site: Document) -> None:
    site['places'][_any_place(rng, site)][0] = rng.choice(list(PlaceKind)).name.lower()


def _swap_places(rng: Random, site: Document) -> None:
    one, other = rng.sample(list(site['places'].values()), 2)
    one[1], other[1] = other[1], one[1]


def _change_group(rng: Random, site: Document) -> None:
    groups = site['place_groups']
    groups[rng.choice(list(groups))] = rng.sample(list(site['places']), rng.randint(1, 3))


def _remove_entry(rng: Random, site: Document) -> None:
    """Remove an entry of any section, such as a place group, an area or a device."""
    section = rng.choice([one for one in site.values() if one and isinstance(one, dict)])
    del section[rng.choice(list(section))]

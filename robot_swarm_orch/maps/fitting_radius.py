# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Chooses a footprint radius for a map that has no robot sizes, where the default does not fit."""

from contextlib import suppress
from dataclasses import replace

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.importer import Found, ImportOptions, read_any
from robot_swarm_orch.site import load_site

_SMALLER_RADII_M = (0.6, 0.5, 0.4, 0.3, 0.2)


def read_with_fitting_radius(path: str, options: ImportOptions) -> Found:
    """
    Return the map with the first radius that makes it a valid site, else with that of `options`.

    A radius that is too small is safe: a robot that is larger than its site allows is rejected.
    """
    found = read_any(path, options)
    if _is_valid(found):
        return found
    for radius_m in _SMALLER_RADII_M:
        with suppress(SiteError):
            smaller = read_any(path, replace(options, footprint_radius=radius_m))
            if _is_valid(smaller):
                return smaller._replace(remarks=[
                    'the file gives no robot sizes, and the default radius of '
                    f'{options.footprint_radius:g} m does not fit: --footprint-radius '
                    f'{radius_m:g} is assumed, and larger robots are rejected. Pass the true '
                    'radius; a smaller one moves fewer nodes', *smaller.remarks])
    return found


def _is_valid(found: Found) -> bool:
    try:
        load_site(found.mapping)
    except SiteError:
        return False
    return True

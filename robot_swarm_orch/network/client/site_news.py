# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Tells whether the leader has published another site than the one that a process has."""

from robot_swarm_orch.site.loading import unpacked
from robot_swarm_orch.site.versions import SiteWord


def is_news(word: SiteWord, site_hash: int, source: bytes) -> bool:
    """
    Return whether the fleet's site is not the one with this hash and compressed file.

    The hash does not cover rules such as areas, place groups and speed limits, so successive
    versions can share it. It is 0 while the log has no site yet.
    """
    return word.hash not in (0, site_hash) or (
        word.number > 0 and word.now.text != source
        and unpacked(word.now.text) != unpacked(source))  # zlib versions may compress differently

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a coordinator needs of the process that runs its plugins."""

from typing import Mapping, Optional, Protocol, Sequence

from robot_swarm_orch import plugins


class Host(Protocol):
    """What runs the plugins; see `plugins/host.py`."""

    @property
    def has_time(self) -> bool:
        """Return whether this round has time for another call."""

    def begin_round(self) -> None:
        """Renew the time of an allocation round."""

    def has(self, role: str) -> bool:
        """Return whether a plugin is configured and not disabled."""

    def allocate(self, robots: Sequence[plugins.Robot],
                 orders: Sequence[plugins.Order]) -> Optional[Mapping[str, str]]:
        """Return the allocator's valid answer, or None."""

    def choose(self, role: str, robot: plugins.Robot, places: Sequence[plugins.Place]) -> str:
        """Return the name of one of the places."""

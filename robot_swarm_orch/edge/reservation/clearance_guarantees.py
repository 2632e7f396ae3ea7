# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The clearance that a robot guarantees to the next holders of its nodes (moving block).

A vow says how far the robot is on its way out of a node. From then on it uses that node for
nothing but to drive on there, so the vow is true however late it is heard. It binds until a later
grant shows that this succession is over. A boot that joins does not know what was vowed before it:
it is bound on each node that has an heir, and has no way out of it.
"""

from typing import Dict, Hashable, Optional, Tuple

from robot_swarm_orch.types import Grant, Vow


class ClearanceGuarantees:
    """The heirs that one boot of a robot knows of, and what it has told them."""

    __slots__ = ('as_of', 'followed', 'bound')

    def __init__(self) -> None:
        """Know of no heir."""
        self.as_of = 0  # commit index of the newest grant
        self.followed: Dict[int, int] = {}  # node -> the entry that named its heir
        self.bound: Dict[int, Optional[Vow]] = {}  # node -> the last vow; None: of an earlier boot

    def hear(self, grant: Grant) -> None:
        """Take in which of the robot's nodes have heirs, unless something newer is known."""
        if grant.commit_index < self.as_of:
            return
        followed = {node: entry for node, entry in grant.successions if node in grant.nodes}
        self.bound = {node: vow for node, vow in self.bound.items()
                      if followed.get(node) == self.followed[node]}
        self.as_of, self.followed = grant.commit_index, followed

    def join(self, grant: Grant) -> None:
        """Take in the answer to a join."""
        self.hear(grant)
        self.bound = dict.fromkeys(self.followed)

    def may_leave(self, node: int, to: int) -> bool:
        """Return whether the robot may drive on from a node to another one."""
        vow = self.bound.get(node)
        return node not in self.bound or vow is not None and vow.to == to

    def vow(self, node: int, to: int, along_m: float) -> None:
        """Tell the heir of a node how far the robot is on the way out."""
        self.bound[node] = Vow(node, self.followed[node], to, along_m)

    def told(self) -> Tuple[Vow, ...]:
        """Return what neighbours are to hear."""
        return tuple(filter(None, self.bound.values()))

    def copy(self) -> 'ClearanceGuarantees':
        """Return independent vows with the same state."""
        other = type(self)()
        other.as_of, other.followed, other.bound = self.as_of, self.followed, dict(self.bound)
        return other

    def key(self) -> Tuple[Hashable, ...]:
        """Return the whole state as one hashable value."""
        return self.as_of, frozenset(self.followed.items()), frozenset(self.bound.items())

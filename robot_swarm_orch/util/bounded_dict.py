# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A dictionary of limited size, for caches and for memories that a peer could otherwise flood."""

from typing import OrderedDict, TypeVar

Key = TypeVar('Key')
Value = TypeVar('Value')


class BoundedDict(OrderedDict[Key, Value]):
    """Forgets its first item when it has more than `most`. `move_to_end` keeps an item longer."""

    def __init__(self, most: float = float('inf')) -> None:
        """Start empty. The default is for `copy` and `pickle`, which set `most` afterwards."""
        super().__init__()
        self.most = most

    def __setitem__(self, key: Key, value: Value) -> None:
        """Store an item. A key that is known keeps its position."""
        super().__setitem__(key, value)
        if len(self) > self.most:
            self.popitem(last=False)

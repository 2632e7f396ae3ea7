# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that poses are in the expected TF frame."""

from typing import Optional

from robot_swarm_orch.nodes.messages.wire_checks import refuse


class ExpectedFrame:
    """
    The frame that the messages of one topic must be in.

    A message may leave its frame out. Prefixes do not count: a driver may call `odom` what TF
    calls `r001/odom`.
    """

    def __init__(self, message: object, name: str, parameter: str):
        """Name the parameter that says which frame it is."""
        self._message, self.name, self._parameter = message, name, parameter
        self._known: Optional[str] = None

    def check(self, told: str) -> None:
        """Refuse a message that is in another frame."""
        if told == self._known:
            return
        if told and told.rsplit('/', 1)[-1] != self.name.rsplit('/', 1)[-1]:
            refuse(self._message, 'header', f'the frame is {told[:80]!r}, but {self.name!r} is '
                   f'required: correct the driver, or {self._parameter}')
        self._known = told

# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page with the state diagram of orders, from the saga's transition table."""

from typing import Iterator

from robot_swarm_orch.coordinator.state.saga_diagram import BEGIN, diagram, END


def blocks() -> Iterator[str]:
    """Yield the page."""
    yield '# Order state diagram'
    yield ('Any other pair of state and event is rejected. [Orders](orders.md#state-machine) maps '
           'these states to the public ones.')
    yield (BEGIN + diagram() + END).rstrip()

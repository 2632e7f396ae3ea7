# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page with the state diagram of orders, from the saga's transition table."""

from typing import Iterator

from docs.generate.markdown import table
from robot_swarm_orch.coordinator.state.saga import PUBLIC
from robot_swarm_orch.coordinator.state.saga_diagram import BEGIN, diagram, END


def blocks() -> Iterator[str]:
    """Yield the page."""
    yield '# Order state diagram'
    yield 'Any other pair of state and event is rejected. See also [Orders](orders.md).'
    yield (BEGIN + diagram() + END).rstrip()
    yield 'Clients see these states:'
    yield table(('Public state (TaskStatus)', 'States'), (
        (public.name, ', '.join(state.name for state in PUBLIC if PUBLIC[state] is public))
        for public in dict.fromkeys(PUBLIC.values())))

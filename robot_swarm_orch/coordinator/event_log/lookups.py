# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What the services look up in the event log.

The file may be open in another process, so arguments and results must be picklable and small.
The `Chronicle` is the last argument: bind the others with `functools.partial`.
"""

from functools import partial
from itertools import islice
from typing import Any, List, Optional, Sequence, Set, Tuple, Union

from robot_swarm_orch.coordinator.event_log.chronicle import Chronicle
from robot_swarm_orch.coordinator.event_log.load_history import present_place
from robot_swarm_orch.coordinator.event_log.log_clock import LogClock
from robot_swarm_orch.coordinator.event_log.order_search import filter_of
from robot_swarm_orch.coordinator.event_log.wording import line_of, names_nodes
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.loads import LoadPlace
from robot_swarm_orch.domain.orders import LogLine, OrderEvent, OrderSearch
from robot_swarm_orch.raft import Entry
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.spelling import alike, meant

FoundLoad = Tuple[Optional[LoadPlace], List[LoadPlace], List[str]]
"""Where a load is known to be, its history, and other names that may be meant."""

_Line = Union[LogLine, 'partial[LogLine]']


def order(order_id: str, chronicle: Chronicle) -> Tuple[Optional[OrderRecord], List[OrderEvent]]:
    """Return an order's record if it has ended, and its history."""
    return chronicle.ended_order(order_id), chronicle.order_history(order_id)


def ended_orders(search: OrderSearch, clock: LogClock, up_to: Optional[int],
                 chronicle: Chronicle) -> Tuple[List[OrderRecord], int, str]:
    """
    Return a page and one more, when `search.after` was placed, and why orders may be missing.

    up_to: the log index up to which none should be missing; None if that does not matter.
    """
    found = chronicle.find_orders(search, filter_of(search, clock))
    return (list(islice(found, search.limit + 1)), chronicle.placed_ms(search.after),
            '' if up_to is None else chronicle.why_incomplete(up_to, search, clock))


def log_page(after: int, limit: int, order_id: str, robot: str,
             chronicle: Chronicle) -> Tuple[List[_Line], int, int]:
    """Return lines, the next `after` and the oldest index; `with_names` completes the lines."""
    lines, upto = chronicle.lines(after, limit, order_id, robot, word=_line_unless_it_names_nodes)
    return [*lines], upto, chronicle.reach()[0]


def _line_unless_it_names_nodes(entry: Entry, ros_time_ms: int, position: int, event: object,
                                *rest: Any, site: object) -> _Line:
    line = partial(line_of, entry, ros_time_ms, position, event, *rest)
    return line if names_nodes(event) else line()


def with_names(site: Site, page: Tuple[List[_Line], int, int]) -> Tuple[List[LogLine], int, int]:
    """Word those lines of a `log_page` that need the site, which is too large to send along."""
    lines, upto, oldest = page
    return [line(site=site) if callable(line) else line for line in lines], upto, oldest


def present_places(loads: Sequence[LoadPlace], chronicle: Chronicle) -> List[Optional[LoadPlace]]:
    """Return where each of some loads is, with what its last move adds."""
    return [present_place(one, chronicle.load_history(one.load_id, 1)) for one in loads]


def load(name: str, known: Optional[LoadPlace], names: Set[str],
         chronicle: Chronicle) -> FoundLoad:
    """Look for a load; names: those of the fleet state, if it has no load of this name."""
    history = chronicle.load_history(name)
    if known or history:
        return known, history, []
    names = names.union(chronicle.moved_loads())
    other = meant(name, names)
    return (None, chronicle.load_history(other), []) if other else (None, [], alike(name, names))

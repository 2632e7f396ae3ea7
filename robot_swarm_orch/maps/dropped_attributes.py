# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Counts the attributes of lanes and nodes that an import drops."""

from typing import Dict, List, Union

_NAMED_AT_MOST = 5


class DroppedAttributes:
    """What was left out of a map, told in one remark."""

    def __init__(self) -> None:
        """Begin with nothing."""
        self._told: Dict[str, list] = {}

    def add(self, what: str, value: Union[float, str, None] = None) -> None:
        """Count something, such as `speed limits [m/s]`, with its value or name."""
        try:
            value = value if value is None else float(value)
        except ValueError:
            pass  # a name
        self._told.setdefault(what, []).append(value)

    def remarks(self) -> List[str]:
        """Return the remark, in a list; none if nothing was left out."""
        if not self._told:
            return []
        return ['these attributes are not imported, so robots will ignore them: '
                + '; '.join(_words(what, values) for what, values in self._told.items())]


def _words(what: str, values: list) -> str:
    """Return how often something was there, with the lowest of its values or with its names."""
    what, _, unit = what.partition(' [')
    numbers = [value for value in values if isinstance(value, float)]
    names = sorted({str(value) for value in values if isinstance(value, str)})
    more = []
    if numbers:
        more.append(f'lowest {min(numbers):g} {unit.rstrip("]")}'.rstrip())
    if names:
        more.append(', '.join(names[:_NAMED_AT_MOST])
                    + (' and more' if len(names) > _NAMED_AT_MOST else ''))
    return f'{len(values)} {what}' + (f' ({"; ".join(more)})' if more else '')
